package dev.cascade.cli.command;

import dev.cascade.cli.batch.CauseRuns;
import dev.cascade.cli.batch.ExperimentRuns;
import dev.cascade.cli.batch.SavedRun;
import dev.cascade.cli.batch.VariantRuns;
import dev.cascade.cli.batch.WhatHelpsText;
import dev.cascade.cli.option.BatchOptions;
import dev.cascade.cli.option.ExposeOption;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.PageKind;
import dev.cascade.cli.option.Repeat;
import dev.cascade.cli.option.RunningOptions;
import dev.cascade.cli.option.ScenarioOptions;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.process.Interrupts;
import dev.cascade.cli.process.UsageException;
import dev.cascade.cli.report.RunPage;
import dev.cascade.cli.text.FailureReport;
import dev.cascade.cli.text.ProgressView;
import dev.cascade.cli.text.RunDigest;
import dev.cascade.cli.text.Summary;
import dev.cascade.engine.RunFailure;
import dev.cascade.run.Emulation;
import dev.cascade.run.Jvms;
import dev.cascade.run.RunListener;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.folder.RunFolderWriter;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a scenario, evaluates its properties and saves the results. */
@Command(
    name = "run",
    description = "Runs a scenario, checks its properties and saves the run in a folder.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class RunCommand implements Callable<Integer> {
  @Mixin ScenarioOptions which = new ScenarioOptions();
  @Mixin RunningOptions how = new RunningOptions();
  @Mixin ExposeOption expose = new ExposeOption();
  @Mixin BatchOptions many = new BatchOptions();
  @Mixin OutputOptions output = new OutputOptions();

  @Option(
      names = "--what-helps",
      description =
          "Repeats the run with each mitigation of the scenario, and says which would have helped.")
  private boolean whatHelps;

  @Override
  public Integer call() {
    if (whatHelps && how.time == RunningOptions.Time.real) {
      throw new UsageException(
          "--what-helps repeats the run, and a run in real time cannot be repeated exactly. Maybe"
              + " leave out --time real?");
    }
    expose.refuse(
        whatHelps || how.causes,
        "cannot be used with --what-helps or --causes: they repeat the run with changes, and"
            + " recorded arrivals cannot react. Maybe a run of its own with each --mitigation?");
    ScenarioFile file = which.readToRun(output);
    expose.refuse(
        !file.experiments().isEmpty(), "is about one run. Maybe choose one with --experiment?");
    if (!file.experiments().isEmpty()) {
      if (whatHelps) {
        throw new UsageException(
            "--what-helps is about one run, and this file has several experiments. Maybe choose one with --experiment?");
      }
      file.experiments()
          .forEach(one -> which.experiment(one.name()).warnOfOverridden(how.mitigations(), output));
      return new ExperimentRuns(which, how, many, output).run(file).code;
    }
    Scenario scenario = how.variant(file);
    which.warnOfOverridden(how.mitigations(), output);
    List<Long> seeds = how.seedsOf(scenario);
    expose.refuse(seeds.size() > 1, "is about one run. Maybe --seed in place of --seeds?");
    if (seeds.size() > 1) {
      if (whatHelps) {
        throw new UsageException(
            "--what-helps is about one run. Maybe compare over all seeds: ./cascade compare %s --seeds %d..%d"
                .formatted(
                    which.printed(which.typed()), seeds.get(0), seeds.get(seeds.size() - 1)));
      }
      return new VariantRuns(which, how, many, output)
          .run("run", file, List.of(how.mitigations()), seeds)
          .code;
    }
    if (many.noRunFolders || (many.resume.isGiven && !whatHelps)) {
      throw new UsageException(
          "%s is about several runs, and this is one. Maybe add --seeds 1..10, or leave it out?"
              .formatted(many.noRunFolders ? "--no-run-folders" : "--resume"));
    }
    ScenarioFile whole = expose.withLoads(file, how.mitigations());
    try (Emulation emulation = Emulation.of(whole, how.mitigations(), seeds.get(0), how.schedule)) {
      return one(whole, emulation).code;
    }
  }

  private ExitCode one(ScenarioFile file, Emulation emulation) {
    Scenario scenario = emulation.scenario();
    RunOptions options = how.optionsOfOne();
    emulation.options(options);
    PageKind page = how.pageOfOne();
    long budget = how.causesBudget(true);
    String command = Repeat.command(which, how, scenario) + expose.typed();
    ProgressView view =
        new ProgressView(
            output.screen(),
            output.verbose,
            scenario.metadata().name() + "  seed " + scenario.timing().seed());
    RunListener listener = output.quiet ? view.warningsOnly() : view;
    WhatHelpsText helps = new WhatHelpsText(how, many.resume, output);
    try (Jvms jvms = how.jvms(output)) {
      Interrupts interrupts = Interrupts.onFirst(emulation::stop);
      try {
        RunFolderWriter begun = how.begin(scenario, Instant.now());
        emulation.jvms(jvms).listener(SavedRun.keeping(begun, command, listener));
        Consumer<String> phase = output.quiet ? _ -> {} : view::phase;
        phase.accept("starts its hosts");
        RunResult result = SavedRun.orDiscard(begun, () -> run(emulation));
        phase.accept("looks for harm and its causes");
        Answer causes = CauseRuns.answer(result, budget, output, view::done);
        view.done();
        Answer answer =
            whatHelps && result.end().ending().isWhole()
                ? helps.addTo(causes, file, result, command)
                : causes;
        helps.conclude(
            () -> {
              tell(result, answer, which.printed(command));
              List<String> last =
                  output.isOneScreen()
                      ? RunDigest.lastRows(result, answer, which.printed(command))
                      : List.of();
              if (output.isOneScreen()) {
                output
                    .screen()
                    .print(
                        RunDigest.of(result, answer, which.printed(command), output.paint()),
                        begun.path().resolve(RunPage.FILE).toString(),
                        last);
              }
              phase.accept("writes its results and its report");
              save(begun, result, answer, command, page, view);
              last.forEach(output.screen().out()::println);
              output.screen().out().flush();
            });
        return ExitCode.of(result);
      } finally {
        view.done();
        interrupts.close();
      }
    }
  }

  /** The JSON says whether there is a folder, so it follows the attempt, however that ends. */
  private void save(
      RunFolderWriter begun,
      RunResult result,
      Answer answer,
      String command,
      PageKind page,
      ProgressView view) {
    SavedRun kept = null;
    try {
      kept = SavedRun.of(begun, result, answer, command, page);
    } finally {
      view.done();
      if (!output.isText()) {
        output.print(RunJson.summary(result, answer, kept == null ? null : kept.folder()));
      }
    }
    if (output.isText()) {
      if (!output.isOneScreen()) {
        kept.waits().forEach(output.screen().out()::println);
      } else if (!kept.waits().isEmpty()) {
        output
            .screen()
            .out()
            .println("  waits    -v and the report show the waiting threads and connections");
      }
      kept.printPlaces(output.screen().out(), output.isOneScreen());
    }
    kept.requireSaved();
  }

  private RunResult run(Emulation emulation) {
    expose.open(emulation);
    emulation.start();
    expose.announce(emulation, output.screen().err());
    return emulation.runToEnd();
  }

  private void tell(RunResult result, Answer answer, String command) {
    RunFailure failure = result.end().failure();
    // For a violation, the block adds only the details of a throw, for which one screen has no
    // room.
    boolean isInSummary =
        failure != null
            && failure.kind() == RunFailure.Kind.VIOLATION
            && (failure.cause() == null || output.isOneScreen());
    if (failure != null && !isInSummary) {
      FailureReport.print(result, failure, command, output.verbose, output.screen().err());
    }
    if (output.isText() && !output.isOneScreen()) {
      Summary.print(result, answer, command, output.verbose, output.paint(), output.screen().out());
    }
  }
}
