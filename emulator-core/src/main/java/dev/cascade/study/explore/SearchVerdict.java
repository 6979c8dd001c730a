package dev.cascade.study.explore;

import dev.cascade.run.Checks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * How a search ends, for a test and for {@code explore} alike.
 *
 * @param run the run that has failed or violated a check; else null
 * @param repeatProblem how a run differs from its repeat; null if none does
 * @param gaps why finding nothing proves too little
 */
public record SearchVerdict(
    Kind kind, @Nullable SearchRun run, @Nullable String repeatProblem, List<String> gaps) {
  /** The first that applies. */
  public enum Kind {
    /** A run has ended without a verdict, as for a call that cannot be emulated. */
    FAILED,
    VIOLATED,
    INTERRUPTED,
    /** A run does not repeat, none was judged, or there are gaps. */
    INCONCLUSIVE,
    HOLDS
  }

  /**
   * Judges a search.
   *
   * @param repeat describes how a run differs from its repeat; it is called at most once
   */
  static SearchVerdict of(
      Search search, Search.Outcome outcome, Function<SearchRun, Optional<String>> repeat) {
    Tally tally = outcome.tally();
    if (tally.failed() != null) {
      return new SearchVerdict(Kind.FAILED, tally.failed(), null, List.of());
    }
    SearchRun hit = tally.hits().isEmpty() ? null : tally.hits().get(0);
    boolean isInterrupted = outcome.end() == Search.End.INTERRUPTED;
    String problem =
        Optional.ofNullable(hit == null ? tally.first() : hit)
            .filter(run -> !isInterrupted)
            .flatMap(repeat)
            .orElse(null);
    if (hit != null) {
      return new SearchVerdict(Kind.VIOLATED, hit, problem, List.of());
    }
    List<String> gaps = tally.runs() == 0 ? List.of() : gaps(search, outcome.coverage());
    boolean holds = problem == null && gaps.isEmpty() && tally.runs() > tally.unjudged();
    return new SearchVerdict(
        isInterrupted ? Kind.INTERRUPTED : holds ? Kind.HOLDS : Kind.INCONCLUSIVE,
        null,
        problem,
        gaps);
  }

  private static List<String> gaps(Search search, Coverage coverage) {
    List<String> gaps = new ArrayList<>(coverage.gaps());
    for (String name : List.of(Checks.LINEARIZABLE, Checks.PROGRESS)) {
      boolean isProperty =
          search.scenario().properties().stream().anyMatch(one -> one.name().equals(name));
      if (search.properties().contains(name)
          && !isProperty
          && !coverage.decided().containsKey(name)) {
        gaps.add(
            "No run has checked \"%s\". Maybe record operations with env.invoke?".formatted(name));
      }
    }
    return gaps;
  }
}
