package dev.cascade.study.story;

import dev.cascade.engine.check.TurnEffect;
import dev.cascade.random.Hash64;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tells a write from the others of its attempt, also when that is made again. Its number among all
 * would not: pools reconnect, and caches fill.
 *
 * @param kind see {@link SeenEffect#kind}
 * @param content the hash of its kind, and of what it asks for
 * @param ofKind its number among those of its kind
 * @param ofContent its number among those with its content
 */
record Identity(long kind, long content, int ofKind, int ofContent) {
  static final Identity NONE = new Identity(0, 0, 0, 0);

  /**
   * Whether it is a write of the run without a fault.
   *
   * @param listed the contents of all those. Any other has a new id or time in it
   */
  boolean is(Identity other, Set<Long> listed) {
    return content == other.content
        ? ofContent == other.ofContent
        : kind == other.kind && ofKind == other.ofKind && !listed.contains(content);
  }

  /** Counts the writes of each attempt. */
  static final class Counter {
    /** Kinds and contents that are kept. Later writes have no identity. */
    private static final int KEPT_MAX = 20_000;

    private final Map<Long, Integer> counts = new TreeMap<>();
    private int attempt;

    Identity next(SeenEffect seen, TurnEffect.Stream stream, int attemptNow) {
      if (attempt != attemptNow) {
        attempt = attemptNow;
        counts.clear();
      }
      long kind = seen.kind();
      long content =
          Hash64.combine(
              kind, Hash64.of(Objects.requireNonNullElse(stream.meaning().gist(), stream.bytes())));
      return counts.size() >= KEPT_MAX
          ? NONE
          : new Identity(
              kind,
              content,
              counts.merge(kind, 1, Integer::sum),
              counts.merge(content, 1, Integer::sum));
    }
  }
}
