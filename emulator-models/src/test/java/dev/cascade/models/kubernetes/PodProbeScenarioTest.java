package dev.cascade.models.kubernetes;

import static dev.cascade.models.kubernetes.Clusters.value;
import static dev.cascade.models.kubernetes.Pods.NEW_POD;
import static dev.cascade.models.kubernetes.Pods.SERVER;
import static dev.cascade.models.kubernetes.Pods.events;
import static dev.cascade.models.kubernetes.Pods.seconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.RunResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kinds of probes, and the end of a container that fails one (kuberuntime: killContainer). */
class PodProbeScenarioTest {
  /**
   * The database goes at 60 s. The third failed probe comes 4 to 6 s later; a program that finishes
   * is seen to have exited up to 1 s after that.
   */
  @ParameterizedTest(name = "{0} after {1}: restart at {2} to {3} s")
  @CsvSource({
    "exit, 0s, 64, 66.1",
    "exit, 10s, 74, 76.1",
    "finish, 0s, 64, 67.1",
    "ignore, 0s, 124, 126.1",
    "exit, 90s, 124, 126.1"
  })
  void failedLivenessRunsPreStopAndSendsSigterm(
      String sigterm, String preStop, double least, double most) {
    RunResult run =
        Pods.web(
                """
                onSigterm: %s, preStop: %s, terminationGracePeriod: 60s, liveness: {path: /, period: 2s}, \
                server: {threads: 5, queue: {capacity: 10}, endpoints: [{path: /, calls: [{target: db}]}]}"""
                    .formatted(sigterm, preStop))
            .entry(
                "{name: db, model: service, config: {threads: 1, queue: {capacity: 9}, endpoints: [{path: /}]}}")
            .step("{name: down, at: 1m, action: crash, target: db/server}")
            .run("130s");

    assertThat(seconds(run, "pod-restarted", "liveness").get(0)).isBetween(least, most);
  }

  @ParameterizedTest
  @CsvSource({"kubelet/web-1/liveness-1", "kubelet/liveness-web-1-1"})
  void faultsFindAProberAlsoByItsReleasedName(String prober) {
    RunResult run =
        Pods.web(
                "liveness: {path: /}, server: {threads: 1, queue: {capacity: 9}, endpoints: [{path: /}]}")
            .step("{name: hang, at: 20s, action: pause, target: cluster/%s}".formatted(prober))
            .run("30s");

    assertThat(run.findings().missedFaults()).isEmpty();
  }

  /** One user keeps the only thread busy for 20 s at a time, longer than three probes. */
  @ParameterizedTest(name = "{0}: unready {1}")
  @CsvSource(
      delimiter = '|',
      value = {
        "path: /health | true",
        "type: grpc | true",
        "type: exec, path: /health | true",
        "type: tcp | false",
        "type: exec | false"
      })
  void onlyProbesThatNeedAThreadFailOnABusyProgram(String probe, boolean fails) {
    RunResult run =
        Pods.web(
                """
                nodePorts: [30080], readiness: {%s, period: 2s}, \
                server: {threads: 1, queue: {capacity: 99}, endpoints: [{path: /, hold: 20s}, {path: /health}]}"""
                    .formatted(probe))
            .load("executor: constant-vus, vus: 1, thinkTime: 1s, timeout: 30s")
            .run("30s");

    assertThat(events(run, "pod-ready")).isNotEmpty();
    assertThat(!events(run, "pod-unready").isEmpty()).isEqualTo(fails);
  }

  /** The pod arrives by 11 s, its container starts 5 s later and works for 10 s. */
  @ParameterizedTest
  @CsvSource({"tcp", "grpc", "exec"})
  void probesFailUntilTheProgramListens(String type) {
    RunResult run =
        Pods.web(
                "startup: {cpu: 10s}, readiness: {type: %s, period: 1s}, %s"
                    .formatted(type, SERVER))
            .step(NEW_POD)
            .run("30s");

    assertThat(seconds(run, "pod-ready", "web-2"))
        .singleElement()
        .matches(at -> at >= 25 && at <= 27.2);
  }

  /** At 100m a command of 150 ms needs 15 periods of 100 ms, more than its timeout of 1 s. */
  @ParameterizedTest
  @CsvSource({"100m, 0", "1, 1"})
  void execProbeUsesTheCpuLimitOfItsContainer(String limit, int ready) {
    RunResult run =
        Pods.web(
                "resources: {limits: {cpu: %s}}, readiness: {type: exec, cpu: 150ms}, %s"
                    .formatted(limit, SERVER))
            .run("40s");

    assertThat(events(run, "pod-ready")).hasSize(ready);
  }

  @Test
  void pausedProgramPassesATcpProbe() {
    RunResult run =
        Pods.web("liveness: {type: tcp, period: 1s}, " + SERVER)
            .step("{name: hang, at: 10s, action: pause, target: cluster/web}")
            .run("2m");

    assertThat(events(run, "pod-restarted")).isEmpty();
  }

  /** Each probe leaves a connection in the backlog. */
  @Test
  void pausedProgramFailsATcpProbeOnceItsBacklogIsFull() {
    RunResult run =
        Pods.web(
                "readiness: {type: tcp, period: 1s}, server: {preset: go, listenBacklog: 5, endpoints: [{path: /}]}")
            .step("{name: hang, at: 10s, action: pause, target: cluster/web}")
            .run("30s");

    assertThat(events(run, "pod-unready")).hasSize(1);
  }

  /** A program that turns clients away has accepted their connections. */
  @ParameterizedTest
  @CsvSource({"'', true", "', overflow: refuse', false", "', overflow: reject', false"})
  void tcpProbeFailsAtAFullListenQueue(String overflow, boolean fails) {
    RunResult run =
        Pods.web(
                """
                nodePorts: [30080], readiness: {type: tcp, period: 2s}, \
                server: {threads: 1, queue: {capacity: 2%s}, endpoints: [{path: /, hold: 1m}]}"""
                    .formatted(overflow))
            .load("executor: constant-vus, vus: 3, thinkTime: 1s, timeout: 30s")
            .run("30s");

    assertThat(events(run, "pod-ready")).isNotEmpty();
    assertThat(!events(run, "pod-unready").isEmpty()).isEqualTo(fails);
  }

  /** The signal stays pending while the program is stopped, and ends it when it continues. */
  @Test
  void pausedProgramHandlesSigtermWhenItContinues() {
    RunResult run =
        Pods.web(SERVER)
            .step("{name: hang, at: 8s, action: pause, target: cluster/pod-web-1, duration: 12s}")
            .step(NEW_POD)
            .run("1m");

    assertThat(seconds(run, "pod-stopped", "web-1").get(0)).isBetween(20.0, 21.0);
  }
}
