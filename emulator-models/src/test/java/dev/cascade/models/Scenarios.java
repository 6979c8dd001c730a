package dev.cascade.models;

import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.util.List;

/** Starts scenarios that tests write as YAML. */
public final class Scenarios {
  private static final String HEAD =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: test, title: A test}
      spec:
      """;

  private Scenarios() {}

  /** Starts the scenario with this spec, changed as by {@code --set}. */
  public static Emulation start(String spec, String... settings) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    ScenarioSource source = new ScenarioSource("test.yaml", HEAD + spec.indent(2));
    return Emulation.of(new ScenarioReader(models).read(source, Overrides.set(settings)).scenario())
        .start();
  }
}
