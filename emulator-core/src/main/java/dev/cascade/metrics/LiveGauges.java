package dev.cascade.metrics;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/**
 * The gauges of a selector that have a value in one tick. A step forward costs by the gauges that
 * live or begin, however many have ended, as those of replaced pods.
 */
final class LiveGauges {
  /** A tick in which a gauge got its first value, or one after it had ended. */
  record Beginning(int tick, GaugeSeries gauge) {}

  private final Selector selector;
  private final TreeSet<GaugeSeries> live = new TreeSet<>(Comparator.comparing(Series::key));
  private int tick = -1;
  private int next; // the first beginning after that tick

  LiveGauges(Selector selector) {
    this.selector = selector;
  }

  /**
   * Returns the gauges that have a value at some time within a tick, sorted.
   *
   * @param beginnings those of the selector's metric, in the order of time
   */
  Collection<GaugeSeries> moveTo(int newTick, List<Beginning> beginnings) {
    if (newTick < tick) {
      live.clear();
      next = 0;
    }
    if (newTick != tick) {
      tick = newTick;
      live.removeIf(gauge -> !lives(gauge));
    }
    while (next < beginnings.size() && beginnings.get(next).tick() <= tick) {
      GaugeSeries gauge = beginnings.get(next++).gauge();
      if (lives(gauge) && selector.matches(gauge.key())) {
        live.add(gauge);
      }
    }
    return live;
  }

  private boolean lives(GaugeSeries gauge) {
    return !Double.isNaN(gauge.minAt(tick));
  }
}
