package dev.cascade.models.planted;

import static java.util.stream.Collectors.toSet;

import dev.cascade.metrics.CounterSeries;
import dev.cascade.metrics.HistogramSeries;
import dev.cascade.metrics.Series;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.models.Scenarios;
import dev.cascade.models.planted.PlantedEpisode.Resource;
import dev.cascade.models.planted.PlantedEpisode.Window;
import dev.cascade.run.Emulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * Tests the arithmetic of a planted case by running every subset of its steps and reading the
 * loads' raw counters. An episode must occur exactly when its causes are present, all other times
 * and loads must be calm, and plenty of its resource must end its failures.
 */
final class TruthCheck {
  /** An overload of 1.5 fails a third of the requests or more; steady errors are 3 %. */
  private static final double HARMFUL_SHARE = 0.15;

  /** Healthy requests take 0.2 to 0.3 s, and those over a slow link 1.4 s or more. */
  private static final double SLOW_SECONDS = 1;

  private static final double CALM_SECONDS = 0.5;

  /** Seconds over which calm is judged: 40 requests of the smallest load, 20 after a storm. */
  private static final int PERIOD = 10;

  private final PlantedCase planted;
  private final List<String> contradictions = new ArrayList<>();

  private TruthCheck(PlantedCase planted) {
    this.planted = planted;
  }

  /** What the runs of all subsets of steps show to be untrue. */
  static List<String> ofEverySubset(PlantedCase planted) {
    TruthCheck check = new TruthCheck(planted);
    List<Step> steps = planted.steps();
    for (int subset = 0; subset < 1 << steps.size(); subset++) {
      int bits = subset;
      check.run(
          IntStream.range(0, steps.size())
              .filter(index -> (bits >> index & 1) == 1)
              .mapToObj(steps::get)
              .toList());
    }
    planted.episodes().forEach(check::relieve);
    return check.contradictions;
  }

  /** What the run with all steps, and those with plenty of a resource, show to be untrue. */
  static List<String> ofWholeMethod(PlantedCase planted) {
    TruthCheck check = new TruthCheck(planted);
    check.run(planted.steps());
    planted.episodes().forEach(check::relieve);
    return check.contradictions;
  }

  private void run(List<Step> steps) {
    Set<String> present = steps.stream().map(Step::name).collect(toSet());
    if (steps.stream().anyMatch(step -> healsAbsent(step, present))) {
      return; // No valid scenario; without the repair it is another subset.
    }
    // Without its repair a step goes on acting, which the truth does not describe.
    int horizon =
        planted.steps().stream()
            .filter(step -> step.undoes() != null && present.contains(step.undoes()))
            .filter(step -> !present.contains(step.name()))
            .mapToInt(Step::at)
            .min()
            .orElse(planted.duration());
    List<PlantedEpisode> expected =
        planted.episodes().stream().filter(episode -> episode.causes().areAmong(present)).toList();
    String with = "with " + steps.stream().map(Step::name).toList() + ", ";
    SeriesStore series = series(steps, horizon);
    for (String load : loads(series)) {
      int calmFrom = 0;
      for (PlantedEpisode episode : expected) {
        if (episode.loads().contains(load) && episode.from().earliest() < horizon) {
          requireCalm(with, series, load, calmFrom, episode.from().earliest());
          requireHarm(with, series, load, episode);
          calmFrom = episode.latestEnd(planted.duration());
        }
      }
      requireCalm(with, series, load, calmFrom, horizon);
    }
  }

  private static boolean healsAbsent(Step step, Set<String> present) {
    return step.keys().contains("action: heal") && !present.contains(step.undoes());
  }

  private void requireCalm(String with, SeriesStore series, String load, int from, int to) {
    for (int start = from; start < to; start += PERIOD) {
      int first = Math.max(from, Math.min(start, to - PERIOD));
      Outcomes seen = Outcomes.of(series, load, first, Math.min(to, first + PERIOD));
      // In a short period a few steady errors are a large share.
      boolean fails = seen.failed() > HARMFUL_SHARE * seen.all() + 2;
      if (fails || seen.meanSeconds() > CALM_SECONDS) {
        contradictions.add(with + load + " is not calm from " + first + "s: " + seen);
      }
    }
  }

  private void requireHarm(String with, SeriesStore series, String load, PlantedEpisode episode) {
    Outcomes seen = Outcomes.of(series, load, episode.from().latest(), certainUntil(episode));
    String kind;
    if (seen.failed() > HARMFUL_SHARE * seen.all()) {
      kind = 2 * seen.timeouts() > seen.failed() ? "timeouts" : "errors";
    } else {
      kind = seen.meanSeconds() > SLOW_SECONDS ? "latency" : "no harm";
    }
    if (!kind.equals(episode.kind())) {
      contradictions.add(with + load + " has " + kind + " in " + episode + ": " + seen);
    }
  }

  private void relieve(PlantedEpisode episode) {
    Resource resource = episode.resource();
    if (resource == null) {
      return;
    }
    int until = certainUntil(episode);
    SeriesStore series = series(planted.steps(), until, resource.relief());
    for (String load : episode.loads()) {
      Outcomes seen =
          Outcomes.of(series, load, Math.max(episode.from().latest(), until - 10), until);
      if (seen.failed() > HARMFUL_SHARE * seen.all()) {
        contradictions.add(load + " still fails with " + resource.relief() + ": " + seen);
      }
    }
  }

  /** The second up to which the harm is certain: the end of its cause. */
  private int certainUntil(PlantedEpisode episode) {
    Window to = episode.end().to();
    return to == null ? planted.duration() : to.earliest() + Planter.SLACK;
  }

  private SeriesStore series(List<Step> steps, int seconds, String... settings) {
    try (Emulation run = Scenarios.start(planted.spec(steps), settings)) {
      return run.advanceTo(Duration.ofSeconds(seconds)).series();
    }
  }

  private static List<String> loads(SeriesStore series) {
    return series.series().stream()
        .map(one -> one.key().label("load"))
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }

  /** The requests of a load that ended in a period. */
  private record Outcomes(long all, long failed, long timeouts, double meanSeconds) {
    static Outcomes of(SeriesStore store, String load, int from, int to) {
      long all = 0;
      long failed = 0;
      long timeouts = 0;
      long nanos = 0;
      for (Series series : store.series()) {
        String name = load.equals(series.key().label("load")) ? series.key().name() : "";
        if (name.equals("http_client_requests_total")) {
          long count = increase(store, ((CounterSeries) series)::totalAt, from, to);
          String outcome = series.key().label("outcome");
          all += count;
          failed += "success".equals(outcome) ? 0 : count;
          timeouts += "timeout".equals(outcome) ? count : 0;
        } else if (name.equals("http_client_request_duration_seconds")) {
          nanos += increase(store, ((HistogramSeries) series)::sumNanosAt, from, to);
        }
      }
      return new Outcomes(all, failed, timeouts, all == 0 ? 0 : nanos / 1e9 / all);
    }

    private static long increase(SeriesStore store, IntToLongFunction total, int from, int to) {
      return total.applyAsLong(store.tickAtOrBefore(TimeUnit.SECONDS.toNanos(to)))
          - total.applyAsLong(store.tickAtOrBefore(TimeUnit.SECONDS.toNanos(from)));
    }
  }
}
