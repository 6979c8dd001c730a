package dev.cascade.property;

import dev.cascade.metrics.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the reasons why a property that holds may prove less than it seems to. */
final class Caveats {
  private final PropertySpec spec;
  private final Expression expression;
  private final @Nullable Extreme extreme;
  private @Nullable String deadSum;
  private boolean needsInstant;

  Caveats(CompiledProperty property, @Nullable Extreme extreme) {
    this.spec = property.spec();
    this.expression = property.expression();
    this.extreme = extreme;
    this.needsInstant =
        !expression.isOfEvents() && (spec.eventually() != null || spec.sometimes() != null);
  }

  /** Records a tick that counts in favor of the property. */
  void satisfiedIn(TickView moment) {
    for (Selector sum : expression.sums()) {
      if (deadSum == null && moment.readings().haveAllEnded(sum, moment.tick())) {
        deadSum =
            "At %s no process with the gauge (%s) was alive, so its sum was 0. Maybe also require count(gauge(…)) > 0."
                .formatted(Times.seconds(moment.timeNanos()), sum);
      }
    }
    needsInstant =
        needsInstant
            && (extreme == null || !extreme.isExact(moment))
            && expression.judgeOrDoubt(moment.lastInstant()).worst() != Truth.TRUE;
  }

  List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (deadSum != null) {
      notes.add(deadSum);
    }
    if (needsInstant) {
      notes.add(
          "It was true only by the ranges of its gauges within a tick, so perhaps at no single instant. Maybe use a shorter sampling interval.");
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
}
