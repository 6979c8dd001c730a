package dev.cascade.study.story;

import dev.cascade.engine.check.Patterns;
import dev.cascade.engine.check.TurnEffect;
import dev.cascade.random.Hash64;
import dev.cascade.search.SeenEffect;
import java.util.Set;
import java.util.TreeSet;

/** Remembers effects, such as those of an idle system, and recognizes their like. */
final class KnownEffects {
  /** Further effects stay unknown, and so become steps. */
  private static final int KEPT_MAX = 100_000;

  private final Set<Long> kinds = new TreeSet<>();
  private final Set<Long> ways = new TreeSet<>();
  private final Set<Long> contents = new TreeSet<>();

  /** The ways whose bytes have repeated, so that they have no counter or time. */
  private final Set<Long> constant = new TreeSet<>();

  void add(SeenEffect seen) {
    if (contents.size() < KEPT_MAX) {
      kinds.add(seen.kind());
      ways.add(wayOf(seen));
      if (!contents.add(contentOf(seen))) {
        constant.add(wayOf(seen));
      }
    }
  }

  /** Whether one has had its name, and has come from the same code. */
  boolean hasKindOf(SeenEffect seen) {
    return kinds.contains(seen.kind());
  }

  /** Whether one was done in the same way. */
  boolean hasWayOf(SeenEffect seen) {
    return constant.contains(wayOf(seen))
        ? contents.contains(contentOf(seen))
        : ways.contains(wayOf(seen));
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
