package dev.cascade.property;

import dev.cascade.metrics.Readings;
import dev.cascade.metrics.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Judges one property while the run goes on. It receives each event, then the tick that contains
 * it. It ignores the warm-up and incomplete windows: evaluation starts once the longest window of
 * its expressions has elapsed after the warm-up.
 *
 * <p>{@code never}, {@code sometimes} and {@code eventually} of events, and triggers that are
 * events, are exact to the instant. All else is exact to the tick; a tick in which the warm-up ends
 * or a trigger falls is skipped, because it includes earlier values. Windows and gauges reach
 * further back; {@link EventuallyTracker} has the rules for them, which {@code sometimes} follows
 * too.
 */
final class PropertyMonitor {
  private final CompiledProperty property;
  private final Readings readings;
  private final boolean ofEvents;
  private final long startNanos;
  private final long judgedFromNanos;

  private final SafetyTracker safety;
  private final SometimesTracker sometimes = new SometimesTracker();
  private final EventuallyTracker eventually;
  private final @Nullable Extreme extreme;
  private final Caveats caveats;

  private Readings sinceFirstTrigger;
  private @Nullable Long firstTrigger;
  private @Nullable Long latestTrigger;

  /** The latest trigger when the current tick began. */
  private @Nullable Long armedTrigger;

  /** The latest trigger that came right after a tick, as steps often do. */
  private @Nullable Long triggerAtTick;

  /** The ticks of an awaited condition, those before the trigger included. */
  private Streak awaited = Streak.NONE;

  /** Why data from before a trigger left a tick undecided. */
  private @Nullable String oldData;

  private Truth triggerBefore = Truth.FALSE;
  private @Nullable Long firstEvent;
  private long lastTickNanos;

  PropertyMonitor(CompiledProperty property, Readings readings) {
    this(property, readings, readings.measuredFromNanos());
  }

  private PropertyMonitor(CompiledProperty property, Readings readings, long startNanos) {
    this.property = property;
    this.readings = readings;
    this.sinceFirstTrigger = readings;
    PropertySpec spec = property.spec();
    this.ofEvents = property.expression().isOfEvents();
    this.startNanos = startNanos;
    this.judgedFromNanos = startNanos + property.longestWindowNanos();
    this.safety = new SafetyTracker(nanos(spec.forDuration()));
    this.eventually =
        new EventuallyTracker(
            nanos(spec.within()),
            nanos(spec.holdsFor()),
            property.expression().longestWindowNanos(),
            startNanos);
    boolean worst = spec.mode() == PropertySpec.Mode.ALWAYS;
    this.extreme = Extreme.of(property.expression(), worst);
    this.caveats = new Caveats(property);
    if (property.trigger() == null) {
      trigger(startNanos);
      armedTrigger = startNanos;
    }
  }

  private static long nanos(@Nullable Duration duration) {
    return duration == null ? 0 : duration.toNanos();
  }

  /** Returns a new monitor of the property, whose warm-up ends at this time. */
  PropertyMonitor anewFrom(long timeNanos) {
    return new PropertyMonitor(property, readings, timeNanos);
  }

  String name() {
    return property.spec().name();
  }

  /** Handles an event; call after all earlier events and ticks. */
  void event(Occurrence occurrence) {
    if (occurrence.timeNanos() < startNanos) {
      return;
    }
    if (ofEvents && property.expression().happensWith(occurrence)) {
      happened(occurrence.timeNanos());
    }
    // Check the trigger last: an event that is both trigger and response must not satisfy itself.
    Expression trigger = property.trigger();
    if (trigger != null && trigger.isOfEvents() && trigger.happensWith(occurrence)) {
      trigger(occurrence.timeNanos());
    }
  }

  private void happened(long timeNanos) {
    switch (property.spec().mode()) {
      case NEVER -> {
        if (firstEvent == null && isAsked(latestTrigger, timeNanos, timeNanos)) {
          firstEvent = timeNanos;
        }
      }
      case SOMETIMES -> {
        if (isAsked(latestTrigger, timeNanos, timeNanos)) {
          sometimes.tick(Truth.TRUE);
        }
      }
      case EVENTUALLY -> eventually.happened(timeNanos);
      case ALWAYS -> throw new IllegalStateException("always cannot be used with an event.");
    }
  }

  private void trigger(long timeNanos) {
    if (firstTrigger == null) {
      firstTrigger = timeNanos;
      sinceFirstTrigger = new Readings(readings.store(), timeNanos);
    }
    latestTrigger = timeNanos;
    triggerAtTick = timeNanos == lastTickNanos ? latestTrigger : triggerAtTick;
    eventually.trigger(timeNanos);
  }

  /** Whether a time span lies after a trigger and inside the {@code within} limit, if any. */
  private boolean isAsked(@Nullable Long trigger, long fromNanos, long untilNanos) {
    if (firstTrigger == null || trigger == null) {
      return false;
    }
    Duration within = property.spec().within();
    return within == null
        ? fromNanos >= firstTrigger
        : fromNanos >= trigger && untilNanos <= trigger + within.toNanos();
  }

