package dev.cascade.os.decode;

import dev.cascade.jvm.decode.Decoder;
import dev.cascade.node.MessageEffect;
import java.util.List;

/** A decoder whose requests can have several effects, as "DELETE FROM a; COMMIT" has. */
interface SqlDecoder extends Decoder {
  /** Returns those of the client's last message, in place of {@link Message#effect}. */
  List<MessageEffect> effects();
}
