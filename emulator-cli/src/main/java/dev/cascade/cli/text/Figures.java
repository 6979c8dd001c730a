package dev.cascade.cli.text;

import dev.cascade.analysis.harm.UserImpact;
import dev.cascade.cli.report.Amounts;
import dev.cascade.engine.MessageCounts;
import dev.cascade.random.DurationText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Formats numbers for display. */
public final class Figures {

  private Figures() {}

  /** Formats a number with four significant digits; integers keep all digits. */
  public static String of(double value) {
    return Amounts.plain(value);
  }

  /** Formats a number with twelve significant digits. */
  public static String exact(double value) {
    return new BigDecimal(value).round(new MathContext(12)).stripTrailingZeros().toPlainString();
  }

  /** Formats a count with its noun: {@code 1 host}, {@code 2 properties}. */
  public static String count(long count, String thing) {
    String several =
        thing.endsWith("y")
            ? thing.replaceFirst("y$", "ies")
            : thing + (thing.endsWith("s") ? "es" : "s");
    return count + " " + (count == 1 ? thing : several);
  }

  /** The most frequent drops: {@code 255 HttpRequest at web/server/queue (full)}. */
  static String drops(Map<MessageCounts.Drop, Long> drops, int most) {
    return drops.entrySet().stream()
        .sorted(Map.Entry.<MessageCounts.Drop, Long>comparingByValue().reversed())
        .limit(most)
        .map(
            drop ->
                "%d %s at %s (%s)"
                    .formatted(
                        drop.getValue(),
                        drop.getKey().type(),
                        drop.getKey().place(),
                        drop.getKey().reason()))
        .collect(Collectors.joining(", "));
  }

  /** The share of users' requests that failed; empty without requests. */
  public static String failed(UserImpact impact) {
    double percent = 100 * impact.failedRatio();
    if (percent == 0) {
      return impact.requests() == 0 ? "" : "0 %";
    }
    return percent < 0.1
        ? "< 0.1 %"
        : String.format(Locale.ROOT, percent < 10 ? "%.1f %%" : "%.0f %%", percent);
  }

  /** The 95th percentile of users' requests; empty without one. */
  public static String p95(UserImpact impact) {
    Double seconds = impact.p95Seconds();
    return seconds == null ? "" : seconds(seconds);
  }

  /** Seconds in the unit that reads best. */
  public static String seconds(double seconds) {
    return DurationText.briefSeconds(seconds);
  }
}
