package dev.cascade.run.remote;

import dev.cascade.engine.Engine;
import dev.cascade.mesh.InBytes;
import dev.cascade.mesh.Mesh;
import dev.cascade.mesh.OutBytes;
import dev.cascade.run.Blueprint;
import dev.cascade.run.Design;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.RunOptions;
import dev.cascade.run.ShardMetrics;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.util.List;

/**
 * The task of running a share of a scenario's hosts. Each JVM builds them from the scenario itself.
 *
 * @param scenario with its seed
 * @param shards threads that share this JVM's hosts
 * @param checked whether every message across hosts passes through its serialized form
 */
record HostShare(Scenario scenario, int shards, boolean checked) {
  /** Serializes the task for {@link #read} in another JVM. */
  void write(OutBytes out) {
    out.text(scenario.merged());
    out.number(scenario.timing().seed());
    out.text(Design.hashWithBinaries(scenario));
    out.number(shards);
    out.number(checked ? 1 : 0);
  }

  static HostShare read(InBytes in) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    ScenarioSource source = new ScenarioSource("the coordinator's scenario", in.text());
    Scenario scenario =
        new ScenarioReader(models).readToRun(source, Overrides.NONE).scenario().seed(in.number());
    String hash = in.text();
    String here = Design.hashWithBinaries(scenario);
    if (!here.equals(hash)) {
      throw new IllegalStateException(
          "The scenario (%s) differs in this worker: its hash is %s here and %s at the coordinator."
              .formatted(scenario.metadata().name(), here, hash));
    }
    return new HostShare(scenario, (int) in.number(), in.number() == 1);
  }

  /** Runs the hosts until the coordinator ends the run. */
  void serve(Mesh mesh) {
    RunOptions options = RunOptions.DEFAULT.shards(shards).checked(checked);
    Design design = Design.of(scenario, Blueprint.of(scenario), options);
    Engine.serve(
        mesh,
        design.settings(),
        design.entries(),
        new ShardMetrics(instruments -> instruments, scenario.timing().sampling())
            .timingGaugesOf(scenario));
  }
}
