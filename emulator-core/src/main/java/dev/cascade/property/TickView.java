package dev.cascade.property;

import dev.cascade.metrics.Range;
import dev.cascade.metrics.Readings;
import dev.cascade.metrics.SeriesStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One tick, as expressions see it. Properties share it, so a value that several of them use is read
 * once.
 */
public final class TickView {
  private final @Nullable Readings readings;
  private final int tick;
  private final List<Occurrence> occurrences;
  private final boolean end;
  private final Map<Quantity.Read, Optional<Range>> known = new HashMap<>();

  /** The view that this one limits to later data; it shares the values that need no limit. */
  private @Nullable TickView unlimited;

  /** The view of which this is one instant; it has the values that do not change in a tick. */
  private @Nullable TickView whole;

  private boolean isLive;

  private TickView(
      @Nullable Readings readings, int tick, List<Occurrence> occurrences, boolean end) {
    this.readings = readings;
    this.tick = tick;
    this.occurrences = occurrences;
    this.end = end;
  }

  /** A view of a whole tick and its events. */
  public static TickView during(Readings readings, int tick, List<Occurrence> occurrences) {
    return new TickView(readings, tick, occurrences, false);
  }

  /** A view of the newest tick of a running emulation, which knows the order of its changes. */
  public static TickView live(Readings readings, List<Occurrence> occurrences) {
    TickView view = during(readings, readings.store().ticks() - 1, occurrences);
    view.isLive = true;
    return view;
  }

  boolean isLive() {
    return isLive;
  }

  /** The instant of this tick at which gauges had these values. */
  TickView with(Map<Quantity.Read, Range> values) {
    TickView view = new TickView(readings, tick, occurrences, end);
    view.whole = this;
    values.forEach((read, value) -> view.known.put(read, Optional.of(value)));
    return view;
  }

  /** The last instant of a tick: a gauge is one number. */
  static TickView endOf(Readings readings, int tick) {
    return new TickView(readings, tick, List.of(), true);
  }

  /**
   * A view of any possible tick: each number spans its full range, and any event may have happened.
   */
  public static TickView any() {
    return new TickView(null, 0, List.of(), false);
  }

  /** The last instant of this tick, with the tick's events. */
  TickView lastInstant() {
    return new TickView(readings, tick, occurrences, true);
  }

  /**
   * This tick by the data after an earlier time alone. Windows begin no earlier. If the tick begins
   * just then, gauges have their last value, as their range includes the one from before.
   */
  TickView since(long timeNanos) {
    return within(new Readings(readings().store(), timeNanos));
  }

  /** As {@link #since} the start of these readings, which the caller keeps for their caches. */
  TickView within(Readings later) {
    TickView view =
        new TickView(later, tick, occurrences, dataFromNanos(0) <= later.measuredFromNanos());
    view.unlimited = this;
    view.isLive = isLive;
    return view;
  }

  long timeNanos() {
    return readings().store().timeNanos(tick);
  }

  /** The start time of a window that ends with this tick; negative if that is before the run. */
  long dataFromNanos(long windowNanos) {
    SeriesStore store = readings().store();
    long from = timeNanos() - Math.max(1, windowNanos);
    return from < 0 ? from : store.timeNanos(store.tickAtOrBefore(from));
  }

  boolean isAny() {
    return readings == null;
  }

  Readings readings() {
    return Objects.requireNonNull(readings);
  }

  int tick() {
    return tick;
  }

  Range seconds() {
    return isAny() ? Range.NOT_NEGATIVE : Range.of((double) timeNanos() / 1e9);
  }

  List<Occurrence> occurrences() {
    return occurrences;
  }

  /** Whether gauges yield their last value instead of their range over the tick. */
  boolean atEnd() {
    return end;
  }

  @Nullable Range of(Quantity.Read read) {
    if (isAny()) {
      return read.possible();
    }
    if (unlimited != null && dataFromNanos(read.windowNanos()) > readings().measuredFromNanos()) {
      return unlimited.of(read);
    }
    Optional<Range> found = known.get(read);
    if (found == null) {
      found = Optional.ofNullable(whole == null ? read.from(this) : whole.of(read));
      known.put(read, found);
    }
    return found.orElse(null);
  }
}
