package dev.cascade.study.explore;

import dev.cascade.engine.RunFailure;
import dev.cascade.run.RunResult;
import dev.cascade.run.RunResultCopy;
import dev.cascade.scenario.Scenario;
import dev.cascade.search.Plan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A search with the repeats that check it. Whole programs share their classes, unless a repeat with
 * fresh ones differs: that of the first violation of each check, or of a failed run, or else of the
 * last run, which has the most to inherit from others.
 */
public final class CheckedSearch {
  private final Search search;
  private final Consumer<String> warnings;

  /** The first repeat with fresh classes. */
  private @Nullable Repeat kept;

  private boolean isConfirmed;

  /** Makes the shrinker of a violation; null if the caller shrinks none. */
  private @Nullable BiFunction<RunResult, String, FaultShrinker> shrinkers;

  /** The shrunk violation, if its repeat with fresh classes has confirmed the search. */
  private @Nullable RunResult smallest;

  private record Repeat(Plan plan, RunResult result) {}

  public CheckedSearch(Search search, Consumer<String> warnings) {
    this.search = search;
    this.warnings = warnings;
  }

  /**
   * Shrinks a violation before it is confirmed, so that one repeat with fresh classes serves both.
   *
   * @param factory takes the run and the violated check
   */
  public CheckedSearch shrinkingBy(BiFunction<RunResult, String, FaultShrinker> factory) {
    shrinkers = factory;
    return this;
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
    smallest = shrunkAndConfirmed(outcome);
    if (smallest != null) {
      isConfirmed = true;
      return noted(outcome, "shared; the shrunk run repeated with fresh ones");
    }
    List<SearchRun> samples = samples(outcome);
    for (SearchRun sample : samples) {
      RunResult fresh = repeat(sample.plan());
      Optional<String> difference =
          ClassSharing.difference(sample, SearchRun.of(fresh, sample.plan(), search.properties()));
      if (difference.isPresent()) {
        kept = null;
        isConfirmed = false;
        warnings.accept(
            "The search begins again with fresh classes, which are slower. " + difference.get());
        return noted(runs.apply(search), "fresh, as a run differed with shared ones");
      }
      isConfirmed = true;
    }
    return noted(
        outcome, "shared; %d of the runs repeated with fresh ones".formatted(samples.size()));
  }

  /** A violated property ends a run of the search early, so its repeat could not be compared. */
  private @Nullable RunResult shrunkAndConfirmed(Search.Outcome outcome) {
    RunResult found = outcome.firstHit();
    if (shrinkers == null || found == null || !search.scenario().properties().isEmpty()) {
      return null;
    }
    SearchRun hit = outcome.tally().hits().get(0);
    return shrinkers
        .apply(
            RunResultCopy.of(found).scenario(search.variant(hit.plan())).build(), hit.hits().get(0))
        .shrinkAndConfirm();
  }

  /**
   * Returns the smallest run of a violation, with its recording.
   *
   * @param require takes the whole run before it is shrunk, and throws if that is unfit
   */
  public RunResult shrunk(SearchRun hit, UnaryOperator<RunResult> require) {
    if (smallest != null) {
      return smallest;
    }
    RunResult found =
        search.scenario().properties().isEmpty()
            ? repeat(hit.plan())
            : FaultShrinker.runOnce(search.variant(hit.plan()));
    return Objects.requireNonNull(shrinkers)
        .apply(require.apply(found), hit.hits().get(0))
        .shrinkAndRepeat();
  }

  /** Whether the real heap or the real time of a turn has ended the search. */
  private static boolean hasMetRealLimit(Tally tally) {
    return tally.hits().isEmpty()
        && Optional.ofNullable(tally.failed())
            .map(SearchRun::failed)
            .map(run -> run.end().failure())
            .map(RunFailure::kind)
            .filter(kind -> kind == RunFailure.Kind.MEMORY || kind == RunFailure.Kind.STUCK)
            .isPresent();
  }

  private static List<SearchRun> samples(Search.Outcome outcome) {
    Tally tally = outcome.tally();
    Map<List<String>, SearchRun> firstHits = new LinkedHashMap<>();
    tally.hits().forEach(hit -> firstHits.putIfAbsent(hit.hits(), hit));
    List<SearchRun> found =
        Stream.concat(firstHits.values().stream(), Stream.ofNullable(tally.failed())).toList();
    return found.isEmpty() && outcome.end() != Search.End.INTERRUPTED
        ? Stream.ofNullable(tally.last()).toList()
        : found;
  }

  private static Search.Outcome noted(Search.Outcome outcome, String classes) {
    outcome.coverage().note(new Coverage.Line("classes", classes));
    return outcome;
  }

  /** Judges an outcome. One run must repeat, unless fresh classes have confirmed the search. */
  public SearchVerdict judge(Search.Outcome outcome) {
    return SearchVerdict.of(
        search,
        outcome,
        run ->
            isConfirmed
                ? Optional.empty()
                : Repeatability.problem(search, run, repeat(run.plan())));
  }

  /** Judges without a repeat, for models that are known to repeat. */
  public SearchVerdict judgeWithoutRepeat(Search.Outcome outcome) {
    return SearchVerdict.of(search, outcome, run -> Optional.empty());
  }

  /** As {@link Search#repeat}, but without a run if the check has made it. */
  public RunResult repeat(Plan plan) {
    if (kept == null) {
      kept = new Repeat(plan, search.repeat(plan));
    }
    return kept.plan().equals(plan) ? kept.result() : search.repeat(plan);
  }
}
