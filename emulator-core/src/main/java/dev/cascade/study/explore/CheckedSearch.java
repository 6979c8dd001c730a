package dev.cascade.study.explore;

import dev.cascade.engine.RunFailure;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A search with the repeats that check it. Whole programs share their classes, unless a repeat with
 * fresh ones differs: that of each violation or failed run, or else of the last run, which has the
 * most to inherit from others.
 */
public final class CheckedSearch {
  private final Search search;
  private final Consumer<String> warnings;

  /** The first run that fresh classes have confirmed, with that repeat. */
  private @Nullable Confirmed confirmed;

  private record Confirmed(Plan plan, RunResult repeat) {}

  public CheckedSearch(Search search, Consumer<String> warnings) {
    this.search = search;
    this.warnings = warnings;
  }

  /** The search as the user gave it. */
  public Search plain() {
    return search;
  }

  /**
   * Runs the search by a function, which is called again if shared classes prove wrong.
   *
   * @param mustEnd whether there is no time for further repeats
   */
  public Search.Outcome run(Function<Search, Search.Outcome> runs, BooleanSupplier mustEnd) {
    try (OutsideCheck outside = new OutsideCheck(search)) {
      Search.Outcome outcome = withRightClasses(runs);
      outside.judge(outcome, mustEnd);
      return outcome;
    }
  }

  private Search.Outcome withRightClasses(Function<Search, Search.Outcome> runs) {
    Scenario cheaper = ClassSharing.in(search.scenario()).orElse(null);
    if (cheaper == null) {
      return runs.apply(search);
    }
    Search.Outcome outcome =
        runs.apply(new Search(cheaper, search.schedule(), search.properties(), search.seed()));
    if (hasMetRealLimit(outcome.tally())) {
      return outcome; // no repeat would end at the same event
    }
    List<Look> samples = samples(outcome);
    for (Look sample : samples) {
      RunResult fresh = search.repeat(sample.plan());
      Optional<String> difference =
          ClassSharing.difference(sample, Look.of(fresh, sample.plan(), search.properties()));
      if (difference.isPresent()) {
        confirmed = null;
        warnings.accept(
            "The search begins again with fresh classes, which are slower. " + difference.get());
        return noted(runs.apply(search), "fresh, as a run differed with shared ones");
      }
      confirmed = confirmed == null ? new Confirmed(sample.plan(), fresh) : confirmed;
    }
    return noted(
        outcome, "shared; %d of the runs repeated with fresh ones".formatted(samples.size()));
  }

  /** Whether the real heap or the real time of a turn has ended the search. */
  private static boolean hasMetRealLimit(Tally tally) {
    return tally.hits().isEmpty()
        && Optional.ofNullable(tally.failed())
            .map(Look::failed)
            .map(run -> run.end().failure())
            .map(RunFailure::kind)
            .filter(kind -> kind == RunFailure.Kind.MEMORY || kind == RunFailure.Kind.STUCK)
            .isPresent();
  }

  private static List<Look> samples(Search.Outcome outcome) {
    Tally tally = outcome.tally();
    List<Look> found =
        Stream.concat(tally.hits().stream(), Stream.ofNullable(tally.failed())).toList();
    return found.isEmpty() && outcome.end() != Search.End.INTERRUPTED
        ? Stream.ofNullable(tally.last()).toList()
        : found;
  }

  private static Search.Outcome noted(Search.Outcome outcome, String classes) {
    outcome.coverage().note(new Coverage.Line("classes", classes));
    return outcome;
  }

  /**
   * Describes how a run differs from its repeat. It needs none if fresh classes have confirmed the
   * search.
   */
  public Optional<String> repeatProblem(Look run, Supplier<RunResult> repeat) {
    return confirmed != null ? Optional.empty() : Repeatability.problem(search, run, repeat.get());
  }

  /** As {@link Search#repeat}, but without a run if the check has made it. */
  public RunResult repeat(Plan plan) {
    return confirmed != null && confirmed.plan().equals(plan)
        ? confirmed.repeat()
        : search.repeat(plan);
  }
}
