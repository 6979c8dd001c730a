package dev.cascade.run;

import dev.cascade.property.Conclusion;
import dev.cascade.property.Expectation;
import dev.cascade.property.Result;
import dev.cascade.property.TimelineFinding;
import java.util.List;
import java.util.Optional;

/**
 * A timeline entry's actual and expected result.
 *
 * @param finding its measured time, compared with the post-mortem's
 * @param expected the expected result; by default, that it holds
 * @param conclusion whether the two agree, as far as one run can tell
 * @param isScored whether it affects the run's verdict; false for given entries, for mitigated
 *     runs, whose timeline is meant to differ, and for runs that by chance had no outage
 */
public record TimelineVerdict(
    TimelineFinding finding, Expectation expected, Conclusion conclusion, boolean isScored) {
  /** The entry's name. */
  public String name() {
    return finding.entry().name();
  }

  /**
   * Judges one entry over the runs in which it is scored.
   *
   * @param runs the entry's verdict in each run of a variant
   * @return empty if no run scores it
   */
  public static Optional<Conclusion> conclusion(List<TimelineVerdict> runs) {
    List<TimelineVerdict> scored = runs.stream().filter(TimelineVerdict::isScored).toList();
    List<Result> results = scored.stream().map(run -> run.finding().result()).toList();
    return scored.stream()
        .findFirst()
        .map(first -> runs.size() == 1 ? first.conclusion() : first.expected().judge(results));
  }
}
