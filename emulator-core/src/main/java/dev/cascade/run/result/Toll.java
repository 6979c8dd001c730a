package dev.cascade.run.result;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Total impact on a run after its warm-up.
 *
 * @param requests number of user requests that ended
 * @param failed number of those requests that failed
 * @param measured length of the run without its warm-up
 * @param violated total time during which a property was violated; a missed deadline counts from
 *     the deadline on
 */
public record Toll(
    long requests,
    long failed,
    @JsonProperty("measuredSeconds") Duration measured,
    @JsonProperty("violatedSeconds") Duration violated) {
  /** Share of all requests that failed, 0 to 1; null if there were none. */
  public @Nullable Double failedShare() {
    return requests == 0 ? null : (Double) ((double) failed / requests);
  }

  /** Share of the time in which a property was violated, 0 to 1. */
  public double violatedShare() {
    return measured.isZero() ? 0 : (double) violated.toNanos() / measured.toNanos();
  }
}
