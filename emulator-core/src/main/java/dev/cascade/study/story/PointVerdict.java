package dev.cascade.study.story;

import dev.cascade.study.story.StoryRun.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * The verdict of a point, and the way to it.
 *
 * @param digest that of the run which has given it
 * @param cause see {@link Causes#keyOf}; empty if it holds
 * @param run its own run from zero in this JVM, if somebody may want to read that
 * @param equal the point whose verdict it has taken
 */
record PointVerdict(
    Way way, StoryDigest digest, String cause, @Nullable StoryRun run, @Nullable Point equal) {
  /** The ways to a verdict. */
  enum Way {
    ALONE("alone"),
    PREPARED("alone from the prepared start"),
    CHAIN("in a chain"),
    EQUAL("as equal to another");

    final String words;

    Way(String words) {
      this.words = words;
    }

    /** Whether the point has had no run of its own. */
    boolean isShared() {
      return this == CHAIN || this == EQUAL;
    }

    static Way of(StoryDigest alone) {
      return alone.isPrepared() ? PREPARED : ALONE;
    }
  }

  static PointVerdict ofOwn(StoryRun run) {
    StoryDigest digest = StoryDigest.of(run);
    return run.outcome() == Outcome.HOLDS
        ? new PointVerdict(Way.of(digest), digest, "", run, null)
        : new PointVerdict(Way.ALONE, digest, Causes.keyOf(run), run, null);
  }

  static PointVerdict ofChain(StoryRun run) {
    return new PointVerdict(Way.CHAIN, StoryDigest.of(run), "", null, null);
  }

  /** Takes a pass whose run nobody will read. */
  static PointVerdict of(StoryDigest digest) {
    return new PointVerdict(Way.of(digest), digest, "", null, null);
  }

  /** Returns the verdict of a point that equals the one which has this. */
  PointVerdict takenFrom(Point own) {
    return new PointVerdict(Way.EQUAL, digest, cause, null, own);
  }

  PointVerdict withoutRun() {
    return new PointVerdict(way, digest, cause, null, equal);
  }

  Outcome outcome() {
    return digest.outcome();
  }

  /** As in "as equal to point 3". */
  String words() {
    return equal == null ? way.words : "as equal to point " + equal.number();
  }
}
