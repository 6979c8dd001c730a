package dev.cascade.cli.live;

import dev.cascade.scenario.Scenario;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Spare runs of the displayed branch, advanced while the session is idle. The first pauses at the
 * first alert, the others at equal intervals after it. An action in the past resumes the closest
 * spare run before its time.
 */
final class RestingRuns implements AutoCloseable {
  /** Each run takes as much memory as the one that is shown. */
  private static final int RUNS = 3;

  private final @Nullable LiveRun[] runs = new LiveRun[RUNS];
  private List<String> mitigations = List.of();
  private int branch;
  private boolean isGivenUp;

  /** Whether any spare run has yet to reach its pause point. */
  boolean hasWork(Branch shown) {
    return nextToAdvance(shown) >= 0;
  }

  /** Returns the index of the first run not at its pause point; negative if there is none. */
  private int nextToAdvance(Branch shown) {
    if (isGivenUp || shown.alertNanos() < 0) {
      return -1;
    }
    for (int place = 0; place < RUNS; place++) {
      LiveRun run = runs[place];
      boolean isMissing = run == null && (place == 0 || hasRoom());
      boolean isBehind = run != null && run.nowNanos() < restNanos(shown, place);
      if (isMissing || isBehind || (run != null && branch != shown.id())) {
        return place;
      }
    }
    return -1;
  }

  private static long restNanos(Branch shown, int place) {
    long alert = shown.alertNanos();
    return alert + (shown.nowNanos() - alert) / RUNS * place;
  }

  /** Whether half of the memory is free, garbage not counted as free. */
  private static boolean hasRoom() {
    Runtime jvm = Runtime.getRuntime();
    return jvm.totalMemory() - jvm.freeMemory() < jvm.maxMemory() / 2;
  }

  /** Advances one spare run by a tick. */
  void advance(Branch shown) {
    try {
      if (branch != shown.id()) {
        closeOthers(shown.scenario());
        mitigations = shown.scenario().active();
        branch = shown.id();
      }
      int place = nextToAdvance(shown);
      if (place < 0) {
        return;
      }
      LiveRun run = runs[place];
      if (run == null) {
        runs[place] = LiveRun.begin(shown.scenario());
      } else {
        run.advance();
        if (run.isOver()) { // it must have failed: spare runs pause long before the end
          giveUp();
        }
      }
    } catch (RuntimeException | OutOfMemoryError failed) {
      giveUp();
    }
  }

  /** Disables spare runs, which are only an optimization. */
  private void giveUp() {
    isGivenUp = true;
    close();
  }

  /** Closes the runs whose history does not match the scenario. */
  private void closeOthers(Scenario scenario) {
    for (int place = 0; place < RUNS; place++) {
      LiveRun run = runs[place];
      if (run != null && !fits(run, scenario)) {
        run.close();
        runs[place] = null;
      }
    }
  }

  private boolean fits(LiveRun going, Scenario scenario) {
    return mitigations.equals(scenario.active()) && going.goOnAs(scenario);
  }

  /**
   * Removes and returns the latest run at or before the given time that can continue as {@code
   * next}; null if there is none.
   */
  @Nullable LiveRun take(Scenario next, long latestNanos) {
    LiveRun closest =
        Arrays.stream(runs)
            .filter(Objects::nonNull)
            .filter(run -> run.nowNanos() <= latestNanos)
            .sorted(Comparator.comparingLong(LiveRun::nowNanos).reversed())
            .filter(run -> fits(run, next))
            .findFirst()
            .orElse(null);
    for (int place = 0; place < RUNS; place++) {
      runs[place] = runs[place] == closest ? null : runs[place];
    }
    return closest;
  }

  @Override
  public void close() {
    for (int place = 0; place < RUNS; place++) {
      LiveRun run = runs[place];
      if (run != null) {
        run.close();
        runs[place] = null;
      }
    }
  }
}
