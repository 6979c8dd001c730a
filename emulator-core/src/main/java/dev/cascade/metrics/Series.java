package dev.cascade.metrics;

import dev.cascade.node.MetricInfo;

/** The history of one series: only the ticks at which it changed are kept. */
public abstract sealed class Series permits CounterSeries, GaugeSeries, HistogramSeries {
  private final SeriesKey key;

  /** The ticks at which it changed, ascending. */
  final IntColumn ticks = new IntColumn();

  Series(SeriesKey key) {
    this.key = key;
  }

  /** Its name and labels. */
  public final SeriesKey key() {
    return key;
  }

  /** The metric type. */
  public abstract MetricInfo.Kind kind();

  /** How many changes are kept. */
  public final int changes() {
    return ticks.size();
  }

  /** The tick of a change, from 0. */
  public final int tickOf(int change) {
    return ticks.get(change);
  }

  /** The last change at or before a tick, or -1. */
  public final int changeAt(int tick) {
    return ticks.lastAtOrBefore(tick);
  }

  /** Adds the updates of one shard's instrument in this tick. */
  abstract void gather(Instrument instrument);

  /** Stores the gathered updates if they change the series. */
  abstract void commit(int tick);
}
