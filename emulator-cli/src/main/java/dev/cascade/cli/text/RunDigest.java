package dev.cascade.cli.text;

import dev.cascade.analysis.words.ScreenLines;
import dev.cascade.cli.report.Marks;
import dev.cascade.cli.report.RealTimeWords;
import dev.cascade.cli.report.ScenarioUnits;
import dev.cascade.cli.report.TeamworkWords;
import dev.cascade.cli.text.Digest.Priority;
import dev.cascade.cli.text.Digest.Section;
import dev.cascade.property.Conclusion.Match;
import dev.cascade.property.ProbeResult;
import dev.cascade.property.Result;
import dev.cascade.run.Checks;
import dev.cascade.run.PortReport;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.RunResult;
import dev.cascade.run.diagram.FaultWords;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.Line;
import dev.cascade.run.result.Line.Label;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Ranks the parts of a run's {@link Summary} for one screen. */
public final class RunDigest {
  /** A fix or a loop gets room after this many facts of each incident. */
  private static final int FIX_TURN = 6;

  /** Further victims, candidates and repairs come after the facts with a place, before others. */
  private static final int FURTHER_TURN = 100;

  private final Digest digest = new Digest();
  private final RunResult result;
  private final Paint paint;
  private final ScenarioUnits units;

  private RunDigest(RunResult result, Paint paint) {
    this.result = result;
    this.paint = paint;
    this.units = ScenarioUnits.of(result.scenario());
  }

  /**
   * Returns the digest of a run.
   *
   * @param command the command that repeats the run
   */
  public static Digest of(RunResult result, Answer answer, String command, Paint paint) {
    RunDigest run = new RunDigest(result, paint);
    Digest digest = run.digest;
    ScreenLines lines = new ScreenLines(answer);
    boolean hasActs = answer.lines().stream().anyMatch(line -> !isOfWorst(line));
    digest
        .section(2, answer.lines(), line -> priority(line, hasActs), paint)
        .tell(line -> turn(line, lines), shown -> lines.joined(shown, 2));
    run.checks();
    Section faults = digest.section(4, "  " + paint.bold("DRAWN FAULTS"));
    FaultWords.ofDrawn(result)
        .forEach(fault -> faults.row(Priority.EXPLANATION, "drawn fault", "    " + fault));
    Section next = digest.section(2);
    if (result.isOpenToTrials() && answer.hasUntestedCauses()) {
      next.lines(Priority.RESULT, "hint", AnswerText.causesHint(command));
    }
    run.notes();
    digest.omit("details");
    digest.verdict(
        paint.of(Summary.match(result), result.verdict().word())
            + ": "
            + Summary.reason(result, answer));
    return digest;
  }

  /** Returns the row with which a screen ends, if the scenario has mitigations to try. */
  public static List<String> lastRows(RunResult result, Answer answer, String command) {
    return result.isOpenToTrials() && AnswerText.hasRemedies(answer)
        ? List.of("  remedies " + command + " --what-helps")
        : List.of();
  }

  private void checks() {
    Section rows = digest.section(2);
    probes(rows, "before", result.findings().steadyBefore());
    for (Checks.Check check : result.findings().checks().results()) {
      if (check.outcome() != Checks.Outcome.HOLDS) {
        rows.lines(
            Priority.DEVIATION,
            check.outcome().word() + " check",
            CheckText.lines(check, 2, paint));
      }
    }
    properties(rows);
    probes(rows, "after", result.findings().steadyAfter());
    TimelineText timeline = TimelineText.of(List.of(result.findings()));
    timeline
        .reasons(paint, "timeline")
        .forEach(reason -> rows.row(Priority.DEVIATION, "deviation", "  " + reason));
  }

  private static boolean isDoubtful(PropertyVerdict property) {
    return property.conclusion().match() == Match.INCONCLUSIVE
        || (!property.isSkipped()
            && (property.result().result() == Result.UNKNOWN
                || !property.result().notes().isEmpty()));
  }

