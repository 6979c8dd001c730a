package dev.cascade.models.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.database.DatabaseModel;
import dev.cascade.models.world.Specs;
import dev.cascade.node.Address;
import dev.cascade.node.Handshake;
import dev.cascade.node.Outcome;
import dev.cascade.node.WorkerPool;
import dev.cascade.run.Emulation;
import dev.cascade.run.JournalEntry;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The start time and the warm-up of a server, on hosts and in pods. */
class ServerStartScenarioTest {
  private static final String FRONT =
      "- {name: front, model: service, config: {threads: 9, queue: {capacity: 9}, startTime: 10s, warmUp: {duration: 20s, slowdown: 5}, endpoints: [{path: /, cpu: 500ms, hold: 500ms}]}}";

  private static final Address DATABASE = Address.of("db-1", DatabaseModel.PROCESS);

  @Test
  void serverThatTheRunBeginsWithIsStartedAndWarm() {
    try (Bench bench = new Bench(FRONT)) {
      assertThat(bench.ask("/")).isEqualTo("200 1s");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restartedServerRefusesAndThenIsSlow(boolean reboots) {
    try (Bench bench = new Bench(FRONT)) {
      bench.run(1);
      if (reboots) {
        bench.world.engine().crashHost("front-1");
        bench.world.engine().bootHost("front-1");
      } else {
        restart(bench);
      }
      bench.run(9);
      int request = bench.send("/", 1);
      int probe = bench.send(Handshake::new);
      bench.run(1);

      assertThat(bench.outcome(request)).isEqualTo(new Outcome.Refused());
      assertThat(bench.outcome(probe)).isEqualTo(new Outcome.Refused());
      assertThat(bench.ask("/")).isEqualTo("200 5s");
      bench.world.runFor(Duration.ofMillis(4500));
      assertThat(bench.ask("/")).as("half way").isEqualTo("200 3s");
      bench.run(7);
      assertThat(bench.ask("/")).isEqualTo("200 1s");
    }
  }

  private static void restart(Bench bench) {
    bench.world.engine().crashProcess(Bench.FRONT);
    bench.world.engine().startProcess(Bench.FRONT);
  }

  @Test
  void startingServerShutsDownAtOnce() {
    try (Bench bench = new Bench(FRONT)) {
      restart(bench);
      bench.world.engine().command(Bench.FRONT, new WorkerPool.Finish(), Duration.ZERO);
      bench.run(1);

      assertThat(bench.world.engine().isRunning(Bench.FRONT)).isFalse();
    }
  }

  /** It exits at 0 s, and after starts of 2 s at 2 s and at 2 + 10 + 2 s; then it waits 20 s. */
  @ParameterizedTest
  @ValueSource(strings = {"workers: 1", "workers: 2", "resources: {limits: {memory: 1Gi}}"})
  void serverThatExitsByItselfComesBack(String keys) {
    String topology =
        """
        - {name: db, model: database, config: {maxConnections: 9, queries: [{name: q, path: /q}]}}
        - {name: front, model: service, config: {threads: 1, queue: {capacity: 9}, startTime: 2s, %s, endpoints: [{path: /, calls: [{target: db, path: /q, connectionPool: {maxConnections: 1, minIdle: 1, requiredAtStart: true}}]}]}}
        """;
    try (Bench bench = Bench.withDatabase(topology.formatted(keys))) {
      bench.world.engine().crashProcess(DATABASE);
      bench.run(20);
      assertThat(bench.world.engine().isRunning(Bench.FRONT)).isFalse();

      bench.world.engine().startProcess(DATABASE);
      bench.run(17);
      assertThat(bench.ask("/")).isEqualTo("200 0s");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"true | server", "false | server", "true | model: service, config"})
  void onlyNewPodsNeedTheStartTime(boolean warmStart, String key) {
    String spec =
        """
        duration: 1m
        topology:
          - name: cluster
            model: kubernetes
            replicas: 1
            config:
              warmStart: %s
              deployments:
                - {name: web, replicas: 1, nodePorts: [30080], readiness: {type: tcp, period: 1s}, %s: {threads: 1, workers: 2, startTime: %s, warmUp: {duration: 5s, slowdown: 2}, queue: {capacity: 9}, endpoints: [{path: /}]}}
        method: [{name: new-pod, at: 15s, action: delete-pods, target: cluster/web}]
        """;
    double[] without = readyAt(spec.formatted(warmStart, key, "0s"));
    double[] with = readyAt(spec.formatted(warmStart, key, "20s"));

    assertThat(with[0]).as("the first pod").isEqualTo(without[0]);
    assertThat(with[1] - without[1]).as("within a probe's period").isBetween(19.0, 21.0);
  }

  /** The last time at which a pod became ready before the deletion, or 0, and the one after it. */
  private static double[] readyAt(String spec) {
    double[] seconds = new double[2];
    try (Emulation run = Specs.start(spec)) {
      for (JournalEntry entry : run.runToEnd().recording().journal()) {
        if (entry.name().equals("pod-ready")) {
          seconds[entry.timeNanos() < 15e9 ? 0 : 1] = entry.timeNanos() / 1e9;
        }
      }
    }
    return seconds;
  }

  @Test
  void autoscaledReplicaGetsRequestsOnlyOnceItListens() {
    String spec =
        """
        duration: 90s
        topology:
          - {name: front, model: service, config: {threads: 50, cores: 1, startTime: 40s, queue: {capacity: 9}, endpoints: [{path: /, cpu: 100ms}]}}
          - {name: scaler, model: autoscaler, config: {target: front, maxReplicas: 2, averageUtilization: 50%, startTime: 1s}}
        load: [{name: users, executor: constant-arrival-rate, arrivals: constant, target: front, path: /, rate: 9/s}]
        """;
    try (Emulation run = Specs.start(spec)) {
      run.advanceTo(Duration.ofSeconds(89));

      assertThat(Specs.failed(run, "users")).isZero();
      assertThat(run.value("sum(gauge('service_threads'))")).as("of two replicas").isEqualTo(100);
    }
  }
}
