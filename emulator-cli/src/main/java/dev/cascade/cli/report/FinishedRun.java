package dev.cascade.cli.report;

import dev.cascade.metrics.MetricIndex;
import dev.cascade.metrics.SeriesFile;
import dev.cascade.property.Conclusion.Match;
import dev.cascade.property.Result;
import dev.cascade.property.Vocabulary;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.Shell;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.result.Answer;
import dev.cascade.run.result.Episode;
import dev.cascade.run.result.PropertyReport;
import dev.cascade.run.result.Results;
import dev.cascade.run.result.RunInfo;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The data of a run folder that the report page needs.
 *
 * @param about {@code run.json}
 * @param results {@code results.json}
 * @param scenario {@code scenario.yaml}; null if today's models cannot read it
 * @param units writes the values of its expressions
 * @param series all numbers
 * @param metrics the declarations of the series
 * @param history the journal
 * @param argument how commands name the run
 */
record FinishedRun(
    RunInfo about,
    Results results,
    @Nullable Scenario scenario,
    ScenarioUnits units,
    SeriesFile.Content series,
    MetricIndex metrics,
    History history,
    String argument) {

  static FinishedRun of(RunFolder folder, SeriesFile.Content series) {
    Results results = folder.results();
    Scenario scenario = scenario(folder);
    return new FinishedRun(
        folder.about(),
        results,
        scenario,
        scenario == null
            ? ScenarioUnits.of(new Vocabulary(series.infos(), List.of()))
            : ScenarioUnits.of(scenario),
        series,
        new MetricIndex(series.infos()),
        new History(folder.journal(), results.virtualTime()),
        Shell.quoted(folder.argument()));
  }

  /** Reads a run's scenario; null if today's models cannot. */
  private static @Nullable Scenario scenario(RunFolder folder) {
    try {
      ModelCatalog models =
          ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
      return new ScenarioReader(models)
          .readToRun(ScenarioSource.file(folder.scenarioFile()), Overrides.NONE)
          .scenario();
    } catch (ScenarioException unreadable) {
      return null;
    }
  }

  /** When it ended, in seconds. */
  double end() {
    return Amounts.seconds(results.virtualTime());
  }

  /** Returns the warm-up duration in seconds. */
  double warmup() {
    return about.warmupNanos() / 1e9;
  }

  List<PropertyReport> properties() {
    return results.properties();
  }

  /** The answer's episodes, the worst first; none in folders of earlier versions. */
  List<Episode> episodes() {
    return results.answer() == null ? List.of() : results.answer().episodes();
  }

  /** Whether properties were violated, and were expected to be. */
  boolean isReproduced() {
    return properties().stream()
        .anyMatch(one -> one.result() == Result.VIOLATED && one.conclusion() == Match.MET);
  }

  /** The names of the mitigations that it had. */
  String mitigations() {
    return about.mitigations().isEmpty() ? "none" : String.join(", ", about.mitigations());
  }

  /** Whether a method step may have triggered the incident. */
  boolean isTrigger(History.Step step) {
    Answer.Trigger trigger = results.answer() == null ? null : results.answer().trigger();
    return trigger != null ? trigger.step().equals(step.name()) : step.from() <= firstViolation();
  }

  /** The first violation of any property, in seconds; NaN if there was none. */
  double firstViolation() {
    return properties().stream()
        .map(PropertyReport::firstViolation)
        .filter(Objects::nonNull)
        .mapToDouble(Amounts::seconds)
        .min()
        .orElse(Double.NaN);
  }
}
