package dev.cascade.cli.incidents;

import static java.util.Objects.requireNonNull;

import dev.cascade.metrics.Readings;
import dev.cascade.metrics.SeriesFile;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.property.Expression;
import dev.cascade.property.Truth;
import dev.cascade.property.Vocabulary;
import dev.cascade.random.DurationText;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.result.TimelineReport;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A number read from a run folder.
 *
 * @param of an expression as for {@code cascade query}, or the name of a property or timeline entry
 * @param after the step from which times count; else the run's start
 * @param from the start of the measured period; else that step, or the end of the warm-up
 * @param to its end; else the run's
 */
record Measure(
    Kind take, String of, @Nullable String after, @Nullable String from, @Nullable String to) {
  private static final double NEVER = Double.POSITIVE_INFINITY;
  private static final double MINUTE_NANOS = 60e9;

  enum Kind {
    /** The value at the period's end. */
    LAST,
    /** The largest value at a tick's end. */
    MAX,
    /** Minutes until the condition is true. */
    UNTIL,
    /** Minutes in which the condition is true. */
    WHILE,
    /** 1 if the property is violated, else 0. */
    VIOLATED,
    /** The second of the day, on the post-mortem's clock. */
    CLOCK
  }

  double in(RunFolder run, SeriesFile.Content series) {
    if (take == Kind.CLOCK) {
      return clock(run.results().timeline());
    }
    if (take == Kind.VIOLATED) {
      return run.results().property(of).orElseThrow().firstViolation() == null ? 0 : 1;
    }
    SeriesStore store = series.store();
    long origin = originNanos(run);
    long start = Math.max(run.about().warmupNanos(), origin + (from == null ? 0 : nanos(from)));
    long runEnd = store.timeNanos(store.ticks() - 1);
    long end = to == null ? runEnd : origin + nanos(to);
    if (start >= end || end > runEnd) {
      throw new IllegalStateException(run.path() + " is too short for " + this);
    }
    int last = store.tickAtOrBefore(end);
    IntStream ticks = IntStream.rangeClosed(store.tickAtOrBefore(start) + 1, last);
    Readings readings = new Readings(store, start);
    Expression parsed = Expression.any(of, new Vocabulary(series.infos(), List.of()));
    IntPredicate holds = tick -> parsed.judge(readings, tick).worst() == Truth.TRUE;
    IntToDoubleFunction value = tick -> requireNonNull(parsed.measure(readings, tick), of);
    IntToDoubleFunction minute = tick -> (store.timeNanos(tick) - origin) / MINUTE_NANOS;
    return switch (take) {
      case MAX -> ticks.mapToDouble(value).max().orElseThrow();
      case UNTIL -> ticks.filter(holds).mapToDouble(minute).findFirst().orElse(NEVER);
      case WHILE ->
          ticks.filter(holds).mapToLong(t -> store.timeNanos(t) - store.timeNanos(t - 1)).sum()
              / MINUTE_NANOS;
      default -> value.applyAsDouble(last);
    };
  }

  /** Rounds to a whole number, to two digits below ten, and a clock down to its minute. */
  String format(double value) {
    if (value == NEVER) {
      return "never";
    }
    if (take == Kind.CLOCK) {
      return LocalTime.MIDNIGHT.plusMinutes((long) value / 60).toString();
    }
    return value >= 10
        ? Long.toString(Math.round(value))
        : BigDecimal.valueOf(value).round(new MathContext(2)).stripTrailingZeros().toPlainString();
  }

  private long originNanos(RunFolder run) {
    return after == null
        ? 0
        : run.journal().stream()
            .filter(entry -> entry.name().equals(after) && entry.kind() == JournalEntry.Kind.STEP)
            .findFirst()
            .orElseThrow(() -> new IllegalStateException(run.path() + " has no step " + after))
            .timeNanos();
  }

  /** The first entry is given, and ties the run's time to the clock. */
  private double clock(List<TimelineReport> timeline) {
    TimelineReport first = timeline.get(0);
    Duration time =
        timeline.stream().filter(one -> one.name().equals(of)).findFirst().orElseThrow().measured();
    return time == null
        ? NEVER
        : LocalTime.parse(first.clock()).toSecondOfDay()
            + time.minus(requireNonNull(first.measured())).toSeconds();
  }

  private static long nanos(String time) {
    return DurationText.parse(time).toNanos();
  }
}
