package dev.cascade.cli.report;

import dev.cascade.random.DurationText;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.RunInfo.WallClockLag;
import java.time.Duration;
import java.util.Objects;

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

  /** How far a run in real time fell behind the wall clock. */
  public static String lag(RunResult result) {
    return lag(Objects.requireNonNull(WallClockLag.of(result)), result.end().virtualTime());
  }

  static String lag(WallClockLag lag, Duration emulated) {
    double tolerated = Math.max(START_UP_SECONDS, PAUSED_RATIO_MAX * Amounts.seconds(emulated));
    if (Amounts.seconds(lag.paused()) <= tolerated) {
      return "It kept up with the wall clock and was never more than %s behind. %s"
          .formatted(DurationText.brief(lag.longest()), messages(lag));
    }
    return "It could not keep up with the wall clock: %s of emulated time took %s more. %s Times between hosts may be wrong. Maybe run it in virtual time, or with fewer hosts?"
        .formatted(DurationText.brief(emulated), DurationText.brief(lag.paused()), messages(lag));
  }

  private static String messages(WallClockLag lag) {
    long late = lag.lateMessages();
    return late == 0
        ? "No message arrived late."
        : "%s arrived up to %s late."
            .formatted(
                late == 1 ? "1 message" : late + " messages",
                DurationText.brief(lag.longestDelay()));
  }
}
