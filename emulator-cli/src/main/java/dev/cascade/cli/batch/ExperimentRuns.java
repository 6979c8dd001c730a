package dev.cascade.cli.batch;

import dev.cascade.analysis.UserImpact;
import dev.cascade.cli.option.BatchOptions;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.Repeat;
import dev.cascade.cli.option.RunningOptions;
import dev.cascade.cli.option.ScenarioOptions;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.report.Marks;
import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.Paint;
import dev.cascade.cli.text.Table;
import dev.cascade.cli.text.Wrapping;
import dev.cascade.property.Conclusion;
import dev.cascade.property.Conclusion.Match;
import dev.cascade.property.Result;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.Verdict;
import dev.cascade.run.batch.Variant;
import dev.cascade.scenario.Experiment;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.study.compare.VariantResult;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** Runs all experiments of a file over the same seeds and reports them in one table and page. */
public final class ExperimentRuns {
  private static final int TERMINAL_COLUMNS = 80;

  private final ScenarioOptions which;
  private final RunningOptions how;
  private final OutputOptions output;
  private final SavedBatch batch;

  public ExperimentRuns(
      ScenarioOptions which, RunningOptions how, BatchOptions many, OutputOptions output) {
    this.which = which;
    this.how = how;
    this.output = output;
    this.batch = new SavedBatch(how, many, output);
  }

  /** Runs and saves all experiments, and prints a line for each. */
  public ExitCode run(ScenarioFile file) {
    List<Long> seeds = how.seedsOf(file.scenario());
    List<Variant> variants =
        file.experiments().stream()
            .map(Experiment::name)
            .map(name -> Variant.of(name, how.emulation(file.experiment(name), how.mitigations())))
            .toList();
    String command = Repeat.batch("run", which, how, seeds);
    batch.run(
        file.scenario(),
        variants,
        seeds,
        command,
        (variant, scenario) -> Repeat.command(which.experiment(variant.name()), how, scenario));

    List<VariantResult> experiments = batch.comparison().variants();
    String sentence =
        "%d of %d experiments ended as expected."
            .formatted(
                experiments.stream().filter(one -> one.verdict() == Verdict.PASS).count(),
                experiments.size());
    batch.conclude(
        () -> print(experiments),
        () ->
            batch.page("experiments.html", file.scenario().metadata().title(), sentence, command));
    return batch.code();
  }

  private void print(List<VariantResult> experiments) {
    if (output.isText()) {
      PrintWriter out = output.screen().out();
      table(experiments, out);
      experiments.forEach(experiment -> reasons(experiment, out));
      out.println("  verdict  " + verdict(batch.code()));
    } else {
      batch.printJson(
          (run, json) -> json.put("experiment", run.variant()).putPOJO("users", run.users()));
    }
  }

  private void table(List<VariantResult> experiments, PrintWriter out) {
    Paint paint = output.paint();
    out.println("  %s  (%s)".formatted(paint.bold("EXPERIMENTS"), batch.seedWords()));
    Table table = new Table();
    table.row("", "", "failed", "95 % within", "properties");
    for (VariantResult experiment : experiments) {
      UserImpact users =
          UserImpact.sum(batch.runsOf(experiment).stream().map(SavedBatch.Saved::users).toList());
      table.row(
          paint.mark(worst(experiment), match(experiment.verdict())),
          experiment.name(),
          Figures.failed(users),
          Figures.p95(users),
          found(experiment) + "; " + Marks.words(match(experiment.verdict())));
    }
    int hang = 0;
    for (String line : table.text("    ").split("\n", -1)) {
      hang = hang == 0 ? line.indexOf("properties") : hang;
      Wrapping.of(line, hang, Math.max(TERMINAL_COLUMNS, hang + 30)).forEach(out::println);
    }
  }

  private static Result worst(VariantResult experiment) {
    return Marks.worst(
        experiment.findings().stream()
            .flatMap(findings -> findings.properties().stream())
            .filter(property -> !property.isSkipped())
            .map(property -> property.result().result())
            .toList());
  }

  /** Which properties were violated or could not be judged; over several seeds, how often. */
  private static String found(VariantResult experiment) {
    int runs = experiment.runs().size();
    List<String> parts = new ArrayList<>();
    for (Result kind : List.of(Result.VIOLATED, Result.UNKNOWN)) {
      List<String> names = new ArrayList<>();
      for (PropertyVerdict property : experiment.properties()) {
        long count =
            experiment.verdicts(property.name()).stream()
                .filter(found -> found.result().result() == kind && !found.isSkipped())
                .count();
        if (count > 0) {
          names.add(property.name() + (runs == 1 ? "" : " %d/%d".formatted(count, runs)));
        }
      }
      if (!names.isEmpty()) {
        parts.add("%s: %s".formatted(kind.word(), String.join(", ", names)));
      }
    }
    return parts.isEmpty() ? "all hold" : String.join("; ", parts);
  }

  private void reasons(VariantResult experiment, PrintWriter out) {
    String name = experiment.name();
    for (PropertyVerdict property : experiment.properties()) {
      Conclusion conclusion = experiment.conclusion(property.name());
      if (conclusion != null && conclusion.match() != Match.MET) {
        String mark =
            output
                .paint()
                .mark(Marks.worst(experiment.results(property.name())), conclusion.match());
        Wrapping.of(
                "    %s %s, %s: %s".formatted(mark, name, property.name(), conclusion.reasoning()),
                6,
                TERMINAL_COLUMNS)
            .forEach(out::println);
      }
    }
    if (experiment.verdict() != Verdict.PASS) {
      out.println("      " + Repeat.command(which.experiment(name), how, experiment.scenario()));
    }
  }

  private static Match match(Verdict verdict) {
    return switch (verdict) {
      case PASS -> Match.MET;
      case FAIL -> Match.DEVIATED;
      case INCONCLUSIVE -> Match.INCONCLUSIVE;
    };
  }

  private String verdict(ExitCode code) {
    String words =
        switch (code) {
          case AS_EXPECTED -> "all as expected";
          case DEVIATED -> "not as expected";
          case INCONCLUSIVE -> "inconclusive";
          case TIME_LIMIT -> "inconclusive (time limit)";
          case INTERRUPTED -> "inconclusive (interrupted)";
          case USAGE, INTERNAL -> "failed";
        };
    return output
        .paint()
        .of(code == ExitCode.INTERNAL ? Match.DEVIATED : match(code.verdict()), words);
  }
}
