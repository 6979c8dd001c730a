package dev.cascade.cli.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.analysis.AnswerSearch;
import dev.cascade.cli.batch.CommandRunner;
import dev.cascade.cli.batch.SavedRun;
import dev.cascade.cli.batch.SearchAnswer;
import dev.cascade.cli.batch.ShrunkFile;
import dev.cascade.cli.option.JvmsOption;
import dev.cascade.cli.option.MitigationsOption;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.PageKind;
import dev.cascade.cli.option.ResumeOption;
import dev.cascade.cli.option.RunsOption;
import dev.cascade.cli.option.ScenarioOptions;
import dev.cascade.cli.option.SearchOptions;
import dev.cascade.cli.option.ShrinkOptions;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.Models;
import dev.cascade.cli.process.UsageException;
import dev.cascade.cli.text.CheckText;
import dev.cascade.cli.text.FailureReport;
import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.SlowProgress;
import dev.cascade.run.Design;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.RunResultCopy;
import dev.cascade.run.Shell;
import dev.cascade.run.WriteException;
import dev.cascade.run.diagram.SpaceTime;
import dev.cascade.run.diagram.WaitLines;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.folder.RunFolderWriter;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.schedule.Schedule;
import dev.cascade.schedule.Strategy;
import dev.cascade.study.explore.CheckedSearch;
import dev.cascade.study.explore.ClassSharing;
import dev.cascade.study.explore.Search;
import dev.cascade.study.explore.SearchFile;
import dev.cascade.study.explore.SearchRun;
import dev.cascade.study.explore.SearchVerdict;
import dev.cascade.study.explore.Tally;
import dev.cascade.text.Wrapping;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Searches for a run in which a property deviates. */
@Command(
    name = "explore",
    description = {
      "Runs a scenario over many seeds or schedules, on all cores, until a property deviates.",
      "Each run draws faults of the kinds that the scenario names under survives.",
      "Reports how often it deviates, and the command that repeats the first such run."
    },
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class ExploreCommand implements Callable<Integer> {
  /** A setting, so that the printed commands have it too. */
  private static final String COMPOSE_FAULTS = "survives.kinds=[{kind: kill}, {kind: partition}]";

  @Mixin ScenarioOptions which = new ScenarioOptions();

  @Mixin SearchOptions asked = new SearchOptions();

  @Mixin MitigationsOption mitigations = new MitigationsOption();

  @Option(
      names = "--shrink",
      paramLabel = "FILE",
      description =
          "Also shrinks the failing scenario and writes it here; never overwrites a file.")
  @Nullable Path shrink;

  @Mixin ShrinkOptions shrinking = new ShrinkOptions();

  @Option(names = "--no-report", description = "Writes no HTML report for the run that was found.")
  boolean noReport;

  @Option(
      names = "--keep",
      paramLabel = "FOLDER",
      description =
          "Keeps what the search has reached here. The next one repeats the earlier failures, and goes on from there.")
  @Nullable Path keep;

  @Mixin JvmsOption jvms = new JvmsOption();
  @Mixin ResumeOption resume = new ResumeOption();
  @Mixin RunsOption runs = new RunsOption();
  @Mixin OutputOptions output = new OutputOptions();

  @Override
  public Integer call() {
    if (shrink != null) {
      ShrunkFile.check(shrink, shrinking);
    }
    asked.check();
    if (keep != null && resume.isGiven) {
      throw new UsageException("A search with --keep goes on by itself. Maybe leave out --resume?");
    }
    if (which.isComposeFile() && which.read(List.of()).scenario(List.of()).faults() == null) {
      which =
          which.with(Stream.concat(Stream.of(COMPOSE_FAULTS), which.settings.stream()).toList());
    }
    ScenarioFile file = which.read(output);
    which.warnOfOverridden(mitigations.names, output);
    Scenario scenario = file.scenario(mitigations.names);
    asked.check(scenario);
    long began = System.nanoTime();
    Duration limit = asked.limit();
    Search search = asked.search(scenario);
    Schedule schedule = search.schedule();
    CommandRunner batch = new CommandRunner(jvms.pool(RunOptions.DEFAULT, output), output);
    CheckedSearch checked = new CheckedSearch(search, this::warn);
    Search.Outcome outcome = run(batch, checked, limit, began);
    Tally tally = outcome.tally();
    Search.End end = outcome.end();
    Duration wall = Duration.ofNanos(System.nanoTime() - began);
    SearchRun failed = tally.failed();
    if (failed != null) {
      tellFailure(failed, search);
    }
    SearchRun hit = tally.hits().isEmpty() ? null : tally.hits().get(0);
    String command = hit == null ? "" : which.printed(command(search, hit));
    SearchAnswer answer =
        new SearchAnswer(
            scenario,
            schedule,
            tally,
            outcome.coverage(),
            end,
            wall,
            command,
            hasUserCode(scenario) ? checked.judge(outcome) : checked.judgeWithoutRepeat(outcome));
    batch.conclude(() -> printAndSave(answer, file, checked, hit));
    return code(answer).code;
  }

  /** Whether the repeat that checks a find is a whole run. A violated property ends it early. */
  private boolean savesItsCheck(ScenarioFile file, Search search) {
    return Design.runsPrograms(search.scenario())
        && search.scenario().properties().isEmpty()
        && file.controls(mitigations.names).isEmpty();
  }

  /** The built-in models are tested to repeat. */
  private static boolean hasUserCode(Scenario scenario) {
    return !Models.arguments().isEmpty()
        || Design.runsPrograms(scenario)
        || scenario.topology().stream()
            .anyMatch(
                entry -> !entry.model().getClass().getName().startsWith("dev.cascade.models."));
  }

  /** The JSON says which files there are, so it follows the attempt, however that ends. */
  private void printAndSave(
      SearchAnswer answer, ScenarioFile file, CheckedSearch checked, @Nullable SearchRun hit) {
    Search search = checked.plain();
    if (output.isText()) {
      answer.print(asked, output);
      if (hit != null && shrink == null && answer.coverage().drawn() > 0) {
        output
            .screen()
            .out()
            .println(
                "    shrink       add --shrink small.yaml to keep only the faults that matter");
      }
    }
    SavedRun first = null;
    SavedRun smallest = null;
    Path messages = null;
    ShrunkFile shrunk = null;
    SavedRun warned = null;
    try {
      if (hit != null) {
        first =
            savesItsCheck(file, search)
                ? keep(checked.repeat(hit.plan()), command(search, hit))
                : keep(file, search, hit);
        String property =
            hit.hits().stream()
                .filter(search.properties()::contains)
                .findFirst()
                .orElse(hit.hits().get(0));
        if (shrink != null) {
          shrunk = shrunk(first, property, shrink);
          shrunk.printAndSave(output);
          smallest = noReport ? null : keep(shrunk);
        }
        SavedRun shown = Objects.requireNonNullElse(smallest, first);
        if (output.isText()) {
          shown
              .result()
              .findings()
              .checks()
              .named(property)
              .ifPresent(
                  check ->
                      CheckText.lines(check, 2, output.paint())
                          .forEach(output.screen().out()::println));
        }
        messages = noReport ? null : draw(shown, property);
      } else if (answer.end() != Search.End.FAILED && answer.end() != Search.End.INTERRUPTED) {
        warned = answer.coverage().runWithMishap().map(run -> keep(file, search, run)).orElse(null);
      }
    } finally {
      if (output.isText()) {
        SearchAnswer.printPlaces(
            first == null ? warned : first, smallest, messages, output.screen().out());
      } else {
        ObjectNode json = answer.json(asked, first, shrunk, smallest, messages);
        output.print(warned == null ? json : json.put("warningRunFolder", warned.folder()));
      }
    }
  }

  private static RunFolder folderOf(SavedRun run) {
    run.requireSaved();
    return RunFolder.at(Path.of(Objects.requireNonNull(run.folder())));
  }

  /** A diagram that cannot be made must not change the exit code of what was found. */
  private @Nullable Path draw(SavedRun run, String property) {
    RunFolder folder = folderOf(run);
    try {
      SpaceTime around =
          Design.runsPrograms(run.result().scenario())
              ? ClassSharing.diagramOf(run.result(), property)
              : ReportCommand.around(folder, property);
      if (output.isText()) {
        WaitLines.of(around).forEach(output.screen().out()::println);
      }
      return ReportCommand.draw(folder, around);
    } catch (WriteException unsaved) {
      throw unsaved;
    } catch (RuntimeException undrawn) {
      warn("There is no diagram. " + Objects.requireNonNullElse(undrawn.getMessage(), undrawn));
      return null;
    }
  }

  private void warn(String warning) {
    Wrapping.ofMessage("warning: " + warning).forEach(output.screen().err()::println);
    output.screen().err().flush();
  }

  private Search.Outcome run(
      CommandRunner batch, CheckedSearch checked, @Nullable Duration limit, long beganNanos) {
    Search search = checked.plain();
    try (batch) {
      String question =
          List.of(which.typed(), mitigations.names, search.schedule(), asked.from).toString();
      if (keep == null) {
        batch.saveIfPossibleIn(
            runs.folder(search.scenario()), "./cascade explore " + question, resume);
      }
      String name = search.scenario().metadata().name() + mitigations.typed();
      SearchFile kept = keep == null ? null : new SearchFile(keep, name, this::warn);
      SlowProgress progress = new SlowProgress(output.screen(), output.quiet);
      return batch.run(
          runner ->
              checked.run(
                  one ->
                      one.run(
                          runner.timeLimit(limit),
                          new Search.Terms(
                              asked.from, asked.runsMax, asked.deviations, () -> false, kept),
                          tally -> progress.print(() -> progress(tally, beganNanos))),
                  () ->
                      runner.isStopped()
                          || (limit != null && System.nanoTime() - beganNanos > limit.toNanos())));
    }
  }

  private String progress(Tally tally, long beganNanos) {
    return "%d of %d runs done, %d deviate, %d schedules, %s runs/s"
        .formatted(
            tally.runs(),
            asked.runsMax,
            tally.hits().size(),
            tally.schedules(),
            Figures.of(tally.runs() / ((System.nanoTime() - beganNanos) / 1e9)));
  }

  private ShrunkFile shrunk(SavedRun run, String property, Path file) {
    try (CommandRunner batch = new CommandRunner(jvms.pool(RunOptions.DEFAULT, output), output)) {
      return ShrunkFile.of(
          folderOf(run), run.result(), property, file, shrinking, batch, null, output);
    }
  }

  /** Repeats a run of the search to its end and saves it. */
  private SavedRun keep(ScenarioFile file, Search search, SearchRun hit) {
    return keep(
        Emulation.of(
            file, mitigations.names, search.seedOf(hit.plan()), neededSchedule(search, hit)),
        command(search, hit));
  }

  private SavedRun keep(ShrunkFile shrunk) {
    ScenarioFile file =
        new ScenarioReader(Models.catalog())
            .read(ScenarioSource.file(shrunk.file()), Overrides.NONE);
    RunResult known = shrunk.shrunk().run();
    return known == null
        ? keep(Emulation.of(file.scenario()), shrunk.command())
        : keep(RunResultCopy.of(known).scenario(file.scenario()).build(), shrunk.command());
  }

  private SavedRun keep(Emulation emulation, String command) {
    try (emulation) {
      RunFolderWriter begun = RunFolderWriter.begin(runs.folder(), emulation.scenario());
      return save(begun, SavedRun.orDiscard(begun, emulation::run), command);
    }
  }

  private SavedRun keep(RunResult result, String command) {
    return save(RunFolderWriter.begin(runs.folder(), result.scenario()), result, command);
  }

  private SavedRun save(RunFolderWriter begun, RunResult result, String command) {
    return SavedRun.of(
        begun, result, AnswerSearch.of(result), command, noReport ? PageKind.NONE : PageKind.PLAIN);
  }

  /** Returns null if the seed alone repeats a run. */
  private static @Nullable Schedule neededSchedule(Search search, SearchRun look) {
    Schedule own = search.scheduleOf(look.plan());
    return own.strategy() == Strategy.RANDOM && own.branches().isEmpty() ? null : own;
  }

  private String command(Search search, SearchRun look) {
    StringBuilder command = new StringBuilder("./cascade run ").append(which.typed());
    command.append(" --seed ").append(search.seedOf(look.plan()));
    command.append(mitigations.typed());
    Schedule own = neededSchedule(search, look);
    if (own != null) {
      command.append(" --schedule ").append(Shell.quoted(own.toString()));
    }
    Models.arguments().forEach(word -> command.append(' ').append(Shell.quoted(word)));
    return command.toString();
  }

  private void tellFailure(SearchRun look, Search search) {
    RunResult result = look.failed();
    if (result != null && result.end().failure() != null) {
      FailureReport.print(
          result,
          result.end().failure(),
          which.printed(command(search, look)),
          output.verbose,
          output.screen().err());
      if (!result.recording().log().isEmpty()) {
        RunResult kept = result.withDrawnSteps();
        SavedRun.of(
                RunFolderWriter.begin(runs.folder(), kept.scenario()),
                kept,
                AnswerSearch.of(kept),
                command(search, look),
                PageKind.NONE)
            .printPlaces(output.screen().err(), false);
      }
    }
  }

  private static ExitCode code(SearchAnswer answer) {
    SearchVerdict verdict = answer.verdict();
    return switch (verdict.kind()) {
      case FAILED ->
          ExitCode.ofFailed(Objects.requireNonNull(Objects.requireNonNull(verdict.run()).failed()));
      case VIOLATED -> ExitCode.DEVIATED;
      case INTERRUPTED -> ExitCode.INTERRUPTED;
      case INCONCLUSIVE -> ExitCode.INCONCLUSIVE;
      case HOLDS -> answer.variedSomething() ? ExitCode.AS_EXPECTED : ExitCode.INCONCLUSIVE;
    };
  }
}
