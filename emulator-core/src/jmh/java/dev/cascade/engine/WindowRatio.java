package dev.cascade.engine;

import java.util.Arrays;

/**
 * Compares two engines that run the same gossiping hosts, window by window: the fewer hosts, the
 * less work between two synchronizations of the shards.
 */
final class WindowRatio {
  private static final int WARM_UP = 5;
  private static final int PAIRS = 9;
  private static final int EVENTS = 2_000_000;
  private static final int WINDOWS_MAX = 10_000;
  private static final long WINDOW_NANOS = GossipWorld.LINK.latencyMin().toNanos();

  private WindowRatio() {}

  /** Prints the columns' names. */
  static void printHead(String one, String two) {
    System.out.printf(
        "hosts    events a window %12s %12s  ratio: median (least to greatest of %d)%n",
        one + " µs", two + " µs", PAIRS);
  }

  /** Prints the time per window of both engines, measured alternately. */
  static void print(int hosts, Engine one, Engine two) {
    int windows = Math.min(WINDOWS_MAX, EVENTS / hosts);
    for (int i = 0; i < WARM_UP; i++) {
      microsAWindow(one, windows);
      microsAWindow(two, windows);
    }
    double[][] figures = new double[3][PAIRS];
    long events = one.eventCount();
    for (int pair = 0; pair < PAIRS; pair++) {
      figures[0][pair] = microsAWindow(one, windows);
      figures[1][pair] = microsAWindow(two, windows);
      figures[2][pair] = figures[0][pair] / figures[1][pair];
    }
    events = (one.eventCount() - events) / PAIRS / windows;
    for (double[] values : figures) {
      Arrays.sort(values);
    }
    System.out.printf(
        "%-8d %,15d %12.0f %12.0f  %.2f (%.2f to %.2f)%n",
        hosts,
        events,
        figures[0][PAIRS / 2],
        figures[1][PAIRS / 2],
        figures[2][PAIRS / 2],
        figures[2][0],
        figures[2][PAIRS - 1]);
  }

  private static double microsAWindow(Engine engine, int windows) {
    long begun = System.nanoTime();
    engine.runUntil(engine.nowNanos() + windows * WINDOW_NANOS);
    if (engine.failure() != null) {
      throw new IllegalStateException(engine.failure().toString());
    }
    return (System.nanoTime() - begun) / 1e3 / windows;
  }
}
