package dev.cascade.study.story;

import dev.cascade.engine.story.RunningStory;
import dev.cascade.engine.story.RunningStory.Rest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures how long a system works in a run. Work is what an idle system does not do, apart from
 * the repeats of something that goes on for good.
 */
final class LateWork {
  /** Rows that are kept. Later ones count as work. */
  private static final int KEPT_MAX = 200_000;

  /** The same for their bytes. */
  private static final long BYTES_MAX = 64 << 20;

  /** Other points may have their work this much later; a guess. */
  private static final double MARGIN = 1.2;

  /** Coarse, as a point whose need is below that of the others has a second run. */
  private static final long ROUNDING_SECONDS = 60;

  private final List<Seen> all = new ArrayList<>();
  private long keptBytes;
  private @Nullable Seen lastUnkept;

  /**
   * A row that an idle system does not have.
   *
   * @param isUnexplained whether it follows a short settling, and the check has not caused it
   * @param isPoll whether it is a request of an idle job that has left nothing; known after the
   *     run. One round of a rare job does not show which of its bytes vary. A new reply is work
   */
  record Seen(Rounds.Sample sample, String words, boolean isUnexplained, BooleanSupplier isPoll) {}

  /**
   * The need of a run, by its settling that needs most.
   *
   * @param rest the time for which it should settle
   * @param had the time for which it has
   * @param last the time of its last work since the system was back
   * @param words that work; empty if there is none
   * @param endsOtherwiseLate whether its check has the other result if it comes much later
   */
  record Need(Duration rest, Duration had, Duration last, String words, boolean endsOtherwiseLate) {
    static final Need NONE = new Need(Duration.ZERO, Duration.ZERO, Duration.ZERO, "", false);

    boolean isMet() {
      return rest.compareTo(had) <= 0;
    }

    /** Whether work came so near the end of the settling that more may follow. */
    boolean isOpen() {
      return last.toNanos() * MARGIN > had.toNanos();
    }

    Need endingOtherwiseLate() {
      return new Need(rest, had, last, words, true);
    }

    Need max(Need other) {
      return other.rest.compareTo(rest) > 0 ? other : this;
    }
  }

  void add(Seen seen) {
    keptBytes += seen.sample.content().length();
    if (all.size() < KEPT_MAX && keptBytes < BYTES_MAX) {
      all.add(seen);
    } else if (seen.sample.kind() != Rounds.Kind.ROUTINE) {
      lastUnkept = seen;
    }
  }

  /** All rows as rounds, for an idle run. */
  Rounds rounds() {
    return roundsOf(all);
  }

  private static Rounds roundsOf(List<Seen> rows) {
    return Rounds.of(rows.stream().map(Seen::sample).toList());
  }

  /** The rounds that still go on at the end of a settling. */
  Rounds lasting(RunningStory story) {
    Rounds lasting = Rounds.NONE;
    long fromNanos = 0;
    for (Rest rest : story.rests()) {
      long endNanos =
          rest.isShort() && isLast(rest, story) ? story.watchedUntilNanos() : rest.endNanos();
      lasting = lasting.plus(roundsOf(between(fromNanos, endNanos)).goingOnAt(endNanos));
      fromNanos = endNanos;
    }
    return lasting;
  }

  private static boolean isLast(Rest rest, RunningStory story) {
    return story.rests().get(story.restsEnded() - 1).equals(rest);
  }

  /** Takes the longest period of a job, which may find the last work only in its next round. */
  Need need(RunningStory story, Duration period) {
    Need most = Need.NONE;
    long fromNanos = 0;
    for (Rest rest : story.rests()) {
      if (rest.isTested() && !rest.isShort()) {
        List<Seen> work = workBetween(fromNanos, rest.endNanos());
        Seen last = work.isEmpty() ? null : work.get(work.size() - 1);
        long lastNanos =
            last == null ? 0 : Math.max(0, last.sample.timeNanos() - rest.quietFromNanos());
        long seconds = (long) (lastNanos * MARGIN + period.toNanos()) / 1_000_000_000;
        most =
            most.max(
                new Need(
                    Duration.ofSeconds((seconds / ROUNDING_SECONDS + 1) * ROUNDING_SECONDS),
                    Duration.ofNanos(rest.endNanos() - rest.quietFromNanos()),
                    Duration.ofNanos(lastNanos),
                    last == null ? "" : last.words,
                    false));
      }
      fromNanos = rest.endNanos();
    }
    return most;
  }

  /** The first work after a short settling that the check has not caused. */
  Optional<Seen> afterShortRest(long endNanos) {
    return all.stream().noneMatch(Seen::isUnexplained)
        ? Optional.empty()
        : workBetween(0, endNanos).stream().filter(Seen::isUnexplained).findFirst();
  }

  private List<Seen> between(long fromNanos, long endNanos) {
    return all.stream().filter(one -> isBetween(one, fromNanos, endNanos)).toList();
  }

  private static boolean isBetween(Seen one, long fromNanos, long endNanos) {
    return fromNanos < one.sample.timeNanos() && one.sample.timeNanos() <= endNanos;
  }

  private List<Seen> workBetween(long fromNanos, long endNanos) {
    List<Seen> rows = between(fromNanos, endNanos);
    Rounds lasting = roundsOf(rows).goingOnAt(endNanos);
    Set<Rounds.Sample> met = new LinkedHashSet<>();
    List<Seen> work = new ArrayList<>();
    for (Seen one : rows) {
      if (one.sample.kind() != Rounds.Kind.ROUTINE
          && lasting.like(one.sample).map(round -> met.add(round.first())).orElse(true)
          && !one.isPoll.getAsBoolean()) {
        work.add(one);
      }
    }
    if (lastUnkept != null && isBetween(lastUnkept, fromNanos, endNanos)) {
      work.add(lastUnkept);
    }
    return work;
  }
}
