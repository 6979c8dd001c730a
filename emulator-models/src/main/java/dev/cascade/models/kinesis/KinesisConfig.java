package dev.cascade.models.kinesis;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/** A stream; the limits of its shards are Amazon's. */
@RecordBuilder
public record KinesisConfig(
    @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Number of shards at the start, 1 to 10000, each with an equal part of the partition"
                + " keys' hashes.")
        int shards,
    @JsonProperty(defaultValue = "24h")
        @JsonPropertyDescription(
            "Age at which records are deleted. The default is Amazon's; longer retention costs"
                + " extra there.")
        Duration retention,
    @Guess("a split takes half a minute")
        @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription("Time that a change of the number of shards takes.")
        Duration reshardTime) {
  /** Upper bound that catches typos; Amazon's own default is 500 in large regions. */
  static final int MAX_SHARDS = 10_000;

  public KinesisConfig {
    if (shards < 1 || shards > MAX_SHARDS) {
      throw new IllegalArgumentException(
          "The shards (" + shards + ") must be 1 to " + MAX_SHARDS + ". Maybe 4?");
    }
    Durations.requirePositive("retention", retention);
    if (reshardTime.isNegative()) {
      throw new IllegalArgumentException(
          "The reshardTime (" + reshardTime + ") cannot be negative. Maybe 30s?");
    }
  }

  /** Returns a stream with the given shard count and default settings. */
  public static KinesisConfig of(int shards) {
    return withDefaults(KinesisConfigCopy.builder()).shards(shards).build();
  }
}
