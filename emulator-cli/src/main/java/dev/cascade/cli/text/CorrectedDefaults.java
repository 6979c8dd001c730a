package dev.cascade.cli.text;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.cli.text.CorrectionTable.Release;
import dev.cascade.cli.text.CorrectionTable.Row;
import dev.cascade.run.Checks;
import dev.cascade.run.Ending;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.run.Version;
import dev.cascade.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the rows of the {@link CorrectionTable} that touch a run. A file of an earlier release may
 * deviate for them alone.
 */
public final class CorrectedDefaults {
  /**
   * A corrected default or rule.
   *
   * @param changedAfter the last release with the old behavior
   * @param name a few words for a list
   * @param change today's behavior, as a sentence
   * @param restoredBy values for {@code --set} that restore the old one; empty if there are none
   */
  public record Correction(
      Release changedAfter, String name, String change, List<String> restoredBy) {}

  private CorrectedDefaults() {}

  /** The corrections that may explain why a run did not pass, oldest first. */
  public static List<Correction> of(RunResult result) {
    boolean isSince05 =
        result.scenario().metadata().imported() != null
            || result.scenario().faults() != null
            || result.scenario().topology().stream()
                .anyMatch(entry -> entry.model().name().equals("pekko"));
    var since05 = List.of(CorrectionTable.FIFTH, CorrectionTable.SIXTH);
    return candidates(result).stream()
        .filter(one -> !isSince05 || since05.contains(one.changedAfter()))
        .toList();
  }

  private static List<Correction> candidates(RunResult result) {
    if (Version.of().equals(result.scenario().metadata().labels().get(Version.LABEL))) {
      return List.of(); // this build wrote the file
    }
    if (result.scenario().faults() != null
        && !result.findings().checks().with(Checks.Outcome.VIOLATED).isEmpty()) {
      return List.of(); // a search's violation gives its own evidence
    }
    if (result.verdict() == Verdict.FAIL || result.end().ending() == Ending.STEADY_STATE) {
      return of(
          result.scenario(),
          result.recording().messages().dropped().keySet().stream()
              .map(drop -> drop.reason())
              .toList());
    }
    List<String> missedSteps = result.findings().missedSteps();
    return missedSteps.isEmpty()
        ? List.of()
        : find(
            List.of(CorrectionTable.MISSED_FAULTS),
            new RunFacts(result.scenario(), List.of(), missedSteps));
  }

  /**
   * The corrections that touch a scenario, oldest first.
   *
   * @param dropReasons why its run dropped messages; some corrections matter only then
   */
  public static List<Correction> of(Scenario scenario, List<String> dropReasons) {
    return find(CorrectionTable.ROWS, new RunFacts(scenario, dropReasons, List.of()));
  }

  /** Adds {@code correctedDefaults} to a run's JSON, if there are any. */
  public static ObjectNode addTo(ObjectNode json, RunResult result) {
    List<Correction> all = of(result);
    if (!all.isEmpty()) {
      ArrayNode list = json.putArray("correctedDefaults");
      for (Correction one : all) {
        ObjectNode item = list.addObject().put("change", one.change());
        one.restoredBy().forEach(item.putArray("restoredBy")::add);
        String version = one.changedAfter().version();
        item.put("changedAfter", one.changedAfter().id()).put("changedAfterVersion", version);
        item.put("appliesTo", "only files written for release " + version + " or earlier");
      }
    }
    return json;
  }

  private static List<Correction> find(List<Row> rows, RunFacts run) {
    List<Correction> found = new ArrayList<>();
    for (Row row : rows) {
      row.rule()
          .restoringSettings(run)
          .map(settings -> new Correction(row.changedAfter(), row.name(), row.change(), settings))
          .ifPresent(found::add);
    }
    return found;
  }
}
