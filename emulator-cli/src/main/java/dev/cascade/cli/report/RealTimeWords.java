package dev.cascade.cli.report;

import com.fasterxml.jackson.databind.JsonNode;

/** Messages about real-time runs, for the terminal and the report. */
public final class RealTimeWords {
  /** How such a run differs from one in virtual time. */
  public static final String NOTE =
      "This run followed the wall clock (--time real). The machine decided the order of concurrent"
          + " events, so the run cannot be repeated exactly.";

  /** The same note for several runs. */
  public static final String NOTE_OF_MANY =
      "These runs followed the wall clock (--time real) and cannot be repeated exactly. Each run's"
          + " report says whether it kept up.";

  /** A run whose clock paused for more than this share of the emulated time could not keep up. */
  private static final double PAUSED_RATIO_MAX = 0.01;

  /** A JVM that has just started may lose this much until its code is compiled. */
  private static final double START_UP_SECONDS = 0.5;

  private RealTimeWords() {}

  /** Whether a run followed the wall clock, by its {@code run.json}. */
  public static boolean isRealTime(JsonNode about) {
    return about.path("timeMode").asText().equals("real");
  }

  /**
   * How far the run fell behind the wall clock.
   *
   * @param about its {@code run.json}, or the output of {@code run -o json}
   */
  public static String lag(JsonNode about) {
    JsonNode lag = about.path("wallClockLag");
    double emulated = about.path("virtualSeconds").asDouble();
    String messages = messages(lag);
    double tolerated = Math.max(START_UP_SECONDS, PAUSED_RATIO_MAX * emulated);
    if (lag.path("pausedSeconds").asDouble() <= tolerated) {
      return "It kept up with the wall clock and was never more than %s behind. %s"
          .formatted(span(lag, "longestSeconds"), messages);
    }
    return "It could not keep up with the wall clock: %s of emulated time took %s more. %s Times between hosts may be wrong. Maybe run it in virtual time, or with fewer hosts?"
        .formatted(span(about, "virtualSeconds"), span(lag, "pausedSeconds"), messages);
  }

  private static String messages(JsonNode lag) {
    long late = lag.path("lateMessages").asLong();
    return late == 0
        ? "No message arrived late."
        : "%s arrived up to %s late."
            .formatted(
                late == 1 ? "1 message" : late + " messages",
                span(lag, "longestMessageDelaySeconds"));
  }

  private static String span(JsonNode json, String field) {
    return Amounts.span(json.path(field).decimalValue());
  }
}
