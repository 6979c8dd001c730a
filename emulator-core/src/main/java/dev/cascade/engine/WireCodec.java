package dev.cascade.engine;

import dev.cascade.engine.wire.WireFormat;
import dev.cascade.node.WireMessage;
import dev.cascade.random.Hash64;

/** Check mode: passes each message through its serialized form, as another JVM would read it. */
final class WireCodec {
  private WireCodec() {}

  /** The message as it arrives elsewhere, with the hash of its bytes. */
  static Message copy(Message message) {
    WireMessage payload = (WireMessage) message.payload;
    byte[] bytes = WireFormat.write(payload);
    WireMessage read = WireFormat.Type.of(payload).read(bytes);
    if (!read.equals(payload)) {
      throw new IllegalStateException(
          "The message ("
              + payload
              + ") is not the same after it was written and read: ("
              + read
              + "). Maybe a component lacks value equality, or is hidden from Jackson?");
    }
    Message copy =
        new Message(
            message.kind,
            read,
            message.from,
            message.to,
            message.connection,
            message.causeHost,
            message.causeTurn);
    copy.wireHash = Hash64.of(bytes);
    copy.resent = message.resent;
    copy.lineage = message.lineage;
    copy.bill = message.bill;
    return copy;
  }
}
