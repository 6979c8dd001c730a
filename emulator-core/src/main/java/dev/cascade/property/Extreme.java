package dev.cascade.property;

import dev.cascade.metrics.Range;
import dev.cascade.metrics.SeveralSeriesException;
import dev.cascade.property.Condition.Comparison;
import dev.cascade.property.Condition.Relation;
import org.jspecify.annotations.Nullable;

/** Tracks the worst or best value of the measured side of a comparison. */
final class Extreme {
  private final Expression expression;
  private final Quantity measured;
  private final boolean greatest;
  private @Nullable Double value;

  private Extreme(Expression expression, Quantity measured, boolean greatest) {
    this.expression = expression;
    this.measured = measured;
    this.greatest = greatest;
  }

  /**
   * Returns a tracker if the condition orders a measured value against a constant, otherwise null.
   */
  static @Nullable Extreme of(Expression expression, boolean worst) {
    if (!(expression.condition() instanceof Comparison comparison)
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
    return new Extreme(
        expression, left ? comparison.left() : comparison.right(), wantsLittle == worst);
  }

  void tick(TickView moment) {
    Range range;
    try {
      Instants instants = new Instants(moment, expression.reads());
      range =
          isFurther(measured.at(moment)) || instants.mayExceedBounds()
              ? instants.reached(measured)
              : null;
    } catch (SeveralSeriesException several) {
      return; // treated as missing data
    }
    if (range != null && isFurther(range) && Double.isFinite(side(range))) {
      value = side(range);
    }
  }

  private boolean isFurther(@Nullable Range range) {
    return range != null
        && (value == null || (greatest ? side(range) > value : side(range) < value));
  }

  private double side(Range range) {
    return greatest ? range.max() : range.min();
  }

  @Nullable Double value() {
    return value;
  }
}
