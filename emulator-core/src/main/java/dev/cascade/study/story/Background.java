package dev.cascade.study.story;

import java.time.Duration;
import java.util.Set;

/**
 * What a story's system does by itself.
 *
 * @param idle the rounds of the run without the story
 * @param kinds those of all writes in that run
 * @param afterwards further rounds that go on for good after the story, as with a new offset
 * @param period the longest of an idle job that may change something
 * @param periodOfAll the same with the jobs that only read
 * @param endNanos the end of the run without the story
 */
record Background(
    Rounds idle,
    Set<Long> kinds,
    Rounds afterwards,
    Duration period,
    Duration periodOfAll,
    long endNanos) {
  static final Background UNKNOWN =
      new Background(Rounds.NONE, Set.of(), Rounds.NONE, Duration.ZERO, Duration.ZERO, 0);

  static Background of(Rounds idle, Set<Long> kinds, long fromNanos, long endNanos) {
    return new Background(
        idle,
        kinds,
        Rounds.NONE,
        idle.longestPeriod(fromNanos, kind -> kind == Rounds.Kind.CHANGE),
        idle.longestPeriod(fromNanos, kind -> kind != Rounds.Kind.ROUTINE),
        endNanos);
  }

  Background with(Rounds later) {
    return new Background(idle, kinds, later, period, periodOfAll, endNanos);
  }

  /** See {@link Rounds#hasRareRoundIn}. */
  boolean hasRareRoundIn(long fromNanos, long untilNanos, Duration rarerThan) {
    return idle.hasRareRoundIn(fromNanos, untilNanos, endNanos, rarerThan)
        || afterwards.hasRareRoundIn(fromNanos, untilNanos, 0, rarerThan);
  }
}
