package dev.cascade.property;

import dev.cascade.metrics.Readings;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Records when each timeline entry occurs: exact to the instant for events, to the tick for all
 * else.
 */
public final class TimelineWatch {
  private final TimelineSpec timeline;
  private final Readings readings;
  private final List<Arrival> arrivals = new ArrayList<>();
  private long lastTickNanos;

  /**
   * Watches a run from its start.
   *
   * @throws ExpressionException if an entry's expression does not compile
   */
  public TimelineWatch(TimelineSpec timeline, Vocabulary vocabulary, Readings readings) {
    this.timeline = timeline;
    this.readings = readings;
    Map<String, Arrival> byName = new TreeMap<>();
    for (TimelineEntry entry : timeline.entries()) {
      Expression expression = entry.compile(vocabulary);
      Arrival leader = entry.follows() == null ? null : byName.get(entry.follows());
      Arrival arrival = new Arrival(entry, expression, leader, readings.measuredFromNanos());
      arrivals.add(arrival);
      byName.put(entry.name(), arrival);
    }
  }

  /** A watch with an empty timeline. */
  static TimelineWatch ofNothing(Readings readings) {
    return new TimelineWatch(TimelineSpec.NONE, new Vocabulary(List.of(), List.of()), readings);
  }

  void event(Occurrence occurrence) {
    arrivals.forEach(arrival -> arrival.event(occurrence));
  }

  void tick(TickView moment, long timeNanos) {
    for (Arrival arrival : arrivals) {
      arrival.tick(moment, lastTickNanos, timeNanos);
    }
    lastTickNanos = timeNanos;
  }

  /** The finding for each entry, in order; the run ended with the last tick. */
  public List<TimelineFinding> finish() {
    List<TimelineFinding> findings = new ArrayList<>();
    List<Duration> sinceFirst = timeline.sinceFirst();
    for (int i = 0; i < arrivals.size(); i++) {
      findings.add(finding(arrivals.get(i), sinceFirst.get(i)));
    }
    return List.copyOf(findings);
  }

  private TimelineFinding finding(Arrival arrival, Duration sinceFirst) {
    TimelineEntry entry = arrival.entry;
    Duration tolerance = TimelineSpec.tolerance(entry, sinceFirst);
    Duration first = arrivals.get(0).measured();
    Duration measured = arrival.measured();
    if (first == null) {
      return new TimelineFinding(
          entry,
          null,
          measured,
          tolerance,
          Result.UNKNOWN,
          "The first entry (%s) never occurred, so the clocks cannot be aligned."
              .formatted(arrivals.get(0).entry.name()));
    }
    Duration expected =
        first.plus(entry.clock().isBound() ? sinceFirst.minus(tolerance) : sinceFirst);
    Duration end = Duration.ofNanos(lastTickNanos);
    if (measured == null && end.compareTo(expected.plus(tolerance)) < 0) {
      String reason =
          "The run ended at %s, and it may still have come by %s."
              .formatted(DurationText.format(end), DurationText.format(expected.plus(tolerance)));
      return new TimelineFinding(entry, expected, null, tolerance, Result.UNKNOWN, reason);
    }
    String ambiguity = arrival.expression.ambiguityIn(readings);
    if (measured == null && ambiguity != null) {
      return new TimelineFinding(entry, expected, null, tolerance, Result.UNKNOWN, ambiguity);
    }
    if (measured == null) {
      return new TimelineFinding(
          entry, expected, null, tolerance, Result.VIOLATED, "It never occurred.");
    }
    boolean near = measured.minus(expected).abs().compareTo(tolerance) <= 0;
    return new TimelineFinding(
        entry,
        expected,
        measured,
        tolerance,
        near ? Result.HOLDS : Result.VIOLATED,
        near
            ? null
            : "It came too %s.".formatted(measured.compareTo(expected) < 0 ? "early" : "late"));
  }

  /** Tracks when one entry occurs. */
  private static final class Arrival {
    private final TimelineEntry entry;
    private final Expression expression;
    private final @Nullable Arrival leader;
    private final long startNanos;
    private final long judgedFromNanos;
    private final long forNanos;

    private @Nullable Long measuredNanos;
    private @Nullable Long trueSince;

    Arrival(TimelineEntry entry, Expression expression, @Nullable Arrival leader, long startNanos) {
      this.entry = entry;
      this.expression = expression;
      this.leader = leader;
      this.startNanos = startNanos;
      this.judgedFromNanos = startNanos + expression.longestWindowNanos();
      Duration lasting = entry.forDuration();
      this.forNanos = lasting == null ? 0 : lasting.toNanos();
    }

    @Nullable Duration measured() {
      return measuredNanos == null ? null : Duration.ofNanos(measuredNanos);
    }

    void event(Occurrence occurrence) {
      long now = occurrence.timeNanos();
      if (measuredNanos == null
          && now >= startNanos
          && isDue(now - 1)
          && expression.isOfEvents()
          && expression.happensWith(occurrence)) {
        measuredNanos = now;
      }
    }

    /** A tick counts only if it lies wholly after the entry that this one follows. */
    void tick(TickView moment, long fromNanos, long timeNanos) {
      if (measuredNanos != null
          || expression.isOfEvents()
          || fromNanos < startNanos
          || timeNanos < judgedFromNanos
          || !isDue(fromNanos)) {
        return;
      }
      if (!isTrue(moment) || isLeftOver(moment)) {
        trueSince = null;
        return;
      }
      trueSince = trueSince == null ? (Long) timeNanos : trueSince;
      if (timeNanos - trueSince >= forNanos) {
        measuredNanos = trueSince;
      }
    }

    /** Without "for", one true instant suffices; with it, the whole tick must be true. */
    private boolean isTrue(TickView moment) {
      Judgement judgement = expression.judgeOrDoubt(moment);
      return (forNanos == 0 ? judgement.best() : judgement.worst()) == Truth.TRUE;
    }

    /** Whether it was true before the entry that it follows, and later data alone disagree. */
    private boolean isLeftOver(TickView moment) {
      Long led = leader == null ? null : leader.measuredNanos;
      if (led == null || moment.dataFromNanos(expression.longestWindowNanos()) > led) {
        return false;
      }
      int before = moment.readings().store().tickAtOrBefore(led - 1);
      return before >= 0
          && !isTrue(moment.since(led))
          && isTrue(TickView.during(moment.readings(), before, List.of()));
    }

    private boolean isDue(long nanos) {
      return leader == null || (leader.measuredNanos != null && nanos >= leader.measuredNanos);
    }
  }
}
