package dev.cascade.testkit;

import dev.cascade.random.DurationText;
import dev.cascade.run.RunResult;
import dev.cascade.run.diagram.FaultWords;
import dev.cascade.schedule.Schedule;
import dev.cascade.schedule.Strategy;
import dev.cascade.study.explore.Coverage;
import dev.cascade.study.explore.Search;
import dev.cascade.study.explore.SearchRun;
import dev.cascade.text.Masking;
import dev.cascade.text.Wrapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The messages of a fault search. */
final class SearchFailure {
  private SearchFailure() {}

  /** Says what is violated, under which faults, and how to repeat it; saves the run. */
  static AssertionError of(Counterexample found) {
    RunResult run = found.run();
    String name = found.violated();
    String headline = "\"%s\" is violated".formatted(name);
    String when =
        " at %s%s."
            .formatted(
                DurationText.instant(Objects.requireNonNull(run.firstViolation(name))),
                found.runs() == 0 ? "" : " (found in run " + found.runs() + ")");
    List<String> lines =
        new ArrayList<>(
            (headline + when).length() <= Wrapping.COLUMNS
                ? List.of(headline + when)
                : List.of(headline, " " + when));
    lines.addAll(Wrapping.ofLines(SearchRun.evidence(run, name).indent(2)));
    lines.add(
        !found.faults().isEmpty()
            ? "Faults:"
            : run.scenario().method().isEmpty()
                ? "It needs no fault."
                : "It needs no fault beyond the scenario's own steps.");
    List<String> drawn = FaultWords.ofDrawn(run);
    // holdsWith also takes steps that no search draws
    (drawn.size() < found.faults().size() ? found.faults() : drawn)
        .forEach(fault -> lines.addAll(Wrapping.ofLines("  " + fault)));
    Explanation explanation = new Explanation(run, name);
    lines.addAll(explanation.lines());
    lines.add("To repeat it, end the assertion with:");
    lines.add("  " + regression(found, " "));
    lines.add("Files:");
    return new FailedRun(run).saved(lines, explanation, false);
  }

  /** Returns the call that repeats a run, with a separator before each fault. */
  static String regression(Counterexample found, String separator) {
    Schedule schedule = found.run().scenario().timing().schedule();
    long seed = found.seed();
    return "%s.holdsWith(%d%s%s);"
        .formatted(
            schedule == null || schedule.strategy() == Strategy.RANDOM
                ? ""
                : ".scheduled(\"" + schedule + "\")",
            seed,
            seed == (int) seed ? "" : "L",
            found.faults().stream()
                .map(fault -> "," + separator + '"' + fault.replace("\"", "\\\"") + '"')
                .collect(Collectors.joining()));
  }

  /** A headline, and what the search has covered. */
  static String covered(String headline, Search.Outcome outcome) {
    long runs = outcome.tally().runs();
    List<String> lines =
        new ArrayList<>(
            Wrapping.ofLines("%s in %d run%s.".formatted(headline, runs, runs == 1 ? "" : "s")));
    Stream.concat(
            outcome.coverage().lines().stream(),
            outcome.coverage().warnings().stream().map(text -> new Coverage.Line("warning", text)))
        .forEach(
            line ->
                lines.addAll(
                    Wrapping.of(
                        "  %-12s %s".formatted(line.label(), line.text().replace('\n', ' ')), 15)));
    return Masking.shown(String.join(System.lineSeparator(), lines));
  }
}
