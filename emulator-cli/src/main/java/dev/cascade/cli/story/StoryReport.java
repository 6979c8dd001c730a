package dev.cascade.cli.story;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.analysis.AnswerSearch;
import dev.cascade.cli.batch.SavedRun;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.PageKind;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.run.RunResult;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.run.folder.JunitXml;
import dev.cascade.run.folder.JunitXml.How;
import dev.cascade.run.folder.RunFolderWriter;
import dev.cascade.study.story.Leak;
import dev.cascade.study.story.Point;
import dev.cascade.study.story.Proposal;
import dev.cascade.study.story.StoryLoop;
import dev.cascade.study.story.StoryRun;
import dev.cascade.study.story.StoryRun.Outcome;
import dev.cascade.study.story.StoryVerdict;
import dev.cascade.study.story.state.Approvals;
import dev.cascade.study.story.state.Difference;
import dev.cascade.text.Masking;
import dev.cascade.text.Wrapping;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Gathers the verdicts of a story's points, for the terminal, JSON, JUnit XML and the page. */
public final class StoryReport {
  private final StoryLoop loop;
  private final Places places;
  private final Commands commands;
  private final OutputOptions output;
  private final ObjectNode json = JsonNodeFactory.instance.objectNode();
  private final ArrayNode points = json.arrayNode();
  private final List<JunitXml.TestCase> tests = new ArrayList<>();
  private ExitCode code = ExitCode.AS_EXPECTED;
  private @Nullable Point firstFailure;

  /** The first file that could not be written. The verdict is printed all the same. */
  private @Nullable WriteException problem;

  /**
   * Its files.
   *
   * @param runs the folder of all runs
   * @param page the others lie beside it
   */
  public record Places(String title, Path runs, Path page, Path approvals) {
    Path junit() {
      return page.resolveSibling(page.getFileName().toString().replaceFirst("html$", "xml"));
    }
  }

  /** The commands that repeat a point, or for null the story. */
  public interface Commands {
    String printed(@Nullable Point point);

    /** A run's folder has no value that a program gets. */
    String saved(@Nullable Point point);
  }

  public StoryReport(StoryLoop loop, Places places, Commands commands, OutputOptions output) {
    this.loop = loop;
    this.places = places;
    this.commands = commands;
    this.output = output;
    json.put("story", places.title);
  }

  /** Takes the run without a fault. */
  public void addFirst(StoryRun run) {
    String message = null;
    if (run.outcome() != Outcome.HOLDS) {
      message = saved(run, loop.failureOf(run), null, json);
      print(message.lines().toList());
      json.put("failure", message);
    }
    note("without a fault", run.outcome(), run, message);
  }

  /** Takes whether the point was chosen, and so gets its whole report. */
  public void add(Point point, StoryLoop.Tried tried, boolean isChosen) {
    ObjectNode own =
        points.addObject().put("number", point.number()).put("name", point.lastingName());
    own.put("outcome", nameOf(tried.outcome()));
    loop.wayOf(point).ifPresent(way -> own.put("judged", way));
    StoryRun run = tried.run();
    String message = tried.brief().isEmpty() ? null : String.join("\n", tried.brief());
    if (run != null && tried.outcome().isFailure()) {
      message = saved(run, loop.failureOf(run), point, own);
      loop.describe(point, message);
      if (isChosen) {
        print(message.lines().toList());
      }
      firstFailure = firstFailure == null ? point : firstFailure;
    }
    if (message != null) {
      own.put("message", message).put("command", commands.printed(point));
    }
    note(point.number() + ": " + point.name(), tried.outcome(), run, message);
  }

