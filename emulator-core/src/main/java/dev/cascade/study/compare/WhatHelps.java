package dev.cascade.study.compare;

import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.batch.Variant;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.RemedyResult;
import dev.cascade.scenario.Mitigation;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a run with each mitigation that it lacks, and ranks the results. Only runs of one length
 * are compared: a mitigation that combines others and changes the length is compared with a run of
 * those others.
 */
public final class WhatHelps {
  private final Emulation original;
  private final Answer answer;

  /** Mitigations to try, by those that they have in common; an empty key stands for the run. */
  private final Map<List<String>, List<String>> groups = new LinkedHashMap<>();

  private final Map<List<String>, Emulation> emulations = new LinkedHashMap<>();

  /**
   * Runs that differ in one mitigation.
   *
   * @param combined mitigations that all of them have, besides those of the original run
   * @param remedies the harm with each mitigation
   * @param ranking these, and the run without one as {@code base}
   */
  public record Trial(List<String> combined, List<RemedyResult> remedies, Ranking ranking) {}

  /**
   * Plans the runs.
   *
   * @param original an emulation like the one that was run, with the options for the others
   * @param answer the answer of that run
   */
  public WhatHelps(Emulation original, Answer answer) {
    this.original = original;
    this.answer = answer;
    List<String> alike = new ArrayList<>();
    for (Mitigation mitigation : original.scenario().mitigations()) {
      String name = mitigation.name();
      Emulation with = answer.untried().contains(name) ? with(List.of(name)) : null;
      if (with != null && duration(with).equals(duration(original))) {
        alike.add(name);
      } else if (with != null && !mitigation.combine().isEmpty()) {
        groups.computeIfAbsent(mitigation.combine(), any -> new ArrayList<>()).add(name);
      }
    }
    if (!alike.isEmpty()) {
      groups.clear();
      groups.put(List.of(), alike);
    }
    groups.keySet().removeIf(combined -> with(combined) == null);
    groups.forEach(
        (combined, names) -> {
          plan(combined);
          names.forEach(name -> plan(List.of(name)));
        });
  }

  private void plan(List<String> more) {
    if (!more.isEmpty()) {
      emulations.put(more, Objects.requireNonNull(with(more)));
    }
  }

  /** The emulation with more mitigations; null if they do not go together. */
  private @Nullable Emulation with(List<String> more) {
    try {
      return original.withMitigation(more.toArray(String[]::new));
    } catch (ScenarioException cannotBeCombined) {
      return null;
    }
  }

  private static Duration duration(Emulation emulation) {
    return emulation.scenario().timing().duration();
  }

  /** The emulated time of each planned run; empty if no mitigation can be compared. */
  public List<Duration> planned() {
    return emulations.values().stream().map(WhatHelps::duration).toList();
  }

  /** Does the runs; trials whose runs were all cut short are left out. */
  public List<Trial> run(Runner runner) {
    List<Variant> variants = new ArrayList<>();
    emulations.forEach((more, emulation) -> variants.add(Variant.of(name(more), emulation)));
    Comparison all = Comparison.of(runner, variants, List.of(original.scenario().timing().seed()));
    List<Trial> trials = new ArrayList<>();
    groups.forEach(
        (combined, names) -> {
          Map<String, List<RemedyResult>> costs = new LinkedHashMap<>();
          costs.put(
              Scenario.BASE,
              combined.isEmpty()
                  ? List.of(Comparison.cost(Scenario.BASE, answer))
                  : costs(all, name(combined)));
          List<RemedyResult> remedies =
              names.stream().flatMap(name -> costs(all, name).stream()).toList();
          if (costs.values().stream().noneMatch(List::isEmpty) && !remedies.isEmpty()) {
            remedies.forEach(remedy -> costs.put(remedy.mitigation(), List.of(remedy)));
            trials.add(new Trial(combined, remedies, Ranking.of(costs)));
          }
        });
    return trials;
  }

  private static String name(List<String> mitigations) {
    return String.join("+", mitigations);
  }

  private static List<RemedyResult> costs(Comparison all, String variant) {
    return all.variant(variant).map(VariantResult::costs).orElse(List.of());
  }
}
