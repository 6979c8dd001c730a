package dev.cascade.cli.report;

import dev.cascade.property.Result;
import dev.cascade.property.analysis.Claim.Unit;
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

  static final String NOTHING = "–";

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
  static String measured(PropertyReport property, ScenarioUnits units) {
    Double measured = property.measured();
    if (measured == null) {
      return NOTHING;
    }
    return property.thresholds().stream()
        .filter(threshold -> measured.equals(threshold.measured()))
        .findFirst()
        .map(threshold -> unit(threshold).write(measured))
        .orElseGet(() -> units.judged(property.expression(), measured));
  }

  private static Unit unit(PropertyReport.Threshold threshold) {
    return threshold.measure() == Limit.Measure.SECONDS
        ? Unit.SECONDS
        : threshold.measure() == Limit.Measure.SHARE ? Unit.SHARE : Unit.NUMBER;
  }

  /** Formats a threshold with its result and measured value. */
  static String threshold(PropertyReport.Threshold threshold) {
    Double measured = threshold.measured();
    return "%s: %s, %s"
        .formatted(
            Limit.withUnit(threshold.threshold(), threshold.measure()),
            threshold.result().word(),
            measured == null ? "no data" : "measured " + unit(threshold).write(measured));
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

  private static String number(@Nullable Double number) {
    return number == null ? "no data" : Amounts.number(BigDecimal.valueOf(number));
  }
}
