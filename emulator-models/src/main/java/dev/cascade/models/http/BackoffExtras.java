package dev.cascade.models.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.Settings;
import java.time.Duration;

/** Further keys of a {@link Backoff}. */
record BackoffExtras(
    @JsonProperty(defaultValue = "exponential")
        @JsonPropertyDescription(
            "The wait before retry n: exponential is base x 2^(n-1), linear is base x n, as in ioredis 5, and quartic is base + (n-1)^4 seconds, as in Sidekiq.")
        Growth growth,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Random addition to the wait before retry n, of up to n times this; Sidekiq has 10s.")
        Duration spread) {
  static final BackoffExtras DEFAULTS = Settings.defaults(BackoffExtras.class);

  /** How the wait grows with the number of the retry. */
  enum Growth {
    EXPONENTIAL,
    LINEAR,
    QUARTIC
  }

  BackoffExtras {
    if (spread.isNegative()) {
      throw new IllegalArgumentException(
          "The spread (%s) cannot be negative. Maybe 0s?".formatted(DurationText.format(spread)));
    }
  }
}
