package dev.cascade.cli.report;

import dev.cascade.node.MetricInfo;
import dev.cascade.node.Vital;
import dev.cascade.property.analysis.Claim.Unit;
import dev.cascade.property.analysis.Units;
import java.util.regex.Pattern;

/** The units in which pages show metrics, expressions and measurements. */
final class MetricUnits {
  private static final Pattern DURATION = Pattern.compile("(?<!per)_seconds(_|$)");

  static final String SECONDS = "s";
  static final String BYTES = "B";
  static final String RATIO = "ratio";
  static final String PER_SECOND = "/s";

  /** CPU time in nanoseconds, which is shown in seconds. */
  static final String CPU_TIME = "cpu-ns";

  /** CPU time in a second, which is shown as cores. */
  static final String CPU_RATE = "cpu-ns/s";

  private MetricUnits() {}

  /** Returns the unit in which a metric is plotted. */
  static String of(MetricInfo info) {
    if (info.kind() != MetricInfo.Kind.COUNTER) {
      return symbol(info.unit());
    }
    if (Units.isCpuTime(info.name())) {
      return CPU_RATE;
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

  /** Returns the unit in which the value of an expression is plotted. */
  static String of(Unit unit) {
    return switch (unit) {
      case NUMBER -> "";
      case PER_SECOND -> PER_SECOND;
      case SHARE -> RATIO;
      case SECONDS -> SECONDS;
      case BYTES -> BYTES;
      case BYTES_PER_SECOND -> BYTES + PER_SECOND;
      case CPU_NANOSECONDS -> CPU_TIME;
      case CPU_NANOSECONDS_PER_SECOND -> CPU_RATE;
    };
  }

  /** The unit that a measurement's name ends in, as it is plotted; empty if it names none. */
  static String ofMeasurement(String name) {
    return of(ofName(name));
  }

  /** The unit that a measurement's name ends in. */
  static Unit ofName(String name) {
    if (DURATION.matcher(name).find()) {
      return Unit.SECONDS;
    } else if (name.endsWith("_per_second")) {
      return Unit.PER_SECOND;
    }
    return name.endsWith("_bytes")
        ? Unit.BYTES
        : name.endsWith("_ratio") ? Unit.SHARE : Unit.NUMBER;
  }
}
