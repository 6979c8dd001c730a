package dev.cascade.cli;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.random.DurationText;
import dev.cascade.run.result.Answer;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.remote.RunPool;
import dev.cascade.scenario.Mitigation;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioFile;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a run with each untried mitigation, in parallel, and ranks the results. A mitigation that
 * combines others and changes the run's length is compared with a run of those others.
 */
final class WhatHelps {
  private static final String OPENING = "What would have helped";

  /** Minimum wait for which a time estimate is printed. */
  private static final Duration LONG = Duration.ofSeconds(20);

  private final ScenarioFile file;
  private final RunningOptions how;
  private final OutputOptions output;

  WhatHelps(ScenarioFile file, RunningOptions how, OutputOptions output) {
    this.file = file;
    this.how = how;
    this.output = output;
  }

  /**
   * Runs that differ in one mitigation.
   *
   * @param combined mitigations shared by all these runs, in addition to the original run's
   * @param without the control run; null to use the original run
   * @param with runs that each add one mitigation
   */
  private record Trial(List<String> combined, @Nullable Emulation without, List<Emulation> with) {}

  /**
   * Extends a run's answer with the mitigations that would have helped.
   *
   * @param wallTime how long the run took
   */
  Answer addTo(Answer answer, Scenario scenario, Duration wallTime) {
    if (answer.harm() == null && answer.violated() == null) {
      return answer;
    }
    if (answer.untried().isEmpty()) {
      return answer.and("The scenario has no mitigation to try.", List.of());
    }
    List<Trial> trials = trials(answer.untried(), scenario);
    if (trials.isEmpty()) {
      return answer.and(
          OPENING + ": unknown, as each mitigation changes the length of the run.", List.of());
    }
    Map<List<String>, Answer.Remedy> tried = run(trials, scenario, wallTime);
    List<String> sentences = new ArrayList<>();
    List<Answer.Remedy> remedies = new ArrayList<>();
    for (Trial trial : trials) {
      Answer.Remedy without =
          trial.without() == null
              ? new Answer.Remedy(VariantRuns.BASE, answer.toll(), answer.lasted())
              : tried.get(activeIn(trial.without()));
      List<Answer.Remedy> with =
          trial.with().stream()
              .map(one -> tried.get(activeIn(one)))
              .filter(Objects::nonNull)
              .toList();
      if (without != null && !with.isEmpty()) {
        remedies.addAll(with);
        sentences.add(sentence(trial.combined(), without, with));
      }
    }
    return remedies.isEmpty()
        ? answer.and(OPENING + ": unknown, as no run with a mitigation came to its end.", remedies)
        : answer.and(String.join(" ", sentences), remedies);
  }

  /**
   * Plans runs that differ in one mitigation from the original run or, failing that, from a
   * separate control run.
   */
  private List<Trial> trials(List<String> untried, Scenario scenario) {
    List<Emulation> alike = new ArrayList<>();
    Map<List<String>, List<Emulation>> others = new LinkedHashMap<>();
    for (String name : untried) {
      Emulation emulation = emulation(scenario, List.of(name));
      List<String> combined = mitigation(name).combine();
      if (emulation == null) {
        continue; // it cannot be combined with those of the run
      }
      if (durationOf(emulation).equals(scenario.timing().duration())) {
        alike.add(emulation);
      } else if (!combined.isEmpty()) {
        others.computeIfAbsent(combined, any -> new ArrayList<>()).add(emulation);
      }
    }
    if (!alike.isEmpty()) {
      return List.of(new Trial(List.of(), null, alike));
    }
    return others.entrySet().stream()
        .map(each -> new Trial(each.getKey(), emulation(scenario, each.getKey()), each.getValue()))
        .filter(trial -> trial.without() != null)
        .toList();
  }

  private @Nullable Emulation emulation(Scenario scenario, List<String> more) {
    List<String> active = new ArrayList<>(scenario.active());
    active.addAll(more);
    try {
      return Emulation.of(file, active, scenario.timing().seed(), how.schedule)
          .options(how.options());
    } catch (ScenarioException cannotBeCombined) {
      return null;
    }
  }

  private static Duration durationOf(Emulation emulation) {
    return emulation.scenario().timing().duration();
  }

  private static List<String> activeIn(Emulation emulation) {
    return emulation.scenario().active();
  }

  /** Results by the mitigations of each run, without those of runs that were cut short. */
  private Map<List<String>, Answer.Remedy> run(
      List<Trial> trials, Scenario scenario, Duration wallTime) {
    Map<List<String>, Emulation> emulations = new LinkedHashMap<>();
    for (Trial trial : trials) {
      Optional.ofNullable(trial.without()).ifPresent(one -> emulations.put(activeIn(one), one));
      trial.with().forEach(one -> emulations.put(activeIn(one), one));
    }
    if (emulations.isEmpty()) {
      return Map.of();
    }
    RunPool pool = how.pool(output);
    double runs =
        emulations.values().stream().mapToLong(one -> durationOf(one).toSeconds()).sum()
            / (double) Math.max(1, scenario.timing().duration().toSeconds());
    tellHowLong(emulations.size(), runs / Math.min(emulations.size(), pool.size()), wallTime);
    Map<List<String>, Answer.Remedy> results = new ConcurrentHashMap<>();
    new RunBatch(List.copyOf(emulations.values()), pool)
        .run(
            (emulation, turn) -> {
              tried(turn.run(emulation))
                  .ifPresent(remedy -> results.put(activeIn(emulation), remedy));
              return true;
            });
    return results;
  }

  private void tellHowLong(int runs, double timesAsLong, Duration wallTime) {
    if (output.quiet) {
      return;
    }
    long seconds = Math.round(wallTime.toSeconds() * timesAsLong);
    String estimate =
        seconds < LONG.toSeconds()
            ? "."
            : ", which takes some %s. Ctrl-C ends it earlier."
                .formatted(DurationText.format(Duration.ofSeconds(seconds / 10 * 10)));
    PrintWriter err = output.screen().err();
    err.println("Trying " + Figures.count(runs, "mitigation") + estimate);
    err.flush();
  }

  private String sentence(
      List<String> combined, Answer.Remedy without, Collection<Answer.Remedy> with) {
    Map<String, List<Answer.Remedy>> variants = new LinkedHashMap<>();
    variants.put(VariantRuns.BASE, List.of(without));
    with.forEach(remedy -> variants.put(remedy.mitigation(), List.of(remedy)));
    Ranking ranking = new Ranking(variants);
    String where = combined.isEmpty() ? "" : " with " + String.join(", ", combined);
    return ranking.sentence(OPENING + where) + ranking.best().map(this::meaning).orElse("");
  }

  private Mitigation mitigation(String name) {
    return file.mitigations().stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  /** Description of a mitigation by its author; empty if there is none. */
  private String meaning(String mitigation) {
    String words = mitigation(mitigation).description();
    return words == null
        ? ""
        : " %s: %s."
            .formatted(mitigation, words.strip().replaceAll("\\s+", " ").replaceAll("\\.$", ""));
  }

  /** Result of a run with a mitigation; none if it was cut short. */
  private static Optional<Answer.Remedy> tried(RunResult result) {
    if (!result.end().ending().isWhole()) {
      return Optional.empty();
    }
    List<String> active = result.scenario().active();
    Answer answer = AnswerSearch.of(result);
    return Optional.of(
        new Answer.Remedy(active.get(active.size() - 1), answer.toll(), answer.lasted()));
  }
}
