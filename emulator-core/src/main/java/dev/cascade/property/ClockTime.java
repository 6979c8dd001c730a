package dev.cascade.property;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.time.LocalTime;
import java.time.format.DateTimeParseException;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A timestamp from a post-mortem: a time of day, {@code 15:54} or {@code 12:43:08.850}, or a time
 * after the first entry, {@code +5m}. Where only bounds are known: {@code by 13:19}, or {@code
 * between 19:45 and 20:35}.
 */
public final class ClockTime {
  private static final Duration DAY = Duration.ofDays(1);

  private static final String BY = "by ";
  private static final Pattern BETWEEN = Pattern.compile("between (\\S+) and (\\S+)");

  /** How exactly the time is known. */
  private enum Kind {
    AT,
    BY,
    BETWEEN
  }

  private final String written;
  private final Kind kind;
  private final Point first;
  private final Point last;

  /** A time after midnight, or after the first entry. */
  private record Point(Duration offset, boolean isTimeOfDay) {
    static Point of(String text) {
      return text.startsWith("+")
          ? new Point(DurationText.parse(text.substring(1)), false)
          : new Point(Duration.ofNanos(LocalTime.parse(text).toNanoOfDay()), true);
    }
  }

  private ClockTime(String written, Kind kind, String first, String last) {
    this.written = written;
    this.kind = kind;
    this.first = Point.of(first);
    this.last = Point.of(last);
    if (kind == Kind.BETWEEN
        && (this.first.isTimeOfDay() != isTimeOfDay() || length().compareTo(Duration.ZERO) <= 0)) {
      throw new IllegalArgumentException(
          "The clock (%s) needs two times of the same form, the earlier one first. Maybe between 19:45 and 20:35, or between +2m and +4m."
              .formatted(written));
    }
  }

  /**
   * Reads a time.
   *
   * @throws IllegalArgumentException if the text is not a valid time
   */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public static ClockTime of(String written) {
    String text = written.strip();
    Matcher between = BETWEEN.matcher(text);
    try {
      if (between.matches()) {
        return new ClockTime(text, Kind.BETWEEN, between.group(1), between.group(2));
      }
      boolean isBy = text.startsWith(BY);
      String time = isBy ? text.substring(BY.length()) : text;
      return new ClockTime(text, isBy ? Kind.BY : Kind.AT, time, time);
    } catch (DateTimeParseException invalid) {
      throw new IllegalArgumentException(
          "The clock (%s) is neither a time of day nor a time after the first entry. Maybe \"09:54\", \"12:43:08.850\" or +5m. Bounds are written as by 13:19, or between 19:45 and 20:35."
              .formatted(written),
          invalid);
    }
  }

  /**
   * The offset of this time, or of its upper bound, from the first entry.
   *
   * @param start the time of the first entry
   * @param before the offset of the previous entry; an earlier time of day rolls over to the next
   *     day
   */
  Duration after(ClockTime start, Duration before) {
    if (!isTimeOfDay()) {
      return last.offset();
    }
    Duration since = last.offset().minus(start.isTimeOfDay() ? start.last.offset() : Duration.ZERO);
    while (since.compareTo(before) < 0) {
      since = since.plus(DAY);
    }
    return since;
  }

  /** Whether it is a time of day. */
  public boolean isTimeOfDay() {
    return last.isTimeOfDay();
  }

  /** The offset of the lower bound from the first entry, given that of the upper bound. */
  public Duration earliest(Duration latest) {
    return kind == Kind.BY ? Duration.ZERO : latest.minus(length());
  }

  private Duration length() {
    Duration length = last.offset().minus(first.offset());
    return length.isNegative() && isTimeOfDay() ? length.plus(DAY) : length;
  }

  /** Whether it gives bounds, and no time. */
  public boolean isBound() {
    return kind != Kind.AT;
  }

  /**
   * Describes the expected time in a run: {@code 5m}, {@code by 5m} or {@code between 3m and 5m}.
   *
   * @param time formats the expected time, shifted by a duration
   */
  public String expectation(Duration tolerance, Function<Duration, String> time) {
    return switch (kind) {
      case AT -> time.apply(Duration.ZERO);
      case BY -> BY + time.apply(tolerance);
      case BETWEEN ->
          "between %s and %s".formatted(time.apply(tolerance.negated()), time.apply(tolerance));
    };
  }

  /** The time as written in files. */
  @JsonValue
  @Override
  public String toString() {
    return written;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ClockTime that && written.equals(that.written);
  }

  @Override
  public int hashCode() {
    return written.hashCode();
  }
}
