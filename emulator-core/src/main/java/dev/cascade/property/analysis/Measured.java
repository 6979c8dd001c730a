package dev.cascade.property.analysis;

import dev.cascade.metrics.Range;
import dev.cascade.metrics.Readings;
import dev.cascade.property.Condition.Comparison;
import dev.cascade.property.Expression;
import dev.cascade.property.ExpressionException;
import dev.cascade.property.Quantity;
import dev.cascade.property.TickView;
import dev.cascade.property.Vocabulary;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The number that a condition compares with a constant: what a chart of the condition shows. */
public final class Measured {
  private final Expression expression;
  private final Quantity quantity;
  private final Quantity bound;

  private Measured(Expression expression, Quantity quantity, Quantity bound) {
    this.expression = expression;
    this.quantity = quantity;
    this.bound = bound;
  }

  /**
   * Returns the measured side if the condition compares a number with a constant, otherwise null.
   *
   * @throws ExpressionException if the text is not a valid condition
   */
  public static @Nullable Measured of(String condition, Vocabulary vocabulary) {
    Expression parsed = Expression.condition(condition, vocabulary);
    if (!(parsed.condition() instanceof Comparison comparison)
        || comparison.left().isConstant() == comparison.right().isConstant()) {
      return null;
    }
    return comparison.right().isConstant()
        ? new Measured(parsed, comparison.left(), comparison.right())
        : new Measured(parsed, comparison.right(), comparison.left());
  }

  /**
   * The number's range within a tick; null where there was no data.
   *
   * @throws dev.cascade.metrics.SeveralSeriesException if a single-gauge selector matched several
   */
  public @Nullable Range at(Readings readings, int tick) {
    return expression.reached(quantity, TickView.during(readings, tick, List.of()));
  }

  /** The constant; null if it is no number. */
  public @Nullable Double bound(Readings readings) {
    Range range = bound.at(TickView.during(readings, 0, List.of()));
    return range == null ? null : (Double) range.min();
  }
}
