package dev.cascade.models.files;

import static dev.cascade.scenario.Settings.defaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.Guess;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;

/** Timing of a host's single disk, which serves one operation at a time. */
public record DiskConfig(
    @JsonProperty(defaultValue = "4096")
        @JsonPropertyDescription(
            "Number of bytes that a process reads or writes at once. The default is a page, and the block size of ext4.")
        int blockSize,
    @Guess("a busy virtual disk")
        @JsonProperty(defaultValue = "{distribution: uniform, min: 1ms, max: 3ms}")
        @JsonPropertyDescription("Time that the disk takes to read a block.")
        DurationDistribution read,
    @Guess("a busy virtual disk")
        @JsonProperty(defaultValue = "{distribution: uniform, min: 1ms, max: 5ms}")
        @JsonPropertyDescription(
            "Time that the disk takes to write a block, or to truncate or rename a file.")
        DurationDistribution write,
    @Guess("some microseconds")
        @JsonProperty(defaultValue = "5us")
        @JsonPropertyDescription("CPU time of a system call, including the copy of a block.")
        Duration call,
    @Guess("a program with a generous timeout")
        @JsonProperty(defaultValue = "1m")
        @JsonPropertyDescription("Timeout of a call, including one for a lock, as disks may hang.")
        Duration giveUpAfter) {
  /** The default settings. */
  public static final DiskConfig DEFAULT = defaults(DiskConfig.class);

  public DiskConfig {
    Durations.requirePositive("giveUpAfter", giveUpAfter);
    if (call.isNegative()) {
      throw new IllegalArgumentException("The call (" + call + ") cannot be negative. Maybe 5us?");
    }
    if (blockSize < 1) {
      throw new IllegalArgumentException(
          "The blockSize (" + blockSize + ") must be at least 1. Maybe 4096?");
    }
  }
}
