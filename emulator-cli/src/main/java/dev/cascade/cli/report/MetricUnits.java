package dev.cascade.cli.report;

import dev.cascade.metrics.MetricIndex;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Vital;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The units in which pages show metrics, expressions and measurements. */
final class MetricUnits {
  private static final Pattern GAUGE = Pattern.compile("gauge\\(\\s*['\"](\\w+)");

  private static final Pattern DURATION = Pattern.compile("(?<!per)_seconds(_|$)");

  static final String SECONDS = "s";
  static final String BYTES = "B";
  static final String RATIO = "ratio";
  static final String PER_SECOND = "/s";

  private MetricUnits() {}

  /** Returns the unit in which a metric is plotted. */
  static String of(MetricInfo info) {
    if (info.kind() != MetricInfo.Kind.COUNTER) {
      return symbol(info.unit());
    }
    return info.unit() == MetricInfo.Unit.RATIO ? PER_SECOND : symbol(info.unit()) + PER_SECOND;
  }

  /** Returns the unit of a metric's line in the system map. */
  static String of(MetricInfo info, Vital vital) {
    return switch (vital.way()) {
      case SHARE, FRACTION -> RATIO;
      case RATE -> of(info);
      default -> symbol(info.unit());
    };
  }

  private static String symbol(MetricInfo.Unit unit) {
    return switch (unit) {
      case NONE -> "";
      case SECONDS -> SECONDS;
      case BYTES -> BYTES;
      case RATIO -> RATIO;
    };
  }

  /** The unit of a measurement, which its name ends in; empty if it says none. */
  static String ofMeasurement(String name) {
    if (DURATION.matcher(name).find()) {
      return SECONDS;
    }
    return name.endsWith("_per_second") ? PER_SECOND : symbol(MetricInfo.Unit.ofName(name));
  }

  /** Infers an expression's unit from its functions. */
  static String ofExpression(String expression, MetricIndex metrics) {
    if (expression.contains("quantile(") || expression.contains("mean(")) {
      return SECONDS;
    } else if (expression.contains("ratio(")) {
      return RATIO;
    }
    Matcher gauge = GAUGE.matcher(expression);
    if (gauge.find()) {
      return of(metrics.of(gauge.group(1), MetricInfo.Kind.GAUGE));
    }
    return expression.contains("rate(") ? PER_SECOND : "";
  }
}
