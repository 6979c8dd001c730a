package dev.cascade.cli.report;

import dev.cascade.metrics.MetricIndex;
import dev.cascade.property.Result;
import dev.cascade.random.DurationText;
import dev.cascade.run.result.PropertyReport;
import dev.cascade.scenario.Limit;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats the results of properties. */
final class Outcomes {

  private static final String NOTHING = "–";

  private Outcomes() {}

  /** Returns the result and the time of the first violation in one phrase. */
  static String said(PropertyReport property) {
    return property.result().word()
        + (property.firstViolation() == null
            ? ""
            : ", first at " + time(property.firstViolation()));
  }

  /** Returns the result, with the slowest response time if the property holds and has one. */
  static String result(PropertyReport property) {
    Duration slowest = property.slowestResponse();
    return property.result() == Result.HOLDS && slowest != null
        ? "holds, after " + DurationText.brief(slowest)
        : property.result().word();
  }

  /** Returns the expected result or range of violation rates. */
  static String expected(PropertyReport property) {
    Object written = property.expected().written();
    return written instanceof Map<?, ?> fields && fields.get("violatedIn") instanceof List<?> rate
        ? "violated in %s to %s of all runs"
            .formatted(number((Double) rate.get(0)), number((Double) rate.get(1)))
        : written.toString();
  }

  /** The worst that was measured, in the unit that its expression has. */
  static String measured(PropertyReport property, MetricIndex metrics) {
    Double measured = property.measured();
    return measured == null
        ? NOTHING
        : Amounts.of(measured, MetricUnits.ofExpression(property.expression(), metrics));
  }

  /** Formats a threshold with its result and measured value. */
  static String threshold(PropertyReport.Threshold threshold) {
    Double measured = threshold.measured();
    String unit =
        threshold.measure() == Limit.Measure.SECONDS
            ? MetricUnits.SECONDS
            : threshold.measure() == Limit.Measure.SHARE ? MetricUnits.RATIO : "";
    return "%s: %s, %s"
        .formatted(
            Limit.withUnit(threshold.threshold(), threshold.measure()),
            threshold.result().word(),
            measured == null ? "no data" : "measured " + Amounts.of(measured, unit));
  }

  /** How long the longest violation lasted. */
  static String longest(PropertyReport property) {
    return property.longestViolation().isZero()
        ? NOTHING
        : DurationText.brief(property.longestViolation());
  }

  /** A time of the run, if there is one. */
  static String time(@Nullable Duration time) {
    return time == null ? NOTHING : Amounts.time(time);
  }

  /** A measurement, whose unit is in its name if it has one. */
  static String measurement(String name, @Nullable Double number) {
    return number == null ? "no data" : Amounts.ofMeasurement(name, number);
  }

  /** A number in base units. */
  static String number(@Nullable Double number) {
    return number == null ? "no data" : Amounts.number(BigDecimal.valueOf(number));
  }
}
