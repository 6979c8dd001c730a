package dev.cascade.study.explore;

import dev.cascade.engine.RunFailure;
import dev.cascade.property.Conclusion.Match;
import dev.cascade.property.Result;
import dev.cascade.run.Checks;
import dev.cascade.run.Ending;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.schedule.ScheduleCounts;
import dev.cascade.search.Plan;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Summary of one run of a search.
 *
 * @param plan its seed and branches
 * @param hits checks and properties that matched the search
 * @param judged whether the run was conclusive
 * @param wallSeconds how long it took on the wall clock
 * @param counts scheduling statistics
 * @param failed the result if the run failed from a model or engine bug; otherwise null
 */
public record SearchRun(
    Plan plan,
    List<String> hits,
    boolean judged,
    double wallSeconds,
    ScheduleCounts counts,
    @Nullable RunResult failed,
    String traceHash,
    Checks.Contents contents) {

  public SearchRun {
    hits = List.copyOf(hits);
  }

  /**
   * Summarizes a run.
   *
   * @param sought properties to find violations of; empty to match any deviation
   */
  public static SearchRun of(RunResult result, Plan plan, List<String> sought) {
    ScheduleCounts counts = result.recording().schedule();
    boolean failed = result.end().ending() == Ending.FAILED && result.verdict() != Verdict.FAIL;
    return new SearchRun(
        plan,
        failed ? List.of() : hits(result, sought),
        !failed && isJudged(result, sought),
        result.end().wallTime().toNanos() / 1e9,
        counts == null ? new ScheduleCounts(0, 0, 0) : counts,
        failed ? result : null,
        result.recording().traceHash(),
        result.findings().checks().contents());
  }

  /** Summarizes a run with written faults. */
  static SearchRun of(RunResult result) {
    return of(result, new Plan(result.scenario().timing().seed(), List.of()), List.of());
  }

  /** The seed of the run or its schedule. */
  public long seed() {
    return plan.seed();
  }

  /** Other properties may stay undecided, as most do in a short run of a long scenario. */
  private static boolean isJudged(RunResult result, List<String> sought) {
    return sought.isEmpty()
        ? result.verdict() != Verdict.INCONCLUSIVE
        : result.end().ending().isWhole()
            && result.findings().missedSteps().isEmpty()
            && result.findings().properties().stream()
                .filter(verdict -> sought.contains(verdict.name()))
                .noneMatch(verdict -> verdict.result().result() == Result.UNKNOWN);
  }

  /**
   * Returns the run's properties that match the search, then its violated checks, sought or not.
   */
  public static List<String> hits(RunResult result, List<String> sought) {
    return Stream.concat(
            result.findings().properties().stream()
                .filter(verdict -> isHit(verdict, sought))
                .filter(
                    verdict ->
                        verdict.result().firstViolation() != null || isFinal(verdict, result))
                .map(PropertyVerdict::name),
            result.findings().checks().with(Checks.Outcome.VIOLATED).stream()
                .map(Checks.Check::name))
        .toList();
  }

  /** Whether a result without a time counts. Among faults, one run is enough for a sometimes. */
  private static boolean isFinal(PropertyVerdict verdict, RunResult run) {
    boolean isUnmet =
        verdict.spec().sometimes() != null && verdict.result().result() == Result.VIOLATED;
    return run.end().ending().isWhole() && !(isUnmet && run.scenario().faults() != null);
  }

  private static boolean isHit(PropertyVerdict verdict, List<String> sought) {
    return sought.isEmpty()
        ? verdict.counts() && verdict.conclusion().match() == Match.DEVIATED
        : sought.contains(verdict.name()) && verdict.result().result() == Result.VIOLATED;
  }

  /** Whether the run matches the search. */
  public boolean isHit() {
    return !hits.isEmpty();
  }

  /** Says how a run violates a check or a property. */
  public static String evidence(RunResult run, String name) {
    RunFailure failure = run.end().failure();
    boolean isThrown = name.equals(Checks.ASSERTIONS) || name.equals(Checks.EXCEPTIONS);
    String actor = isThrown && failure != null ? failure.actor() + ": " : "";
    return run.findings()
        .checks()
        .named(name)
        .map(check -> actor + check.reason())
        .orElseGet(() -> run.property(name).line());
  }
}
