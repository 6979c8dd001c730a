package dev.cascade.metrics;

/** The new values of one gauge within a tick, with their times. NaN stands for its end. */
final class GaugeChanges {
  /** Changes that are kept, 16 MB. A tick with more is judged as one without times. */
  private static final int MAX = 1_000_000;

  final LongColumn timesNanos = new LongColumn();
  final DoubleColumn values = new DoubleColumn();

  void add(long timeNanos, double value) {
    if (isComplete()) {
      timesNanos.add(timeNanos);
      values.add(value);
    }
  }

  int size() {
    return timesNanos.size();
  }

  boolean isComplete() {
    return size() < MAX;
  }
}
