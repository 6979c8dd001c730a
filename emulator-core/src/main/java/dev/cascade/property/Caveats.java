package dev.cascade.property;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the reasons why a property that holds may prove less than it seems to. */
final class Caveats {
  private final PropertySpec spec;
  private final Expression expression;
  private @Nullable String deadSum;
  private long lastSatisfiedNanos;

  Caveats(CompiledProperty property) {
    this.spec = property.spec();
    this.expression = property.expression();
  }

  /** Records a tick that counts in favor of the property. */
  void satisfiedIn(TickView moment) {
    lastSatisfiedNanos = moment.timeNanos();
    for (Quantity.Read read : expression.reads()) {
      if (deadSum == null
          && read instanceof Quantity.Gauge sum
          && sum.isZeroIfDead()
          && moment.readings().haveAllEnded(sum.selector(), moment.tick())) {
        deadSum =
            "At %s no process with the gauge (%s) was alive, so its sum was 0. Maybe also require count(gauge(…)) > 0."
                .formatted(Times.seconds(moment.timeNanos()), sum.selector());
      }
    }
  }

  /** The warnings for a run with this last trigger and end. */
  List<String> notes(long triggerNanos, long endNanos) {
    List<String> notes = new ArrayList<>();
    if (deadSum != null) {
      notes.add(deadSum);
    }
    if (lastSatisfiedNanos < endNanos && mayRestOnEarlierRequests(triggerNanos)) {
      notes.add(
          "It was last true at %s, perhaps only by requests that were under way at the trigger. Maybe use eventually with a window and holdsFor."
              .formatted(Times.seconds(lastSatisfiedNanos)));
    } else if (expression.averagesWholeRun() && mayRestOnEarlierRequests(triggerNanos)) {
      notes.add(
          "Without a window, a few replies after the trigger can satisfy it while all later requests hang. Maybe give it one, such as '10s'.");
    }
    Duration within = spec.within();
    if (within != null && spec.eventually() == null) {
      if (expression.longestWindowNanos() > within.toNanos()) {
        notes.add(
            "Its window is longer than within, so it rests partly on data from before the trigger. Maybe shorten the window.");
      }
      if (spec.forDuration() != null && spec.forDuration().compareTo(within) >= 0) {
        notes.add(
            "One trigger cannot violate it, as for is not shorter than within. Maybe shorten for.");
      }
    }
    return notes;
  }

  /** A few replies decide a share or a duration, if all later requests hang. */
  private boolean mayRestOnEarlierRequests(long triggerNanos) {
    boolean isAwaited = spec.eventually() != null || spec.sometimes() != null;
    return isAwaited
        && spec.when() != null
        && expression.reads().stream()
            .anyMatch(
                read ->
                    !Expression.isCount(read)
                        && read.windowNanos() > Math.max(0, lastSatisfiedNanos - triggerNanos) / 2);
  }
}
