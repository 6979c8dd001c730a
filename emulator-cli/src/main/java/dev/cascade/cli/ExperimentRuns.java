package dev.cascade.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.analysis.AnswerSearch;
import dev.cascade.analysis.UserImpact;
import dev.cascade.cli.report.ComparePage;
import dev.cascade.engine.RunFailure;
import dev.cascade.property.Conclusion;
import dev.cascade.property.Conclusion.Match;
import dev.cascade.property.Result;
import dev.cascade.run.result.Answer;
import dev.cascade.run.Emulation;
import dev.cascade.run.PropertyVerdict;
import dev.cascade.run.result.RunJson;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.Shell;
import dev.cascade.run.Verdict;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.folder.RunFolderWriter;
import dev.cascade.scenario.Experiment;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs all experiments of a file over the same seeds and reports them in one table and page. */
final class ExperimentRuns {
  private static final int TERMINAL_COLUMNS = 80;

  private final ScenarioOptions which;
  private final RunningOptions how;
  private final OutputOptions output;
  private @Nullable String title;

  ExperimentRuns(ScenarioOptions which, RunningOptions how, OutputOptions output) {
    this.which = which;
    this.how = how;
    this.output = output;
  }

  /**
   * A run of an experiment.
   *
   * @param experiment its name
   * @param kept the run without its series
   * @param felt user-facing request statistics
   */
  private record Done(String experiment, SavedRun kept, UserImpact felt) {
    RunResult result() {
      return kept.result();
    }
  }

  /** Runs and saves all experiments, and prints a line for each. */
  ExitCode run(ScenarioFile file) {
    List<String> names = file.experiments().stream().map(Experiment::name).toList();
    List<Long> seeds = how.seedsOf(file.scenario());
    title = file.scenario().metadata().title();
    RunOptions options = how.options();
    List<Emulation> emulations = new ArrayList<>();
    for (String name : names) {
      ScenarioFile own = file.experiment(name);
      for (long seed : seeds) {
        emulations.add(Emulation.of(own, how.mitigations(), seed, how.schedule).options(options));
      }
    }
    SavedRun.Page page = how.page();
    Telling telling = new Telling(emulations.size());
    List<Done> answers =
        new RunBatch(emulations, how.pool(output))
            .run(
                (emulation, turn) -> {
                  Scenario scenario = emulation.scenario();
                  String name = scenario.metadata().labels().getOrDefault(Experiment.LABEL, "");
                  String command = Repeat.command(which.experiment(name), how, scenario);
                  RunFolderWriter begun = how.begin(scenario);
                  RunResult result = SavedRun.orDiscard(begun, () -> turn.run(emulation));
                  UserImpact felt = UserImpact.of(result);
                  SavedRun kept =
                      SavedRun.of(begun, result, AnswerSearch.of(result), command, page).brief();
                  telling.tell(name, result, command);
                  return new Done(name, kept, felt);
                });
    Map<String, List<Done>> byName = new LinkedHashMap<>();
    for (String name : names) {
      List<Done> its = answers.stream().filter(a -> a.experiment().equals(name)).toList();
      if (!its.isEmpty()) {
        byName.put(name, its);
      }
    }
    ExitCode code =
        answers.size() < emulations.size() ? ExitCode.INTERRUPTED : ExitCode.AS_EXPECTED;
    for (List<Done> its : byName.values()) {
      ExitCode own = judge(results(its));
      code = own.compareTo(code) > 0 ? own : code;
    }
    tell(byName, seeds, code);
    SavedRun.complain(answers.stream().map(Done::kept).toList());
    return code;
  }

  private static List<RunResult> results(List<Done> answers) {
    return answers.stream().map(Done::result).toList();
  }

