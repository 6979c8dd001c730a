package dev.cascade.metrics;

import dev.cascade.node.MetricInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One host's gauge over the run. A tick's least and greatest value include the one it began with,
 * and values that lasted no time; where there was none they are NaN.
 */
public final class GaugeSeries extends Series {
  private final DoubleColumn mins = new DoubleColumn();
  private final DoubleColumn maxs = new DoubleColumn();
  private final DoubleColumn lasts = new DoubleColumn();
  private Instrument.@Nullable GaugeCell gathered;
  private @Nullable GaugeChanges timed;
  private int timedTick = -1;
  private double latest = Double.NaN; // each tick reads it, and the columns are seldom in the cache

  /** The ticks within which it ended and began again; most gauges share the empty list. */
  private List<Integer> restarts = List.of();

  GaugeSeries(SeriesKey key) {
    super(key);
  }

  @Override
  public MetricInfo.Kind kind() {
    return MetricInfo.Kind.GAUGE;
  }

  /** The least value within a tick. */
  public double minAt(int tick) {
    return minOf(changeAt(tick), tick);
  }

  /** The greatest value within a tick. */
  public double maxAt(int tick) {
    return maxOf(changeAt(tick), tick);
  }

  /** The value at the end of a tick. */
  public double lastAt(int tick) {
    return lastOf(changeAt(tick));
  }

  /** The first tick in which it has a value; {@link Integer#MAX_VALUE} if there is none. */
  public int firstTick() {
    return changes() == 0 ? Integer.MAX_VALUE : tickOf(0);
  }

  /** The tick in which it ended for good; {@link Integer#MAX_VALUE} if it still has a value. */
  public int endTick() {
    int last = changes() - 1;
    return last >= 0 && Double.isNaN(lastOf(last)) ? tickOf(last) : Integer.MAX_VALUE;
  }

  /** The minimum within a tick, given the index of the last change at or before it. */
  double minOf(int change, int tick) {
    return changedIn(change, tick) ? mins.get(change) : lastOf(change);
  }

  /** The maximum within a tick, given the index of the last change at or before it. */
  double maxOf(int change, int tick) {
    return changedIn(change, tick) ? maxs.get(change) : lastOf(change);
  }

  /** The value at the end of a change's tick; NaN for change -1. */
  double lastOf(int change) {
    if (change == changes() - 1) {
      return latest;
    }
    return change < 0 ? Double.NaN : lasts.get(change);
  }

  /** Whether the gauge had no value before a change. */
  boolean beginsWith(int change) {
    return Double.isNaN(lastOf(change - 1));
  }

  /** Whether it began, changed or ended within a tick. */
  boolean variesIn(int tick) {
    return changedIn(changeAt(tick), tick) || restartsIn(tick);
  }

  /** Its changes within the newest tick; null if there are none, or they were not all kept. */
  @Nullable GaugeChanges timedIn(int tick) {
    return tick == timedTick && timed != null && timed.isComplete() ? timed : null;
  }

  private boolean changedIn(int change, int tick) {
    return change >= 0 && tickOf(change) == tick;
  }

  @Override
  void gather(Instrument instrument) {
    if (gathered != null) {
      throw new IllegalStateException(
          "The gauge %s came from two shards. A host belongs to one.".formatted(key()));
    }
    gathered = (Instrument.GaugeCell) instrument;
  }

  @Override
  void commit(int tick) {
    Instrument.GaugeCell cell = gathered;
    if (cell == null) {
      return;
    }
    gathered = null;
    timed = cell.changes;
    timedTick = tick;
    if (cell.hasRestarted) {
      addRestart(tick);
    }
    boolean never = cell.min > cell.max;
    boolean same = cell.min == cell.max && cell.last == latest;
    if (!never && !same) {
      append(tick, cell.min, cell.max, cell.last);
    }
  }

  List<Integer> restarts() {
    return restarts;
  }

  boolean restartsIn(int tick) {
    return Collections.binarySearch(restarts, tick) >= 0;
  }

  /**
   * Sets the ticks in which it may have ended and begun again, sorted; gauges can share the list.
   */
  public void assumeRestarts(List<Integer> possible) {
    restarts = possible;
  }

  void addRestart(int tick) {
    if (restarts.isEmpty()) {
      restarts = new ArrayList<>();
    }
    restarts.add(tick);
  }

  void append(int tick, double min, double max, double last) {
    ticks.add(tick);
    mins.add(min);
    maxs.add(max);
    lasts.add(last);
    latest = last;
  }
}
