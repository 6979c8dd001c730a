package dev.cascade.cli.report;

import dev.cascade.run.Ending;
import dev.cascade.run.MissedFault;
import dev.cascade.run.Verdict;
import java.util.List;

/** Verdicts in words. */
public final class Reasons {
  private Reasons() {}

  /**
   * Why a run has its verdict.
   *
   * @param variant name of the variant: the base, or its mitigations
   */
  public static String of(
      Ending ending, Verdict verdict, List<MissedFault> missed, String variant) {
    List<String> steps = MissedFault.required(missed);
    return switch (ending) {
      case COMPLETED, FAIL_FAST ->
          switch (verdict) {
            case PASS -> "as expected of " + variant;
            case FAIL -> "not as expected of " + variant + "; what deviates is marked";
            case INCONCLUSIVE ->
                !steps.isEmpty() ? MissedFault.clause(steps) : "something could not be judged";
          };
      case STEADY_STATE -> "the steady state was not met, so the method was not begun";
      case TIME_LIMIT -> "the time limit was reached";
      case STOPPED -> "interrupted";
      case FAILED -> "failed";
    };
  }
}
