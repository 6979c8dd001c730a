package dev.cascade.cli.report;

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
  private static final double EXACT = 1e15;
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

  /** Formats a number with four significant digits; integers keep all digits. */
  public static String plain(double value) {
    if (!Double.isFinite(value)) {
      return Double.toString(value);
    }
    if (value == Math.rint(value) && Math.abs(value) < EXACT) {
      return Long.toString((long) value);
    }
    return new BigDecimal(value).round(DIGITS).stripTrailingZeros().toPlainString();
  }

  /** A number in its unit. */
  static String of(double value, String unit) {
    if (!Double.isFinite(value)) {
      return "no data";
    }
    BigDecimal exact = new BigDecimal(value);
    if (unit.equals(MetricUnits.SECONDS)) {
      return inSeconds(exact);
    } else if (unit.equals(MetricUnits.CPU_TIME)) {
      return inSeconds(exact.movePointLeft(9));
    } else if (unit.equals(MetricUnits.CPU_RATE)) {
      return number(exact.movePointLeft(9)) + "\u202Fcores";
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
