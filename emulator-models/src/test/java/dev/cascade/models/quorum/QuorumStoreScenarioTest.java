package dev.cascade.models.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.models.Scenarios;
import dev.cascade.property.Result;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A store's requests depend on its majority, disks and leader, as those of its product do. */
class QuorumStoreScenarioTest {
  private static final String SPEC =
      """
      duration: 2m
      topology:
        - name: store
          model: quorum
          replicas: 3
          config:
            threads: 500
            queue: {capacity: 100}
            endpoints: [{path: /put}, {name: get, path: /get, cpu: 1ms}, {path: /stale}, {path: /watch}]
            writes: [/put]
            consistentReads: [/get]
      load:
        - {name: put, executor: constant-arrival-rate, rate: 5/s, target: store, path: /put, timeout: 2s}
        - {name: get, executor: constant-arrival-rate, rate: 5/s, target: store, path: /get, timeout: 2s}
        - {name: stale, executor: constant-arrival-rate, rate: 5/s, target: store, path: /stale, timeout: 2s}
        - {name: watch, executor: constant-vus, vus: 30, target: store, path: /watch, timeout: 2s, stream: {heartbeat: 5s, reconnect: {base: 1s, max: 2s}}}
      method: [%s]
      """;
  private static final String ELECTIONS = "sum(total('raft_elections_won_total'))";
  private static final String STREAMS = "sum(gauge('http_server_streams'))";

  /** Starts a run with a step at 10 s; settings are the store's unless they name a load. */
  private static Emulation start(String step, String... settings) {
    return Scenarios.start(
        SPEC.formatted(step.isEmpty() ? "" : "{name: step, at: 10s, " + step + "}"),
        Stream.of(settings)
            .map(one -> one.startsWith("load.") ? one : "topology.store." + one)
            .toArray(String[]::new));
  }

  private static double at(Emulation run, int second, String expression) {
    run.advanceTo(Duration.ofSeconds(second));
    return Objects.requireNonNull(run.value(expression), expression);
  }

  private static double success(Emulation run, int second, String load) {
    return at(run, second, "success('/%s', '5s')".formatted(load));
  }

