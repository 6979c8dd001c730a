package dev.cascade.testkit;

import dev.cascade.metrics.Readings;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.property.Expression;
import dev.cascade.property.Judgement;
import dev.cascade.property.PropertyResult;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.Result;
import dev.cascade.property.Stretch;
import dev.cascade.property.Truth;
import dev.cascade.random.DurationText;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a property recovered in time. The end of the run or of the data is no recovery.
 */
final class Recovery {
  private Recovery() {}

  /** Returns why it did not, as the end of a sentence; null if it did. */
  static @Nullable String problem(RunResult run, PropertyVerdict property, Duration limit) {
    PropertySpec spec = property.spec();
    PropertyResult result = property.result();
    if (result.longestViolation().compareTo(limit) > 0) {
      return "it was violated for " + DurationText.format(result.longestViolation());
    }
    if (result.result() == Result.HOLDS) {
      Duration slowest = result.slowestResponse();
      return slowest != null && slowest.compareTo(limit) > 0
          ? "it took " + DurationText.format(slowest)
          : null;
    }
    Expression condition =
        Expression.condition(spec.expression(), MetricVocabulary.vocabulary(run.scenario()));
    if (spec.eventually() != null || spec.sometimes() != null || condition.isOfEvents()) {
      return "its violation has no end that could be timed. Maybe use a property with always";
    }
    return unended(run, property, condition, limit);
  }

  /** Follows each violation until the condition is met again, also beyond {@code within}. */
  private static @Nullable String unended(
      RunResult run, PropertyVerdict property, Expression condition, Duration limit) {
    SeriesStore store = run.recording().series();
    Readings readings = new Readings(store, run.scenario().timing().warmup().toNanos());
    boolean isNever = property.spec().never() != null;
    for (Stretch violation : property.result().violations()) {
      String from = DurationText.instant(violation.from());
      for (int tick = store.tickAtOrBefore(violation.to().toNanos()) + 1; ; tick++) {
        if (tick == store.ticks()) {
          return "its violation from %s lasted until the run ended".formatted(from);
        }
        Judgement now = condition.judgeOrDoubt(readings, tick);
        // A stored tick may leave one side open; the run's own violations are followed anyway.
        List<Truth> sides = List.of(now.worst(), now.best());
        if (sides.contains(isNever ? Truth.FALSE : Truth.TRUE)
            && !sides.contains(isNever ? Truth.TRUE : Truth.FALSE)) {
          break;
        }
        Duration time = Duration.ofNanos(store.timeNanos(tick));
        if (time.minus(violation.from()).compareTo(limit) > 0) {
          return "from %s to %s it was violated or had no data"
              .formatted(from, DurationText.instant(time));
        }
      }
    }
    return null;
  }
}
