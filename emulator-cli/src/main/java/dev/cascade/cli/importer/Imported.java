package dev.cascade.cli.importer;

import dev.cascade.cli.importer.draft.Draft;
import dev.cascade.scenario.ScenarioProblem;
import java.nio.file.Path;
import java.util.List;

/**
 * The result of an import.
 *
 * @param guesses the number of places where the scenario uses a guess of import's
 * @param requests those that ended in a run of the scenario
 * @param failed those of them that failed
 * @param isHealthy whether none failed, or only as the traces' error shares make them
 * @param accuracy empty without traces
 * @param valuesProblems why the user's values no longer fit the scenario; empty if they do
 */
public record Imported(
    Path scenario,
    Path values,
    List<String> services,
    List<Edge> calls,
    List<Draft.Note> notes,
    int guesses,
    long requests,
    long failed,
    boolean isHealthy,
    List<Accuracy> accuracy,
    List<ScenarioProblem> valuesProblems) {
  /** A service and one that it calls. */
  public record Edge(String from, String to) {}
}
