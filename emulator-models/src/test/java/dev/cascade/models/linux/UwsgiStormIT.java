package dev.cascade.models.linux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/**
 * The incident healthcheck-storm with a real uWSGI as its small service. The scenario's own
 * expectations judge it, and the bounds are those for the model in HealthcheckStormScenarioTest.
 */
@EnabledIf("dev.cascade.models.linux.LinuxProgram#isAvailable")
@Tag("long")
class UwsgiStormIT {
  private static final Path INCIDENT = Path.of("../config/scenarios/healthcheck-storm.yaml");
  private static final Path VALUES =
      Path.of("src/test/resources/linux/healthcheck-storm-uwsgi.yaml");

  /** The odd rate makes these requests meet each moment of the checks' interval. */
  private static final Map<String, String> PROBES =
      new TreeMap<>(
          Map.of(
              "name", "cart-probes",
              "executor", "constant-arrival-rate",
              "arrivals", "constant",
              "target", "alb-cart",
              "path", "/ready",
              "rate", "1.99/s"));

  /** These need the model's own metrics. */
  private static final List<String> UNMEASURED =
      List.of("checks_reaching_pods_per_second", "checks_share_of_requests");

  private static Map<String, Double> measuredInAPass(String... mitigations) {
    // Debian's uWSGI would need a plug-in for Python, so the PATH is not searched.
    String uwsgi = System.getenv("CASCADE_UWSGI");
    assumeTrue(uwsgi != null, "CASCADE_UWSGI names no installation");
    ScenarioPatch patch = ScenarioPatch.EMPTY.add("load", PROBES);
    for (String name : UNMEASURED) {
      patch = patch.remove("measurements." + name);
    }
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    String software = "topology.cluster.deployments.cart.config.software=['%s']".formatted(uwsgi);
    Overrides values = new Overrides(List.of(ScenarioSource.file(VALUES)), List.of(software));
    ScenarioFile file = new ScenarioReader(models).read(ScenarioSource.file(INCIDENT), values);
    RunResult run = Emulation.of(file.patched(patch).scenario(mitigations)).withSeed(1).run();
    System.out.println(List.of(mitigations) + ": " + run.findings().measurements());

    assertThat(run.end().failure()).isNull();
    assertThat(run.verdict()).as("%s", run.findings().properties()).isEqualTo(Verdict.PASS);
    return run.findings().measurements();
  }

  @Test
  void checksOfThirtyNodesDelayUsersAndOverflowTheListenQueue() {
    Map<String, Double> measured = measuredInAPass();

    assertThat(measured.get("nodes")).isEqualTo(30);
    assertThat(measured.get("checks_per_second")).isCloseTo(48, withPercentage(2));
    assertThat(measured.get("wait_p95_seconds")).isBetween(0.05, 0.15);
    assertThat(measured.get("listen_overflows_per_1000_checks")).isGreaterThan(5);
  }

  @Test
  void fourIngressNodesCureIt() {
    Map<String, Double> measured = measuredInAPass("ingress-group");

    assertThat(measured.get("nodes")).isEqualTo(30);
    assertThat(measured.get("checks_per_second")).isCloseTo(6.4, withPercentage(2));
    assertThat(measured.get("wait_p95_seconds")).isLessThan(0.04);
    assertThat(measured.get("listen_overflows_per_1000_checks")).isZero();
  }
}