  private void properties(Section rows) {
    List<PropertyVerdict> properties =
        result.findings().properties().stream()
            .filter(one -> one.conclusion().match() == Match.DEVIATED || isDoubtful(one))
            .toList();
    Table table = new Table();
    for (PropertyVerdict property : properties) {
      Match match = property.conclusion().match();
      String reason = property.result().reason();
      table.row(
          paint.mark(property.result().result(), match) + " " + property.name(),
          Summary.said(property),
          Marks.words(property.result().result(), property.expected(), match)
              + measured(property)
              + (reason == null ? "" : "  (" + reason + ")"));
    }
    List<String> texts = table.lines("  ");
    boolean isFirstDeviation = true;
    for (int i = 0; i < properties.size(); i++) {
      PropertyVerdict property = properties.get(i);
      List<String> lines = new ArrayList<>(Digest.wrapped(texts.get(i), 6));
      List<String> notes = property.result().notes();
      notes.forEach(note -> lines.addAll(Digest.wrapped("      " + note, 6)));

      if (property.conclusion().match() == Match.DEVIATED) {
        rows.lines(isFirstDeviation ? Priority.ANSWER : Priority.DEVIATION, "deviation", lines);
        isFirstDeviation = false;
      } else {
        rows.lines(Priority.DEVIATION, "doubtful property", lines);
      }
    }
  }

  private String measured(PropertyVerdict property) {
    return property.thresholds().isEmpty()
        ? Summary.measured(property, units)
        : property.thresholds().stream()
            .map(one -> "%s: %s".formatted(one.limit().textWithUnit(), Summary.measured(one)))
            .collect(Collectors.joining("; ", "  ", ""));
  }

  private void probes(Section rows, String when, List<ProbeResult> probes) {
    for (ProbeResult probe : probes) {
      if (probe.result() == Result.HOLDS) {
        continue;
      }
      boolean isExpected = Summary.isExpected(result, when, probe);
      rows.row(
          isExpected ? Priority.DETAIL : Priority.DOUBT,
          isExpected ? "line" : "deviation",
          "  %s steady state %s: %s  %s%s"
              .formatted(
                  isExpected ? paint.mark(probe.result(), Match.MET) : paint.mark(probe.result()),
                  when,
                  probe.name(),
                  probe.result().word() + (isExpected ? Summary.EXPECTED : ""),
                  Summary.measured(probe, units)));
    }
  }

  private static boolean isOfWorst(Line line) {
    return line.episodes().isEmpty() || line.episodes().contains(0);
  }

  /** Several incidents share the rows, so no loop may take them all. */
  private static Priority priority(Line line, boolean hasActs) {
    boolean isOfChain =
        line.number() > 0 || line.label() == Label.CHAIN || line.label() == Label.LOOP;
    if (isOfWorst(line) && !(hasActs && isOfChain)) {
      return Digest.priority(line);
    } else if (line.rank() == Line.Rank.MINOR) {
      return Priority.DETAIL;
    }
    return line.label() == Label.NOTE ? Priority.EXPLANATION : Priority.RESULT;
  }

  /** First the frame of each incident, then their facts in turns. Other lines have no turn. */
  private static int turn(Line line, ScreenLines lines) {
    if (line.rank() == Line.Rank.MINOR || line.episodes().isEmpty()) {
      return line.label() == Label.FIX && line.rank() == Line.Rank.MAJOR
          ? FIX_TURN
          : Integer.MAX_VALUE;
    }
    if (line.number() == 0 && line.label() == Label.LOOP) {
      return FIX_TURN; // beside a single incident, it always has room
    }
    if (ScreenLines.isFurther(line)) {
      return FURTHER_TURN;
    }
    boolean isFrame =
        line.rank() != Line.Rank.MAJOR || line.label() == Label.CHAIN || line.label() == Label.END;
    if (line.number() > 0) {
      return lines.placeOf(line) > 0 ? lines.placeOf(line) : FURTHER_TURN + 1;
    }
    return isFrame ? 0 : Integer.MAX_VALUE;
  }

  private void notes() {
    Section notes = digest.section(2);
    result
        .findings()
        .checks()
        .unused()
        .forEach(
            warning -> notes.lines(Priority.DOUBT, "caveat", Digest.labelled("warning", warning)));
    PortReport ports = result.recording().ports();
    if (ports != null) {
      notes.lines(Priority.DOUBT, "caveat", Digest.labelled("clients", ports.words()));
    }
    if (result.options().isRealTime()) {
      notes.sentence(Priority.DOUBT, RealTimeWords.NOTE + " " + RealTimeWords.lag(result));
    }
    TeamworkWords.of(result)
        .forEach(words -> notes.lines(Priority.RESULT, "note", Digest.labelled("jvms", words)));
  }
}
