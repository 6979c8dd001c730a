package dev.cascade.engine;

import dev.cascade.engine.census.Lineage;
import dev.cascade.node.Address;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import org.apache.pekko.dispatch.Envelope;
import org.jspecify.annotations.Nullable;

/**
 * One message from its sending to its handling: an event while it is on the network, then an entry
 * of a mailbox. It carries the turn that caused it, so that every effect leads back to its trigger.
 */
final class Message extends Parcel {
  /** The smallest frame of Ethernet (IEEE 802.3). */
  private static final int FRAME_MIN_BYTES = 64;

  /** How it travels. */
  enum Kind {
    /** Sent directly: by a parent, a child, a {@code replyTo} or a timer. */
    TELL,
    DATAGRAM,
    /** A datagram that arrives at most once, and after the earlier ones of its sender. */
    ORDERED,
    REQUEST,
    REPLY,
    /** The result of a request, delivered to the client by its own host. */
    OUTCOME
  }

  final Kind kind;
  final Object payload;
  final @Nullable Address from;
  final @Nullable Address to;
  final @Nullable ReplyTo connection;

  /** Key of the destination address, copied to avoid a cache miss; 0 if there is none. */
  final long toKey;

  /**
   * Name hash of the host whose turn sent it, and the number of that turn; 0 and 0 for the method.
   */
  final long causeHost;

  final long causeTurn;

  /** Null if no step, event, failure or retry led to it. */
  @Nullable Lineage lineage;

  /** Hash of its serialized form in check mode, else 0. */
  long wireHash;

  /** How often its kernel has sent it again. */
  int resent;

  /** Its number in its {@linkplain OrderedStreams stream}, if it is ordered. */
  long position;

  /** Whether a fault has delayed this request at its server already. */
  boolean wasHeld;

  /** The sender that is blocked until a full mailbox accepts this message. */
  @Nullable ProcessQueue blockedSender;

  /** The bill charged with this message's work; null if it serves no request. */
  @Nullable Bill bill;

  /** Pekko's original envelope, for messages sent by {@code tell}. */
  @Nullable Envelope envelope;

  /** The next datagram in its {@link ProcessInbox}. */
  @Nullable Message nextHeld;

  Message(
      Kind kind,
      Object payload,
      @Nullable Address from,
      @Nullable Address to,
      @Nullable ReplyTo connection,
      long causeHost,
      long causeTurn) {
    this.kind = kind;
    this.payload = payload;
    this.from = from;
    this.to = to;
    this.connection = connection;
    this.toKey = to == null ? 0 : to.key();
    this.causeHost = causeHost;
    this.causeTurn = causeTurn;
  }

  /**
   * Returns the size on the wire. It is at least one frame, so that messages without a declared
   * size still queue behind the others.
   */
  int sizeBytes() {
    int bytes = payload instanceof WireMessage wire ? wire.sizeBytes() : 0;
    return Math.max(FRAME_MIN_BYTES, bytes);
  }

  /** A second transmission, with the same payload or an equal one. */
  Message copy(Object content) {
    Message copy = new Message(kind, content, from, to, connection, causeHost, causeTurn);
    copy.wireHash = wireHash;
    copy.position = position;
    copy.lineage = lineage;
    copy.bill = bill; // only one of them goes on
    return copy;
  }

  @Override
  Address to() {
    if (to == null) {
      throw new IllegalStateException("The message has no receiver: " + this);
    }
    return to;
  }

  @Override
  public void fire() {
    shard().transport().arrive(this);
  }

  @Override
  public String toString() {
    return MessageType.nameOf(payload) + " " + (from == null ? "?" : from) + " -> " + to;
  }
}
