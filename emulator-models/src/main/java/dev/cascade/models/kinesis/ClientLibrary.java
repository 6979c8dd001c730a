package dev.cascade.models.kinesis;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Duration;

/** Versions of the Kinesis Client Library, with their default read settings. */
public enum ClientLibrary {
  /** Version 1: shared throughput, polled every second (KinesisClientLibConfiguration). */
  @JsonProperty("kcl-1")
  KCL_1(FanOut.SHARED, Duration.ofSeconds(1)),
  /**
   * Versions 2 and 3: enhanced fan-out (RetrievalConfig), else polls every 1.5 s (PollingConfig).
   */
  @JsonProperty("kcl-2")
  KCL_2(FanOut.ENHANCED, Duration.ofMillis(1500));

  private final FanOut fanOut;
  private final Duration pollInterval;

  ClientLibrary(FanOut fanOut, Duration pollInterval) {
    this.fanOut = fanOut;
    this.pollInterval = pollInterval;
  }

  FanOut fanOut() {
    return fanOut;
  }

  Duration pollInterval() {
    return pollInterval;
  }
}
