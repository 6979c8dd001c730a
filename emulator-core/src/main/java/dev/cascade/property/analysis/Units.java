package dev.cascade.property.analysis;

import dev.cascade.metrics.Selector;
import dev.cascade.node.MetricInfo;
import dev.cascade.property.Condition;
import dev.cascade.property.Expression;
import dev.cascade.property.ExpressionException;
import dev.cascade.property.Quantity;
import dev.cascade.property.Vocabulary;
import dev.cascade.property.analysis.Claim.Unit;
import java.util.List;

/** Derives the unit of an expression's value from its functions and metrics. */
public final class Units {

  /** Knows no declarations: the names of metrics give their units. */
  static final Units BY_NAME = new Units(new Vocabulary(List.of(), List.of()));

  private final Vocabulary vocabulary;

  public Units(Vocabulary vocabulary) {
    this.vocabulary = vocabulary;
  }

  /** Whether a counter counts CPU time, so that its rate is a number of cores. */
  public static boolean isCpuTime(String metric) {
    return metric.endsWith("_cpu_nanoseconds_total")
        || metric.endsWith("_cpu_usage_nanoseconds_total");
  }

  /**
   * Returns the unit of a number, or of the number that a condition compares with a constant. It is
   * a plain number where no unit follows, as for products, and for an invalid expression.
   */
  public Unit of(String expression) {
    Expression parsed;
    try {
      parsed = Expression.any(expression, vocabulary);
    } catch (ExpressionException invalid) {
      return Unit.NUMBER;
    }
    if (!parsed.isCondition()) {
      return of(parsed.quantity());
    }
    return parsed.condition() instanceof Condition.Comparison comparison
        ? common(comparison.left(), comparison.right())
        : Unit.NUMBER;
  }

  Unit of(Quantity quantity) {
    if (quantity instanceof Quantity.Ratio) {
      return Unit.SHARE;
    } else if (quantity instanceof Quantity.Quantile
        || quantity instanceof Quantity.Mean
        || quantity instanceof Quantity.Seconds) {
      return Unit.SECONDS;
    } else if (quantity instanceof Quantity.Rate rate) {
      return switch (of(rate.selector())) {
        case CPU_NANOSECONDS -> Unit.CPU_NANOSECONDS_PER_SECOND;
        case BYTES -> Unit.BYTES_PER_SECOND;
        case SECONDS -> Unit.NUMBER;
        default -> Unit.PER_SECOND;
      };
    } else if (quantity instanceof Quantity.Increase increase) {
      return of(increase.selector());
    } else if (quantity instanceof Quantity.Gauge gauge) {
      return of(gauge.selector());
    } else if (quantity instanceof Quantity.OrElse orElse) {
      return of(orElse.quantity());
    } else if (quantity instanceof Quantity.Negated negated) {
      return of(negated.quantity());
    } else if (quantity instanceof Quantity.Choice choice) {
      return common(choice.whenTrue(), choice.whenFalse());
    } else if (quantity instanceof Quantity.Both both) {
      return switch (both.operation()) {
        case PLUS, MINUS, LESSER, GREATER -> common(both.left(), both.right());
        case TIMES, DIVIDED_BY -> Unit.NUMBER; // may convert to any unit
      };
    }
    return Unit.NUMBER;
  }

  /** The unit that two quantities share; a constant takes that of the other. */
  private Unit common(Quantity one, Quantity other) {
    if (one.isConstant()) {
      return of(other);
    }
    return other.isConstant() || of(one) == of(other) ? of(one) : Unit.NUMBER;
  }

  private Unit of(Selector selector) {
    String name = selector.name();
    if (isCpuTime(name)) {
      return Unit.CPU_NANOSECONDS;
    }
    MetricInfo declared = vocabulary.metric(name);
    return switch (declared == null ? MetricInfo.gauge(name, "").unit() : declared.unit()) {
      case NONE -> Unit.NUMBER;
      case SECONDS -> Unit.SECONDS;
      case BYTES -> Unit.BYTES;
      case RATIO -> Unit.SHARE;
    };
  }
}
