package dev.cascade.models.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.models.Scenarios;
import dev.cascade.models.pekko.PekkoNodes;
import dev.cascade.models.pekko.TestApplication;
import dev.cascade.models.pekko.TestCluster;
import dev.cascade.node.Ratio;
import dev.cascade.run.Emulation;
import java.time.Duration;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each failure detector notices a host that is paused or gets no CPU, and bears a busy one. */
class FailureDetectorsScenarioTest {
  private static final String WEB =
      "{threads: 4, queue: {capacity: 9}, endpoints: [{path: /, cpu: 1ms}, {path: /health}]}";
  private static final String SERVICE = "{name: x, model: service, config: " + WEB + "}";
  private static final String CLUSTER =
      "{name: x, model: kubernetes, replicas: 2, config: {warmStart: true, deployments: [{name: web, replicas: 2, nodePorts: [30080], server: "
          + WEB
          + "}]}}";
  private static final String KAFKA =
      "model: broker, replicas: 3, config: {topics: [{name: t, partitions: 3, replicationFactor: 3}]}";
  private static final String MACHINES =
      "{name: x, model: machine, replicas: 3, config: {cluster: {etcd: {checkQuorum: true}}}}";
  private static final String STREAM =
      "{name: users, executor: constant-vus, vus: 2, target: x, path: /, timeout: 2s, stream: {heartbeat: 5s, reconnect: {base: 3s, max: 1m}}}";
  private static final String JOBS =
      "{name: users, executor: constant-arrival-rate, target: jobs, path: /, rate: 1/s, timeout: 2s}";
  private static final int START_SECONDS = 30;

