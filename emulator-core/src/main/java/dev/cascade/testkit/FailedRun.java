package dev.cascade.testkit;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.engine.CannotEmulateException;
import dev.cascade.engine.RunFailure;
import dev.cascade.property.ClockTime;
import dev.cascade.property.TimelineFinding;
import dev.cascade.random.DurationText;
import dev.cascade.run.Checks;
import dev.cascade.run.JacksonVersions;
import dev.cascade.run.RunResult;
import dev.cascade.run.TimelineVerdict;
import dev.cascade.run.WriteException;
import dev.cascade.run.folder.RunFolderWriter;
import dev.cascade.run.folder.RunLog;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.LineLayout;
import dev.cascade.scenario.Scenario;
import dev.cascade.text.Masking;
import dev.cascade.text.Wrapping;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;

/**
 * The run of a failed test. It is saved, and the failure message says how to repeat it.
 *
 * @param test the test that made the run; null if there is none
 */
record FailedRun(RunResult result, @Nullable String test) {
  /** System property that overrides {@code target/cascade} as the folder for failed runs. */
  private static final String FOLDER_PROPERTY = "cascade.runs";

  /** A run of the test that this thread runs. */
  FailedRun(RunResult result) {
    this(result, RunningTest.name());
  }

  /** A failure whose message already describes its run in full. */
  static final class Failure extends AssertionFailedError {
    private static final long serialVersionUID = 1;

    Failure(String message, @Nullable Throwable cause) {
      super(Masking.shown(message), Masking.shown(cause));
    }
  }

  /** Keeps the run and says what was wrong, what was measured and how to repeat it. */
  Failure failure(String message) {
    return failure(message, AnswerSearch.of(result));
  }

  /** The same with an answer that is known already, and may have tested its causes. */
  Failure failure(String message, Answer answer) {
    Scenario scenario = result.scenario();
    List<String> lines = new ArrayList<>();
    lines.add(message);
    Optional<String> violated =
        result.findings().checks().with(Checks.Outcome.VIOLATED).stream()
            .min(Comparator.comparing(check -> Objects.requireNonNull(check.violation())))
            .map(Checks.Check::name);
    RunFailure failed = result.end().failure();
    if (failed != null) {
      String what =
          "  %sfailed in %s: %s"
              .formatted(
                  violated.map("\"%s\" "::formatted).orElse(""), failed.actor(), failed.message());
      lines.addAll(
          failed.kind() == RunFailure.Kind.VIOLATION
                  || failed.kind() == RunFailure.Kind.MEMORY
                  || failed.cause() instanceof CannotEmulateException
              ? Wrapping.ofLines(what.replace("\n", "\n  "))
              : List.of(what));
    }
    lines.addAll(
        LineLayout.ASCII.rows(
            answer.lines().stream().filter(line -> !line.episodes().isEmpty()).toList(), 2));
    result.findings().properties().forEach(property -> lines.add("  " + property.line()));
    result.findings().checks().results().stream()
        .filter(check -> check.violation() == null) // that is the failure above
        .forEach(
            check ->
                lines.add(
                    "  %s: %s. %s"
                        .formatted(check.name(), check.outcome().word(), check.reason())
                        .stripTrailing()));
    result.findings().timeline().stream()
        .filter(TimelineVerdict::isScored)
        .forEach(entry -> lines.add("  " + line(entry)));
    result
        .findings()
        .measurements()
        .forEach((name, value) -> lines.add("  %s: %s".formatted(name, value)));
    lines.add(
        "  seed: %d%s"
            .formatted(
                scenario.timing().seed(),
                scenario.active().isEmpty()
                    ? ""
                    : ", mitigations: " + String.join(", ", scenario.active())));
    Explanation explanation = violated.map(name -> new Explanation(result, name)).orElse(null);
    if (explanation != null) {
      lines.addAll(explanation.lines());
    }
    return saved(lines, explanation, true, answer);
  }

  /** Saves the run and its page, and adds their paths to a message. */
  Failure saved(List<String> message, @Nullable Explanation explanation, boolean addsCommand) {
    return saved(message, explanation, addsCommand, AnswerSearch.of(result));
  }

  private Failure saved(
      List<String> message, @Nullable Explanation explanation, boolean addsCommand, Answer answer) {
    RunFailure failed = result.end().failure();
    return new Failure(
        String.join(System.lineSeparator(), save(message, explanation, addsCommand, answer)),
        failed == null ? null : failed.cause());
  }

  /** Saves a run that has passed with a warning, and returns the lines with its paths. */
  List<String> keep() {
    return save(List.of(), null, false, AnswerSearch.of(result));
  }

  /** The folder for the files of tests. */
  static Path folder() {
    return Path.of(System.getProperty(FOLDER_PROPERTY, "target/cascade")).toAbsolutePath();
  }

  private List<String> save(
      List<String> message, @Nullable Explanation explanation, boolean addsCommand, Answer answer) {
    List<String> lines = new ArrayList<>(message);

    try {
      RunFolderWriter begun = RunFolderWriter.begin(folder(), result.scenario());
      String command = Repeating.command(result, begun.path().resolve("scenario.yaml"), test);
      Path folder = begun.finish(result, answer, command).path();
      lines.add("  run: " + folder);
      if (!result.recording().log().isEmpty()) {
        lines.add("  log: " + folder.resolve(RunLog.OF_PROGRAMS));
      }
      if (addsCommand) {
        lines.add("  repeat: " + command);
      }
      if (explanation != null) {
        lines.addAll(explanation.save(folder, lines));
      }
    } catch (WriteException unsaved) {
      lines.addAll(Wrapping.ofLines("  not saved: " + unsaved.getMessage()));
    } catch (LinkageError unfit) { // it must not take the place of the verdict
      String problem = JacksonVersions.onClassPath().problem().orElseThrow(() -> unfit);
      lines.addAll(Wrapping.ofLines("  not saved: " + problem));
    }
    return lines.stream().map(Masking::shown).toList();
  }

  /** Formats a timeline entry's measured and expected time. */
  private static String line(TimelineVerdict entry) {
    TimelineFinding finding = entry.finding();
    String reason = finding.reason();
    return "timeline %s: %s, came %s, expected %s%s"
        .formatted(
            entry.name(),
            finding.result().word(),
            finding.measured() == null ? "never" : "at " + DurationText.instant(finding.measured()),
            expected(finding),
            reason == null ? "" : ": " + reason);
  }

  private static String expected(TimelineFinding finding) {
    Duration expected = finding.expected();
    ClockTime clock = finding.entry().clock();
    if (expected != null && clock.isBound()) {
      return clock.expectation(
          finding.tolerance(), shift -> DurationText.instant(expected.plus(shift)));
    }
    return "at %s within %s"
        .formatted(
            expected == null ? "no time" : DurationText.instant(expected),
            DurationText.format(finding.tolerance()));
  }
}
