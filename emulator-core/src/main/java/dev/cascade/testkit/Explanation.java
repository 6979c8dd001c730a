package dev.cascade.testkit;

import dev.cascade.run.RunResult;
import dev.cascade.run.UnsupportedScenarioException;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.diagram.FailurePage;
import dev.cascade.run.diagram.MessageLines;
import dev.cascade.run.diagram.SpaceTime;
import dev.cascade.study.explore.ClassSharing;
import dev.cascade.text.Wrapping;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages that led to a violation, as lines of a test's failure and as a page. */
final class Explanation {

  private final RunResult run;
  private @Nullable SpaceTime diagram;
  private String obstacle = "The run depends on the wall clock or on real clients.";

  /** Repeats the run. If that fails, the lines say why: it must not hide the violation. */
  Explanation(RunResult run, String violated) {
    this.run = run;
    try {
      diagram = run.isOpenToTrials() ? ClassSharing.diagramOf(run, violated) : null;
    } catch (UnsupportedScenarioException differs) {
      obstacle = String.valueOf(differs.getMessage());
    } catch (RuntimeException | AssertionError | OutOfMemoryError failed) {
      obstacle = failed.toString();
    }
  }

  List<String> lines() {
    return diagram == null ? Wrapping.ofLines("No diagram: " + obstacle) : MessageLines.of(diagram);
  }

  /** Writes the page into the run's folder, and returns the lines that say where it is. */
  List<String> save(Path folder, List<String> message) {
    if (diagram == null) {
      return List.of();
    }
    Path page = folder.resolve(FailurePage.FILE);
    try {
      new WholeFiles("choose another folder with -Dcascade.runs")
          .add(
              page,
              FailurePage.of(run.scenario().metadata().name(), String.join("\n", message), diagram))
          .write();
      return List.of("  page: " + page.toUri());
    } catch (RuntimeException failed) {
      return Wrapping.ofLines("  no page: " + failed);
    }
  }
}