  /** Handles a tick; call after all events up to its end. */
  void tick(TickView moment, long timeNanos) {
    long fromNanos = lastTickNanos;
    lastTickNanos = timeNanos;
    if (fromNanos < startNanos) {
      return;
    }
    judge(moment, fromNanos, timeNanos);
    watchTrigger(moment, timeNanos);
    armedTrigger = latestTrigger;
  }

  private void judge(TickView moment, long fromNanos, long timeNanos) {
    boolean asked = isAsked(armedTrigger, fromNanos, timeNanos) && timeNanos >= judgedFromNanos;
    boolean beginsAtTrigger =
        isAsked(triggerAtTick, fromNanos, timeNanos) && timeNanos >= judgedFromNanos;
    switch (property.spec().mode()) {
      case ALWAYS, NEVER -> {
        if (asked) {
          safety.tick(timeNanos, ofEvents ? Truth.TRUE : noted(moment, safe(moment)));
        } else if (beginsAtTrigger) {
          TickView end = moment.lastInstant(); // the gauges' first values are from before it
          safety.tick(timeNanos, ofEvents ? Truth.TRUE : noted(end, safe(end)));
        } else {
          safety.interrupt();
        }
      }
      case EVENTUALLY -> {
        if (ofEvents) {
          eventually.tick(timeNanos, Truth.FALSE);
        } else {
          Truth truth = reached(moment);
          eventually.tick(timeNanos, truth, dataFrom(moment), time -> reachedSince(moment, time));
          afterFirstTrigger(moment, truth);
        }
      }
      case SOMETIMES -> {
        if (!ofEvents && property.trigger() != null) {
          afterFirstTrigger(moment, reached(moment)).ifPresent(sometimes::tick);
        } else if (asked || beginsAtTrigger) {
          sometimes.tick(ofEvents ? Truth.FALSE : noted(moment, reached(moment)));
        }
      }
    }
  }

  /**
   * Records a tick of an awaited condition; returns its truth if it counts for the first trigger.
   */
  private Optional<Truth> afterFirstTrigger(TickView moment, Truth asWritten) {
    awaited = awaited.next(moment.timeNanos(), asWritten);
    if (firstTrigger == null || moment.dataFromNanos(0) < firstTrigger) {
      return Optional.empty();
    }
    long trigger = firstTrigger;
    long itsTick = readings.store().timeNanos(readings.store().tickAtOrBefore(trigger - 1) + 1);
    boolean isOld = property.trigger() != null && trigger > 0 && awaited.isTrueFrom(itsTick);
    boolean mayBeNew = isOld && !awaited.isTrueFrom(trigger - 1);
    if (dataFrom(moment) < trigger) {
      return mayBeNew ? Optional.of(Truth.UNKNOWN) : Optional.empty();
    }
    if (!isOld) {
      return Optional.of(noted(moment, asWritten));
    }
    Truth truth = noted(since(moment, trigger), reachedSince(moment, trigger));
    if (mayBeNew) {
      return Optional.of(truth.or(Truth.UNKNOWN));
    }
    boolean isEarly =
        moment.timeNanos()
            < trigger
                + EventuallyTracker.LEAST_WINDOWS * property.expression().longestWindowNanos();
    if (isEarly && truth == Truth.TRUE && property.spec().sometimes() != null) {
      oldData =
          "It was true before its trigger, and for less than two windows after it. Maybe only by requests that were under way.";
      return Optional.of(Truth.UNKNOWN);
    }
    return Optional.of(truth);
  }

  /** The truth by later data alone. A total may be meant from the start, so it refutes nothing. */
  private Truth reachedSince(TickView moment, long triggerNanos) {
    Truth truth = reached(since(moment, triggerNanos));
    if (truth == Truth.FALSE && property.expression().countsWholeRun()) {
      oldData =
          "It is true only with the counts from before its trigger. Maybe use increase(…) with a window, or drop when.";
      return Truth.UNKNOWN;
    }
    return truth;
  }

  private TickView since(TickView moment, long timeNanos) {
    return timeNanos == sinceFirstTrigger.measuredFromNanos()
        ? moment.within(sinceFirstTrigger)
        : moment.since(timeNanos);
  }

  private long dataFrom(TickView moment) {
    return moment.dataFromNanos(property.expression().longestWindowNanos());
  }

  /** Keeps the measured value and the caveats of a tick that counts; returns its truth. */
  private Truth noted(TickView moment, Truth truth) {
    if (extreme != null) {
      extreme.tick(moment);
    }
    if (truth == Truth.TRUE) {
      caveats.satisfiedIn(moment);
    }
    return truth;
  }

  private Truth safe(TickView moment) {
    Judgement judgement = property.expression().judgeOrDoubt(moment);
    return property.spec().mode() == PropertySpec.Mode.ALWAYS
        ? judgement.worst()
        : judgement.best().not();
  }

