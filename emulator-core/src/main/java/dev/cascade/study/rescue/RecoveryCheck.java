package dev.cascade.study.rescue;

import dev.cascade.analysis.UserImpact;
import dev.cascade.metrics.Readings;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.property.Expression;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.Truth;
import dev.cascade.property.Vocabulary;
import dev.cascade.random.DurationText;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.RunResult;
import java.time.Duration;
import java.util.List;

/**
 * Checks whether a system has recovered by the end of a run: the conditions of the properties that
 * an earlier run violated hold again, ignoring their time constraints. If that run violated none,
 * the users' failure ratio decides.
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
            ? "less than 1 % of the users' requests fail"
            : String.join(", ", properties.stream().map(PropertySpec::name).toList())
                + (properties.size() == 1 ? " is true" : " are true");
    return "%s during the last %s of a run".formatted(what, DurationText.format(calm));
  }

  /** Whether the run ended recovered; property windows exclude data before {@code from}. */
  boolean isSeenIn(RunResult result, Duration from) {
    SeriesStore store = result.recording().series();
    int last = store.ticks() - 1;
    if (last < 0 || !result.end().ending().isWhole()) {
      return false;
    }
    long end = store.timeNanos(last);
    if (properties.isEmpty()) {
      return failedRatio(result, end) < FAILED_MAX;
    }
    Vocabulary words = MetricVocabulary.vocabulary(result.scenario());
    Readings readings = new Readings(store, from.toNanos());
    return properties.stream()
        .allMatch(property -> isTrue(property, words, readings, end - calm.toNanos()));
  }

  /** Returns the failure ratio of the last window; 1 if no request finished. */
  private double failedRatio(RunResult result, long end) {
    UserImpact impact = UserImpact.of(result, Duration.ofNanos(end).minus(calm));
    return impact.requests() == 0 ? 1 : impact.failedRatio();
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
      Truth truth = expression.judgeOrDoubt(readings, tick).worst();
      if (truth == bad) {
        return false;
      }
      isKnown |= truth != Truth.UNKNOWN;
    }
    return isKnown;
  }
}
