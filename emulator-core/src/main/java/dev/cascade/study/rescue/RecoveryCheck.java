package dev.cascade.study.rescue;

import dev.cascade.analysis.Tolls;
import dev.cascade.analysis.UserImpact;
import dev.cascade.metrics.Readings;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.property.Expression;
import dev.cascade.property.Judgement;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.Truth;
import dev.cascade.property.Vocabulary;
import dev.cascade.random.DurationText;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.Toll;
import dev.cascade.study.compare.LoadHarm;
import java.time.Duration;
import java.util.List;

/**
 * Checks whether a system has recovered by the end of a run: the conditions of the properties that
 * an earlier run violated hold again, ignoring their time constraints. If that run violated none,
 * each load's failure ratio decides. Keeping users out is no recovery.
 */
public final class RecoveryCheck {
  /** Failure ratio below which the system counts as recovered. */
  private static final double FAILED_MAX = 0.01;

  private final List<PropertySpec> properties;
  private final Duration calm;

  /**
   * Creates a check.
   *
   * @param properties properties that must hold; empty to use the failure ratio
   * @param calm how long the system must be healthy at the end
   */
  RecoveryCheck(List<PropertySpec> properties, Duration calm) {
    this.properties = List.copyOf(properties);
    this.calm = calm;
  }

  /** Whether a run with this impact on users leaves anything to recover from. */
  public boolean isNeededAfter(UserImpact impact) {
    return !properties.isEmpty() || impact.failedRatio() > FAILED_MAX;
  }

  /** Describes the recovery criterion. */
  public String words() {
    String what =
        properties.isEmpty()
            ? "less than 1 % of each load's requests fail"
            : String.join(", ", properties.stream().map(PropertySpec::name).toList())
                + (properties.size() == 1 ? " is true" : " are true");
    return "%s during the last %s of a run".formatted(what, DurationText.format(calm));
  }

  /**
   * The end of a run.
   *
   * @param healthy whether the system is healthy for the requests that it gets
   * @param loads what each load asked for and got in that time
   * @param properties those that must be true, with the loads that they read
   * @param lostMessages the messages lost since the remedy
   */
  public record End(
      boolean healthy, List<Toll.Load> loads, List<Toll.Property> properties, long lostMessages) {
    /** Whether it is healthy because users stay out who would come without the remedy. */
    boolean locksOut(End without) {
      return healthy
          && LoadHarm.locksOut(without.properties, LoadHarm.of(loads, without.loads, List.of()));
    }
  }

  /** Looks at the end of a run; property windows exclude data before {@code from}. */
  End endOf(RunResult result, Duration from) {
    List<Toll.Load> loads = Tolls.loads(result, result.scenario().timing().duration().minus(calm));
    List<String> names = properties.stream().map(PropertySpec::name).toList();
    return new End(
        isHealthy(result, from, loads),
        loads,
        Tolls.of(result).properties().stream().filter(one -> names.contains(one.name())).toList(),
        Tolls.lostMessages(result, from));
  }

  private boolean isHealthy(RunResult result, Duration from, List<Toll.Load> loads) {
    SeriesStore store = result.recording().series();
    int last = store.ticks() - 1;
    if (last < 0 || !result.end().ending().isWhole()) {
      return false;
    }
    long end = store.timeNanos(last);
    if (properties.isEmpty()) {
      List<LoadHarm> harm = LoadHarm.of(loads, loads, List.of());
      return !harm.isEmpty() && harm.stream().allMatch(load -> load.unserved() < FAILED_MAX);
    }
    Vocabulary words = MetricVocabulary.vocabulary(result.scenario());
    Readings readings = new Readings(store, from.toNanos());
    return properties.stream()
        .allMatch(property -> isTrue(property, words, readings, end - calm.toNanos()));
  }

  private static boolean isTrue(
      PropertySpec property, Vocabulary words, Readings readings, long fromNanos) {
    Expression expression = Expression.condition(property.expression(), words);
    Truth bad = property.mode() == PropertySpec.Mode.NEVER ? Truth.TRUE : Truth.FALSE;
    boolean isKnown = false;
    for (int tick = readings.store().ticks() - 1; tick >= 0; tick--) {
      if (readings.store().timeNanos(tick) < fromNanos) {
        break;
      }
      Judgement judgement = expression.judgeOrDoubt(readings, tick);
      Truth truth = bad == Truth.TRUE ? judgement.best() : judgement.worst();
      if (truth == bad) {
        return false;
      }
      isKnown |= truth != Truth.UNKNOWN;
    }
    return isKnown;
  }
}
