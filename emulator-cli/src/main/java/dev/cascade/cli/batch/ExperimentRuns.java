package dev.cascade.cli.batch;

import dev.cascade.analysis.harm.UserImpact;
import dev.cascade.cli.option.BatchOptions;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.Repeat;
import dev.cascade.cli.option.RunningOptions;
import dev.cascade.cli.option.ScenarioOptions;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.report.Marks;
import dev.cascade.cli.text.Digest;
import dev.cascade.cli.text.Digest.Priority;
import dev.cascade.cli.text.Digest.Section;
import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.Paint;
import dev.cascade.cli.text.Table;
import dev.cascade.property.Conclusion;
import dev.cascade.property.Conclusion.Match;
import dev.cascade.property.Result;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.Verdict;
import dev.cascade.run.batch.Variant;
import dev.cascade.scenario.Experiment;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.study.compare.VariantResult;
import dev.cascade.text.Wrapping;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Runs all experiments of a file over the same seeds and reports them in one table and page. */
public final class ExperimentRuns {
  private static final int TERMINAL_COLUMNS = 80;
  private static final String PAGE = "experiments.html";

  private final ScenarioOptions which;
  private final RunningOptions how;
  private final OutputOptions output;
  private final SavedBatch batch;

  public ExperimentRuns(
      ScenarioOptions which, RunningOptions how, BatchOptions many, OutputOptions output) {
    this.which = which;
    this.how = how;
    this.output = output;
    this.batch = new SavedBatch(which, how, many, output);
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
        () -> batch.page(PAGE, file.scenario().metadata().title(), sentence, command));
    return batch.code();
  }

  private void print(List<VariantResult> experiments) {
    if (output.isOneScreen()) {
      batch.print(digest(experiments), PAGE);
    } else if (output.isText()) {
      PrintWriter out = output.screen().out();
      printTable(table(experiments, ExperimentRuns::found), out);
      experiments.forEach(
          experiment -> reasons(experiment).forEach(lines -> lines.forEach(out::println)));
      out.println("  verdict  " + verdict(batch.code()));
    } else {
      batch.printJson(
          (run, json) -> json.put("experiment", run.variant()).putPOJO("users", run.users()));
    }
  }

  private Digest digest(List<VariantResult> experiments) {
    Digest digest = new Digest();
    List<String> lines = table(experiments, ExperimentRuns::counted).lines("    ");
    Section table = digest.section(4, heading(), lines.get(0));
    Section reasons = digest.section(4);
    for (int i = 0; i < experiments.size(); i++) {
      VariantResult experiment = experiments.get(i);
      if (experiment.verdict() == Verdict.PASS) {
        table.row(
            worst(experiment) == Result.HOLDS ? Priority.DETAIL : Priority.EXPLANATION,
            "passed experiment",
            lines.get(i + 1));
      } else {
        table.row(
            Priority.DEVIATION,
            experiment.verdict() == Verdict.FAIL ? "failed experiment" : "inconclusive experiment",
            lines.get(i + 1));
      }
      reasons(experiment)
          .forEach(reason -> reasons.lines(Priority.RESULT, "failure detail", reason));
    }
    digest
        .section(2)
        .row(Priority.RESULT, "hint", "  For the impact and cause of one, add --experiment NAME.");
    digest.omit("names of properties");
    digest.verdict(verdict(batch.code()));
    return digest;
  }

  /** Counts the properties that {@link #found} names. */
  private static String counted(VariantResult experiment) {
    List<String> parts = new ArrayList<>();
    for (Result kind : List.of(Result.VIOLATED, Result.UNKNOWN)) {
      int count = names(experiment, kind).size();
      if (count > 0) {
        parts.add(count + " " + kind.word());
      }
    }
    return parts.isEmpty() ? found(experiment) : String.join(", ", parts);
  }

  private String heading() {
    return "  %s  (%s)".formatted(output.paint().bold("EXPERIMENTS"), batch.seedWords());
  }

  private Table table(List<VariantResult> experiments, Function<VariantResult, String> properties) {
    Paint paint = output.paint();
    Table table = new Table();
    table.row("", "", "failed", "95 % within", "properties");
    for (VariantResult experiment : experiments) {
      UserImpact users = batch.users(experiment);
      table.row(
          paint.mark(worst(experiment), match(experiment.verdict())),
          experiment.name(),
          Figures.failed(users),
          Figures.p95(users),
          properties.apply(experiment) + "; " + Marks.words(match(experiment.verdict())));
    }
    return table;
  }

  private void printTable(Table table, PrintWriter out) {
    out.println(heading());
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
    List<String> parts = new ArrayList<>();
    for (Result kind : List.of(Result.VIOLATED, Result.UNKNOWN)) {
      List<String> names = names(experiment, kind);
      if (!names.isEmpty()) {
        parts.add("%s: %s".formatted(kind.word(), String.join(", ", names)));
      }
    }
    return parts.isEmpty() ? "all hold" : String.join("; ", parts);
  }

  private static List<String> names(VariantResult experiment, Result kind) {
    int runs = experiment.runs().size();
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
    return names;
  }

  /** Returns the lines of each unmet expectation, and the command that repeats the experiment. */
  private List<List<String>> reasons(VariantResult experiment) {
    List<List<String>> reasons = new ArrayList<>();
    String name = experiment.name();
    for (PropertyVerdict property : experiment.properties()) {
      Conclusion conclusion = experiment.conclusion(property.name());
      if (conclusion != null && conclusion.match() != Match.MET) {
        String mark =
            output
                .paint()
                .mark(Marks.worst(experiment.results(property.name())), conclusion.match());
        reasons.add(
            Wrapping.of(
                "    %s %s, %s: %s".formatted(mark, name, property.name(), conclusion.reasoning()),
                6,
                TERMINAL_COLUMNS));
      }
    }
    if (experiment.verdict() != Verdict.PASS) {
      reasons.add(
          List.of(
              "      "
                  + which.printed(
                      Repeat.command(which.experiment(name), how, experiment.scenario()))));
    }
    return reasons;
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
        .of(
            code == ExitCode.USAGE || code == ExitCode.INTERNAL
                ? Match.DEVIATED
                : match(code.verdict()),
            words);
  }
}
