package dev.cascade.property;

import dev.cascade.metrics.Aggregation;
import dev.cascade.metrics.Range;
import dev.cascade.metrics.SeveralSeriesException;
import dev.cascade.property.Condition.Comparison;
import dev.cascade.property.Condition.Relation;
import org.jspecify.annotations.Nullable;

/** Tracks the worst or best value of the measured side of a comparison. */
final class Extreme {
  private final Quantity measured;
  private final boolean greatest;
  private @Nullable Double value;

  private Extreme(Quantity measured, boolean greatest) {
    this.measured = measured;
    this.greatest = greatest;
  }

  /**
   * Returns a tracker if the condition orders a measured value against a constant, otherwise null.
   */
  static @Nullable Extreme of(Condition condition, boolean worst) {
    if (!(condition instanceof Comparison comparison)
        || comparison.left().isConstant() == comparison.right().isConstant()) {
      return null;
    }
    boolean left = !comparison.left().isConstant();
    Relation relation = left ? comparison.relation() : comparison.relation().mirrored();
    boolean wantsLittle = relation == Relation.LESS || relation == Relation.LESS_OR_EQUAL;
    boolean wantsMuch = relation == Relation.GREATER || relation == Relation.GREATER_OR_EQUAL;
    if (!wantsLittle && !wantsMuch) {
      return null;
    }
    return new Extreme(left ? comparison.left() : comparison.right(), wantsLittle == worst);
  }

  void tick(TickView moment) {
    Range range;
    try {
      range = measured.at(moment);
    } catch (SeveralSeriesException several) {
      return; // treated as missing data
    }
    if (range == null) {
      return;
    }
    double next = greatest ? range.max() : range.min();
    boolean further = value == null || (greatest ? next > value : next < value);
    if (Double.isFinite(next) && further) {
      value = next;
    }
  }

  /** Whether the extreme of a tick is a value that the measured side had at some instant. */
  boolean isExact(TickView moment) {
    Quantity read = measured instanceof Quantity.OrElse orElse ? orElse.quantity() : measured;
    return read instanceof Quantity.Gauge gauge
        && (gauge.aggregation() == (greatest ? Aggregation.MAX : Aggregation.MIN)
            || moment.readings().gauges(gauge.selector(), moment.tick()) == 1);
  }

  @Nullable Double value() {
    return value;
  }
}