  /** Without {@code holdsFor}, one true instant suffices; with it, the whole tick must be true. */
  private Truth reached(TickView moment) {
    Judgement judgement = property.expression().judgeOrDoubt(moment);
    return property.spec().holdsFor() == null ? judgement.best() : judgement.worst();
  }

  private void watchTrigger(TickView moment, long timeNanos) {
    Expression trigger = property.trigger();
    if (trigger == null || trigger.isOfEvents() || timeNanos < judgedFromNanos) {
      return;
    }
    Truth now = trigger.judgeOrDoubt(moment).best();
    if (now == Truth.TRUE && triggerBefore != Truth.TRUE) {
      trigger(timeNanos);
    }
    triggerBefore = now;
  }

  MonitorState state() {
    if (lastTickNanos <= startNanos) {
      return MonitorState.WARMING_UP;
    }
    if (firstTrigger == null) {
      return MonitorState.WAITING;
    }
    return switch (property.spec().mode()) {
      case ALWAYS, NEVER -> firstEvent != null ? MonitorState.VIOLATED : safety.state();
      case SOMETIMES -> sometimes.state();
      case EVENTUALLY -> eventually.state();
    };
  }

  /** The verdict; the run ended with the last tick. */
  PropertyResult finish() {
    Finding finding = finding();
    String ambiguity = ambiguity();
    boolean isUnknown = finding.result() == Result.UNKNOWN;
    return new PropertyResult(
        name(),
        finding.result(),
        duration(finding.firstViolationNanos()),
        Duration.ofNanos(finding.longestViolationNanos()),
        duration(finding.slowestResponseNanos()),
        extreme == null ? null : extreme.value(),
        violations(finding.firstViolationNanos()),
        isUnknown && ambiguity != null
            ? ambiguity
            : isUnknown && oldData != null ? oldData : finding.reason(),
        notes(finding.result(), isUnknown ? null : ambiguity));
  }

  /** Why some of its ticks could not be judged; null if all could. */
  private @Nullable String ambiguity() {
    String ambiguity = property.expression().ambiguityIn(readings);
    Expression trigger = property.trigger();
    return ambiguity == null && trigger != null ? trigger.ambiguityIn(readings) : ambiguity;
  }

  private Finding finding() {
    if (lastTickNanos <= startNanos) {
      return Finding.unknown(
          "The run ended at %s, in its warm-up.".formatted(Times.seconds(lastTickNanos)));
    }
    if (firstTrigger == null) {
      return Finding.unknown("Not reached: its trigger never occurred.");
    }
    return switch (property.spec().mode()) {
      case ALWAYS, NEVER -> safetyFinding();
      case SOMETIMES -> sometimes.finish();
      case EVENTUALLY -> eventually.finish(lastTickNanos);
    };
  }

  private List<Stretch> violations(@Nullable Long firstNanos) {
    if (firstNanos == null || (firstEvent == null && !safety.violations().isEmpty())) {
      return safety.violations();
    }
    return List.of(Stretch.ofNanos(firstNanos, firstNanos)); // an event, or a deadline
  }

  private Finding safetyFinding() {
    if (firstEvent != null) {
      return Finding.violated(firstEvent, 0);
    }
    Finding finding = safety.finish(lastTickNanos);
    long within = nanos(property.spec().within());
    boolean cut = latestTrigger != null && latestTrigger + within > lastTickNanos;
    if (finding.result() == Result.HOLDS && cut) {
      return Finding.unknown(
              "The run ended at %s, less than %s after its last trigger."
                  .formatted(Times.seconds(lastTickNanos), Times.seconds(within)))
          .withLongest(finding.longestViolationNanos());
    }
    return finding;
  }

  private static @Nullable Duration duration(@Nullable Long nanos) {
    return nanos == null ? null : Duration.ofNanos(nanos);
  }

  private List<String> notes(Result result, @Nullable String ambiguity) {
    List<String> notes =
        new ArrayList<>(
            result == Result.HOLDS
                ? caveats.notes(Objects.requireNonNull(latestTrigger), lastTickNanos)
                : List.of());
    if (ambiguity != null) {
      notes.add(ambiguity);
    }
    for (Selector selector : property.selectors()) {
      if (readings.matching(selector).isEmpty()
          && !(result == Result.HOLDS && isPartOfKnownWhole(selector))) {
        String note = "The selector (%s) matched no series in the whole run.".formatted(selector);
        String advice = " Maybe a label's value is misspelt, or it never happened.";
        notes.add(selector.matchers().isEmpty() ? note : note + advice);
      }
    }
    return List.copyOf(notes);
  }

  /** Whether a ratio's whole has series with the same labels, so that the share is truly 0. */
  private boolean isPartOfKnownWhole(Selector part) {
    return property.expression().reads().stream()
        .anyMatch(
            read ->
                read instanceof Quantity.Ratio ratio
                    && ratio.part().equals(part)
                    && ratio.whole().named(part.name()).equals(part)
                    && !readings.matching(ratio.whole()).isEmpty());
  }
}
