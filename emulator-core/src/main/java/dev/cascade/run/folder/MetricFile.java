package dev.cascade.run.folder;

import dev.cascade.metrics.MetricsCsv;
import dev.cascade.metrics.OpenMetrics;
import dev.cascade.metrics.SeriesFile;
import java.time.Duration;
import java.time.Instant;

/** A run's series in a format that other programs read. */
enum MetricFile {
  CSV("metrics.csv") {
    @Override
    void write(SeriesFile.Content series, Duration step, Instant start, Appendable out) {
      MetricsCsv.write(series.store(), step, out);
    }
  },
  OPEN_METRICS("metrics.om") {
    @Override
    void write(SeriesFile.Content series, Duration step, Instant start, Appendable out) {
      OpenMetrics.write(series.store(), step, series.infos(), start, out);
    }
  };

  final String fileName;

  MetricFile(String fileName) {
    this.fileName = fileName;
  }

  /** Virtual time has no date; OpenMetrics wants one, by default the same for every run. */
  static final Instant START = Instant.EPOCH;

  /**
   * Writes the series.
   *
   * @param step time between two values of a series; zero for every tick
   * @param start the date that stands for the start of the run
   */
  abstract void write(SeriesFile.Content series, Duration step, Instant start, Appendable out);
}
