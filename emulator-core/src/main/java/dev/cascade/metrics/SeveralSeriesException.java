package dev.cascade.metrics;

/** Thrown when a gauge selector without an aggregation matches several series. */
public final class SeveralSeriesException extends RuntimeException {
  SeveralSeriesException(Selector selector, SeriesKey first, SeriesKey second) {
    super(
        "The selector (%s) matches several gauges, among them %s and %s. Maybe wrap it in sum, avg, min or max, or name the labels of one."
            .formatted(selector, first, second),
        null,
        false, // no stack trace: may be thrown at every tick
        false);
  }
}
