package dev.cascade.study.compare;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.run.batch.Evaluation;
import dev.cascade.run.batch.Finished;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.batch.Variant;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.RemedyResult;
import dev.cascade.scenario.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Variants that were run with the same seeds.
 *
 * @param variants those with at least one run, in the order in which they were given
 * @param planned the number of runs that a whole batch has
 */
public record Comparison(List<VariantResult> variants, int planned) {
  /** Evaluates a run by its harm. */
  static final Evaluation<RemedyResult> COST =
      Evaluation.of(
          RemedyResult.class, (variant, result) -> cost(variant.name(), AnswerSearch.of(result)));

  public Comparison {
    variants = List.copyOf(variants);
  }

  /** The emulation as it is, named {@code base}, and with each of these mitigations. */
  public static List<Variant> mitigations(Emulation base, List<String> names) {
    List<Variant> variants = new ArrayList<>(List.of(Variant.of(Scenario.BASE, base)));
    names.stream()
        .distinct()
        .forEach(name -> variants.add(Variant.of(name, base.withMitigation(name))));
    return variants;
  }

  /** Runs each variant with each seed. */
  public static Comparison of(Runner runner, List<Variant> variants, List<Long> seeds) {
    return of(runner, variants, seeds, COST, Finished::value);
  }

  /**
   * Runs each variant with each seed, for a caller that keeps more of each run.
   *
   * @param cost receives each run in order, and returns its harm
   */
  public static <T> Comparison of(
      Runner runner,
      List<Variant> variants,
      List<Long> seeds,
      Evaluation<T> evaluation,
      Function<Finished<T>, RemedyResult> cost) {
    Map<Integer, Scenario> scenarios = new TreeMap<>();
    List<List<VariantResult.Run>> runs =
        runner.run(
            variants,
            seeds,
            evaluation,
            run -> {
              RunResult result = run.result();
              scenarios.putIfAbsent(run.index(), result.scenario());
              return new VariantResult.Run(
                  run.seed(), result.end().ending(), result.findings(), cost.apply(run));
            });
    List<VariantResult> results = new ArrayList<>();
    scenarios.forEach(
        (index, scenario) ->
            results.add(new VariantResult(variants.get(index).name(), scenario, runs.get(index))));
    return new Comparison(results, variants.size() * seeds.size());
  }

  /** A run's harm under the name of its variant. */
  public static RemedyResult cost(String variant, Answer answer) {
    return new RemedyResult(variant, answer.toll(), answer.lasted());
  }

  /** The variant of this name, if it has a run. */
  public Optional<VariantResult> variant(String name) {
    return variants.stream().filter(variant -> variant.name().equals(name)).findFirst();
  }

  /** The number of runs that have ended. */
  public int finished() {
    return variants.stream().mapToInt(variant -> variant.runs().size()).sum();
  }

  /** The seeds that have a run, in their order. */
  public List<Long> seeds() {
    return variants.stream()
        .flatMap(variant -> variant.runs().stream())
        .map(VariantResult.Run::seed)
        .distinct()
        .toList();
  }

  /** The worst verdict of a variant; inconclusive if runs are missing. */
  public Verdict verdict() {
    return finished() < planned
        ? Verdict.INCONCLUSIVE
        : VariantResult.worst(variants.stream().map(VariantResult::verdict));
  }

  /** The variants that have a whole run, the least harmful first. */
  public Ranking ranking() {
    Map<String, Map<Long, RemedyResult>> costs = new LinkedHashMap<>();
    for (VariantResult variant : variants) {
      for (VariantResult.Run run : variant.runs()) {
        if (run.ending().isWhole()) {
          costs
              .computeIfAbsent(variant.name(), any -> new LinkedHashMap<>())
              .put(run.seed(), run.cost());
        }
      }
    }
    return Ranking.bySeed(costs);
  }
}
