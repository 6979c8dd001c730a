package dev.cascade.scenario;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.random.DurationText;
import dev.cascade.schedule.Schedule;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A run's seed, time settings and message schedule. */
@RecordBuilder
public record Timing(
    @JsonPropertyDescription(
            "Seed from which every random draw of the run derives. The option --seed overrides it.")
        @JsonProperty(defaultValue = "1")
        long seed,
    @JsonPropertyDescription("Length of the run, in emulated time.") Duration duration,
    @JsonPropertyDescription(
            "Period at the beginning of the run that statistics and properties leave out, in emulated time.")
        @JsonProperty(defaultValue = "0s")
        Duration warmup,
    @JsonPropertyDescription(
            "Interval at which metrics are sampled and properties are checked, in emulated time.")
        @JsonProperty(defaultValue = "1s")
        Duration sampling,
    @JsonPropertyDescription(
            "Message order to replay, as found by explore: pct:depth=3,steps=400,seed=7. If absent, the run's seed determines the order.")
        @Nullable Schedule schedule,
    @JsonPropertyDescription(
            "Time between two values of a series in metrics.csv and metrics.om, to keep these files small. It changes no result, and export still writes every tick. If absent or shorter than the sampling, they have every tick.")
        @Nullable Duration metricFilesStep) {
  public Timing {
    if (duration.isZero()) {
      throw new IllegalArgumentException("The duration (0s) must be longer than zero.");
    }
    if (warmup.compareTo(duration) >= 0) {
      throw new IllegalArgumentException(
          "The warmup ("
              + DurationText.format(warmup)
              + ") must be shorter than the duration ("
              + DurationText.format(duration)
              + ") of the run. Maybe shorten the warmup?");
    }
    if (sampling.isZero() || sampling.compareTo(duration) > 0) {
      throw new IllegalArgumentException(
          "The sampling ("
              + DurationText.format(sampling)
              + ") must be longer than zero and at most the duration ("
              + DurationText.format(duration)
              + "). Maybe 1s?");
    }
  }

  /** Without a schedule. */
  public Timing(long seed, Duration duration, Duration warmup, Duration sampling) {
    this(seed, duration, warmup, sampling, null, null);
  }

  /** Default settings with the given duration. */
  static Timing of(Duration duration) {
    return new Timing(1, duration, Duration.ZERO, Duration.ofSeconds(1));
  }

  /** The length of the run after its warm-up. */
  public Duration measured() {
    return duration.minus(warmup);
  }

  /** The step of metrics.csv and metrics.om; zero if they have every tick. */
  public Duration exportStep() {
    return metricFilesStep == null || metricFilesStep.compareTo(sampling) <= 0
        ? Duration.ZERO
        : metricFilesStep;
  }

  /** The same with another seed. */
  public Timing seed(long newSeed) {
    return TimingCopy.of(this).seed(newSeed).build();
  }

  /** The same with another schedule. */
  public Timing schedule(@Nullable Schedule newSchedule) {
    return TimingCopy.of(this).schedule(newSchedule).build();
  }
}
