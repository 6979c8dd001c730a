package dev.cascade.run.diagram;

import dev.cascade.run.JournalEntry;
import dev.cascade.run.RunResult;
import dev.cascade.run.method.Method;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.MethodStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes a run's faults, with the place inside a turn at which some began. */
public final class FaultWords {
  private FaultWords() {}

  /** A line for each drawn fault of a run that has them as steps. */
  public static List<String> ofDrawn(RunResult run) {
    List<String> lines = new ArrayList<>();
    for (MethodStep step : run.scenario().method()) {
      Optional<JournalEntry> done =
          run.recording().journal().stream()
              .filter(
                  entry ->
                      entry.kind() == JournalEntry.Kind.STEP && entry.name().equals(step.name()))
              .findFirst();
      DrawnSteps.drawn(step)
          .ifPresent(
              fault ->
                  lines.add(
                      done.map(entry -> fault.words(entry.timeNanos()) + place(entry))
                          .orElseGet(fault::words)));
    }
    return lines;
  }

  /** The end of a step's sentence; empty if it began between turns. */
  static String place(JournalEntry step) {
    String effect = step.fields().get(Method.BEFORE);
    return effect == null ? "" : ", just before " + effect;
  }
}
