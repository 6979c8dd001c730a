package dev.cascade.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.cascade.analysis.AnswerSearch;
import dev.cascade.cli.report.ComparePage;
import dev.cascade.cli.report.RealTimeWords;
import dev.cascade.engine.RunFailure;
import dev.cascade.property.Conclusion;
import dev.cascade.property.Conclusion.Match;
import dev.cascade.run.result.Answer;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.Shell;
import dev.cascade.run.Verdict;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.folder.RunFolderWriter;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Variants of a scenario, each run with the same seeds, side by side. */
final class VariantRuns {
  /** The scenario without mitigations, as tables call it. */
  static final String BASE = "base";

  private static final String HELPS = "What helps most";

  private final ScenarioFile file;
  private final Map<String, Scenario> scenarios;
  private final List<Long> seeds;

  private VariantRuns(ScenarioFile file, Map<String, Scenario> scenarios, List<Long> seeds) {
    this.file = file;
    this.scenarios = scenarios;
    this.seeds = seeds;
  }

  /** Combines each set of mitigations with each seed. */
  static VariantRuns of(ScenarioFile file, List<List<String>> choices, List<Long> seeds) {
    Map<String, Scenario> scenarios = new LinkedHashMap<>();
    for (List<String> choice : choices) {
      String name = choice.isEmpty() ? BASE : String.join("+", choice);
      scenarios.put(name, file.scenario(choice));
    }
    return new VariantRuns(file, scenarios, seeds);
  }

  /** Runs and saves all variants, and prints the comparison. */
  ExitCode run(ScenarioOptions which, RunningOptions how, OutputOptions output) {
    RunOptions options = how.options();
    List<Emulation> emulations = new ArrayList<>();
    for (Scenario variant : scenarios.values()) {
      for (long seed : seeds) {
        emulations.add(Emulation.of(file, variant.active(), seed, how.schedule).options(options));
      }
    }
    SavedRun.Page kind = how.page();
    AtomicInteger done = new AtomicInteger();
    PrintWriter err = output.screen().err();
    List<SavedRun> runs =
        new RunBatch(emulations, how.pool(output))
            .run(
                (emulation, turn) -> {
                  String command = Repeat.command(which, how, emulation.scenario());
                  RunFolderWriter begun = how.begin(emulation.scenario());
                  RunResult result = SavedRun.orDiscard(begun, () -> turn.run(emulation));
                  SavedRun kept = SavedRun.of(begun, result, AnswerSearch.of(result), command, kind);
                  tell(result, command, done.incrementAndGet(), emulations.size(), output, err);
                  return kept.brief(); // a hundred full results would not fit in memory
                });
    boolean isTable = how.report() && scenarios.size() > 1 && !runs.isEmpty();
    Path page = isTable ? page(runs, comparing(which, how)) : null;
    if (output.isText()) {
      print(runs, page, output);
    } else {
      ArrayNode json = RunCommand.array(runs);
      if (scenarios.size() > 1) {
        ranking(runs).addTo(json, runs.stream().map(VariantRuns::nameOf).toList());
      }
      output.print(json);
    }
    SavedRun.complain(runs);
    return verdict(runs);
  }

  private static String nameOf(SavedRun run) {
    List<String> active = run.result().scenario().active();
    return active.isEmpty() ? BASE : String.join("+", active);
  }

  private static void tell(
      RunResult result, String command, int done, int all, OutputOptions output, PrintWriter err) {
    synchronized (err) {
      RunFailure failure = result.end().failure();
      if (failure != null) {
        FailureReport.print(result, failure, command, output.verbose, err);
      }
      if (!output.quiet) {
        List<String> active = result.scenario().active();
        err.println(
            "%d of %d runs done: %s, seed %d, %s"
                .formatted(
                    done,
                    all,
                    active.isEmpty() ? BASE : String.join("+", active),
                    result.scenario().timing().seed(),
                    result.verdict().word()));
        err.flush();
      }
    }
  }

  /** Whether Ctrl-C kept some from beginning. */
  private boolean isCutShort(List<SavedRun> runs) {
    return runs.size() < scenarios.size() * seeds.size();
  }

  /** The runs of each variant that has any. */
  private Map<String, List<SavedRun>> byVariant(List<SavedRun> runs) {
    Map<String, List<SavedRun>> variants = new LinkedHashMap<>();
    scenarios.forEach(
        (name, scenario) -> {
          List<String> active = scenario.active();
          List<SavedRun> its =
              runs.stream().filter(run -> run.result().scenario().active().equals(active)).toList();
          if (!its.isEmpty()) {
            variants.put(name, its);
          }
        });
    return variants;
  }

  /** Ranks whole runs only: one that was cut short may have ended before anything went wrong. */
  private Ranking ranking(List<SavedRun> runs) {
    Map<String, List<Answer.Remedy>> variants = new LinkedHashMap<>();
    byVariant(runs.stream().filter(run -> run.result().end().ending().isWhole()).toList())
        .forEach(
            (name, its) -> variants.put(name, its.stream().map(run -> run.remedy(name)).toList()));
    return new Ranking(variants);
  }

  private Comparison comparison(List<SavedRun> runs) {
    Map<String, List<RunResult>> results = new LinkedHashMap<>();
    byVariant(runs)
        .forEach((name, its) -> results.put(name, its.stream().map(SavedRun::result).toList()));
    return new Comparison(results);
  }

