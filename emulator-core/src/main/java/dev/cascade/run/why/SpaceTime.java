package dev.cascade.run.why;

import dev.cascade.engine.Engine;
import dev.cascade.engine.Tape;
import dev.cascade.engine.Tape.Shown;
import dev.cascade.engine.Tape.Taped;
import dev.cascade.node.Address;
import dev.cascade.node.Metrics;
import dev.cascade.property.CompiledProperty;
import dev.cascade.property.PropertySpec;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.Run;
import dev.cascade.run.RunListener;
import dev.cascade.run.RunOptions;
import dev.cascade.run.UnsupportedScenarioException;
import dev.cascade.scenario.Scenario;
import dev.cascade.schedule.Schedule;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Space-time diagram of a property's first violation: the messages that caused it, and other recent
 * messages between the processes involved. It is built by replaying the run up to the violation,
 * with all cross-host messages serialized, and keeping the last messages.
 *
 * <p>The violation is the event that the property refers to, or else the last change of a gauge
 * that it refers to; if there is neither, the last message that was handled.
 *
 * @param property name of the violated property
 * @param violation time of the violation so defined, in nanoseconds since the start
 * @param processes the processes involved, sorted by name
 * @param messages the messages, ordered by send time
 * @param shown events of these processes, and changes of their hosts' gauges that the property
 *     refers to
 */
