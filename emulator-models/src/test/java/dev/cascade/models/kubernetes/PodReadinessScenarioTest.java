package dev.cascade.models.kubernetes;

import static dev.cascade.models.kubernetes.Clusters.value;
import static dev.cascade.models.kubernetes.Pods.NEW_POD;
import static dev.cascade.models.kubernetes.Pods.SERVER;
import static dev.cascade.models.kubernetes.Pods.seconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without a probe, a pod is ready as soon as its containers run (issue 47). */
class PodReadinessScenarioTest {
  /**
   * A second container starts at 15 to 17 s, and listens 20 s later. If it is ready meanwhile, it
   * refuses half of 200 requests: 100, with a deviation of 7.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "sidecars: [] | 15 | 17.1 | 72 | 128",
        "sidecars: [{name: agent, waits: true}] | 15 | 17.1 | 72 | 128",
        "readyAfter: 10s | 25 | 27.1 | 30 | 70", // half of 100, with a deviation of 5
        "readyAfter: 25s | 40 | 42.1 | 0 | 0",
        "readiness: {type: tcp, period: 1s} | 35 | 38.1 | 0 | 0",
        "startupProbe: {type: tcp, period: 1s, failureThreshold: 60} | 35 | 38.1 | 0 | 0"
      })
  void onlyAProbeOrADelayKeepsRequestsFromAStartingProgram(
      String settings, double earliest, double latest, double fewest, double most) {
    Pods pods =
        Pods.web("nodePorts: [30080], startup: {cpu: 20s}, %s, %s".formatted(settings, SERVER))
            .cluster(1, "warmStart: true")
            .load("executor: constant-arrival-rate, rate: 10/s, arrivals: constant")
            .step("{name: more, at: 10s, action: scale, target: cluster/web, replicas: 2}");

    try (Emulation run = pods.start("45s")) {
      RunResult result = run.runToEnd();

      assertThat(seconds(result, "pod-ready", "web-2").get(0)).isBetween(earliest, latest);
      assertThat(value(run, "sum(total('http_client_requests_failed'))")).isBetween(fewest, most);
    }
  }

  /** The start takes ten times the request. It has two readings by 45 s, and nothing else works. */
  @ParameterizedTest(name = "{0}: {1} pods")
  @CsvSource({"sidecars: [], 4", "readiness: {type: tcp}, 1"})
  void autoscalerCountsTheStartupWorkOfAReadyPod(String probe, int wanted) {
    String settings =
        "cores: 0.1, startup: {cpu: 2m}, hpa: {minReplicas: 1, maxReplicas: 4, averageUtilization: 50}, %s, %s";

    try (Emulation run = Pods.web(settings.formatted(probe, SERVER)).step(NEW_POD).start("1m")) {
      run.advanceTo(Duration.ofSeconds(50));

      assertThat(value(run, "max(gauge('autoscaler_desired_replicas'))")).isEqualTo(wanted);
    }
  }
}
