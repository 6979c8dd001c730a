package dev.cascade.models.kubernetes;

import static dev.cascade.models.kubernetes.Clusters.value;
import static dev.cascade.models.kubernetes.Pods.NEW_POD;
import static dev.cascade.models.kubernetes.Pods.SERVER;
import static dev.cascade.models.kubernetes.Pods.seconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The moments from which probes, grace periods and kube-proxy's interval count (issue 47). */
class PodTimersScenarioTest {
  /** The new container starts at 15 to 17 s, and passes this probe 20 to 21 s later. */
  private static final String SLOW_START =
      "startup: {cpu: 20s}, startupProbe: {type: tcp, period: 1s, failureThreshold: 60}, ";

  /** The first probe is due at most a period after the delay, and not before the startup probe. */
  @ParameterizedTest(name = "initialDelay {0}: ready at {1} to {2} s")
  @CsvSource({"5s, 35, 38.1", "45s, 60, 64.1"})
  void readinessDelayCountsFromTheContainersStart(String delay, double least, double most) {
    String probe = "readiness: {path: /, initialDelay: %s, period: 2s}, ".formatted(delay);

    RunResult run = Pods.web(SLOW_START + probe + SERVER).step(NEW_POD).run("70s");

    assertThat(seconds(run, "pod-ready", "web-2").get(0)).isBetween(least, most);
  }

  /** The first probe fails, within a period after the delay of 30 s. */
  @Test
  void livenessDelayCountsFromTheContainersStart() {
    RunResult run =
        Pods.web(
                SLOW_START
                    + "liveness: {path: /, initialDelay: 30s, period: 1s, failureThreshold: 1}, "
                    + SERVER.replace("path: /", "path: /, errorRate: 100%"))
            .step(NEW_POD)
            .run("70s");

    assertThat(seconds(run, "pod-restarted", "web-2", "liveness").get(0)).isBetween(45.0, 48.1);
  }

  /** Three probes of 1 s each time out, the first within a period of the pause at 5 s. */
  @Test
  void warmPodIsPastItsInitialDelay() {
    RunResult run =
        Pods.web("readiness: {path: /, initialDelay: 5m, period: 1s}, " + SERVER)
            .cluster(1, "warmStart: true")
            .step("{name: hang, at: 5s, action: pause, target: cluster/web}")
            .run("15s");

    assertThat(seconds(run, "pod-unready").get(0)).isBetween(7.9, 9.1);
  }

  /** The kubelet is back at 45 s, and probes within a period. */
  @Test
  void restartedKubeletDoesNotRepeatTheInitialDelay() {
    RunResult run =
        Pods.web("readiness: {path: /, initialDelay: 20s, period: 1s}, " + SERVER)
            .step("{name: die, at: 40s, action: crash, target: cluster-1/kubelet, duration: 5s}")
            .run("70s");

    assertThat(seconds(run, "pod-ready").get(1)).isBetween(45.0, 46.1);
  }

  @ParameterizedTest(name = "{0}, preStop {1}, grace period {2}: {3} s")
  @CsvSource({
    "ignore, 3s, 8s, 8",
    "ignore, 7s, 8s, 9",
    "ignore, 8s, 8s, 10",
    "ignore, 20s, 8s, 10",
    "exit, 20s, 8s, 8",
    "ignore, 0s, 0s, 2"
  })
  void programHasTwoSecondsAfterItsSigterm(String sigterm, String hook, String grace, double end) {
    String settings = "onSigterm: %s, preStop: %s, terminationGracePeriod: %s, %s";

    RunResult run =
        Pods.web(settings.formatted(sigterm, hook, grace, SERVER)).step(NEW_POD).run("25s");

    assertThat(seconds(run, "pod-stopped", "web-1").get(0) - 10).isBetween(end, end + 0.1);
  }

  /**
   * The only pod of web is deleted at 30.5 s, and serves 100 requests a second until the rules
   * change, as a service with weights uses no deleted pod. The proxy's list of all services, at 30
   * s, changes nothing and so delays nothing.
   */
  @ParameterizedTest(name = "another change at {0}, a sync takes {1}: {2} s late")
  @CsvSource({"10s, 0s, 0", "30200ms, 0s, 0.7", "10s, 400ms, 0.4", "30200ms, 400ms, 1.5"})
  void idleProxyWritesAChangeAtOnce(String otherChange, String syncTime, double late) {
    String served = "sum(total('http_client_requests_total{outcome=\"success\"}'))";
    Pods pods =
        new Pods()
            .and("only", "preStop: 10s, " + SERVER)
            .and("other", SERVER)
            .cluster(
                1,
                "warmStart: true, node: {proxySyncTime: %s}, services: [{name: web, deployments: [only], nodePorts: [30080], weights: {only: 1}}]"
                    .formatted(syncTime))
            .load("executor: constant-arrival-rate, rate: 100/s, arrivals: constant")
            .step(
                "{name: a, at: %s, action: delete-pods, target: cluster/other}"
                    .formatted(otherChange))
            .step("{name: b, at: 30500ms, action: delete-pods, target: cluster/only}");

    try (Emulation run = pods.start("35s")) {
      double before = value(run.advanceTo(Duration.ofSeconds(30)), served);
      double after = value(run.advanceTo(Duration.ofSeconds(34)), served);

      assertThat(after - before).isCloseTo(100 * (0.5 + late), within(2.0)); // one at each end
    }
  }
}
