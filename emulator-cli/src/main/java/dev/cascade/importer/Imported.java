package dev.cascade.importer;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Origin;
import dev.cascade.scenario.ScenarioProblem;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The result of an import.
 *
 * @param facts the file of facts that was applied; null if there is none
 * @param warnings those of the notes that are about the user's facts and values
 * @param settings the limits of services and calls, with the user's values
 * @param guesses the number of places where the scenario uses a guess of import's
 * @param requests those that ended in a run of the scenario
 * @param failed those of them that failed
 * @param restarted the services whose containers were restarted in that run, with the reason
 * @param isFaultless whether nothing was restarted, and no request failed, or only as the traces'
 *     error shares make them
 * @param incomplete the reasons why that run says little about the real system, as clauses
 * @param accuracy empty without traces
 * @param predictions empty without a range of metrics
 * @param measuredBy the source of its times, if it has any: traces or metrics
 * @param valuesProblems why the user's values no longer fit the scenario; empty if they do
 */
public record Imported(
    Path scenario,
    Path values,
    @Nullable String facts,
    List<Draft.Note> warnings,
    List<String> services,
    List<Edge> calls,
    List<Setting> settings,
    List<Draft.Note> notes,
    int guesses,
    long requests,
    long failed,
    List<String> restarted,
    boolean isFaultless,
    List<String> incomplete,
    List<Accuracy> accuracy,
    List<Prediction> predictions,
    String measuredBy,
    List<ScenarioProblem> valuesProblems,
    Diagram diagram,
    Known known) {

  public boolean isHealthy() {
    return isFaultless && incomplete.isEmpty();
  }

  /** The file with all notes, beside the scenario. */
  public Path notesFile() {
    return scenario.resolveSibling("import-notes.txt");
  }

  /**
   * A service and one that it calls.
   *
   * @param assumed whether the evidence is weak
   */
  public record Edge(String from, String to, boolean assumed) {}

  /**
   * A limit of a service, or of its calls.
   *
   * @param target that of the calls; null for a limit of the service itself
   * @param value a count as a number, anything else as a scenario writes it
   */
  @JsonPropertyOrder({"service", "target", "name", "value", "origin", "place"})
  public record Setting(
      String service,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String target,
      String name,
      Object value,
      @JsonIgnore Origin source) {
    /** One of read, measured, default and guess. */
    @JsonProperty
    public String origin() {
      return source instanceof Origin.Guessed
          ? "guess"
          : source.kind().name().toLowerCase(Locale.ROOT);
    }

    /** The file and line that state it or reveal its stack, or the measured sample. */
    @JsonProperty
    public String place() {
      return source.place();
    }
  }
}
