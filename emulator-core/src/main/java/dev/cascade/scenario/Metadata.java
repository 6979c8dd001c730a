package dev.cascade.scenario;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A scenario's name and description; they do not affect runs. */
public record Metadata(
    @JsonPropertyDescription("Name of the scenario and of its run folder.") String name,
    @JsonPropertyDescription("Title of the scenario, in one line.") @Nullable String title,
    @JsonPropertyDescription("Labels by which scenarios can be searched.")
        Map<String, String> labels,
    @JsonPropertyDescription(
            "Description of the scenario: events, their causes, and the results to look at.")
        @Nullable String description,
    @JsonPropertyDescription(
            "Real Kubernetes workloads by the targets that stand for them, such as cluster/web. The command import writes them, and audit aims its Chaos Mesh experiments at them.")
        Map<String, RealWorkload> workloads,
    @JsonPropertyDescription(
            "Known errors of the model, each a sentence, by their targets. The command import writes them, and audit repeats them with the findings that they touch.")
        Map<String, String> doubts,
    @JsonPropertyDescription("The limits of an import, which audit respects.")
        @Nullable Provenance imported) {
  public Metadata {
    if (!name.matches("[a-zA-Z0-9]([a-zA-Z0-9._-]{0,98}[a-zA-Z0-9])?")) {
      throw new IllegalArgumentException(
          "The name ("
              + name
              + ") must be 1 to 100 of a-z, A-Z, 0-9 and, inside, '.', '_', '-': it"
              + " names a folder.");
    }
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    workloads = Collections.unmodifiableMap(new TreeMap<>(workloads));
    doubts = Collections.unmodifiableMap(new TreeMap<>(doubts));
  }

  /** Metadata with only a name. */
  static Metadata of(String name) {
    return new Metadata(name, null, new TreeMap<>(), null, new TreeMap<>(), new TreeMap<>(), null);
  }
}
