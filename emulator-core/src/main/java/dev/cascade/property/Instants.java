package dev.cascade.property;

import dev.cascade.metrics.Aggregation;
import dev.cascade.metrics.GaugeReplay;
import dev.cascade.metrics.Range;
import dev.cascade.metrics.Readings;
import dev.cascade.metrics.Selector;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates an expression by the gauge values that existed together within a tick.
 *
 * <p>Interval arithmetic on the gauges' ranges gives bounds, which decide most ticks. In the
 * others, a running emulation replays the changes in their order. A stored tick has no such order:
 * only its two ends and some extremes are certain, and what they leave open is unknown.
 */
final class Instants {
  private final TickView tick;
  private final List<Quantity.OfGauges> reads = new ArrayList<>();

  Instants(TickView tick, List<Quantity.Read> all) {
    this.tick = tick;
    for (Quantity.Read read : all) {
      if (read instanceof Quantity.OfGauges gauges && !tick.isAny() && !tick.atEnd()) {
        reads.add(gauges);
      }
    }
  }

  Judgement judge(Condition condition) {
    Judgement bounds = condition.at(tick);
    if (reads.isEmpty() || (bounds.worst() == bounds.best() && !mayExceedBounds())) {
      return bounds;
    }
    Set<Judgement> seen = new LinkedHashSet<>();
    if (visit(instant -> seen.add(condition.at(instant)))) {
      return seen.stream().reduce(Judgement::either).orElse(Judgement.UNKNOWN);
    }
    Judgement limits = mayExceedBounds() ? Judgement.UNKNOWN : bounds;
    return new Judgement(
        seen.contains(Judgement.of(false)) ? Truth.FALSE : limits.worst().or(Truth.UNKNOWN),
        seen.contains(Judgement.of(true)) ? Truth.TRUE : limits.best().and(Truth.UNKNOWN));
  }

  /** The least and the greatest value that a quantity is known to have had; null without data. */
  @Nullable Range reached(Quantity quantity) {
    Range bounds = quantity.at(tick);
    Range limits = mayExceedBounds() ? Range.ANYTHING : bounds;
    if (reads.isEmpty() || limits == null || limits.min() == limits.max()) {
      return bounds;
    }
    DoubleSummaryStatistics seen = new DoubleSummaryStatistics();
    visit(
        instant -> {
          Range value = quantity.at(instant);
          if (value != null && value.min() == value.max()) {
            // As in the verdict, a gauge that begins in the tick is not missed before that.
            seen.accept(Math.max(limits.min(), Math.min(limits.max(), value.min())));
          }
        });
    return seen.getCount() == 0 ? null : new Range(seen.getMin(), seen.getMax());
  }

  /** The bounds lack the time between the end of one gauge and the beginning of the next. */
  boolean mayExceedBounds() {
    return reads.stream().map(Quantity.OfGauges::selector).anyMatch(this::mayHaveGap);
  }

  private boolean mayHaveGap(Selector selector) {
    Readings readings = tick.readings();
    return tick.isLive()
        ? new GaugeReplay(readings).hasEnd(selector)
        : readings.hasRestart(selector, tick.tick())
            || (readings.gaugesAtEnd(selector, tick.tick()) < readings.gauges(selector, tick.tick())
                && readings.varyingGauges(selector, tick.tick()) > 1);
  }

  /** Visits the instants that are known; returns whether these are all. */
  private boolean visit(Consumer<TickView> visitor) {
    if (tick.isLive() && replay(visitor)) {
      return true;
    }
    for (int end = Math.max(0, tick.tick() - 1); end <= tick.tick(); end++) {
      visitState(TickView.endOf(tick.readings(), end)::of, visitor);
    }
    for (Quantity.OfGauges read : reads) {
      Range range = tick.of(read);
      boolean isAlone = tick.readings().varyingGauges(read.selector(), tick.tick()) <= 1;
      if (range != null && (isAlone || aggregation(read) == Aggregation.MIN)) {
        visitState(one -> one.equals(read) ? Range.of(range.min()) : tick.of(one), visitor);
      }
      if (range != null && (isAlone || aggregation(read) == Aggregation.MAX)) {
        visitState(one -> one.equals(read) ? Range.of(range.max()) : tick.of(one), visitor);
      }
    }
    return false;
  }

  private boolean replay(Consumer<TickView> visitor) {
    GaugeReplay replay = new GaugeReplay(tick.readings());
    List<GaugeReplay.Group> groups =
        reads.stream().map(read -> replay.follow(read.selector(), aggregation(read))).toList();
    if (!replay.isComplete()) {
      return false;
    }
    if (replay.hasBeginning()) {
      replay.step(); // the state without that gauge belongs to the tick before
    }
    do {
      visitState(read -> read.in(groups.get(reads.indexOf(read))), visitor);
    } while (replay.step());
    return true;
  }

  private static Aggregation aggregation(Quantity.OfGauges read) {
    return read instanceof Quantity.Gauge gauge
        ? Objects.requireNonNullElse(gauge.aggregation(), Aggregation.SUM)
        : Aggregation.SUM;
  }

  private interface State {
    @Nullable Range of(Quantity.OfGauges read);
  }

  /**
   * Skips a state that lacks a gauge of the tick: only a whole tick counts as being without data.
   */
  private void visitState(State state, Consumer<TickView> visitor) {
    Map<Quantity.Read, Range> values = new LinkedHashMap<>();
    for (Quantity.OfGauges read : reads) {
      Range value = state.of(read);
      if (value != null) {
        values.put(read, value);
      } else if (tick.readings().gauges(read.selector(), tick.tick()) > 0) {
        return;
      }
    }
    visitor.accept(tick.with(values));
  }
}
