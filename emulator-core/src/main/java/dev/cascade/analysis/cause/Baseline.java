package dev.cascade.analysis.cause;

import dev.cascade.analysis.cause.Signal.Sort;
import dev.cascade.engine.census.Census;
import dev.cascade.engine.census.Census.Row;
import dev.cascade.node.Occupancy;
import dev.cascade.run.result.Reading;
import dev.cascade.run.result.Reading.Statistic;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The run without an episode's trigger, or else the healthy period of the episode's own run.
 *
 * @param without the steps that the other run left out; empty for a healthy period
 * @param window the episode's time in the other run, or the healthy period, which may be empty
 * @param calmFromNanos the end of the run's previous episode, whose changes need no remark; or 0
 */
record Baseline(Records records, List<String> without, Window window, long calmFromNanos) {
  /** Share of a value from which its baseline counts as the same. */
  private static final double ALIKE = 0.8;

  private static final String EARLIER = "; also earlier";

  /**
   * The change of a signal in some time of a run; null if it has none.
   *
   * @param wanted the time for which to return it even if the baseline has as much of it
   */
  @Nullable Change compare(Signal signal, Records own, Window time, @Nullable Window wanted) {
    Sort sort = signal.sort();
    Course course = signal.course().apply(own);
    if (!sort.falls() && course.active(time) == 0) {
      return null;
    }
    Course usual = without.isEmpty() ? course : signal.course().apply(records);
    Contrast contrast = new Contrast(course, time, usual, window);
    if (window.isEmpty() && (sort == Sort.MORE || sort == Sort.HIGH)) {
      return null;
    }
    if (sort == Sort.MORE
        && contrast.isNew()
        && without.isEmpty()
        && !contrast.wouldHaveShown()
        && !isCaused(signal, time)) {
      return null;
    }
    Window period =
        isFullOnlyAtKills(signal) && contrast.isNew()
            ? contrast.occurrences()
            : period(sort, contrast);
    Change change = period == null ? null : measure(signal, own, contrast, period);
    if (change != null && differs(change)) {
      Window before = new Window(Math.max(window.toNanos(), calmFromNanos), time.fromNanos());
      if (!before.isEmpty() && period(sort, new Contrast(course, before, usual, window)) != null) {
        change.remark = EARLIER;
      } else if (sort == Sort.LIMIT
          && contrast.isNew()
          && course.active(new Window(time.fromNanos(), change.period.fromNanos()))
              > Math.max(Contrast.FEW, MessageLinks.SHARE * course.active(change.period))) {
        change.remark = EARLIER;
      }
      return change;
    }
    if (wanted == null) {
      return null;
    }
    period =
        contrast.isNew() || course.active(wanted) == 0
            ? contrast.occurrences()
            : course.where(wanted, value -> value > 0);
    change = measure(signal, own, contrast, Objects.requireNonNull(period));
    boolean wasBefore = course.active(new Window(window.fromNanos(), period.fromNanos())) > 0;
    // The figure of a rise says that by itself.
    change.remark = wasBefore && (change.isNew() || !differs(change)) ? EARLIER : "";
    return change;
  }

  private static @Nullable Window period(Sort sort, Contrast contrast) {
    return sort.falls() ? contrast.fall(sort.statistic) : contrast.rise(sort.statistic);
  }

  private static boolean isFullOnlyAtKills(Signal signal) {
    return signal.source() instanceof Signal.Full full
        && full.thing().kind() == Occupancy.Kind.MEMORY;
  }

  /** The run without the trigger may have the same burst or gap at the same time. */
  private static boolean differs(Change change) {
    Reading reading = Objects.requireNonNull(change.reading);
    Reading.Baseline usual = reading.baseline();
    return usual == null
        || (change.signal.sort().falls()
            ? reading.value() < usual.value()
            : ALIKE * reading.value() >= usual.value());
  }

  /** Whether all its messages carry a step, an event or a failure. */
  private static boolean isCaused(Signal signal, Window time) {
    for (Row row : signal.rows()) {
      if (row.cause() == Census.NO_CAUSE && time.count(row) > 0) {
        return false;
      }
    }
    return !signal.rows().isEmpty();
  }

  private Change measure(Signal signal, Records own, Contrast contrast, Window period) {
    Sort sort = signal.sort();
    Course course = contrast.course();
    // Counts of periods with different lengths cannot be compared.
    Statistic statistic =
        sort.statistic == Statistic.COUNT && without.isEmpty() && !contrast.isNew()
            ? Statistic.RATE
            : sort.statistic;
    Window other = without.isEmpty() ? window : period;
    double value = course.read(statistic, period);
    double usual = contrast.usual().read(statistic, other);
    long first = course.firstNanos[course.first(period)];
    // Calls that ended in the first bin, before the first failure, would dilute a short period.
    boolean isDiluted = (first - period.fromNanos()) / 1e9 > Math.max(1, period.seconds() / 20);
    Long outOf =
        !isDiluted && sort == Sort.FAILURE && statistic == Statistic.COUNT
            ? Long.valueOf(period.count(own.flows().outcomes(signal.sign())))
            : null;
    Reading reading =
        new Reading(
            signal.series(),
            signal.labels(),
            statistic,
            period.from(),
            period.to(),
            value,
            outOf,
            Double.isNaN(usual)
                ? null
                : new Reading.Baseline(without, other.from(), other.to(), usual));
    return new Change(signal, period, sort == Sort.FEWER ? period.fromNanos() : first, reading);
  }
}
