package dev.cascade.metrics;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Steps through the states that some gauges had within the newest tick.
 *
 * <p>Changes at the same time take effect together, so a process that sets many gauges in one turn
 * shows no half-done state. If a gauge changes twice at one time, the second changes follow
 * together.
 */
public final class GaugeReplay {
  private static final Comparator<Change> ORDER =
      Comparator.comparingLong(Change::timeNanos).thenComparingInt(Change::round);

  private record Change(long timeNanos, int round, Group group, int index, double value) {}

  private final Readings readings;
  private final int tick;
  private final List<Change> changes = new ArrayList<>();
  private int next;
  private boolean isComplete = true;
  private boolean hasBeginning;

  /** Starts before the first change of the store's newest tick. */
  public GaugeReplay(Readings readings) {
    this.readings = readings;
    this.tick = readings.store().ticks() - 1;
  }

  /** Whether the kept changes show that a gauge of a selector ended in the newest tick. */
  public boolean hasEnd(Selector selector) {
    for (GaugeSeries gauge : readings.live(selector, tick)) {
      GaugeChanges own = gauge.timedIn(tick);
      if (own != null
          && IntStream.range(0, own.size()).anyMatch(i -> Double.isNaN(own.values.get(i)))) {
        return true;
      }
    }
    return false;
  }

  /** Adds the gauges of a selector; call before the first step. */
  public Group follow(Selector selector, Aggregation aggregation) {
    List<GaugeSeries> gauges = List.copyOf(readings.live(selector, tick));
    Group group = new Group(gauges.size(), aggregation);
    for (int index = 0; index < gauges.size(); index++) {
      GaugeSeries gauge = gauges.get(index);
      double first = gauge.lastAt(tick - 1);
      group.set(index, first);
      hasBeginning |= Double.isNaN(first);
      GaugeChanges own = gauge.timedIn(tick);
      isComplete &= own != null || !gauge.variesIn(tick);
      for (int i = 0, round = 0; own != null && i < own.size(); i++) {
        long time = own.timesNanos.get(i);
        round = i > 0 && time == own.timesNanos.get(i - 1) ? round + 1 : 0;
        changes.add(new Change(time, round, group, index, own.values.get(i)));
      }
    }
    changes.sort(ORDER);
    return group;
  }

  /** Whether the times of all changes are known. */
  public boolean isComplete() {
    return isComplete;
  }

  /** Whether one of the gauges had no value before the tick. */
  public boolean hasBeginning() {
    return hasBeginning;
  }

  /** Moves to the next state; false if there is none. */
  public boolean step() {
    int first = next;
    while (next < changes.size() && ORDER.compare(changes.get(first), changes.get(next)) == 0) {
      Change change = changes.get(next++);
      change.group().set(change.index(), change.value());
    }
    return next > first;
  }

  /** The current state of one selector's gauges. */
  public static final class Group {
    private final Aggregation aggregation;

    /**
     * A binary tree of partial results, so a change is cheap and leaves no rounding error behind.
     */
    private final double[] tree;

    private int count;
    private boolean hasBegun;

    private Group(int size, Aggregation aggregation) {
      this.aggregation = aggregation;
      this.tree = new double[2 * size];
      Arrays.fill(tree, Double.NaN);
    }

    private void set(int index, double value) {
      int leaf = tree.length / 2 + index;
      count += (Double.isNaN(value) ? 0 : 1) - (Double.isNaN(tree[leaf]) ? 0 : 1);
      hasBegun |= count > 0;
      tree[leaf] = value;
      for (int node = leaf / 2; node > 0; node /= 2) {
        double left = tree[2 * node];
        double right = tree[2 * node + 1];
        tree[node] =
            Double.isNaN(left)
                ? right
                : Double.isNaN(right) ? left : aggregation.combine(left, right);
      }
    }

    /** The number of gauges that have a value. */
    public int count() {
      return count;
    }

    /** Whether it had gauges earlier in the tick, and has none now. */
    public boolean hasEnded() {
      return hasBegun && count == 0;
    }

    /** The aggregated value; requires a gauge that has one. */
    public double value() {
      return aggregation == Aggregation.AVG ? tree[1] / count : tree[1];
    }
  }
}