  /**
   * Writes the comparison page next to the run folders; returns null if a run it needs was not
   * saved.
   */
  private @Nullable Path page(List<SavedRun> runs, String command) {
    List<ComparePage.Shown> shown = new ArrayList<>();
    for (Map.Entry<String, List<SavedRun>> variant : byVariant(runs).entrySet()) {
      SavedRun first = variant.getValue().get(0);
      if (first.folder() == null) {
        return null;
      }
      RunFolder folder = RunFolder.at(Path.of(first.folder()));
      shown.add(new ComparePage.Shown(variant.getKey(), folder, folder.series()));
    }
    Comparison comparison = comparison(runs);
    ComparePage.Findings findings =
        new ComparePage.Findings(
            word(verdict(runs)),
            null,
            ranking(runs).sentence(HELPS),
            command,
            seedWords(),
            seeds.get(0),
            ranking(runs).block(),
            comparison.propertyBlocks(),
            comparison.measurementBlocks());
    // Named after the first run, whose folder name is unique.
    Path folder = shown.get(0).folder().path();
    Path page = folder.resolveSibling(folder.getFileName() + "-" + ComparePage.FILE);
    try {
      ComparePage.write(findings, shown, page);
    } catch (IOException failed) {
      throw new UsageException("The page (%s) cannot be written.".formatted(page));
    }
    return page;
  }

  private String comparing(ScenarioOptions which, RunningOptions how) {
    StringBuilder command = new StringBuilder("./cascade compare ").append(which.typed());
    command.append(MitigationsOption.typed(how.mitigations()));
    command.append(seeds.size() == 1 ? " --seed " : " --seeds ");
    command.append(String.join(",", seeds.stream().map(String::valueOf).toList()));
    Models.arguments().forEach(word -> command.append(' ').append(Shell.quoted(word)));
    return command.toString();
  }

  private static Verdict word(ExitCode code) {
    return switch (code) {
      case AS_EXPECTED -> Verdict.PASS;
      case DEVIATED -> Verdict.FAIL;
      default -> Verdict.INCONCLUSIVE;
    };
  }

  private void print(List<SavedRun> runs, @Nullable Path page, OutputOptions output) {
    PrintWriter out = output.screen().out();
    Paint paint = output.paint();
    if (scenarios.size() > 1 && !runs.isEmpty()) {
      ranking(runs).print(HELPS, paint, seedWords(), out);
    }
    comparison(runs).print(paint, seedWords(), out);
    out.println("  verdict  " + verdictWord(runs, paint));
    if (runs.stream().anyMatch(run -> run.result().options().isRealTime())) {
      Wrapping.of("  time     " + RealTimeWords.NOTE_OF_MANY, 11, 80).forEach(out::println);
    }
    if (!runs.isEmpty()) {
      out.println("  results  " + parentOf(runs.get(0).folder()));
    }
    if (page != null) {
      out.println("  report   " + page);
    }
    out.flush();
  }

  private String seedWords() {
    return seeds.size() == 1
        ? "seed " + seeds.get(0)
        : "%d seeds, %d to %d".formatted(seeds.size(), seeds.get(0), seeds.get(seeds.size() - 1));
  }

  private static String parentOf(@Nullable String folder) {
    if (folder == null) {
      return "could not be kept";
    }
    int slash = folder.lastIndexOf('/');
    return slash < 0 ? folder : folder.substring(0, slash);
  }

  private String verdictWord(List<SavedRun> runs, Paint paint) {
    return switch (verdict(runs)) {
      case AS_EXPECTED -> paint.of(Match.MET, "pass") + " (as expected)";
      case DEVIATED -> paint.of(Match.DEVIATED, "fail") + " (not as expected)";
      case INCONCLUSIVE -> paint.of(Match.INCONCLUSIVE, "inconclusive");
      case TIME_LIMIT -> paint.of(Match.INCONCLUSIVE, "inconclusive") + " (time limit)";
      case INTERRUPTED ->
          paint.of(Match.INCONCLUSIVE, "inconclusive")
              + " (interrupted, %d of %d runs begun)"
                  .formatted(runs.size(), scenarios.size() * seeds.size());
      case USAGE, INTERNAL -> paint.of(Match.DEVIATED, "failed");
    };
  }

  /** Returns the exit code over all seeds; an expected violation rate needs many runs to check. */
  private ExitCode verdict(List<SavedRun> runs) {
    List<RunResult> results = runs.stream().map(SavedRun::result).toList();
    ExitCode gravest = ExitCode.gravest(results);
    if (isCutShort(runs)) {
      return gravest.compareTo(ExitCode.INTERRUPTED) > 0 ? gravest : ExitCode.INTERRUPTED;
    }
    if (gravest.compareTo(ExitCode.DEVIATED) > 0
        || results.stream().anyMatch(result -> !result.end().ending().isWhole())) {
      return gravest;
    }
    ExitCode verdict = ExitCode.AS_EXPECTED;
    for (List<SavedRun> variant : byVariant(runs).values()) {
      for (String property : comparison(runs).properties()) {
        verdict = graver(verdict, property, variant.stream().map(SavedRun::result).toList());
      }
    }
    for (Conclusion conclusion : comparison(runs).timeline()) {
      verdict = graver(verdict, conclusion);
    }
    return verdict;
  }

  private static ExitCode graver(ExitCode verdict, String property, List<RunResult> results) {
    Conclusion conclusion = Comparison.conclusion(property, results);
    boolean warns =
        Comparison.found(property, results).stream()
            .anyMatch(found -> found.spec().severity() == dev.cascade.property.Severity.WARN);
    if (conclusion == null || warns) {
      return verdict;
    }
    return graver(verdict, conclusion);
  }

  private static ExitCode graver(ExitCode verdict, Conclusion conclusion) {
    ExitCode code =
        switch (conclusion.match()) {
          case MET -> ExitCode.AS_EXPECTED;
          case DEVIATED -> ExitCode.DEVIATED;
          case INCONCLUSIVE -> ExitCode.INCONCLUSIVE;
        };
    return code.compareTo(verdict) > 0 ? code : verdict;
  }
}
