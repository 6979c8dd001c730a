package dev.cascade.jvm.decode;

import dev.cascade.node.Caption;
import dev.cascade.node.MessageEffect;
import dev.cascade.node.MessageOutcome;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Names the messages of a protocol over TCP. Each end of a connection gets its own instance, from a
 * constructor without parameters, and shows it the bytes that the program writes and reads. The
 * first decoder that names the first message keeps the connection.
 *
 * <p>It runs outside the program, and its results must depend only on the bytes.
 */
public interface Decoder {
  /**
   * The most bytes that a decoder sees of one message. It is above servers' limits for HTTP heads.
   */
  int VISIBLE_BYTES = 65_536;

  /**
   * Names the message at the start of a buffer, which may hold less or more than that message.
   *
   * @return null for bytes of another protocol; it is then not asked again
   * @throws java.nio.BufferUnderflowException to be called again with more bytes, so change fields
   *     only after the last read. Any other exception fails the run
   */
  @Nullable Message decode(ByteBuffer bytes, boolean isFromClient);

  /**
   * A named message.
   *
   * @param sizeBytes its whole size; bytes that have yet to come are skipped
   * @param type the same for all messages of a kind, without ids or values: the search prefers rare
   *     types
   * @param text its label in diagrams
   * @param role {@code FOLDED} for heartbeats; only {@code DRAWN} types are cues of their own
   * @param effect what a client's message does; that of a server's message is not read
   * @param outcome what a server's message says; that of a client's message is not read
   */
  record Message(
      long sizeBytes,
      String type,
      String text,
      Caption.Role role,
      MessageEffect effect,
      MessageOutcome outcome) {
    public Message {
      Objects.requireNonNull(text, "text");
      Objects.requireNonNull(role, "role");
      Objects.requireNonNull(effect, "effect");
      Objects.requireNonNull(outcome, "outcome");
      if (sizeBytes < 1 || type.isBlank()) {
        throw new IllegalArgumentException(
            "A message needs a size (%d) of at least 1, and a type (%s)."
                .formatted(sizeBytes, type));
      }
    }

    /** A message whose effect is unknown, and that has no outcome. */
    public Message(long sizeBytes, String type, String text, Caption.Role role) {
      this(sizeBytes, type, text, role, MessageEffect.UNKNOWN, MessageOutcome.NONE);
    }

    /** A message that is drawn with its type as the label. */
    public Message(long sizeBytes, String type) {
      this(sizeBytes, type, type, Caption.Role.DRAWN);
    }
  }
}
