package dev.cascade.engine;

import dev.cascade.engine.Tape.Taped;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Keeps the bytes of a tape's messages, to find those that carry an id. */
final class TapedBytes {
  /** Bytes of all messages, finished or not; the oldest are forgotten. */
  private static final long BYTES_MAX = 32 << 20;

  /** The bytes of one message, after which no more are added; Kafka's default limit for a batch. */
  private static final int MESSAGE_BYTES_MAX = 1 << 20;

  /** The memory of an entry beside its bytes; a guess. */
  private static final int ENTRY_BYTES = 400;

  /** A shorter id would occur in other bytes by chance; a guess. */
  private static final int ID_BYTES_MIN = 4;

  /** The bytes of each message. The key is its stream until the message is finished. */
  private final Map<Object, StringBuilder> kept = new LinkedHashMap<>();

  private final Map<Object, Long> lastNumbers = Tape.bounded();
  private final Set<String> ids = Collections.newSetFromMap(Tape.bounded());
  private long keptBytes;

  /** Adds the next bytes of a stream; their message is null if it is never drawn. */
  void add(DecodedBytes.Slice slice, @Nullable Taped message) {
    if (slice.bytes().isEmpty()
        || slice.number() <= lastNumbers.getOrDefault(slice.stream(), -1L)) {
      return;
    }
    lastNumbers.put(slice.stream(), slice.number());
    StringBuilder bytes = remove(slice.stream());
    Object key = slice.isUnfinished() ? slice.stream() : message;
    if (key != null) {
      kept.put(key, bytes.length() < MESSAGE_BYTES_MAX ? bytes.append(slice.bytes()) : bytes);
      keptBytes += ENTRY_BYTES + bytes.length();
    }
    while (keptBytes > BYTES_MAX) {
      remove(kept.keySet().iterator().next());
    }
  }

  private StringBuilder remove(Object key) {
    StringBuilder bytes = kept.remove(key);
    keptBytes -= bytes == null ? 0 : ENTRY_BYTES + bytes.length();
    return bytes == null ? new StringBuilder() : bytes;
  }

  void addId(String id) {
    ids.add(encoded(id));
  }

  private static String encoded(String id) {
    return new String(id.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  /**
   * Binary protocols put any byte beside an id, so there are no word boundaries. Only the known ids
   * tell order-1 from the start of order-17.
   */
  Predicate<Taped> carrying(String id) {
    String wanted = encoded(id);
    List<String> longer =
        ids.stream().filter(one -> one.contains(wanted) && !one.equals(wanted)).toList();
    return message -> {
      StringBuilder bytes = kept.get(message);
      return bytes != null
          && wanted.length() >= ID_BYTES_MIN
          && contains(bytes.toString(), wanted, longer);
    };
  }

  private static boolean contains(String bytes, String id, List<String> longer) {
    return IntStream.iterate(bytes.indexOf(id), at -> at >= 0, at -> bytes.indexOf(id, at + 1))
        .anyMatch(
            at ->
                longer.stream()
                    .noneMatch(
                        one ->
                            bytes.startsWith(one, at - one.indexOf(id))
                                || bytes.startsWith(one, at - one.lastIndexOf(id))));
  }
}
