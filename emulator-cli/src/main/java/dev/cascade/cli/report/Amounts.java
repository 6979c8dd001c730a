package dev.cascade.cli.report;

import dev.cascade.metrics.MetricIndex;
import dev.cascade.random.DurationText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.Locale;

/** Formats numbers for report pages. */
public final class Amounts {
  private static final MathContext DIGITS = new MathContext(4);
  private static final MathContext TIME_DIGITS = new MathContext(3);
  private static final int SECONDS_PER_MINUTE = 60;
  private static final double TEN = 10;
  private static final double THOUSAND = 1e3;
  private static final double MANY = 1e4;
  private static final double MILLION = 1e6;
  private static final BigDecimal SHORT = new BigDecimal("0.001");

  private Amounts() {}

  /** A number with four digits, whole ones with all of them and a thin space between thousands. */
  static String number(BigDecimal value) {
    if (value.stripTrailingZeros().scale() <= 0) {
      return String.format(Locale.ROOT, "%,d", value.toBigInteger()).replace(',', '\u202F');
    }
    return value.round(DIGITS).stripTrailingZeros().toPlainString();
  }

  /** A count, with a thin space between thousands. */
  static String number(long count) {
    return number(BigDecimal.valueOf(count));
  }

  /** Formats a run time. */
  static String time(Duration time) {
    return time(BigDecimal.valueOf(time.toNanos(), 9));
  }

  /** Formats a run time given in seconds. */
  static String time(double seconds) {
    return time(new BigDecimal(seconds));
  }

  /** A time as the number of seconds that charts use. */
  static double seconds(Duration time) {
    return time.toNanos() / 1e9;
  }

  /** Formats a run time: whole seconds from one minute up, three digits below. */
  static String time(BigDecimal seconds) {
    long whole = Math.round(seconds.doubleValue());
    return Math.abs(whole) >= SECONDS_PER_MINUTE
        ? DurationText.format(Duration.ofSeconds(whole))
        : DurationText.brief(duration(seconds));
  }

  /** Formats a number compactly: two significant digits, or all integer digits. */
  static String brief(double value, String unit) {
    if (unit.equals(MetricUnits.RATIO)) {
      return twoDigits(100 * value) + " %";
    } else if (unit.equals(MetricUnits.SECONDS)) {
      return DurationText.brief(Duration.ofNanos(Math.round(value * 1e9)));
    } else if (value >= MILLION) {
      return twoDigits(value / MILLION) + "M" + unit;
    }
    return (value >= MANY ? twoDigits(value / THOUSAND) + "k" : twoDigits(value)) + unit;
  }

  private static String twoDigits(double value) {
    return Math.abs(value) >= TEN
        ? Long.toString(Math.round(value))
        : new BigDecimal(value).round(new MathContext(2)).stripTrailingZeros().toPlainString();
  }

  /** Formats a duration. */
  static String span(BigDecimal seconds) {
    return DurationText.brief(duration(seconds));
  }

  private static Duration duration(BigDecimal seconds) {
    return Duration.ofNanos(seconds.movePointRight(9).longValue());
  }

  /** A number of a measurement, in the unit that its name ends in. */
  public static String ofMeasurement(String name, double value) {
    return of(value, MetricUnits.ofMeasurement(name));
  }

  /** A number that a property judges, in the unit that its expression has. */
  public static String ofExpression(String expression, double value) {
    return of(value, MetricUnits.ofExpression(expression, MetricIndex.NONE));
  }

  /** A number in its unit. */
  static String of(double value, String unit) {
    if (!Double.isFinite(value)) {
      return "no data";
    }
    BigDecimal exact = new BigDecimal(value);
    if (unit.equals(MetricUnits.SECONDS)) {
      return inSeconds(exact);
    } else if (unit.equals(MetricUnits.RATIO)) {
      return number(exact.movePointRight(2).round(DIGITS)) + " %";
    }
    String text = number(exact);
    return unit.isEmpty() ? text : text + "\u202F" + unit;
  }

  private static String inSeconds(BigDecimal value) {
    BigDecimal size = value.abs();
    if (size.signum() == 0 || size.compareTo(BigDecimal.ONE) >= 0) {
      return number(value.round(TIME_DIGITS)) + "\u202Fs";
    }
    return size.compareTo(SHORT) >= 0
        ? number(value.movePointRight(3).round(TIME_DIGITS)) + "\u202Fms"
        : number(value.movePointRight(6).round(TIME_DIGITS)) + "\u202Fµs";
  }
}
