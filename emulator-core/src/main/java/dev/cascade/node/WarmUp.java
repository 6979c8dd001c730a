package dev.cascade.node;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A level that is full when a server is cold: its code, caches or buffer pool. */
public record WarmUp(
    @JsonPropertyDescription("Time from when the server listens until it has its usual speed.")
        @Nullable Duration duration,
    @Scales(Scaling.BUFFER)
        @JsonPropertyDescription(
            "Served requests after which it has its usual speed, as when they fill a cache. With a duration, both warm it.")
        @Nullable Integer requests,
    @Scales(Scaling.SAME)
        @JsonPropertyDescription(
            "Factor, 1 to 1000, on the cpu and hold time of the first requests; it falls linearly to 1.")
        double slowdown) {
  public WarmUp {
    if (duration != null) {
      Durations.requirePositive("duration", duration);
    }
    if (requests == null ? duration == null : requests < 1) {
      throw new IllegalArgumentException(
          "A warmUp needs a duration, or at least 1 request. Maybe duration: 1m?");
    }
    LevelSpec.requireSlowdown(slowdown, "a warmUp");
  }

  /** Returns null if it slows nothing. */
  @Nullable LevelSpec level() {
    return slowdown == 1
        ? null
        : new LevelSpec(
            "cold",
            1.0,
            1,
            Collections.singletonMap(LevelSpec.ANY_PATH, requests == null ? 0 : -1.0 / requests),
            0,
            0,
            duration == null ? 0 : -1e9 / duration.toNanos(),
            false,
            slowdown,
            List.of(),
            new Size(0),
            null,
            List.of());
  }
}
