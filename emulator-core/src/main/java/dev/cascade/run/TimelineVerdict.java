package dev.cascade.run;

import dev.cascade.property.Conclusion;
import dev.cascade.property.Expectation;
import dev.cascade.property.TimelineFinding;

/**
 * A timeline entry's actual and expected result.
 *
 * @param finding its measured time, compared with the post-mortem's
 * @param expected the expected result; by default, that it holds
 * @param conclusion whether the two agree, as far as one run can tell
 * @param isScored whether it affects the run's verdict; false for given entries and for mitigated
 *     runs, whose timeline is meant to differ
 */
public record TimelineVerdict(
    TimelineFinding finding, Expectation expected, Conclusion conclusion, boolean isScored) {
  /** The entry's name. */
  public String name() {
    return finding.entry().name();
  }
}
