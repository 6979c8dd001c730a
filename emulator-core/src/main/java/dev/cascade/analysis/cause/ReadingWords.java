package dev.cascade.analysis.cause;

import dev.cascade.analysis.series.Words;
import dev.cascade.run.result.Reading;
import dev.cascade.run.result.Reading.Statistic;

/** A reading as the figure of a line: {@code 44ms → 884ms}. */
final class ReadingWords {
  /** Share of an account's time before whose end a period must be over for that to be told. */
  private static final double EARLY = 0.1;

  private ReadingWords() {}

  static String of(Reading reading, Window window) {
    Statistic statistic = reading.statistic();
    Reading.Baseline baseline = reading.baseline();
    Long outOf = reading.outOf();
    String unit =
        switch (statistic) {
          case COUNT -> outOf == null ? "×" : " of " + Words.count(outOf);
          case MEAN -> " at once";
          case FULL -> " of the time";
          case RATE, DURATION, HIGHEST, LOWEST -> "";
        };
    boolean isTotal = statistic == Statistic.COUNT && outOf == null;
    boolean endsEarly =
        (window.toNanos() - reading.to().toNanos()) / 1e9 > EARLY * window.seconds();
    return (baseline == null ? "" : number(statistic, baseline.value()) + " → ")
        + number(statistic, reading.value())
        + unit
        + (endsEarly && !isTotal ? " until " + Words.time(reading.to()) : "");
  }

  private static String number(Statistic statistic, double value) {
    return value == 0 && statistic != Statistic.RATE
        ? "0"
        : switch (statistic) {
          case RATE -> Words.about(value) + "/s";
          case DURATION -> Words.seconds(value);
          case FULL -> Words.percent(value);
          case COUNT, MEAN, HIGHEST, LOWEST ->
              value < 10 ? Words.about(value) : Words.count(Math.round(value));
        };
  }
}
