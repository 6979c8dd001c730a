package dev.cascade.models.load;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.random.DurationText;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/** Cron jobs, polling agents and other timers, each of which sends a request at a fixed rate. */
@RecordBuilder
public record Timers(
    @JsonPropertyDescription("Number of timers on all hosts together.") int count,
    @JsonPropertyDescription("Interval between two requests of a timer, answered or not.")
        Duration interval,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Time over which the timers spread at random within each interval. With 0s, all send at"
                + " once, as cron jobs do.")
        Duration spread) {
  public Timers {
    if (count < 1 || count > LoadConfig.MAX_USERS) {
      throw new IllegalArgumentException(
          "The count (%d) of timers must be 1 to %d.".formatted(count, LoadConfig.MAX_USERS));
    }
    Durations.requirePositive("interval", interval);
    if (spread.isNegative() || spread.compareTo(interval) > 0) {
      throw new IllegalArgumentException(
          "The spread (%s) must be 0s to the interval (%s)."
              .formatted(DurationText.format(spread), DurationText.format(interval)));
    }
  }

  /** Timers that all send at once. */
  public static Timers inStep(int count, Duration interval) {
    return new Timers(count, interval, Duration.ZERO);
  }

  /** Returns a copy whose timers are spread over the given period. */
  public Timers spread(Duration newSpread) {
    return TimersCopy.of(this).spread(newSpread).build();
  }

  /** Requests a second on average. */
  double perSecond() {
    return count / (interval.toNanos() / 1e9);
  }
}
