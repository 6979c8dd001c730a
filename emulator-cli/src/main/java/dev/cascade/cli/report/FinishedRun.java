package dev.cascade.cli.report;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.metrics.SeriesFile;
import dev.cascade.run.Ending;
import dev.cascade.run.Shell;
import dev.cascade.run.Verdict;
import dev.cascade.run.folder.RunFolder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The data of a run folder that the report page needs.
 *
 * @param about {@code run.json}
 * @param results {@code results.json}
 * @param series all numbers
 * @param history the journal
 * @param argument how commands name the run
 */
record FinishedRun(
    JsonNode about, JsonNode results, SeriesFile.Content series, History history, String argument) {
  static FinishedRun of(RunFolder folder, SeriesFile.Content series) {
    JsonNode results = folder.results();
    return new FinishedRun(
        folder.about(),
        results,
        series,
        new History(folder.journal(), results.path("virtualSeconds").asDouble()),
        Shell.quoted(folder.argument()));
  }

  String title() {
    return results.path("title").asText(about.path("scenario").asText());
  }

  /** When it ended, in seconds. */
  double end() {
    return results.path("virtualSeconds").asDouble();
  }

  /** Returns the warm-up duration in seconds. */
  double warmup() {
    return about.path("warmupNanos").asLong() / 1e9;
  }

  JsonNode properties() {
    return results.path("properties");
  }

  Verdict verdict() {
    return Verdict.valueOf(about.path("verdict").asText().toUpperCase(Locale.ROOT));
  }

  Ending ending() {
    return Ending.valueOf(about.path("ending").asText().toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  /** Whether properties were violated, and were expected to be. */
  boolean isReproduced() {
    for (JsonNode property : properties()) {
      if (property.path("result").asText().equals("violated")
          && property.path("conclusion").asText().equals("met")) {
        return true;
      }
    }
    return false;
  }

  boolean isRealTime() {
    return RealTimeWords.isRealTime(about);
  }

  /** The names of the mitigations that it had. */
  String mitigations() {
    List<String> names = new ArrayList<>();
    about.path("mitigations").forEach(name -> names.add(name.asText()));
    return names.isEmpty() ? "none" : String.join(", ", names);
  }

  /** Whether a method step may have triggered the incident. */
  boolean isTrigger(History.Step step) {
    JsonNode trigger = results.path("answer").path("trigger").path("step");
    return trigger.isTextual()
        ? trigger.asText().equals(step.name())
        : step.from() <= firstViolation();
  }

  /** The first violation of any property, in seconds; NaN if there was none. */
  double firstViolation() {
    double first = Double.NaN;
    for (JsonNode property : properties()) {
      JsonNode at = property.path("firstViolation");
      if (at.isNumber() && !(first <= at.asDouble())) {
        first = at.asDouble();
      }
    }
    return first;
  }
}
