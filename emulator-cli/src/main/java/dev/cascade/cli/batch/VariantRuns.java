package dev.cascade.cli.batch;

import dev.cascade.analysis.harm.UserImpact;
import dev.cascade.cli.option.BatchOptions;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.Repeat;
import dev.cascade.cli.option.RunningOptions;
import dev.cascade.cli.option.ScenarioOptions;
import dev.cascade.cli.process.ExitCode;
import dev.cascade.cli.report.ComparePage;
import dev.cascade.cli.report.RealTimeWords;
import dev.cascade.cli.text.ComparisonText;
import dev.cascade.cli.text.Digest;
import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.Paint;
import dev.cascade.cli.text.RankingText;
import dev.cascade.property.Conclusion.Match;
import dev.cascade.run.MissedFault;
import dev.cascade.run.RunResult;
import dev.cascade.run.batch.Variant;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.study.compare.Comparison;
import dev.cascade.text.Wrapping;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs a scenario with choices of mitigations over the same seeds, and prints the comparison. */
public final class VariantRuns {
  private static final String HELPS = "What helps most";

  private final ScenarioOptions which;
  private final RunningOptions how;
  private final OutputOptions output;
  private final SavedBatch batch;

  public VariantRuns(
      ScenarioOptions which, RunningOptions how, BatchOptions many, OutputOptions output) {
    this.which = which;
    this.how = how;
    this.output = output;
    this.batch = new SavedBatch(which, how, many, output);
  }

  /**
   * Runs and saves all variants, and prints the comparison.
   *
   * @param name the command's name
   */
  public ExitCode run(
      String name, ScenarioFile file, List<List<String>> choices, List<Long> seeds) {
    List<Variant> variants = new ArrayList<>();
    for (List<String> choice : new LinkedHashSet<>(choices)) {
      String variant = choice.isEmpty() ? Scenario.BASE : String.join("+", choice);
      variants.add(Variant.of(variant, how.emulation(file, choice)));
    }
    String command = Repeat.batch(name, which, how, seeds);
    batch.run(
        file.scenario(),
        variants,
        seeds,
        command,
        (variant, scenario) -> Repeat.command(which, how, scenario));

    RankingText ranking =
        variants.size() > 1 ? new RankingText(batch.comparison().ranking()) : null;
    batch.conclude(
        output.isText() ? () -> print(ranking) : () -> printJson(ranking),
        () ->
            ranking == null
                ? null
                : batch.page(ComparePage.FILE, null, ranking.sentence(HELPS), command));
    return batch.code();
  }

  private void printJson(@Nullable RankingText ranking) {
    batch.printJson(
        (run, json) -> {
          if (ranking != null) {
            ranking.addTo(json, run.variant());
          }
        });
  }

  private Digest digest(@Nullable RankingText ranking) {
    Digest digest = new Digest();
    Comparison comparison = batch.comparison();
    new ComparisonText(comparison).addTo(digest, output.paint(), batch.seedWords());
    if (ranking != null && comparison.finished() > 0) {
      ranking.addToDigest(digest, HELPS, output.paint(), batch.seedWords());
    } else if (comparison.finished() > 0) {
      UserImpact users = batch.users(comparison.variants().get(0));
      if (users.requests() > 0) {
        digest
            .section(2)
            .sentence(
                Digest.Priority.ANSWER,
                "Failed requests of users, over all seeds: %s.".formatted(Figures.failed(users))
                    + (users.p95Seconds() == null
                        ? ""
                        : " Worst p95 of a seed: %s.".formatted(Figures.p95(users))));
      }
    }
    digest.verdict(verdict(output.paint()));
    return digest;
  }

  private void print(@Nullable RankingText ranking) {
    if (output.isOneScreen()) {
      batch.print(digest(ranking), ComparePage.FILE);
      return;
    }
    PrintWriter out = output.screen().out();
    Paint paint = output.paint();
    if (ranking != null && batch.comparison().finished() > 0) {
      ranking.print(HELPS, paint, batch.seedWords(), out);
    }
    new ComparisonText(batch.comparison()).print(paint, batch.seedWords(), out);
    out.println("  verdict  " + verdict(paint));
    if (how.time == RunningOptions.Time.real) {
      Wrapping.of("  time     " + RealTimeWords.NOTE_OF_MANY, 11, 80).forEach(out::println);
    }
  }

  /** A line for each fault that reached nothing in some run, to follow the verdict. */
  private static String missedFaults(Comparison comparison) {
    List<RunResult.Findings> runs =
        comparison.variants().stream().flatMap(variant -> variant.findings().stream()).toList();
    List<String> missed = runs.stream().flatMap(run -> run.missedSteps().stream()).toList();
    return missed.stream()
        .distinct()
        .map(
            step ->
                "           %s in %d of %d runs"
                    .formatted(
                        MissedFault.clause(List.of(step)),
                        Collections.frequency(missed, step),
                        runs.size()))
        .flatMap(line -> Wrapping.of(line, 13, 80).stream())
        .map(line -> System.lineSeparator() + line)
        .collect(Collectors.joining());
  }

  private String verdict(Paint paint) {
    Comparison comparison = batch.comparison();
    return switch (batch.code()) {
      case AS_EXPECTED -> paint.of(Match.MET, "pass") + " (as expected)";
      case DEVIATED -> paint.of(Match.DEVIATED, "fail") + " (not as expected)";
      case INCONCLUSIVE -> paint.of(Match.INCONCLUSIVE, "inconclusive") + missedFaults(comparison);
      case TIME_LIMIT -> paint.of(Match.INCONCLUSIVE, "inconclusive") + " (time limit)";
      case INTERRUPTED ->
          paint.of(Match.INCONCLUSIVE, "inconclusive")
              + " (interrupted, %d of %d runs done)"
                  .formatted(comparison.finished(), comparison.planned());
      case USAGE, INTERNAL -> paint.of(Match.DEVIATED, "failed");
    };
  }
}
