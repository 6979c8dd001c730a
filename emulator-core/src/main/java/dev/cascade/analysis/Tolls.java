package dev.cascade.analysis;

import dev.cascade.metrics.SeriesStore;
import dev.cascade.property.Stretch;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.Toll;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Adds up the harm of a whole run, by which runs are compared. */
public final class Tolls {
  private Tolls() {}

  /** The result must still contain its series. */
  public static Toll of(RunResult result) {
    SeriesStore store = result.recording().series();
    long end = store.ticks() == 0 ? 0 : store.timeNanos(store.ticks() - 1);
    long warmupNanos = result.scenario().timing().warmup().toNanos();
    TreeMap<Long, Long> stretches = new TreeMap<>();
    for (PropertyVerdict verdict : result.findings().properties()) {
      if (verdict.counts() && verdict.spec().sometimes() == null) {
        for (Stretch stretch : verdict.result().violations()) {
          long to = verdict.spec().eventually() != null ? end : stretch.to().toNanos();
          stretches.merge(stretch.from().toNanos(), to, Math::max);
        }
      }
    }
    long violated = 0;
    long counted = warmupNanos;
    for (Map.Entry<Long, Long> stretch : stretches.entrySet()) {
      long from = Math.max(counted, stretch.getKey());
      long to = Math.min(end, stretch.getValue() + result.scenario().timing().sampling().toNanos());
      violated += Math.max(0, to - from);
      counted = Math.max(counted, to);
    }
    UserImpact impact = UserImpact.of(result);
    return new Toll(
        impact.requests(),
        impact.failed(),
        Duration.ofNanos(Math.max(0, end - warmupNanos)),
        Duration.ofNanos(violated));
  }
}
