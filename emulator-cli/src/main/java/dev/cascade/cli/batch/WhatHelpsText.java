package dev.cascade.cli.batch;

import dev.cascade.cli.option.MitigationsOption;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.option.ResumeOption;
import dev.cascade.cli.option.RunningOptions;
import dev.cascade.cli.text.Figures;
import dev.cascade.cli.text.RankingText;
import dev.cascade.random.DurationText;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.run.remote.RunPool;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.Line;
import dev.cascade.scenario.Mitigation;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.study.compare.WhatHelps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Adds to a run's answer which mitigations would have helped. */
public final class WhatHelpsText {
  private static final String OPENING = "What would have helped";

  /** Minimum wait for which a time estimate is printed. */
  private static final Duration LONG = Duration.ofSeconds(20);

  private final RunningOptions how;
  private final ResumeOption resume;
  private final OutputOptions output;
  private @Nullable CommandRunner runner;

  public WhatHelpsText(RunningOptions how, ResumeOption resume, OutputOptions output) {
    this.how = how;
    this.resume = resume;
    this.output = output;
  }

  /**
   * Tries the mitigations that a run lacks.
   *
   * @param command the command that repeats the run
   */
  public Answer addTo(Answer answer, ScenarioFile file, RunResult result, String command) {
    if (answer.harm() == null && answer.violated() == null && answer.toll().failed() == 0) {
      return answer;
    }
    if (answer.untried().isEmpty()) {
      return untried(answer, "The scenario has no mitigation to try.");
    }
    Scenario scenario = result.scenario();
    Emulation original = how.emulation(file, scenario.active()).withSeed(scenario.timing().seed());
    WhatHelps question = new WhatHelps(original, answer);
    if (question.planned().isEmpty()) {
      return untried(
          answer, OPENING + ": unknown, as each mitigation changes the length of the run.");
    }
    List<WhatHelps.Trial> trials;
    int whole;
    RunPool pool = how.pool(output);
    try (CommandRunner runs = new CommandRunner(pool, output)) {
      runner = runs;
      runs.saveIfPossibleIn(how.runs.folder(scenario), command + " --what-helps", resume);
      printEstimate(question.planned(), pool.size(), result);
      runs.reportFailures(
          run -> command + MitigationsOption.typed(added(run.result().scenario(), scenario)));
      trials = runs.run(question::run);
      whole = runs.whole();
    }
    if (trials.isEmpty()) {
      return untried(answer, OPENING + ": unknown, as no run with a mitigation came to its end.");
    }
    int planned = question.planned().size();
    String missing =
        whole == planned
            ? ""
            : " Only %d of %d runs came to their end; the others are not ranked."
                .formatted(whole, planned);
    List<Line> fixes = new ArrayList<>();
    trials.forEach(trial -> fixes.addAll(lines(trial, file)));
    if (!missing.isEmpty()) {
      fixes.add(Line.of(Line.Label.NOTE, Line.Rank.CAVEAT, missing.strip()));
    }
    return answer
        .withFixes(fixes)
        .and(
            trials.stream().map(trial -> sentence(trial, file)).collect(Collectors.joining(" "))
                + missing,
            trials.stream().flatMap(trial -> trial.remedies().stream()).toList());
  }

  private static Answer untried(Answer answer, String reason) {
    return answer
        .and(reason, List.of())
        .withFixes(List.of(Line.of(Line.Label.NOTE, Line.Rank.ESSENTIAL, reason)));
  }

  private static List<Line> lines(WhatHelps.Trial trial, ScenarioFile file) {
    String where =
        trial.combined().isEmpty() ? "" : "with " + String.join(", ", trial.combined()) + ", ";
    List<Line> lines = new ArrayList<>(new RankingText(trial.ranking()).fixes(where));
    trial.ranking().helpful().stream()
        .limit(1)
        .map(best -> meaning(best.variant(), file).strip())
        .filter(words -> !words.isEmpty())
        .forEach(words -> lines.add(Line.of(Line.Label.NOTE, Line.Rank.MINOR, words)));
    return lines;
  }

  /** Prints and saves the run, and only then removes the trials that were saved for it. */
  public void conclude(Runnable printAndSave) {
    if (runner == null) {
      printAndSave.run();
    } else {
      runner.conclude(printAndSave);
    }
  }

  private static List<String> added(Scenario with, Scenario without) {
    return with.active().subList(without.active().size(), with.active().size());
  }

  private void printEstimate(List<Duration> planned, int threads, RunResult result) {
    if (output.quiet) {
      return;
    }
    double runs =
        planned.stream().mapToLong(Duration::toSeconds).sum()
            / (double) Math.max(1, result.scenario().timing().duration().toSeconds());
    long seconds =
        Math.round(result.end().wallTime().toSeconds() * runs / Math.min(planned.size(), threads));
    String estimate =
        seconds < LONG.toSeconds()
            ? "."
            : ", which takes some %s. Ctrl-C ends it earlier."
                .formatted(DurationText.format(Duration.ofSeconds(seconds / 10 * 10)));
    output.progress("Trying " + Figures.count(planned.size(), "mitigation") + estimate);
  }

  private static String sentence(WhatHelps.Trial trial, ScenarioFile file) {
    String where = trial.combined().isEmpty() ? "" : " with " + String.join(", ", trial.combined());
    String meaning =
        trial.ranking().helpful().stream()
            .findFirst()
            .map(best -> meaning(best.variant(), file))
            .orElse("");
    return new RankingText(trial.ranking()).sentence(OPENING + where) + meaning;
  }

  /** Description of a mitigation by its author; empty if there is none. */
  private static String meaning(String mitigation, ScenarioFile file) {
    return file.mitigations().stream()
        .filter(one -> one.name().equals(mitigation))
        .findFirst()
        .map(Mitigation::description)
        .map(words -> words.strip().replaceAll("\\s+", " ").replaceAll("\\.$", ""))
        .map(words -> " %s: %s.".formatted(mitigation, words))
        .orElse("");
  }
}
