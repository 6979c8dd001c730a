package dev.cascade.run.diagram;

import dev.cascade.engine.Tape.Shown;
import dev.cascade.engine.Tape.Taped;
import dev.cascade.run.Run;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Space-time diagram of the first violation of a property or check. It is built by repeating the
 * run. All times are nanoseconds since the start.
 *
 * @param property name of the violated property or check
 * @param violation time of the violation; for a property, of the event or gauge change behind it
 * @param processes the processes involved, sorted by name
 * @param messages ordered by send time
 * @param decisive the few of them that a text should list
 * @param messageCount all messages before the violation, drawn or not
 * @param rows those few as text, with the timers, states and disk uses between them
 * @param tracesCauses false in a run with programs, where only the order of messages is known
 * @param waits the threads and connections of programs, if a deadline was missed
 */
public record SpaceTime(
    String property,
    long violation,
    List<String> processes,
    List<Arrow> messages,
    List<Arrow> decisive,
    long messageCount,
    List<String> rows,
    List<Mark> shown,
    List<Band> faults,
    List<Bar> operations,
    List<Gap> gaps,
    Transcript transcript,
    boolean tracesCauses,
    Waits waits) {

  /**
   * A message and its repeats.
   *
   * @param count number of messages that it stands for
   * @param isUniform whether they all have the same content
   * @param lastNanos when the last of them was sent
   * @param led whether it is in a chain to the evidence; a cause only if the diagram traces causes
   * @param isRival whether it is of other work, which overlapped with the work that led there
   */
  public record Arrow(
      Taped first, int count, boolean isUniform, long lastNanos, boolean led, boolean isRival) {

    static Arrow of(List<Taped> group, boolean led, boolean isRival) {
      return new Arrow(
          group.get(0),
          group.size(),
          Selection.isUniform(group),
          group.get(group.size() - 1).sentNanos(),
          led,
          isRival);
    }

    public String from() {
      return Labels.process(first.from());
    }

    public String to() {
      return Labels.process(first.to());
    }

    /** Returns its values, cut to a width, followed by its repeats and its loss. */
    public String label(int width) {
      return Labels.shortened(Labels.values(first), width) + fate();
    }

    String fate() {
      String repeats =
          count == 1 ? "" : isUniform ? " x" + count : " +%d similar".formatted(count - 1);
      return repeats
          + (first.isDuplicate() ? ", a duplicate" : "")
          + (first.loss() == null ? "" : ", dropped (" + first.loss() + ")");
    }
  }

  /**
   * An event, published state, gauge change, timer or log line.
   *
   * @param isEvidence whether it is the violation, or a state that makes the invariant false
   */
  public record Mark(String process, Shown value, boolean isEvidence) {}

  /**
   * A step of the method.
   *
   * @param untilNanos its start, if it has no duration
   * @param processes the affected ones among those that are drawn
   */
  public record Band(
      String label,
      long fromNanos,
      long untilNanos,
      List<String> processes,
      boolean isOnLinks,
      boolean isCrash) {
    /** A guess: a message that a fault has held up takes longer than this, and a usual one less. */
    private static final long LATE_NANOS = 5_000_000;

    /** Whether a message to or from its processes was long under way while it lasted. */
    boolean held(Taped message, long endNanos) {
      long handled = message.handled() == null ? endNanos : message.handledNanos();
      return message.loss() == null
          && handled - message.sentNanos() > LATE_NANOS
          && message.sentNanos() < untilNanos
          && fromNanos <= handled
          && (processes.contains(Labels.process(message.to()))
              || processes.contains(Labels.process(message.from())));
    }
  }

  /**
   * A client's operation.
   *
   * @param untilNanos {@link Long#MAX_VALUE} if its outcome is unknown
   */
  public record Bar(
      String process, String label, long fromNanos, long untilNanos, boolean isCulprit) {}

  /** Messages that are not drawn, from this time to the next gap. */
  public record Gap(long fromNanos, String label) {}

  /** Whether it shows two chains of messages that overlapped, as in a race. */
  public boolean hasRivals() {
    return messages.stream().anyMatch(Arrow::isRival);
  }

  /**
   * Repeats a run that has violated a property or check.
   *
   * @param check tells whether the repeat is the run to be drawn
   * @throws UnsupportedScenarioException if the repeat does not violate the check at that time
   */
  public static SpaceTime of(
      Scenario scenario, String name, Duration firstViolation, Run.Check check) {
    return new Recorder(scenario, name, firstViolation).draw(RunOptions.DEFAULT, check);
  }

  /** The same for a run that this JVM has made. */
  public static SpaceTime of(RunResult run, String name) {
    return new Recorder(run.scenario(), name, Objects.requireNonNull(run.firstViolation(name)))
        .draw(RunOptions.DEFAULT.checked(run.options().checked()), Run.Check.NONE);
  }
}
