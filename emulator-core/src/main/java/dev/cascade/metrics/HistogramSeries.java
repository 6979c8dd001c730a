package dev.cascade.metrics;

import dev.cascade.node.MetricInfo;
import org.jspecify.annotations.Nullable;

/** A histogram's history over all hosts: for each tick the buckets that were hit, in few bytes. */
public final class HistogramSeries extends Series {
  private final LongColumn counts = new LongColumn();
  private final LongColumn sums = new LongColumn();
  private final DoubleColumn roughSums = new DoubleColumn();
  private final LongColumn ends = new LongColumn();
  private final VarBytes buckets = new VarBytes();
  private @Nullable BucketDelta gathered;

  HistogramSeries(SeriesKey key) {
    super(key);
  }

  @Override
  public MetricInfo.Kind kind() {
    return MetricInfo.Kind.HISTOGRAM;
  }

  /** How many durations there were since the start of the run, at a tick. */
  public long countAt(int tick) {
    int change = changeAt(tick);
    return change < 0 ? 0 : counts.get(change);
  }

  /** The sum of all durations since the start of the run, at a tick; it overflows at 292 years. */
  public long sumNanosAt(int tick) {
    int change = changeAt(tick);
    return change < 0 ? 0 : sums.get(change);
  }

  /** The same sum without that limit. */
  DurationSum sumAt(int tick) {
    int change = changeAt(tick);
    return change < 0 ? DurationSum.ZERO : new DurationSum(sums.get(change), roughSums.get(change));
  }

  /** The number of durations above a limit, after one tick and up to another. */
  public long countAbove(long nanos, int after, int tick) {
    long[] above = {0};
    for (int change = changeAt(after) + 1; change <= changeAt(tick); change++) {
      forEachBucket(
          change, (index, count) -> above[0] += DurationBuckets.highest(index) > nanos ? count : 0);
    }
    return above[0];
  }

  /** A quantile of the durations after a tick; 0 if there are none. */
  public long quantileNanosAfter(double quantile, int after) {
    BucketCounts counted = new BucketCounts();
    for (int change = changeAt(after) + 1; change < changes(); change++) {
      addTo(counted, change, 1);
    }
    return counted.total() == 0 ? 0 : counted.quantileNanos(quantile);
  }

  @Override
  void gather(Instrument instrument) {
    BucketDelta delta = ((Instrument.HistogramCell) instrument).delta();
    gathered = gathered == null ? delta : gathered.plus(delta);
  }

  @Override
  void commit(int tick) {
    BucketDelta delta = gathered;
    gathered = null;
    if (delta != null && delta.size() > 0) {
      append(tick, delta);
    }
  }

  void append(int tick, BucketDelta delta) {
    double roughNanos = changes() == 0 ? 0 : roughSums.get(changes() - 1);
    ticks.add(tick);
    counts.add(counts.last() + delta.count());
    sums.add(sums.last() + delta.sumNanos());
    int before = 0;
    for (int i = 0; i < delta.size(); i++) {
      buckets.put(delta.index(i) - before);
      buckets.put(delta.count(i));
      before = delta.index(i);
      roughNanos += (double) delta.count(i) * DurationBuckets.lowest(delta.index(i));
    }
    roughSums.add(roughNanos);
    ends.add(buckets.size());
  }

  /** Takes one bucket and how often it was hit. */
  interface BucketVisitor {
    void bucket(int index, long count);
  }

  /** Visits the buckets that were hit in one change, ascending. */
  void forEachBucket(int change, BucketVisitor visitor) {
    VarBytes.Reader reader = buckets.reader(start(change), (int) ends.get(change));
    int index = 0;
    while (reader.hasMore()) {
      index += (int) reader.next();
      visitor.bucket(index, reader.next());
    }
  }

  /** Adds one change to counts, or takes it away. */
  void addTo(BucketCounts target, int change, int sign) {
    forEachBucket(change, (index, count) -> target.add(index, sign * count));
  }

  /** The bucket counts added by one change. */
  BucketDelta delta(int change) {
    IntColumn indexes = new IntColumn();
    LongColumn hits = new LongColumn();
    forEachBucket(
        change,
        (index, count) -> {
          indexes.add(index);
          hits.add(count);
        });
    return new BucketDelta(indexes.toArray(), hits.toArray(), sumNanosOf(change));
  }

  /** The sum of the durations of one change. */
  long sumNanosOf(int change) {
    return sums.get(change) - (change == 0 ? 0 : sums.get(change - 1));
  }

  private int start(int change) {
    return change == 0 ? 0 : (int) ends.get(change - 1);
  }
}