  @ParameterizedTest
  @CsvSource({"etcd, 1, 0", "consul, 1, 30", "zookeeper, 0, 0"})
  void withoutAMajorityAtMostLocalReadsWork(String product, double local, int streams) {
    try (Emulation run =
        start(
            "action: partition, target: store, against: store, duration: 30s",
            "product=" + product)) {
      assertThat(at(run, 10, "success()")).isEqualTo(1);

      assertThat(success(run, 39, "put")).isZero();
      assertThat(success(run, 39, "get")).isZero();
      assertThat(success(run, 39, "stale")).isEqualTo(local);
      assertThat(at(run, 39, STREAMS)).isEqualTo(streams);

      assertThat(success(run, 65, "put")).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @CsvSource({"etcd, true", "consul, false", "zookeeper, true"})
  void leaderWhoseDiskHangsIsReplacedExceptInConsul(String product, boolean isReplaced) {
    try (Emulation run =
        start(
            "action: disk, target: store/leader, latency: 1h, duration: 30s",
            "product=" + product)) {
      assertThat(at(run, 39, ELECTIONS)).isEqualTo(isReplaced ? 2 : 1);
      assertThat(success(run, 39, "put") > 0).isEqualTo(isReplaced);
      assertThat(success(run, 50, "put")).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd", "consul", "zookeeper"})
  void writesShareFlushes(String product) {
    try (Emulation run = start("", "product=" + product, "sync=200ms", "load.put.rate=100/s")) {
      assertThat(success(run, 10, "put")).isEqualTo(1); // one flush for each would allow 5/s
      assertThat(at(run, 10, ELECTIONS)).isEqualTo(1);
    }
  }

  @Test
  void zooKeeperReplacesACrashedLeaderAtOnceAndDropsAllSessions() {
    try (Emulation run = start("action: crash, target: store-1/server", "product=zookeeper")) {
      assertThat(at(run, 11, ELECTIONS)).isEqualTo(2);
      assertThat(at(run, 11, "sum(total('http_client_streams_broken_total'))")).isEqualTo(30);
    }
  }

  /** The reads need two cores, and each member has one. */
  @ParameterizedTest
  @CsvSource({"etcd, true", "consul, false"})
  void consistentReadsSpreadExceptInConsul(String product, boolean works) {
    try (Emulation run =
        start(
            "", "product=" + product, "cores=1", "endpoints.get.cpu=100ms", "load.get.rate=20/s")) {
      assertThat(success(run, 15, "get") > 0.5).isEqualTo(works);
    }
  }

  /** 5 writes a second for 10 watchers need 2.5 threads. */
  @Test
  void watchersMakeTheApplyFallBehind() {
    try (Emulation run = start("", "cpuPerWatch=50ms")) {
      assertThat(success(run, 30, "get")).isZero();
      assertThat(success(run, 30, "stale")).isEqualTo(1);
    }
  }

  @Test
  void fullCollectionsDeposeTheLeader() {
    try (Emulation run =
        start(
            "",
            "memory={base: 3Gi, heap: {size: 4Gi, collector: serial, garbagePerRequest: 20Mi}}")) {
      assertThat(at(run, 60, ELECTIONS)).isGreaterThan(1);
    }
  }

  @Test
  void eachMemberCountsEachWriteOnceOverARestartAndASnapshot() {
    try (Emulation run =
        start(
            "action: crash, target: store-3, duration: 10s",
            "snapshotEntries=20",
            "state={size: 1MB, keptWrites: 5}",
            "levels=[{name: quota, perRequest: {/put: 1}, capacity: 200, rejects: [/put], durable: true}]")) {
      assertThat(at(run, 30, "min(gauge('program_level'))"))
          .isCloseTo(at(run, 30, "max(gauge('program_level'))"), within(1.0));
      assertThat(success(run, 30, "put")).isEqualTo(1);

      assertThat(success(run, 60, "put")).isZero();
      assertThat(success(run, 60, "get")).isEqualTo(1);
    }
  }

  @Test
  void fullDisksStopTheMembersUntilThereIsRoom() {
    try (Emulation run =
        start(
            "action: disk-fill, target: store, percent: 100%, duration: 20s",
            "diskSpace={size: 1Gi}")) {
      assertThat(success(run, 29, "put")).isZero();
      assertThat(success(run, 100, "put")).isEqualTo(1);
    }
  }

  @Test
  void configureStepRestartsMembersWithTheirLogs() {
    try (Emulation run = start("action: configure, target: store, set: {threads: 100}")) {
      assertThat(success(run, 30, "put")).isEqualTo(1);
      assertThat(at(run, 30, "min(gauge('raft_term'))")).isGreaterThan(1);
    }
  }

  @Test
  void apiServerWithoutItsStoreStopsTheControllers() {

    String spec =
        """
        duration: 1m
        topology:
          - {name: etcd, model: quorum, replicas: 3, config: {threads: 50, queue: {capacity: 50}, endpoints: [{path: /put}], writes: [/put]}}
          - name: cluster
            model: kubernetes
            config:
              warmStart: true
              apiServer: {server: {threads: 50, queue: {capacity: 50}, endpoints: [{path: /**, calls: [{target: etcd, path: /put, timeout: 7s}]}]}}
              deployments: [{name: web, replicas: 1, server: {threads: 1, queue: {capacity: 1}, endpoints: [{path: /}]}}]
        method: [{name: down, at: 20s, action: crash, target: etcd/followers}]
        """;
    try (Emulation run = Scenarios.start(spec)) {
      assertThat(run.runToEnd().recording().journal())
          .filteredOn(one -> one.name().equals("controllers-stopped"))
          .singleElement()
          .matches(one -> one.timeNanos() > Duration.ofSeconds(20).toNanos());
    }
  }

  /** A heartbeat's wait, and up to two elections, pass in the first five seconds. */
  @Test
  void zooKeeperElectsSoonAfterARestartOfAllMembers() {
    try (Emulation run =
        start("action: configure, target: store, set: {threads: 100}", "product=zookeeper")) {
      assertThat(success(run, 20, "put")).isEqualTo(1);
    }
  }

  /** The 50 earlier writes would take 50 s. */
  @Test
  void restartDoesNotApplyOldWritesAgain() {
    try (Emulation run =
        start("action: configure, target: store, set: {applyCpu: 1s, writes: []}")) {
      assertThat(success(run, 25, "get")).isEqualTo(1);
    }
  }

  @Test
  void memberThatAnswersLateAtTheStartNeedsNoCopy() {
    try (Emulation run =
        Scenarios.start(
            SPEC.formatted("{name: slow, at: 0s, action: disk, target: store-3, latency: 200ms}"),
            "topology.store.state={size: 8GB}")) {
      assertThat(at(run, 5, "sum(total('state_copies_total'))")).isZero();
    }
  }

  @Test
  void rejectsAStateForOneMember() {
    assertThatThrownBy(
            () -> start("action: configure, target: store-2, set: {state: {size: 1MB}}").close())
        .hasMessageContaining("All members must have a state");
  }

  @Test
  void writeMustBeAnEndpoint() {
    assertThatThrownBy(() -> start("", "writes=[/putt]").close())
        .hasMessageContaining("(/putt) in writes");
  }

  @Test
  void slowDiskOfADatabasesOwnMonitorDemotesItsPrimary() {
    String spec =
        """
        duration: 2m
        topology: [{name: db, model: database, replicas: 2, config: {replication: {failover: {}}, queries: [{path: /put, write: true}]}}]
        load: [{name: put, executor: constant-arrival-rate, rate: 5/s, timeout: 2s, target: db/writer, path: /put}]
        method: [{name: slow, at: 10s, action: disk, target: db-monitor, latency: 12s, duration: 40s}]
        """;
    try (Emulation run = Scenarios.start(spec)) {
      assertThat(success(run, 40, "put")).isZero();
      assertThat(success(run, 80, "put")).isEqualTo(1);
    }
  }

  @Tag("incident")
  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void slowEtcdDemotesAPrimaryUnlessItHasAFailsafe(long seed) throws IOException {
    String file = Files.readString(Path.of("../config/scenarios/patroni-slow-etcd.yaml"));
    try (Emulation base = Scenarios.start(file.split("\nspec:", 2)[1])) {
      Emulation run = base.withSeed(seed).options(RunOptions.DEFAULT.checked(true));

      assertThat(run.run().property("works").result().result()).isEqualTo(Result.VIOLATED);
      assertThat(run.withMitigation("failsafe").run().property("works").result().result())
          .isEqualTo(Result.HOLDS);
    }
  }
}
