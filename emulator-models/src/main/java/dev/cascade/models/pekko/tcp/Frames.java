package dev.cascade.models.pekko.tcp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.cascade.jvm.tcp.Label;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.pekko.remote.artery.OutboundEnvelope;

/**
 * Cuts the bytes that Artery writes into its frames, and finds the label of each by its content.
 */
final class Frames {
  /** Labels that are kept; far more frames than lie between Artery's encoders and sockets. */
  private static final int KEPT_MAX = 1024;

  /** The magic word and the stream's id (TcpFraming.encodeConnectionHeader). */
  private static final int GREETING_BYTES = 5;

  private final Map<Integer, Label> byHash =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Integer, Label> eldest) {
          return size() > KEPT_MAX;
        }
      };

  void encoded(OutboundEnvelope envelope, ByteBuffer written) {
    byHash.put(written.duplicate().flip().hashCode(), FrameLabel.of(envelope));
  }

  /** Hands on all bytes, in order. Artery writes whole frames, each after its length. */
  void split(byte[] bytes, boolean isFirst, BiConsumer<String, Label> parts) {
    ByteBuffer buffer = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    int from = 0;
    int at = isFirst ? GREETING_BYTES : 0;
    while (bytes.length - at > Integer.BYTES) {
      int length = buffer.getInt(at);
      at += Integer.BYTES;
      if (length < 0 || length > bytes.length - at) {
        break;
      }
      Label label = byHash.getOrDefault(buffer.slice(at, length).hashCode(), Label.NONE);
      at += length;
      parts.accept(new String(bytes, from, at - from, ISO_8859_1), label);
      from = at;
    }
    if (from < bytes.length) {
      parts.accept(new String(bytes, from, bytes.length - from, ISO_8859_1), Label.NONE);
    }
  }
}
