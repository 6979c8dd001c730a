package dev.cascade.scenario;

import java.util.List;

/**
 * The user's changes to a scenario file, applied before it is interpreted: first the values files,
 * in order, then the settings. Mitigations are applied last, since they are fixes for the scenario
 * as configured.
 *
 * @param values files that are merged into the spec: mappings key by key, list items by name; other
 *     values, and mappings with a {@code distribution} key, are replaced
 * @param settings {@code path=value}, the value in YAML
 */
public record Overrides(List<ScenarioSource> values, List<String> settings) {
  /** No overrides. */
  public static final Overrides NONE = new Overrides(List.of(), List.of());

  public Overrides {
    values = List.copyOf(values);
    settings = List.copyOf(settings);
  }

  /** Overrides without values files. */
  public static Overrides set(String... settings) {
    return new Overrides(List.of(), List.of(settings));
  }
}
