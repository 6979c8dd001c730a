package dev.cascade.study.story;

import dev.cascade.engine.check.Patterns;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.random.Hash64;
import dev.cascade.search.SeenEffect;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Remembers effects, such as those of an idle system, and recognizes their like. */
final class KnownEffects {
  /** Further effects stay unknown, and so become steps. */
  private static final int KEPT_MAX = 100_000;

  private final Set<Long> ways = new TreeSet<>();
  private final Set<Long> contents = new TreeSet<>();

  /** The ways whose bytes have repeated, so that they have no counter or time. */
  private final Set<Long> constant = new TreeSet<>();

  void add(SeenEffect seen) {
    add(wayOf(seen), contentOf(seen));
  }

  void addReply(SeenEffect request, SeenEffect reply) {
    add(wayOf(request, reply), contentOf(request, reply));
  }

  private void add(long way, long content) {
    if (contents.size() < KEPT_MAX) {
      ways.add(way);
      if (!contents.add(content)) {
        constant.add(way);
      }
    }
  }

  /** Whether one was done in the same way. */
  boolean hasWayOf(SeenEffect seen) {
    return has(wayOf(seen), contentOf(seen));
  }

  /** Whether a request of this kind has had such a reply. */
  boolean hasReply(SeenEffect request, SeenEffect reply) {
    return has(wayOf(request, reply), contentOf(request, reply));
  }

  private boolean has(long way, long content) {
    return constant.contains(way) ? contents.contains(content) : ways.contains(way);
  }

  private static long wayOf(SeenEffect request, SeenEffect reply) {
    return Hash64.combine(
        Hash64.combine(request.kind(), Hash64.of(reply.effect().label())), bodyOf(reply).length());
  }

  private static long contentOf(SeenEffect request, SeenEffect reply) {
    return Hash64.combine(wayOf(request, reply), Hash64.of(bodyOf(reply)));
  }

  /** The head of an HTTP response has the date. */
  private static String bodyOf(SeenEffect reply) {
    String bytes = Objects.requireNonNull(reply.effect().stream()).bytes();
    return bytes.startsWith("HTTP/1.")
        ? bytes.substring(Math.max(0, bytes.indexOf("\r\n\r\n")))
        : bytes;
  }

  /** An event loop sends all from one place, so bytes without a name differ by their number. */
  private static long wayOf(SeenEffect seen) {
    TurnEffect.Stream stream = seen.effect().stream();
    if (stream == null || seen.isRoutine()) {
      return seen.kind();
    }
    return Hash64.combine(
        seen.kind(),
        stream.naming() == TurnEffect.Naming.NONE
            ? stream.bytes().length()
            : Patterns.withoutDigits(seen.previous()));
  }

  private static long contentOf(SeenEffect seen) {
    TurnEffect.Stream stream = seen.effect().stream();
    return stream == null || stream.naming() != TurnEffect.Naming.NONE
        ? wayOf(seen)
        : Hash64.combine(wayOf(seen), Hash64.of(stream.bytes()));
  }
}
