package dev.cascade.property;

import dev.cascade.metrics.Range;
import dev.cascade.metrics.Readings;
import dev.cascade.metrics.Selector;
import dev.cascade.metrics.SeveralSeriesException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A CEL expression over the series and events of a run, compiled once. CEL parses it and checks its
 * types; it is then evaluated here, so that windows without data are unknown rather than errors,
 * and a gauge covers its whole range within a tick.
 *
 * <p><b>The worst value of a tick.</b> A condition is judged by the gauge values that existed
 * together at some instant of the tick, however brief. Afterwards only each gauge's range is
 * stored, and a tick whose result depends on the order of the changes is unknown. Windows and
 * events have one value for the whole tick.
 *
 * <p><b>Functions.</b> {@code gauge(sel)}; of counters {@code rate(sel[, window])} per second,
 * {@code increase(sel, window)}, {@code total(sel)}, {@code ratio(part, whole[, window])}; of
 * histograms in seconds {@code quantile(q, sel[, window])}, {@code mean(sel[, window])}, {@code
 * count(sel[, window])}; {@code sum avg min max} of gauges, rates, increases and totals, {@code
 * count(gauge(sel))}; {@code min max} of two numbers; {@code orElse(x, y)} is y where x has no
 * data; {@code event('name'[, 'field', 'value'])}; {@code seconds()} of virtual time. Without a
 * window it is the whole measured part of the run. {@code ratio}, {@code quantile}, {@code mean}
 * and {@code count} combine all series that a selector matches, and so do rates, increases and
 * totals, as their sum; several gauges need an aggregation. All numbers are doubles: {@code 1 / 2}
 * is 0.5.
 */
public final class Expression {
  private final String text;
  private final Parsed parsed;

  /**
   * The compiler's output.
   *
   * @param condition the expression tree, if it is boolean
   * @param quantity the expression tree, if it is numeric
   * @param selectors all selectors in the expression
   * @param singles selectors that must match a single gauge, because they have no aggregation
   * @param reads the numbers that it reads from series
   * @param longestWindowNanos 0 if there is no window
   */
  record Parsed(
      @Nullable Condition condition,
      @Nullable Quantity quantity,
      List<Selector> selectors,
      List<Selector> singles,
      List<Quantity.Read> reads,
      long longestWindowNanos) {}

  private Expression(String text, Parsed parsed) {
    this.text = text;
    this.parsed = parsed;
  }

  /**
   * Compiles an expression that is true or false.
   *
   * @throws ExpressionException with all errors
   */
  public static Expression condition(String text, Vocabulary vocabulary) {
    return new Expression(text, new ExpressionCompiler(text, vocabulary).condition());
  }

  /**
   * Compiles an expression that is a number.
   *
   * @throws ExpressionException with all errors
   */
  public static Expression number(String text, Vocabulary vocabulary) {
    return new Expression(text, new ExpressionCompiler(text, vocabulary).number());
  }

  /**
   * Compiles an expression of either kind, for questions that users ask of a finished run.
   *
   * @throws ExpressionException with all errors
   */
  public static Expression any(String text, Vocabulary vocabulary) {
    return new Expression(text, new ExpressionCompiler(text, vocabulary).any());
  }

  /** Whether it is true or false, rather than a number. */
  public boolean isCondition() {
    return parsed.condition() != null;
  }

  /**
   * Evaluates a condition over a tick.
   *
   * @throws SeveralSeriesException if a single-gauge selector matched several
   */
  public Judgement judge(Readings readings, int tick) {
    return judge(TickView.during(readings, tick, List.of()));
  }

  /** As {@link #judge}; unknown, too, where a single-gauge selector matched several. */
  public Judgement judgeOrDoubt(Readings readings, int tick) {
    return judgeOrDoubt(TickView.during(readings, tick, List.of()));
  }

  Judgement judgeOrDoubt(TickView moment) {
    try {
      return judge(moment);
    } catch (SeveralSeriesException several) {
      return Judgement.UNKNOWN;
    }
  }

  public Judgement judge(TickView moment) {
    Condition condition = parsed.condition();
    if (condition == null) {
      throw new IllegalStateException("The expression (%s) is a number.".formatted(text));
    }
    return new Instants(moment, reads()).judge(condition);
  }

  /** The range that a part of this expression is known to have covered; null without data. */
  public @Nullable Range reached(Quantity part, TickView moment) {
    return new Instants(moment, reads()).reached(part);
  }

  /**
   * The number at the end of a tick; null where there is no data.
   *
   * @throws SeveralSeriesException if a single-gauge selector matched several
   */
  public @Nullable Double measure(Readings readings, int tick) {
    Quantity quantity = parsed.quantity();
    if (quantity == null) {
      throw new IllegalStateException("The expression (%s) is not a number.".formatted(text));
    }
    Range range = tick < 0 ? null : quantity.at(TickView.endOf(readings, tick));
    // The bounds are equal, except after division by a range that contains 0.
    return range == null || range.min() != range.max() || !Double.isFinite(range.min())
        ? null
        : (Double) range.min();
  }

