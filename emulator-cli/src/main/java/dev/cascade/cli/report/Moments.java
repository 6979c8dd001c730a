package dev.cascade.cli.report;

import dev.cascade.metrics.SeriesStore;
import java.util.Arrays;

/** The moments that the system map can show. Each is a tick, with a window before it for rates. */
final class Moments {

  private static final double NANOS_PER_SECOND = 1e9;

  private final SeriesStore store;
  private final int[] afters;
  private final int[] untils;

  private Moments(SeriesStore store, int[] afters, int[] untils) {
    this.store = store;
    this.afters = afters;
    this.untils = untils;
  }

  /** Covers a whole run with adjoining windows. */
  static Moments over(SeriesStore store, int countMax) {
    return of(store, Grid.of(store, countMax));
  }

  /** The points of a grid. */
  static Moments of(SeriesStore store, Grid grid) {
    int[] afters = new int[grid.points()];
    int[] untils = new int[afters.length];
    Arrays.setAll(afters, grid::after);
    Arrays.setAll(untils, grid::until);
    return new Moments(store, afters, untils);
  }

  /** The single moment of a tick. */
  static Moments at(SeriesStore store, int tick, double windowSeconds) {
    return new Moments(store, new int[] {tick - 1}, new int[] {tick}).widened(windowSeconds);
  }

  /** Returns the same moments with windows of at least this length, where the run is that old. */
  Moments widened(double seconds) {
    long nanos = Math.round(seconds * NANOS_PER_SECOND);
    int[] earlier = new int[afters.length];
    Arrays.setAll(
        earlier,
        at -> Math.min(afters[at], store.tickAtOrBefore(store.timeNanos(untils[at]) - nanos)));
    return new Moments(store, earlier, untils);
  }

  int count() {
    return untils.length;
  }

  /** The last tick before a moment's window; -1 at the start of the run. */
  int after(int moment) {
    return afters[moment];
  }

  /** A moment's tick. */
  int until(int moment) {
    return untils[moment];
  }

  /** The first moment at or after a tick; {@link #count} if there is none. */
  int firstFrom(int tick) {
    int found = Arrays.binarySearch(untils, tick);
    return found >= 0 ? found : -found - 1;
  }

  /** The tick of the last moment; -1 if there is none. */
  int lastTick() {
    return untils.length == 0 ? -1 : untils[untils.length - 1];
  }

  double windowSeconds(int moment) {
    return (store.timeNanos(untils[moment]) - store.timeNanos(afters[moment])) / NANOS_PER_SECOND;
  }

  /** A moment's time in seconds. */
  double time(int moment) {
    return store.timeNanos(untils[moment]) / NANOS_PER_SECOND;
  }
}
