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
 */
record Background(
    Rounds idle, Set<Long> kinds, Rounds afterwards, Duration period, Duration periodOfAll) {
  static final Background UNKNOWN =
      new Background(Rounds.NONE, Set.of(), Rounds.NONE, Duration.ZERO, Duration.ZERO);

  static Background of(Rounds idle, Set<Long> kinds, long fromNanos) {
    return new Background(
        idle,
        kinds,
        Rounds.NONE,
        idle.longestPeriod(fromNanos, kind -> kind == Rounds.Kind.CHANGE),
        idle.longestPeriod(fromNanos, kind -> kind != Rounds.Kind.ROUTINE));
  }

  Background with(Rounds later) {
    return new Background(idle, kinds, later, period, periodOfAll);
  }
}
