package dev.cascade.property;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Probes of a healthy system, tested before the method and again at the end. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SteadyState(
    @JsonPropertyDescription("Description of the normal state, in one sentence.")
        @Nullable String title,
    @JsonProperty(required = true) @JsonPropertyDescription("Probes that must all be true.")
        List<Probe> probes) {

  /** A named condition that must be true. */
  public record Probe(
      @JsonProperty(required = true)
          @JsonPropertyDescription("Name of the probe, unique in the steady state.")
          String name,
      @JsonProperty(required = true) @JsonPropertyDescription("Expression that must be true.")
          String expr) {
    /** Checks that the name and the expression are present. */
    public Probe {
      if (name == null || name.isBlank() || expr == null || expr.isBlank()) {
        throw new IllegalArgumentException(
            "A probe needs a name (%s) and an expr (%s).".formatted(name, expr));
      }
    }
  }

  /** Checks that names are unique. */
  public SteadyState {
    probes = probes == null ? List.of() : List.copyOf(probes);
    Set<String> names = new TreeSet<>();
    for (Probe probe : probes) {
      if (!names.add(probe.name())) {
        throw new IllegalArgumentException(
            "The steady state has two probes of the name (%s).".formatted(probe.name()));
      }
    }
  }
}
