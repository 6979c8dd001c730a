package dev.cascade.scenario;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The parts of a scenario that import knew, made up or missed. */
public record Provenance(
    @JsonPropertyDescription("Parts and loads that import made up, each with its real service.")
        Map<String, String> standIns,
    @JsonPropertyDescription(
            "Services of which no trace or fact tells which work makes which call.")
        List<String> assumedCalls,
    @JsonPropertyDescription("Reasons why runs say little about the real system, as clauses.")
        List<String> incomplete) {
  public Provenance {
    standIns = Collections.unmodifiableMap(new TreeMap<>(standIns));
    assumedCalls = List.copyOf(assumedCalls);
    incomplete = List.copyOf(incomplete);
  }
}
