package dev.cascade.models.recovery;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Bandwidth;
import dev.cascade.node.Guess;
import dev.cascade.node.Size;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The state of a replicated store, as far as it makes recovery expensive. */
public record StateConfig(
    @JsonPropertyDescription(
            "Size of a full copy of the data: a snapshot, a dump or a base backup.")
        Size size,
    @JsonPropertyDescription(
            "Writes that the log keeps for a follower; one that lacks more needs a full copy. If absent, Raft keeps its usual trailing entries, and a database all, or its maxKeptLog.")
        @Nullable Long keptWrites,
    @JsonPropertyDescription(
            "Writes that are kept instead for a follower that stays connected, also during its full copy, as in Redis' output buffer. If absent, only the keptWrites count.")
        @Nullable Long bufferedWrites,
    @Guess("a thread that serializes small records")
        @JsonProperty(defaultValue = "100MB/s")
        @JsonPropertyDescription(
            "Speed at which one free core of the source makes a copy. Each copy has a thread of its own.")
        Bandwidth copySpeed,
    @Guess("a thread that rebuilds indexes in memory")
        @JsonProperty(defaultValue = "50MB/s")
        @JsonPropertyDescription(
            "Speed at which one free core loads the state, after a copy and after each restart. The server answers nothing meanwhile.")
        Bandwidth loadSpeed,
    @JsonProperty(defaultValue = "0B")
        @JsonPropertyDescription(
            "Memory that the source holds for each copy under way, such as the pages of a fork.")
        Size copyMemory,
    @JsonPropertyDescription("Limit on all copies that one source sends; none if absent.")
        @Nullable Bandwidth throttle) {

  /** The description of a setting of this type. */
  public static final String DESCRIPTION =
      "Size of the data, by which restarts and full copies for followers take time and work (docs/reference/scenario/recovery.md). If absent, both are free.";

  /** Sanity limit, which keeps times within a long. */
  private static final Duration LONGEST = Duration.ofDays(365);

  public StateConfig {
    if (size.bytes() == 0) {
      throw new IllegalArgumentException("The size (0B) of the state must be positive. Maybe 1GB?");
    }
    if (keptWrites != null && keptWrites < (bufferedWrites == null ? 1 : 0)) {
      throw new IllegalArgumentException(
          "The keptWrites (%d) must be at least 1, or 0 with bufferedWrites. Maybe 10000?"
              .formatted(keptWrites));
    }
    if (bufferedWrites != null && (keptWrites == null || bufferedWrites <= keptWrites)) {
      throw new IllegalArgumentException(
          "The bufferedWrites (%d) have an effect only with fewer keptWrites. Maybe keptWrites: 0?"
              .formatted(bufferedWrites));
    }
    for (Bandwidth speed : List.of(copySpeed, loadSpeed, throttle == null ? copySpeed : throttle)) {
      if (nanos(size.bytes(), speed) > LONGEST.toNanos()) {
        throw new IllegalArgumentException(
            "The size (%s) would take more than a year at %s. Maybe 100MB/s?"
                .formatted(size, speed));
      }
    }
  }

  /**
   * The most writes that a follower may lack and still get from the log.
   *
   * @param usual the limit without keptWrites
   */
  public long mostBehind(boolean isConnected, long usual) {
    if (isConnected && bufferedWrites != null) {
      return bufferedWrites;
    }
    return keptWrites == null ? usual : keptWrites;
  }

  /** The least times of recovery, in words for {@code cascade plan}. */
  public String estimate(String entry) {
    long load = nanos(size.bytes(), loadSpeed);
    long copy =
        Math.max(
            nanos(size.bytes(), copySpeed), throttle == null ? 0 : nanos(size.bytes(), throttle));
    return String.format(
        Locale.ROOT,
        "A server of %s needs at least %.1f s to load its state, and %.1f s with a full copy.",
        entry,
        load / 1e9,
        (copy + load) / 1e9);
  }

  static long nanos(long bytes, Bandwidth speed) {
    return Math.round(bytes * 1e9 / speed.bytesPerSecond());
  }
}
