package dev.cascade.study.story;

import dev.cascade.run.batch.ResultLog;
import dev.cascade.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * All in which two JVMs must agree before they share a story's points. Equal bytes alone are too
 * little: an older jar may differ only in how it handles a fault.
 *
 * @param system the hash of the scenario
 * @param code the fingerprint of each entry's files
 * @param runs those without a fault
 * @param points their names
 */
record FirstRuns(
    String system, Map<String, String> code, List<StoryDigest> runs, List<String> points) {
  /** Takes the result of {@link StorySearch#list}. */
  static FirstRuns of(StorySearch search, StoryRun first) {
    Scenario scenario = first.result().scenario();
    Map<String, String> code = new TreeMap<>();
    scenario.topology().forEach(entry -> code.put(entry.name(), ResultLog.codeOf(entry)));
    return new FirstRuns(
        scenario.hash(),
        code,
        search.listings().values().stream().map(StoryDigest::of).toList(),
        search.points().stream().map(Point::name).toList());
  }

  /** Says how those of a worker differ; empty if they do not. */
  Optional<String> differenceOf(FirstRuns other) {
    if (equals(other)) {
      return Optional.empty();
    }
    Optional<String> entry =
        code.keySet().stream()
            .filter(
                name ->
                    other.code.containsKey(name) && !other.code.get(name).equals(code.get(name)))
            .findFirst();
    if (entry.isPresent()) {
      return entry.map("Its files for (%s) differ. Maybe copy this build there?"::formatted);
    }
    return Optional.of(
        other.runs.isEmpty() || system.equals(other.system)
            ? "Its run without a fault has other bytes. Maybe a program reads something from outside the emulation?"
            : "It builds another system. Maybe the test reads a file or a variable that differs there?");
  }
}
