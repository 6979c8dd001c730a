package dev.cascade.models.http;

import static dev.cascade.scenario.Settings.defaultOf;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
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
    @JsonProperty(defaultValue = "exponential")
        @JsonPropertyDescription(
            "The wait before retry n: exponential is base x 2^(n-1), linear is base x n, as in ioredis 5, and quartic is base + (n-1)^4 seconds, as in Sidekiq.")
        Growth growth,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Random addition to the wait before retry n, of up to n times this; Sidekiq has 10s.")
        Duration spread) {
  /** Random reduction of a wait; names and formulas from Brooker, AWS Architecture Blog, 2015. */
  public enum Jitter {
    /** No jitter: clients that failed together retry together. */
    NONE,
    /** Uniform between half the wait and the full wait. */
    EQUAL,
    /** Uniform between zero and the full wait. */
    FULL
  }

  /** How the wait grows with the number of the retry. */
  enum Growth {
    EXPONENTIAL,
    LINEAR,
    QUARTIC
  }

  public Backoff {
    if (spread.isNegative()) {
      throw new IllegalArgumentException(
          "The spread (%s) cannot be negative. Maybe 0s?".formatted(DurationText.format(spread)));
    }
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
    this(
        base,
        max,
        jitter,
        defaultOf(Backoff.class, "min"),
        defaultOf(Backoff.class, "growth"),
        defaultOf(Backoff.class, "spread"));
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
    if (!spread.isZero()) {
      drawn = limited(drawn + random.nextDouble() * retry * spread.toNanos());
    }
    return Math.max(min.toNanos(), drawn);
  }

  private long grownNanos(int retry) {
    return switch (growth) {
      case EXPONENTIAL -> new ExponentialBackoff(base, max).nanosAfter(retry);
      case LINEAR -> limited((double) base.toNanos() * retry);
      case QUARTIC -> limited(base.toNanos() + StrictMath.pow(retry - 1, 4) * 1e9);
    };
  }

  private long limited(double nanos) {
    return Math.min(max.toNanos(), (long) nanos);
  }
}
