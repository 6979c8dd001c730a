package dev.cascade.study.explore;

import dev.cascade.run.Checks;
import dev.cascade.run.RunResult;
import dev.cascade.search.Plan;
import java.util.Optional;

/** Compares runs of a search with their repeats. */
public final class Repeatability {
  /** The usual causes of a run that does not repeat. */
  public static final String CAUSES =
      "Maybe an actor, invariant or library keeps state between runs, as in a static field or a Scala object, iterates over a HashMap or HashSet whose keys have identity hashes, or uses the JDK's clock or random numbers?";

  /**
   * Further repeats if only bytes differ: two to compare, and one as the JVM may change a stack
   * trace once.
   */
  private static final int BYTE_REPEATS = 3;

  private Repeatability() {}

  /** Describes how a run differs from its repeat; empty if it does not. */
  public static Optional<String> problem(Search search, SearchRun first, RunResult repeat) {
    return difference(search, first, repeat)
        .map(
            difference ->
                "The run with %s%s does not repeat: %s. So the search cannot be trusted. %s"
                    .formatted(
                        first.plan().words(),
                        first.isHit()
                            ? ", which violated \"%s\",".formatted(first.hits().get(0))
                            : "",
                        difference,
                        CAUSES));
  }

  private static Optional<String> difference(Search search, SearchRun first, RunResult repeat) {
    String hash = repeat.recording().traceHash();
    Checks.Contents contents = repeat.findings().checks().contents();
    if (!hash.equals(first.traceHash())) {
      return Optional.of("its trace hash was %s, and then %s".formatted(first.traceHash(), hash));
    }
    if (contents.resultsHash() != first.contents().resultsHash()) {
      return Optional.of("its operations had other results the second time");
    }
    if (contents.statesHash() != first.contents().statesHash()) {
      return Optional.of("it published other states the second time");
    }
    if (contents.bytesHash() != first.contents().bytesHash()
        && bytesKeepChanging(search, first.plan())) {
      return Optional.of("the bytes that it sends, stores or prints differ each time");
    }
    return Optional.empty();
  }

  /**
   * Compares runs from one call site, since a serialized exception holds the stack of the run's
   * caller.
   */
  private static boolean bytesKeepChanging(Search search, Plan plan) {
    long previous = 0;
    for (int i = 0; i < BYTE_REPEATS; i++) {
      long hash = search.repeat(plan).findings().checks().contents().bytesHash();
      if (i > 0 && hash == previous) {
        return false;
      }
      previous = hash;
    }
    return true;
  }
}
