package dev.cascade.cli.option;

import dev.cascade.cli.process.UsageException;
import dev.cascade.random.DurationText;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Parses and formats command-line durations: 10m, 1m30s. */
public final class TypedTime {
  private TypedTime() {}

  /** Parses a duration; returns null for null. */
  public static @Nullable Duration orNull(@Nullable String text) {
    return text == null ? null : of(text);
  }

  /** A time as people type it. */
  public static String words(Duration time) {
    return DurationText.format(time);
  }

  /**
   * Parses a duration.
   *
   * @throws UsageException if the text is not a duration
   */
  public static Duration of(String text) {
    try {
      return DurationText.parse(text);
    } catch (IllegalArgumentException wrong) {
      throw new UsageException(String.valueOf(wrong.getMessage()));
    }
  }
}
