package dev.cascade.run;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.Locale;

/**
 * How well a run served its real clients. The lag of a request is the time by which the wall clock
 * was past its emulated end when the emulation got there.
 *
 * @param requests the requests that entered the emulation
 * @param rejected further ones that were malformed or over a limit
 * @param late the requests with more lag than {@link #LATE}
 * @param isFull whether the run was ended because it could record no more arrivals
 * @param failedAtServer how often the real server behind a port could not be reached, hung up, or
 *     answered with a status from 500; the emulation has counted these as successes
 */
public record PortReport(
    long requests,
    long rejected,
    long late,
    @JsonProperty("medianLagSeconds") Duration medianLag,
    @JsonProperty("longestLagSeconds") Duration longestLag,
    @JsonProperty("full") boolean isFull,
    long failedAtServer) {
  /** A guess: a tenth of a short time-out, and more than a usual pause of a busy JVM. */
  public static final Duration LATE = Duration.ofMillis(100);

  /** Share of late requests up to which a 99th percentile can still be trusted. */
  private static final double LATE_RATIO_MAX = 0.01;

  /** Whether the clients saw another system than the emulated one; the run is then inconclusive. */
  @JsonIgnore
  public boolean isTooLate() {
    return late > LATE_RATIO_MAX * requests;
  }

  /** The counts and the lag in a sentence or two. */
  public String words() {
    return String.format(
        Locale.ROOT,
        "%,d real request%s%s; lag %.2f ms at the median, %.0f ms at most.%s%s",
        requests,
        requests == 1 ? "" : "s",
        rejected == 0 ? "" : " (and %d malformed or over a limit)".formatted(rejected),
        medianLag.toNanos() / 1e6,
        longestLag.toNanos() / 1e6,
        isTooLate()
            ? " %d ended over %s late, so the clients saw a slower system than the scenario has. Maybe a lower rate, a smaller scenario or an idle machine?"
                .formatted(late, DurationText.format(LATE))
            : "",
        isFull ? " The run ended here, as it can record no more." : "");
  }
}
