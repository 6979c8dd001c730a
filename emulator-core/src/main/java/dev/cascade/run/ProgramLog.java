package dev.cascade.run;

import dev.cascade.engine.PrintedLines;
import dev.cascade.engine.RecordedEvent;
import dev.cascade.engine.RunFailure;
import dev.cascade.fault.ProgramFault;
import dev.cascade.run.method.Method;
import dev.cascade.scenario.DrawnFault;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.MethodStep;
import dev.cascade.scenario.Scenario;
import dev.cascade.text.Masking;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Merges the lines that programs print with a run's steps. A long log loses its middle. */
final class ProgramLog {
  /** Characters that are kept of the beginning, which shows configurations. */
  private static final int HEAD_MAX = 1 << 20;

  /** Characters that are kept of the end. */
  private static final int TAIL_MAX = 8 << 20;

  private final List<Line> head = new ArrayList<>();
  private final Deque<Line> tail = new ArrayDeque<>();
  private long headSize;
  private long tailSize;
  private long leftOut;

  private record Line(long timeNanos, String text) {
    Line(long timeNanos, String source, String text) {
      this(timeNanos, PrintedLines.stamped(timeNanos, source, text));
    }
  }

  /** Keeps the printed lines among some events, and returns the other events. */
  List<RecordedEvent> takeLines(List<RecordedEvent> events) {
    List<RecordedEvent> others = new ArrayList<>();
    for (RecordedEvent event : events) {
      String text = PrintedLines.textOf(event);
      if (text == null) {
        others.add(event);
      } else {
        add(new Line(event.timeNanos(), event.host(), text));
      }
    }
    return others;
  }

  private void add(Line line) {
    if (headSize < HEAD_MAX) {
      head.add(line);
      headSize += line.text().length();
      return;
    }
    tail.add(line);
    for (tailSize += line.text().length(); tailSize > TAIL_MAX; leftOut++) {
      tailSize -= tail.remove().text().length();
    }
  }

  /** Returns all lines in the order of time; none if no program has run. */
  List<String> merged(
      Scenario scenario,
      List<DrawnFault> drawn,
      List<JournalEntry> journal,
      @Nullable RunFailure failure) {
    if (head.isEmpty()) {
      return List.of();
    }
    List<Line> all = new ArrayList<>(head);
    if (leftOut > 0) {
      all.add(note(tail.getFirst().timeNanos(), leftOut + " lines are left out"));
    }
    all.addAll(tail);
    Map<String, DrawnFault> byStep = new TreeMap<>();
    scenario
        .method()
        .forEach(step -> DrawnSteps.drawn(step).ifPresent(fault -> byStep.put(step.name(), fault)));
    // Such a step ends its wait for a write long before the delay does.
    List<String> delays =
        scenario.method().stream()
            .filter(
                step ->
                    step.deed() instanceof MethodStep.Inject inject
                        && inject.fault() instanceof ProgramFault.Hold)
            .map(MethodStep::name)
            .toList();
    for (int i = 0; i < drawn.size(); i++) {
      byStep.putIfAbsent(DrawnSteps.name(i), drawn.get(i));
    }
    for (JournalEntry entry : journal) {
      DrawnFault fault = byStep.get(entry.name());
      if (entry.kind() == JournalEntry.Kind.STEP) {
        all.add(
            note(
                entry.timeNanos(),
                entry.name()
                    + (fault == null
                        ? ": "
                            + entry
                                .fields()
                                .getOrDefault(Method.MET, String.join(" ", entry.fields().values()))
                        : " " + fault.words(entry.timeNanos()))));
      } else if (entry.kind() == JournalEntry.Kind.UNDO && !delays.contains(entry.name())) {
        all.add(
            note(
                entry.timeNanos(),
                "%s: %s ends"
                    .formatted(
                        entry.name(),
                        fault == null ? entry.fields().get("action") : fault.kind())));
      }
    }
    if (failure != null) {
      all.add(
          note(failure.timeNanos(), "failed: " + failure.message().lines().findFirst().orElse("")));
    }
    return all.stream().sorted(Comparator.comparingLong(Line::timeNanos)).map(Line::text).toList();
  }

  private static Line note(long timeNanos, String text) {
    return new Line(timeNanos, PrintedLines.MARK, Masking.shown(text));
  }
}
