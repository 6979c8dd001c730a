package dev.cascade.models.kinesis;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** An application that reads a stream: an indexer, an archive. Its replicas share the shards. */
@RecordBuilder
public record KinesisConsumerConfig(
    @JsonPropertyDescription("Topology entry of the stream that the application reads.")
        String stream,
    @JsonProperty(defaultValue = "kcl-2")
        @JsonPropertyDescription(
            "Version of the Kinesis Client Library that provides the defaults of omitted settings;"
                + " kcl-2 also stands for 3.x.")
        ClientLibrary library,
    @JsonProperty(defaultValue = "latest")
        @JsonPropertyDescription(
            "Position at which the application begins without a checkpoint: latest, or trim-horizon"
                + " (the oldest record). The default is that of all versions of the library.")
        InitialPosition initialPosition,
    @JsonPropertyDescription(
            "Interval between two calls for a shard. The default is the library's: 1.5s"
                + " (PollingConfig), or 1s with kcl-1 (idleTimeBetweenReadsInMillis).")
        @Nullable Duration pollInterval,
    @JsonPropertyDescription(
            "Read throughput: enhanced (its own) or shared with other applications. The default is"
                + " the library's: enhanced (RetrievalConfig), or shared with kcl-1.")
        @Nullable FanOut fanOut,
    @Guess("parsing a line")
        @JsonProperty(defaultValue = "10us")
        @JsonPropertyDescription("CPU time that the application's sink needs for a line.")
        Duration lineCpu,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Time for each line, besides its lineCpu, in which the sink writes it elsewhere.")
        Duration lineHold,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription("Shows the lines to people, and counts them by service and kind.")
        boolean shows,
    @Guess("a small instance")
        @JsonProperty(defaultValue = "4")
        @JsonPropertyDescription("Number of cores of each host.")
        int cores) {
  public KinesisConsumerConfig {
    if (pollInterval != null) {
      Durations.requirePositive("pollInterval", pollInterval);
    }
    if (lineCpu.isNegative() || lineHold.isNegative()) {
      throw new IllegalArgumentException(
          "The lineCpu (" + lineCpu + ") and the lineHold (" + lineHold + ") cannot be negative.");
    }
    if (cores < 1) {
      throw new IllegalArgumentException("The cores (" + cores + ") must be at least 1. Maybe 4?");
    }
  }

  /** Returns the configured interval, or the library's default. */
  @Override
  public Duration pollInterval() {
    return pollInterval == null ? library.pollInterval() : pollInterval;
  }

  /** Returns the configured fan-out, or the library's default. */
  @Override
  public FanOut fanOut() {
    return fanOut == null ? library.fanOut() : fanOut;
  }

  /** An application that uses shared throughput, begins at the oldest record, and shows lines. */
  public static KinesisConsumerConfig of(String stream) {
    return withDefaults(KinesisConsumerConfigCopy.builder()).stream(stream)
        .library(ClientLibrary.KCL_1)
        .initialPosition(InitialPosition.TRIM_HORIZON)
        .pollInterval(Duration.ofSeconds(1))
        .fanOut(FanOut.SHARED)
        .shows(true)
        .build();
  }

  /** An application with the defaults of a library, which shows lines. */
  public static KinesisConsumerConfig of(String stream, ClientLibrary library) {
    return withDefaults(KinesisConsumerConfigCopy.builder()).stream(stream)
        .library(library)
        .shows(true)
        .build();
  }

  /** Returns a copy with the given fan-out. */
  public KinesisConsumerConfig fanOut(FanOut newFanOut) {
    return KinesisConsumerConfigCopy.of(this).fanOut(newFanOut).build();
  }
}
