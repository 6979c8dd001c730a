package dev.cascade.models.pekko.adapter;

import dev.cascade.models.pekko.link.Frames;
import dev.cascade.node.Caption;
import dev.cascade.os.tcp.Label;
import java.util.regex.Pattern;
import org.apache.pekko.actor.ActorSelectionMessage;
import org.apache.pekko.actor.WrappedMessage;
import org.apache.pekko.remote.artery.EnvelopeBuffer;
import org.apache.pekko.remote.artery.OutboundEnvelope;
import org.apache.pekko.remote.artery.SystemMessageDelivery;

/** Describes the message in an Artery frame. */
final class FrameLabel {

  /** Pekko's acknowledgements and handshakes, by their simple names. */
  private static final Pattern HIDDEN =
      Pattern.compile(
          "Handshake(Req|Rsp)|Ack|Nack|Flush(Ack)?|ActorSystemTerminatingAck|.*CompressionAdvertisement(Ack)?");

  /** Pekko's periodic messages, by their simple names. */
  private static final Pattern FOLDED =
      Pattern.compile(".*Heartbeat(Rsp)?|.*Gossip(Envelope|Status)?|Status|DeltaPropagation");

  private FrameLabel() {}

  /** Takes Artery's envelope, and the buffer into which that was written. */
  static void note(Frames frames, Object envelope, Object buffer) {
    frames.encoded(of((OutboundEnvelope) envelope), ((EnvelopeBuffer) buffer).byteBuffer());
  }

  private static Label of(OutboundEnvelope envelope) {
    Object message = envelope.message();
    String path =
        envelope.recipient() == null ? "" : envelope.recipient().path().toStringWithoutAddress();
    if (message instanceof SystemMessageDelivery.SystemMessageEnvelope system) {
      message = system.message();
    } else if (message instanceof ActorSelectionMessage selection) {
      path = selection.elements().mkString(path.equals("/") ? path : path + "/", "/", "");
      message = selection.msg();
    }
    String entity = entityOf(message);
    while (message instanceof WrappedMessage wrapped) {
      message = wrapped.message();
    }
    String type = nameOf(message);
    return new Label(
        type,
        type + (entity.isEmpty() ? "" : " for " + entity) + (path.isEmpty() ? "" : " to " + path),
        roleOf(message.getClass().getName(), type));
  }

  /** Names the envelope's class, because sharding may not be on the class path. */
  private static String entityOf(Object message) {
    return message instanceof scala.Product envelope
            && message
                .getClass()
                .getName()
                .equals("org.apache.pekko.cluster.sharding.typed.ShardingEnvelope")
        ? String.valueOf(envelope.productElement(0))
        : "";
  }

  static String nameOf(Object message) {
    Class<?> type = message.getClass();
    if (message instanceof Enum<?> constant) {
      return constant.name();
    } else if (type.isAnonymousClass() && message instanceof scala.Product enumCase) {
      return enumCase.productPrefix(); // in Scala 3, all simple cases share one class
    }
    return type.isHidden()
        ? "lambda"
        : type.isAnonymousClass() ? type.getName() : type.getSimpleName().replace("$", "");
  }

  private static Caption.Role roleOf(String className, String type) {
    if (className.startsWith("org.apache.pekko.remote.") && HIDDEN.matcher(type).matches()) {
      return Caption.Role.HIDDEN;
    }
    if (!className.startsWith("org.apache.pekko.")
        || className.startsWith("org.apache.pekko.pattern.")) {
      return Caption.Role.DRAWN;
    }
    return FOLDED.matcher(type).matches() ? Caption.Role.FOLDED : Caption.Role.ROUTINE;
  }
}
