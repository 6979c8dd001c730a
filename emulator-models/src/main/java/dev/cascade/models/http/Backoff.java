package dev.cascade.models.http;

import static dev.cascade.scenario.Settings.defaultOf;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.cascade.node.Durations;
import dev.cascade.node.ExponentialBackoff;
import dev.cascade.random.DurationText;
import dev.cascade.random.RandomStream;
import java.time.Duration;

/** A wait that grows with each retry; by default it doubles. */
public record Backoff(
    @JsonPropertyDescription(
            "Wait before the first retry, without jitter; by default it doubles with each further retry.")
        Duration base,
    @JsonPropertyDescription("Upper limit of every wait.") Duration max,
    @JsonProperty(defaultValue = "full")
        @JsonPropertyDescription(
            "Random reduction of each wait: none, by up to half (equal), or by up to all of it"
                + " (full), as in Brooker, AWS Architecture Blog, 2015.")
        Jitter jitter,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription("Lower limit of every wait, whatever the jitter.")
        Duration min,
    @JsonUnwrapped BackoffExtras extras) {
  /** Random reduction of a wait; names and formulas from Brooker, AWS Architecture Blog, 2015. */
  public enum Jitter {
    /** No jitter: clients that failed together retry together. */
    NONE,
    /** Uniform between half the wait and the full wait. */
    EQUAL,
    /** Uniform between zero and the full wait. */
    FULL
  }

  public Backoff {
    Durations.requirePositive("base", base);
    if (max.compareTo(base) < 0) {
      throw new IllegalArgumentException(
          "The max (" + max + ") must not be shorter than the base (" + base + ").");
    }
    if (min.isNegative() || min.compareTo(base) > 0) {
      throw new IllegalArgumentException(
          "The min (%s) must be 0s to the base (%s)."
              .formatted(DurationText.format(min), DurationText.format(base)));
    }
  }

  /** Creates a backoff with no minimum wait. */
  public Backoff(Duration base, Duration max, Jitter jitter) {
    this(base, max, jitter, defaultOf(Backoff.class, "min"), BackoffExtras.DEFAULTS);
  }

  /**
   * The wait before a retry, in nanoseconds.
   *
   * @param retry 1 for the first
   */
  public long delayNanos(int retry, RandomStream random) {
    long longest = grownNanos(Math.max(1, retry));
    long drawn =
        switch (jitter) {
          case NONE -> longest;
          case EQUAL -> longest - random.nextLong(longest / 2 + 1);
          case FULL -> random.nextLong(longest + 1);
        };
    if (!extras.spread().isZero()) {
      drawn = limited(drawn + random.nextDouble() * retry * extras.spread().toNanos());
    }
    return Math.max(min.toNanos(), drawn);
  }

  private long grownNanos(int retry) {
    return switch (extras.growth()) {
      case EXPONENTIAL -> new ExponentialBackoff(base, max).nanosAfter(retry);
      case LINEAR -> limited((double) base.toNanos() * retry);
      case QUARTIC -> limited(base.toNanos() + StrictMath.pow(retry - 1, 4) * 1e9);
    };
  }

  private long limited(double nanos) {
    return Math.min(max.toNanos(), (long) nanos);
  }
}