  /**
   * A system in which the host x-1, or the leader of x, is watched.
   *
   * @param alarm whether the detector has given up on that host
   * @param seconds its longest time for that, with a margin
   */
  record Detector(
      String name, Predicate<Emulation> alarm, int seconds, IntFunction<Emulation> start) {
    Detector(
        String name, Predicate<Emulation> alarm, int seconds, String topology, String... load) {
      this(
          name,
          alarm,
          seconds,
          duration ->
              Scenarios.start(
                  "duration: %ds\ntopology: [%s]\nload: [%s]"
                      .formatted(duration, topology, String.join(",", load))));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  enum Trouble {
    PAUSED,
    STARVED,
    BUSY;

    Fault at(Target host) {
      return this == PAUSED
          ? new Fault.Pause(host, null)
          : new Fault.Cpu(host, null, new Ratio(this == STARVED ? 1 : 0.95), null);
    }
  }

  private static Predicate<Emulation> event(String name) {
    return run ->
        TestCluster.times(run.runToEnd(), name).stream().anyMatch(time -> time > START_SECONDS);
  }

  private static Predicate<Emulation> counter(String name) {
    return run -> run.counter(name) > 0;
  }

  private static Emulation pekko(int seconds) {
    PekkoNodes nodes = TestApplication.of(2, "", context -> {}).nodes("x");
    return Emulation.of(TestCluster.scenario(seconds, nodes)).start();
  }

  private static Target watched(Emulation run, Detector detector) {
    return Target.of(
        Stream.of("x-1", "x-2", "x-3")
            .filter(
                host ->
                    !detector.name().endsWith("Raft")
                        || run.gauge("raft_leader{host=\"" + host + "\"}") == 1)
            .findFirst()
            .orElseThrow());
  }

  static Stream<Arguments> cases() {
    return Stream.of(
            new Detector(
                "gossip",
                event("member-declared-dead"),
                30,
                "{name: x, model: gossip, replicas: 5}"),
            new Detector(
                "Consul's Raft",
                event("raft-leader-elected"),
                30,
                "{name: x, model: consul, replicas: 3}"),
            new Detector(
                "Consul's session",
                event("session-ended"),
                40,
                "{name: consul, model: consul, config: {gossip: {joins: [x]}}}, {name: x, model: vault, config: {consul: consul}}"),
            new Detector(
                "a quorum's Raft",
                event("raft-leader-elected"),
                10,
                "{name: x, model: quorum, replicas: 3, config: " + WEB + "}"),
            new Detector("etcd's Raft", event("raft-leader-elected"), 10, MACHINES),
            new Detector(
                "fleet",
                run -> Objects.equals(run.value("min(gauge('fleet_machines'))"), 2.0),
                50,
                MACHINES),
            new Detector(
                "database",
                event("primary-promoted"),
                40,
                "{name: x, model: database, replicas: 2, config: {queries: [{path: /}], replication: {failover: {}}}}"),
            new Detector(
                "database probe",
                event("primary-unhealthy"),
                10,
                "{name: x, model: database, replicas: 2, config: {queries: [{path: /, cpu: 1ms}], replication: {failover: {heartbeat: 1s, probe: {path: /}}}}}"),
            new Detector("broker", event("broker-fenced"), 15, "{name: x, " + KAFKA + "}"),
            new Detector(
                "consumer group",
                event("group-rebalanced"),
                55,
                "{name: kafka, "
                    + KAFKA
                    + "}, {name: x, model: consumer, replicas: 2, config: {broker: kafka, topic: t, cpu: 1ms}}"),
            new Detector(
                "RabbitMQ",
                counter("queue_messages_redelivered_total"),
                70,
                "{name: jobs, model: work-queue, config: {protocol: rabbitmq}}, {name: x, model: worker, replicas: 2, config: {queue: jobs, threads: 9, cpu: 1ms, hold: 5s}}",
                JOBS),
            new Detector(
                "SQS visibility",
                counter("queue_messages_redelivered_total"),
                40,
                "{name: jobs, model: work-queue}, {name: x, model: worker, replicas: 2, config: {queue: jobs, threads: 99, cpu: 1ms, hold: 5m, heartbeatInterval: 5s}}",
                JOBS),
            new Detector("kubelet", event("node-lost"), 60, CLUSTER),
            new Detector(
                "health check",
                event("upstream-unhealthy"),
                30,
                SERVICE
                    + ", {name: front, model: balancer, config: {target: x, healthCheck: {path: /health}}}"),
            new Detector(
                "stream at a proxy",
                counter("http_client_streams_broken_total"),
                15,
                "{name: web, model: service, config: "
                    + WEB
                    + "}, {name: x, model: balancer, config: {target: web}}",
                STREAM),
            new Detector(
                "stream", counter("http_client_streams_broken_total"), 15, SERVICE, STREAM),
            new Detector(
                "AWS health check",
                event("target-unhealthy"),
                20,
                CLUSTER
                    + ", {name: front, model: load-balancer, config: {serviceController: {cluster: x}, targetGroups: [{name: http, process: kube-proxy/30080}], healthCheck: {path: /health, interval: 5s, timeout: 2s}}}"),
            new Detector(
                "Pekko Cluster", event("unreachable"), 10, FailureDetectorsScenarioTest::pekko),
            new Detector(
                "Sparta",
                counter("sparta_sessions_expired_total"),
                60,
                "{name: sparta, model: sparta, replicas: 3, config: {services: [x], unit: 1s}}, {name: x, model: spartan, replicas: 3, config: {sparta: sparta, services: [x], unit: 1s}}"))
        .flatMap(one -> Stream.of(Trouble.values()).map(trouble -> Arguments.of(one, trouble)));
  }

  @Tag("incident")
  @ParameterizedTest(name = "{0}, {1}")
  @MethodSource("cases")
  void onlyAHostThatCannotWorkIsTakenForDead(Detector detector, Trouble trouble) {
    int end = START_SECONDS + detector.seconds();
    try (Emulation run =
        detector.start().apply(end + 1).advanceTo(Duration.ofSeconds(START_SECONDS))) {
      run.inject(trouble.at(watched(run, detector))).advanceTo(Duration.ofSeconds(end));

      assertThat(detector.alarm().test(run)).isEqualTo(trouble != Trouble.BUSY);
    }
  }
}