  /** Returns the exit code over all seeds; an expected violation rate needs many runs to check. */
  private static ExitCode judge(List<RunResult> results) {
    ExitCode gravest = ExitCode.gravest(results);
    if (gravest.compareTo(ExitCode.DEVIATED) > 0
        || results.stream().anyMatch(result -> !result.end().ending().isWhole())) {
      return gravest;
    }
    ExitCode code = ExitCode.AS_EXPECTED;
    for (PropertyVerdict property : results.get(0).findings().properties()) {
      Conclusion conclusion = Comparison.conclusion(property.name(), results);
      if (conclusion != null && property.counts() && conclusion.match() != Match.MET) {
        ExitCode own =
            conclusion.match() == Match.DEVIATED ? ExitCode.DEVIATED : ExitCode.INCONCLUSIVE;
        code = own.compareTo(code) > 0 ? own : code;
      }
    }
    return code;
  }

  private void tell(Map<String, List<Done>> answers, List<Long> seeds, ExitCode code) {
    Path page = how.report() && !answers.isEmpty() ? page(answers, seeds, code) : null;
    if (!output.isText()) {
      output.print(json(answers));
      return;
    }
    PrintWriter out = output.screen().out();
    table(answers, seeds, out);
    reasons(answers, out);
    out.println("  verdict  " + verdict(code));
    answers.values().stream()
        .map(its -> its.get(0).kept().folder())
        .filter(Objects::nonNull)
        .findFirst()
        .ifPresent(folder -> out.println("  results  " + Path.of(folder).getParent()));
    if (page != null) {
      out.println("  report   " + page);
    }
    out.flush();
  }

  private void table(Map<String, List<Done>> answers, List<Long> seeds, PrintWriter out) {
    Paint paint = output.paint();
    out.println("  %s  (%s)".formatted(paint.bold("EXPERIMENTS"), words(seeds)));
    Table table = new Table();
    table.row("", "", "failed", "95 % within", "properties");
    answers.forEach(
        (name, its) -> {
          UserImpact felt = UserImpact.sum(its.stream().map(Done::felt).toList());
          table.row(
              paint.mark(match(judge(results(its)))),
              name,
              Figures.failed(felt),
              Figures.p95(felt),
              found(results(its)));
        });
    int hang = 0;
    for (String line : table.text("    ").split("\n", -1)) {
      hang = hang == 0 ? line.indexOf("properties") : hang;
      Wrapping.of(line, hang, Math.max(TERMINAL_COLUMNS, hang + 30)).forEach(out::println);
    }
  }

  /** Which properties were violated or could not be judged; over several seeds, how often. */
  private static String found(List<RunResult> results) {
    List<String> parts = new ArrayList<>();
    for (Result kind : List.of(Result.VIOLATED, Result.UNKNOWN)) {
      List<String> names = new ArrayList<>();
      for (PropertyVerdict property : results.get(0).findings().properties()) {
        long count =
            Comparison.found(property.name(), results).stream()
                .filter(found -> found.result().result() == kind && !found.isSkipped())
                .count();
        if (count > 0) {
          String share = results.size() == 1 ? "" : " %d/%d".formatted(count, results.size());
          names.add(property.name() + share);
        }
      }
      if (!names.isEmpty()) {
        parts.add("%s: %s".formatted(kind.word(), String.join(", ", names)));
      }
    }
    return parts.isEmpty() ? "all hold" : String.join("; ", parts);
  }

  private void reasons(Map<String, List<Done>> answers, PrintWriter out) {
    answers.forEach(
        (name, its) -> {
          List<RunResult> results = results(its);
          for (PropertyVerdict property : results.get(0).findings().properties()) {
            Conclusion conclusion = Comparison.conclusion(property.name(), results);
            if (conclusion != null && conclusion.match() != Match.MET) {
              String mark = output.paint().mark(conclusion.match());
              Wrapping.of(
                      "    %s %s, %s: %s"
                          .formatted(mark, name, property.name(), conclusion.reasoning()),
                      6,
                      TERMINAL_COLUMNS)
                  .forEach(out::println);
            }
          }
          if (judge(results) != ExitCode.AS_EXPECTED) {
            String more = Repeat.command(which.experiment(name), how, results.get(0).scenario());
            out.println("      " + more);
          }
        });
  }

