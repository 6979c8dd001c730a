package dev.cascade.models.pekko.link;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.cascade.jvm.decode.Decoder;
import dev.cascade.node.Caption;
import dev.cascade.os.tcp.Label;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the bytes that Artery writes into its frames, and finds the label of each by its content.
 */
public final class Frames {
  /** Labels that are kept; far more frames than lie between Artery's encoders and sockets. */
  private static final int KEPT_MAX = 1024;

  /** The magic word and the stream's id (TcpFraming.encodeConnectionHeader). */
  private static final int GREETING_BYTES = 5;

  private static final List<String> MAGIC_WORDS = List.of("AKKA", "PEKK");

  /** The start of a frame that a decoder sees behind its length. */
  private static final int HASHED_BYTES = Decoder.VISIBLE_BYTES - Integer.BYTES;

  private final Map<Integer, Label> byHash =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Integer, Label> eldest) {
          return size() > KEPT_MAX;
        }
      };

  public void encoded(Label label, ByteBuffer written) {
    byHash.put(hashOf(written, 0, written.position()), label);
  }

  private static int hashOf(ByteBuffer bytes, int from, int length) {
    return length + bytes.slice(from, Math.min(length, HASHED_BYTES)).hashCode();
  }

  /** Returns a decoder for one end of a connection. Only the sender's knows the labels. */
  public Decoder decoder() {
    return new Decoder() {
      private boolean isGreeted;

      @Override
      public @Nullable Message decode(ByteBuffer bytes, boolean isFromClient) {
        if (!isGreeted) {
          byte[] word = new byte[GREETING_BYTES - 1];
          bytes.get(word);
          isGreeted = isFromClient && MAGIC_WORDS.contains(new String(word, ISO_8859_1));
          return isGreeted
              ? new Message(GREETING_BYTES, "Artery", "Artery", Caption.Role.HIDDEN)
              : null;
        }
        int length = bytes.order(ByteOrder.LITTLE_ENDIAN).getInt();
        if (length < 0) {
          return null;
        } else if (bytes.remaining() < Math.min(length, HASHED_BYTES)) {
          throw new BufferUnderflowException();
        }
        Label label = byHash.getOrDefault(hashOf(bytes, Integer.BYTES, length), Label.NONE);
        return new Message(
            (long) Integer.BYTES + length,
            label.type().isBlank() ? "data" : label.type(),
            label.text(),
            label.role());
      }
    };
  }
}
