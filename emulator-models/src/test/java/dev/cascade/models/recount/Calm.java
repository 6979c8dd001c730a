package dev.cascade.models.recount;

import dev.cascade.run.JournalEntry;
import dev.cascade.run.result.Episode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * The usual state before an episode. A folder stores neither which steps are connected with a load
 * nor when a short slowdown before failures began, so each possibility gives one result.
 */
record Calm(StoredRun run, Episode episode) {
  /** From the warm-up to the tick before the first step, or half way to the first harm. */
  List<Period> periods() {
    Duration begin = run.measured().from();
    Set<Duration> ends = new TreeSet<>();
    for (Duration harm : firstHarms()) {
      for (Duration step : firstSteps(begin.plus(run.tick()).plusNanos(1))) {
        Duration half = begin.plus(harm).dividedBy(2);
        ends.add(run.tickAt(Collections.min(List.of(half, step.minusNanos(1)))));
      }
    }
    return ends.stream().map(end -> new Period(begin, end)).toList();
  }

  private List<Duration> firstHarms() {
    Episode first = episode;
    for (Episode other : run.answer().episodes()) {
      if (other.from().compareTo(first.from()) < 0
          && other.byLoad().stream()
              .anyMatch(one -> one.path() == null && episode.loads().contains(one.load()))) {
        first = other;
      }
    }
    Duration from = Objects.requireNonNullElse(first.slowFrom(), first.from());
    List<Duration> times = new ArrayList<>(List.of(from));
    if (HarmCheck.isOfFailures(first) && first.slowFrom() == null) {
      for (Period tick : run.measuredTicks(from.minusSeconds(15), from)) {
        if (first.byLoad().stream().anyMatch(load -> HarmCheck.suffers(run, load, tick))) {
          times.add(tick.from());
        }
      }
    }
    return times;
  }

  /** The times of the steps up to the first cause; without a cause, also the run's end. */
  private List<Duration> firstSteps(Duration earliest) {
    List<Duration> times = new ArrayList<>();
    for (JournalEntry entry : run.steps()) {
      if (entry.timeNanos() >= earliest.toNanos()) {
        times.add(Duration.ofNanos(entry.timeNanos()));
        if (episode.causes().contains(entry.name())) {
          return times;
        }
      }
    }
    times.add(run.end());
    return times;
  }

  /** The median of the fast windows before the first step or, with fewer than two, of the run. */
  List<Double> latencies(Requests requests, int percent) {
    List<Double> found = new ArrayList<>();
    for (Duration step : firstSteps(Duration.ZERO)) {
      List<Period> calm = windows(requests, step);
      if (calm.size() < 2) {
        calm = windows(requests, run.end());
      }
      if (!calm.isEmpty()) {
        List<Period> early = calm.subList(0, Math.min(3, calm.size()));
        double fast =
            Math.min(
                sorted(requests, 50, calm)[calm.size() / 4],
                sorted(requests, 50, early)[early.size() / 2]);
        calm.removeIf(one -> requests.percentile(50, one) > HarmCheck.slower(fast));
        found.add(sorted(requests, percent, calm)[calm.size() / 2]);
      }
    }
    return found;
  }

  private static double[] sorted(Requests requests, int percent, List<Period> windows) {
    return windows.stream()
        .mapToDouble(one -> requests.percentile(percent, one))
        .sorted()
        .toArray();
  }

  /** Windows of ten seconds or ten requests, outside of failures. The last takes the remainder. */
  private List<Period> windows(Requests requests, Duration end) {
    Period all = run.measured();
    int length = run.ticks(all).size();
    int width =
        (int)
            Math.max(
                Math.max(length / 2_000 + 1, 10.0 * length / requests.ended(all)),
                (double) Duration.ofSeconds(10).dividedBy(run.tick()));
    List<Period> ticks = run.measuredTicks(all.from(), end);
    int count = (ticks.size() + width / 2) / width;
    List<Period> windows = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int next = i == count - 1 ? ticks.size() : (i + 1) * width;
      Period window = new Period(ticks.get(i * width).from(), ticks.get(next - 1).to());
      if (requests.percentile(100, window) > 0 && !isAmidFailures(requests, window)) {
        windows.add(window);
      }
    }
    return windows;
  }

  private boolean isAmidFailures(Requests requests, Period window) {
    for (Episode one : run.answer().episodes()) {
      if (HarmCheck.isOfFailures(one)
          && requests.failed(new Period(one.from(), window.to())) > 0
          && requests.failed(new Period(window.from(), one.to())) > 0) {
        return true;
      }
    }
    return false;
  }
}