  private static String nameOf(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  private String saved(StoryRun run, List<String> failure, @Nullable Point point, ObjectNode to) {
    List<String> lines = new ArrayList<>(failure);
    if (!loop.acceptanceOf(run).isEmpty() && point != null) {
      lines.add("To accept it as a known bug, add this with a reason to");
      lines.add("  " + places.approvals + ":");
      loop.acceptanceOf(run).forEach(line -> lines.add("    " + line));
    }
    writes(
        () -> {
          RunResult result = run.judgedResult();
          SavedRun saved =
              SavedRun.of(
                  RunFolderWriter.begin(places.runs, result.scenario()),
                  result,
                  AnswerSearch.of(result),
                  commands.saved(point),
                  PageKind.NONE);
          saved.requireSaved();
          to.put("runFolder", saved.folder());
          lines.addAll(List.of("The run, with the programs' log:", "  " + saved.folder()));
        });
    return String.join("\n", lines.stream().map(Masking::shown).toList());
  }

  private boolean writes(Runnable write) {
    try {
      write.run();
      return true;
    } catch (WriteException failed) {
      problem = problem == null ? failed : problem;
      return false;
    }
  }

  private boolean writes(Path file, String text) {
    return writes(new WholeFiles(WholeFiles.OTHER_OUT).makingFolders().add(file, text)::write);
  }

  private void note(
      String name, Outcome outcome, @Nullable StoryRun run, @Nullable String message) {
    How how =
        switch (outcome) {
          case HOLDS -> How.PASSED;
          case VIOLATED -> How.FAILURE;
          case SKIPPED -> How.SKIPPED;
          case INCONCLUSIVE, REFUSED -> How.ERROR;
        };
    tests.add(
        new JunitXml.TestCase(
            Masking.shown(name), how, message == null ? null : Masking.masked(message)));
    ExitCode own =
        switch (outcome) {
          case HOLDS -> ExitCode.AS_EXPECTED;
          case VIOLATED -> ExitCode.DEVIATED;
          case INCONCLUSIVE, SKIPPED -> ExitCode.INCONCLUSIVE;
          case REFUSED ->
              run == null || run.result().end().failure() == null
                  ? ExitCode.USAGE
                  : ExitCode.ofFailed(run.result());
        };
    code = code == ExitCode.DEVIATED || own == ExitCode.DEVIATED ? ExitCode.DEVIATED : code.or(own);
  }

  /** Takes the verdict of a story that has points. */
  public void add(StoryVerdict verdict, Approvals approvals) {
    String untried = verdict.untriedRanges();
    String doubt =
        verdict
            .doubt()
            .orElse(untried.isEmpty() ? null : "To try the rest, add --point " + untried);
    Leak leak = verdict.leak().orElse(null);
    String message =
        leak == null ? doubt : saved(leak.run(), leak.lines(), null, json.putObject("leak"));
    note(
        "all points",
        leak != null ? Outcome.VIOLATED : doubt != null ? Outcome.INCONCLUSIVE : Outcome.HOLDS,
        null,
        message);
    String headline = verdict.headline() + (leak == null ? "" : ", but the story fails");
    List<String> lines =
        new ArrayList<>(Wrapping.ofLines("%s: %s.".formatted(places.title, headline)));
    lines.addAll(verdict.text());
    json.put("headline", headline);
    if (writes(places.page, loop.page())) {
      lines.add("  page         " + places.page);
      json.put("page", places.page.toString());
    }
    lines.addAll(verdict.causeLines());
    if (message != null) {
      lines.addAll(Wrapping.ofLines(message));
      json.put("failure", message);
    }
    if (firstFailure != null) {
      lines.addAll(
          List.of("To repeat one point, with its steps:", "  " + commands.printed(firstFailure)));
    }
    if (leak != null) {
      lines.addAll(
          List.of("A leak has no point, so repeat the story:", "  " + commands.printed(null)));
      json.withObjectProperty("leak").put("command", commands.printed(null));
    }
    writes(() -> lines.addAll(Proposal.save(verdict, approvals, places.page, places.approvals)));
    print(lines);
    ArrayNode states = json.putArray("endStates");
    for (Difference one : verdict.differences()) {
      one.lines()
          .forEach(states.addObject().put("heading", one.kind().words).putArray("difference")::add);
    }
  }

  /**
   * Writes the JUnit XML, and prints the JSON.
   *
   * @throws WriteException if any file of the story is missing
   */
  public ExitCode end() {
    String xml = JunitXml.of(places.title, tests, BigDecimal.valueOf(loop.elapsed().toSeconds()));
    if (writes(places.junit(), xml)) {
      json.put("junit", places.junit().toString());
    }
    if (!output.isText()) {
      output.print(json.put("verdict", nameOf(code.verdict())).set("points", points));
    }
    if (problem != null) {
      throw problem;
    }
    return code;
  }

  private void print(List<String> lines) {
    if (output.isText()) {
      lines.stream().map(Masking::shown).forEach(output.screen().out()::println);
    }
  }
}