  private static Match match(ExitCode code) {
    return switch (code) {
      case AS_EXPECTED -> Match.MET;
      case DEVIATED, USAGE, INTERNAL -> Match.DEVIATED;
      case INCONCLUSIVE, TIME_LIMIT, INTERRUPTED -> Match.INCONCLUSIVE;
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
    return output.paint().of(match(code), words);
  }

  private static String words(List<Long> seeds) {
    return seeds.size() == 1
        ? "seed " + seeds.get(0)
        : "%d seeds, %d to %d".formatted(seeds.size(), seeds.get(0), seeds.get(seeds.size() - 1));
  }

  private static ArrayNode json(Map<String, List<Done>> answers) {
    ArrayNode json = RunJson.MAPPER.createArrayNode();
    answers
        .values()
        .forEach(
            its -> {
              for (Done answer : its) {
                ObjectNode run = RunJson.summary(answer.result(), answer.kept().folder());
                run.put("experiment", answer.experiment());
                run.set("users", RunJson.MAPPER.valueToTree(answer.felt()));
                json.add(run);
              }
            });
    return json;
  }

  /**
   * Writes the comparison page next to the run folders; returns null if a run it needs was not
   * saved.
   */
  private @Nullable Path page(Map<String, List<Done>> answers, List<Long> seeds, ExitCode code) {
    List<ComparePage.Shown> shown = new ArrayList<>();
    Map<String, List<RunResult>> results = new LinkedHashMap<>();
    for (Map.Entry<String, List<Done>> experiment : answers.entrySet()) {
      String first = experiment.getValue().get(0).kept().folder();
      if (first == null) {
        return null;
      }
      RunFolder folder = RunFolder.at(Path.of(first));
      shown.add(new ComparePage.Shown(experiment.getKey(), folder, folder.series()));
      results.put(experiment.getKey(), results(experiment.getValue()));
    }
    Comparison comparison = new Comparison(results);
    ComparePage.Findings findings =
        new ComparePage.Findings(
            match(code) == Match.MET
                ? Verdict.PASS
                : match(code) == Match.DEVIATED ? Verdict.FAIL : Verdict.INCONCLUSIVE,
            title,
            "%d of %d experiments ended as expected."
                .formatted(
                    answers.values().stream()
                        .filter(its -> judge(results(its)) == ExitCode.AS_EXPECTED)
                        .count(),
                    answers.size()),
            command(seeds),
            words(seeds),
            seeds.get(0),
            ranking(answers).block(),
            comparison.propertyBlocks(),
            comparison.measurementBlocks());
    Path folder = shown.get(0).folder().path();
    Path page = folder.resolveSibling(folder.getFileName() + "-experiments.html");
    try {
      ComparePage.write(findings, shown, page);
    } catch (IOException failed) {
      throw new UsageException("The page (%s) cannot be written.".formatted(page));
    }
    return page;
  }

  private static Ranking ranking(Map<String, List<Done>> experiments) {
    Map<String, List<Answer.Remedy>> felt = new LinkedHashMap<>();
    experiments.forEach(
        (name, its) -> felt.put(name, its.stream().map(one -> one.kept().remedy(name)).toList()));
    return new Ranking(felt);
  }

  private String command(List<Long> seeds) {
    StringBuilder command = new StringBuilder("./cascade run ").append(which.typed());
    command.append(MitigationsOption.typed(how.mitigations()));
    command.append(seeds.size() == 1 ? " --seed " : " --seeds ");
    command.append(String.join(",", seeds.stream().map(String::valueOf).toList()));
    Models.arguments().forEach(word -> command.append(' ').append(Shell.quoted(word)));
    return command.toString();
  }

  /** Reports each run when it is over. */
  private final class Telling {
    private final int all;
    private int done;

    Telling(int all) {
      this.all = all;
    }

    synchronized void tell(String experiment, RunResult result, String command) {
      done++;
      PrintWriter err = output.screen().err();
      RunFailure failure = result.end().failure();
      if (failure != null) {
        FailureReport.print(result, failure, command, output.verbose, err);
      }
      if (!output.quiet) {
        err.println(
            "%d of %d runs done: %s, seed %d, %s"
                .formatted(
                    done,
                    all,
                    experiment,
                    result.scenario().timing().seed(),
                    result.verdict().word()));
        err.flush();
      }
    }
  }
}