public record SpaceTime(
    String property,
    long violation,
    List<String> processes,
    List<Arrow> messages,
    List<Mark> shown) {

  /** More processes than this do not fit beside each other. */
  private static final int PROCESSES_MAX = 8;

  /** More messages than this make the diagram unreadable. */
  private static final int MESSAGES_MAX = 60;

  /** Maximum number of messages traced back in each causal chain. */
  private static final int CHAIN_MAX = 12;

  /** Number of the violating process's most recent messages that are also traced back. */
  private static final int BESIDE_MAX = 10;

  /**
   * A message.
   *
   * @param from the process that sent it
   * @param to the destination process
   * @param content the payload as text
   * @param sentNanos when it was sent
   * @param arrivedNanos when it came; {@link Tape#NEVER} if it did not
   * @param handledNanos when it was handled; {@link Tape#NEVER} if it was not
   * @param led whether it is in the chain that led to the violation
   */
  public record Arrow(
      String from,
      String to,
      String type,
      String content,
      long sentNanos,
      long arrivedNanos,
      long handledNanos,
      boolean led) {}

  /**
   * An event or gauge change in the diagram.
   *
   * @param process the process on whose line it is drawn
   * @param what an event with its fields, or a gauge with its new value
   * @param isViolation whether the property was violated with it
   */
  public record Mark(
      String process, long timeNanos, String what, boolean isEvent, boolean isViolation) {}

  public SpaceTime {
    processes = List.copyOf(processes);
    messages = List.copyOf(messages);
    shown = List.copyOf(shown);
  }

  /**
   * Repeats a run up to the first violation of a property.
   *
   * @param check tells whether the repeat is the run to be drawn
   * @throws UnsupportedScenarioException if there is no such property
   */
  public static SpaceTime of(
      Scenario scenario, String property, Duration firstViolation, Run.Check check) {
    PropertySpec spec =
        scenario.properties().stream()
            .filter(one -> one.name().equals(property))
            .findFirst()
            .orElseThrow(
                () ->
                    new UnsupportedScenarioException(
                        "The scenario has no property (%s).".formatted(property)));
    CompiledProperty compiled = CompiledProperty.of(spec, MetricVocabulary.vocabulary(scenario));
    Set<String> gauges = new TreeSet<>();
    compiled.selectors().forEach(selector -> gauges.add(selector.name()));
    Schedule own = scenario.timing().schedule();
    Recorder recorder = new Recorder(firstViolation.toNanos());
    RunOptions options = RunOptions.DEFAULT.checked(true);
    Scenario looked = own == null ? scenario.schedule(Schedule.RANDOM) : scenario;
    try (Run run = new Run(looked, options, RunListener.NONE, () -> false, recorder, false)) {
      run.execute(check);
    }
    return new Selection(
            property, recorder.tape(), firstViolation.toNanos(), compiled.events(), gauges)
        .select();
  }

  /** Records messages, events and gauge changes until the violation. */
  private static final class Recorder implements Run.Witness {
    private final long untilNanos;
    private @Nullable Engine engine;
    private @Nullable Tape tape;

    Recorder(long untilNanos) {
      this.untilNanos = untilNanos;
    }

    Tape tape() {
      return tape == null ? new Tape() : tape;
    }

    @Override
    public Function<String, Metrics> watching(Function<String, Metrics> metrics) {
      return host ->
          new ShownGauges(metrics.apply(host), (gauge, value) -> showed(host, gauge, value));
    }

    private void showed(String host, String gauge, String value) {
      if (engine != null) {
        engine.noteValue(host, gauge, value);
      }
    }

    @Override
    public void onStart(Engine newEngine) {
      engine = newEngine;
      tape = newEngine.startTape();
    }

    @Override
    public boolean onTick(Engine running, long timeNanos) {
      return timeNanos < untilNanos;
    }
  }

  /** Selects the part of the recording to display. */
  private static final class Selection {
    private final String property;
    private final Tape tape;
    private final long untilNanos;
    private final List<String> events;
    private final Set<String> gauges;
    private final Set<Taped> led = new LinkedHashSet<>();
    private final Set<Taped> chosen = new LinkedHashSet<>();

    Selection(
        String property, Tape tape, long untilNanos, List<String> events, Set<String> gauges) {
      this.property = property;
      this.tape = tape;
      this.untilNanos = untilNanos;
      this.events = events;
      this.gauges = gauges;
    }

    SpaceTime select() {
      Shown violation = violation();
      Taped last = violation == null ? lastHandled() : tape.behind(violation.turn());
      if (last != null) {
        follow(last, led);
        chosen.addAll(led);
        beside(last);
      }
      long when =
          violation != null
              ? violation.timeNanos()
              : last == null ? untilNanos : last.handledNanos();
      String place = violation != null ? violation.who() : last == null ? "" : top(last.to());
      List<String> processes = processes(last, place);
      List<Taped> shown = shown(processes, when);
      return new SpaceTime(
          property,
          when,
          processes,
          shown.stream().map(this::arrow).toList(),
          marks(processes, shown, violation));
    }

    private @Nullable Shown violation() {
      Shown found = null;
      for (Shown one : tape.shown()) {
        boolean meant =
            one.isEvent()
                ? events.contains(one.name())
                : events.isEmpty() && gauges.contains(one.name().replaceFirst("\\{.*", ""));
        // A property that never lets an event happen is violated by the first, at its exact time.
        if (meant && one.timeNanos() <= untilNanos && (found == null || !isExact(found))) {
          found = one;
        }
      }
      return found;
    }

    private boolean isExact(Shown shown) {
      return shown.isEvent() && shown.timeNanos() == untilNanos;
    }

    private @Nullable Taped lastHandled() {
      return tape.messages().stream()
          .filter(one -> one.handledNanos() != Tape.NEVER && one.handledNanos() <= untilNanos)
          .max(Comparator.comparingLong(Taped::handledNanos))
          .orElse(null);
    }

    private void follow(Taped from, Set<Taped> into) {
      Taped at = from;
      for (int i = 0; at != null && i < CHAIN_MAX && into.add(at); i++) {
        at = tape.behind(at.cause());
      }
    }

    /** Adds the other messages that the process handled recently, and their causes. */
    private void beside(Taped last) {
      Deque<Taped> before = new ArrayDeque<>();
      for (Taped one : tape.messages()) {
        if (one != last
            && top(one.to()).equals(top(last.to()))
            && one.handledNanos() != Tape.NEVER
            && one.handledNanos() <= last.handledNanos()) {
          before.addLast(one);
          if (before.size() > BESIDE_MAX) {
            before.removeFirst();
          }
        }
      }
      before.descendingIterator().forEachRemaining(one -> follow(one, chosen));
    }

    private List<String> processes(@Nullable Taped last, String place) {
      Set<String> all = new LinkedHashSet<>();
      if (last != null) {
        all.add(top(last.to()));
      } else if (!place.isEmpty()) {
        all.add(place);
      }
      for (Taped one : chosen) {
        all.add(top(one.from()));
        all.add(top(one.to()));
      }
      List<String> few = new ArrayList<>(all);
      List<String> kept = few.subList(0, Math.min(PROCESSES_MAX, few.size()));
      return kept.stream().sorted().toList();
    }

    /** The last messages between these processes before the violation. */
    private List<Taped> shown(List<String> processes, long when) {
      List<Taped> all = new ArrayList<>();
      long since = chosen.stream().mapToLong(Taped::sentNanos).min().orElse(when);
      for (Taped one : tape.messages()) {
        boolean isNear = one.sentNanos() >= since && one.sentNanos() <= when;
        if (isNear && processes.contains(top(one.from())) && processes.contains(top(one.to()))) {
          all.add(one);
        }
      }
      return all.subList(Math.max(0, all.size() - MESSAGES_MAX), all.size());
    }

    private List<Mark> marks(List<String> processes, List<Taped> shown, @Nullable Shown violation) {
      long since = shown.isEmpty() ? untilNanos : shown.get(0).sentNanos();
      List<Mark> marks = new ArrayList<>();
      for (Shown one : tape.shown()) {
        String process = processOf(one, processes);
        boolean isMeant =
            one.isEvent()
                || gauges.isEmpty()
                || gauges.contains(one.name().replaceFirst("\\{.*", ""));
        long until = violation == null ? untilNanos : violation.timeNanos();
        if (process != null && isMeant && one.timeNanos() >= since && one.timeNanos() <= until) {
          marks.add(
              new Mark(process, one.timeNanos(), one.what(), one.isEvent(), one.equals(violation)));
        }
      }
      return marks.subList(Math.max(0, marks.size() - MESSAGES_MAX), marks.size());
    }

    /** The process on which to draw a mark: an event's own, or the first one on a gauge's host. */
    private static @Nullable String processOf(Shown shown, List<String> processes) {
      for (String process : processes) {
        String host = process.substring(0, process.indexOf('/'));
        if (shown.isEvent()
            ? shown.who().equals(process) || shown.who().startsWith(process + "/")
            : shown.who().equals(host)) {
          return process;
        }
      }
      return null;
    }

    private Arrow arrow(Taped one) {
      return new Arrow(
          top(one.from()),
          top(one.to()),
          one.type(),
          one.content(),
          one.sentNanos(),
          one.arrivedNanos(),
          one.handledNanos(),
          led.contains(one));
    }

    /** The top-level process of an address. */
    private static String top(Address address) {
      String process = address.process();
      int child = process.indexOf('/');
      return address.host() + "/" + (child < 0 ? process : process.substring(0, child));
    }
  }
}
