package dev.cascade.property;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The measured and expected time of a timeline entry in a run.
 *
 * @param entry the timeline entry
 * @param expected virtual time according to the post-mortem, or the middle of its bounds; null if
 *     the first entry, which aligns the clocks, never occurred
 * @param measured virtual time at which it occurred; null if it did not
 * @param tolerance the maximum allowed difference
 * @param result whether the difference is within the tolerance; unknown if the run could not show
 *     it
 * @param reason why it is violated or unknown, or that the run had no outage; null otherwise
 */
public record TimelineFinding(
    TimelineEntry entry,
    @Nullable Duration expected,
    @Nullable Duration measured,
    Duration tolerance,
    Result result,
    @Nullable String reason) {
  /** How much later than expected it came, negative if earlier; null if either is not known. */
  public @Nullable Duration late() {
    return expected == null || measured == null ? null : measured.minus(expected);
  }

  /** The same finding, in a run that by chance did not have the timeline's outage. */
  public TimelineFinding withoutOutage() {
    return new TimelineFinding(
        entry, expected, measured, tolerance, result, "Not scored: no or partial outage.");
  }
}
