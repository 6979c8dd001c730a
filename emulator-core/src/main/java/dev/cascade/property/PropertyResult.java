package dev.cascade.property;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The verdict on one property after a run.
 *
 * @param name the property's name
 * @param result holds, violated or unknown
 * @param firstViolation virtual time at which the first violation began: the first false tick, the
 *     event, or the deadline that was missed; null if there is none, or no time to name
 * @param longestViolation how long the longest stretch of false ticks lasted, from its first to its
 *     last, whether or not it was longer than {@code for}; zero for a single tick
 * @param slowestResponse {@code eventually}: the longest time from a trigger until the condition
 *     became true; null if that never happened
 * @param measured where a measured number is compared with a constant: its worst value; for {@code
 *     eventually} and {@code sometimes} the one closest to satisfying the condition; null otherwise
 * @param violations the periods that count as violations, in time order; of very many, the earliest
 *     and the last
 * @param reason why it is unknown; null if it is not
 * @param notes hints for the author, such as a selector that never matched
 */
@RecordBuilder
public record PropertyResult(
    String name,
    Result result,
    @Nullable Duration firstViolation,
    Duration longestViolation,
    @Nullable Duration slowestResponse,
    @Nullable Double measured,
    List<Stretch> violations,
    @Nullable String reason,
    List<String> notes) {
  /** If the result is unknown, returns a copy whose reason is that the trigger is disabled. */
  public PropertyResult skipped() {
    return result != Result.UNKNOWN
        ? this
        : PropertyResultCopy.of(this)
            .reason("Skipped: the step that triggers it is switched off.")
            .build();
  }
}