  /** As {@link #measure}; null, too, where a single-gauge selector matched several. */
  public @Nullable Double measureOrNull(Readings readings, int tick) {
    try {
      return measure(readings, tick);
    } catch (SeveralSeriesException several) {
      return null;
    }
  }

  /** The error message if a single-gauge selector matched several; null if none did. */
  public @Nullable String ambiguityIn(Readings readings) {
    for (Selector selector : parsed.singles()) {
      String ambiguity = readings.ambiguityOf(selector);
      if (ambiguity != null) {
        return ambiguity;
      }
    }
    return null;
  }

  /** All selectors that it names. */
  public List<Selector> selectors() {
    return parsed.selectors();
  }

  /** Selectors that must match a single gauge, because they have no aggregation. */
  public List<Selector> singles() {
    return parsed.singles();
  }

  List<Quantity.Read> reads() {
    return parsed.reads();
  }

  /** Whether it reads gauges, and no data that are older than this. */
  public boolean readsGaugesWithin(long nanos) {
    return reads().stream().anyMatch(Quantity.OfGauges.class::isInstance)
        && reads().stream().noneMatch(Expression::isOfWholeRun)
        && longestWindowNanos() <= nanos;
  }

  /** Whether it reads a count since the start, such as {@code total}. */
  boolean countsWholeRun() {
    return reads().stream().anyMatch(read -> isOfWholeRun(read) && isCount(read));
  }

  /** Whether it reads a share, a rate or a duration without a window, which reacts slowly. */
  public boolean averagesWholeRun() {
    return reads().stream().anyMatch(read -> isOfWholeRun(read) && !isCount(read));
  }

  /**
   * Whether none of these expressions' windows got data in a tick, so that they only weigh earlier
   * data anew. That is no concern for a single count: without the earlier data it is smaller still.
   */
  public static boolean onlyReweighEarlierData(List<Expression> all, Readings readings, int tick) {
    List<Quantity.Read> windows =
        all.stream()
            .flatMap(one -> one.reads().stream())
            .filter(read -> read.windowNanos() > 0)
            .distinct()
            .toList();
    TickView alone = TickView.endOf(readings, tick).since(readings.store().timeNanos(tick - 1));
    for (Quantity.Read read : windows) {
      Range value = alone.of(read);
      boolean counts = isCount(read) || read instanceof Quantity.Rate;
      if (value != null && (!counts || value.max() > 0 || windows.size() == 1)) {
        return false;
      }
    }
    return !windows.isEmpty();
  }

  private static boolean isOfWholeRun(Quantity.Read read) {
    return read.windowNanos() == Readings.WHOLE_RUN;
  }

  static boolean isCount(Quantity.Read read) {
    return read instanceof Quantity.Increase || read instanceof Quantity.Count;
  }

  /** The longest of its windows that have a length; 0 if there is none. */
  public long longestWindowNanos() {
    return parsed.longestWindowNanos();
  }

  /** The condition; the expression must be boolean. */
  public Condition condition() {
    Condition condition = parsed.condition();
    if (condition == null) {
      throw new IllegalStateException("The expression (%s) is a number.".formatted(text));
    }
    return condition;
  }

  /** The tree of a numeric expression. */
  public Quantity quantity() {
    Quantity quantity = parsed.quantity();
    if (quantity == null) {
      throw new IllegalStateException("The expression (%s) is true or false.".formatted(text));
    }
    return quantity;
  }

  /** Whether it is made of events alone, so that it can be judged when they happen. */
  public boolean isOfEvents() {
    return isOfEvents(condition());
  }

  private static boolean isOfEvents(Condition condition) {
    return condition instanceof Condition.Happened
        || (condition instanceof Condition.Or or
            && isOfEvents(or.left())
            && isOfEvents(or.right()));
  }

  /** The names of the events that make it true; empty unless it consists only of events. */
  List<String> events() {
    List<String> names = new ArrayList<>();
    if (parsed.condition() != null && isOfEvents()) {
      collectEvents(condition(), names);
    }
    return names;
  }

  private static void collectEvents(Condition condition, List<String> names) {
    if (condition instanceof Condition.Or or) {
      collectEvents(or.left(), names);
      collectEvents(or.right(), names);
    } else if (condition instanceof Condition.Happened happened) {
      names.add(happened.event());
    }
  }

  /** Whether this event makes it true; the expression must consist only of events. */
  boolean happensWith(Occurrence occurrence) {
    return happensWith(condition(), occurrence);
  }

  private static boolean happensWith(Condition condition, Occurrence occurrence) {
    if (condition instanceof Condition.Or or) {
      return happensWith(or.left(), occurrence) || happensWith(or.right(), occurrence);
    }
    return condition instanceof Condition.Happened happened && happened.matches(occurrence);
  }

  /** Its text. */
  @Override
  public String toString() {
    return text;
  }
}
