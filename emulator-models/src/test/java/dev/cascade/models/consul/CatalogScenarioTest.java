package dev.cascade.models.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.engine.Entry;
import dev.cascade.models.gossip.Agents;
import dev.cascade.models.world.Asker;
import dev.cascade.models.world.Programs;
import dev.cascade.models.world.TestWorld;
import dev.cascade.node.Address;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.TopologyEntry;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Catalog content and update delays with three servers and a pool of agents. */
class CatalogScenarioTest {
  private static final String SCENARIO =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: pool, title: A pool}
      spec:
        duration: 1m
        topology:
          - {name: consul, model: consul, replicas: 3, config: {server: {raftMultiplier: 1}}}
          - {name: web, model: consul-agent, replicas: 5, config: {servers: consul, services: [web]}}
          - {name: shop, model: service, replicas: 0, config: {threads: 1, queue: {capacity: 1}, endpoints: [{name: page, path: /, cpu: 1ms}]}}
      """;

  private static final Address SERVER = Programs.address("consul", 2);
  private static final List<String> ALL = List.of("web-1", "web-2", "web-3", "web-4", "web-5");

  /** Covers a call, forwarding to the leader, and disk writes on a majority. */
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /**
   * Members are probed every second in turn, 7 others by each of 8; a suspicion among 8 runs for 4
   * s to 24 s. One write follows.
   */
  private static final Duration DETECTED = Duration.ofSeconds(32);

  /** From the end of one pass to that of the next. */
  private static final Duration PASS = Duration.ofSeconds(61);

  /** A full sync in a pool of less than 128, or the next one after two that failed. */
  private static final Duration SYNCED = Duration.ofSeconds(121);

  private final Asker asker = new Asker();

  private static Scenario read(String... settings) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    return new ScenarioReader(models)
        .read(new ScenarioSource("pool.yaml", SCENARIO), Overrides.set(settings))
        .scenario();
  }

  private TestWorld world(String... settings) {
    Stream<Entry> entries = read(settings).topology().stream().map(CatalogScenarioTest::entry);
    return TestWorld.start(
        1, Stream.concat(entries, Stream.of(asker.entry())).toArray(Entry[]::new));
  }

  /** Members of both entries know each other, so that nothing but the test changes the pool. */
  private TestWorld settled() {
    TestWorld world = world("topology.consul.gossip.joins=[web]");
    world.runFor(SYNCED);
    assertThat(healthy(world)).isEqualTo(ALL);
    return world;
  }

  private static <C> Entry entry(TopologyEntry<C> entry) {
    return Entry.of(entry.name(), entry.model(), entry.config(), entry.replicas(), List.of(""));
  }

  private Object ask(TestWorld world, Function<ReplyTo, ConsulCall> call) {
    Outcome outcome = asker.askNow(world, SERVER, TIMEOUT, call);
    return Asker.message(outcome);
  }

  private List<String> healthy(TestWorld world) {
    return ((ConsulReply.Names) ask(world, to -> ConsulCall.listHealthy("web", to))).names();
  }

  private String session(TestWorld world, String node, Duration ttl) {
    Object reply =
        ask(world, to -> ConsulCall.createSession(node, ttl, ConsulCall.LOCK_DELAY, false, to));
    return ((ConsulReply.Session) reply).id();
  }

  @Tag("incident")
  @Test
  void aDeadNodeTurnsCriticalAndIsPassingWhenItReturns() {
    try (TestWorld world = settled()) {
      world.engine().crashHost("web-3");
      world.runFor(DETECTED);

      assertThat(healthy(world)).containsExactly("web-1", "web-2", "web-4", "web-5");
      assertThat(world.gauge("consul_catalog_critical_nodes")).isEqualTo(3); // one, at each server
      assertThat(world.gauge("consul_catalog_nodes")).isEqualTo(3 * 8);

      world.engine().bootHost("web-3");
      world.runFor(Duration.ofSeconds(5)); // it joins at once, and says so

      assertThat(healthy(world)).isEqualTo(ALL);
    }
  }

  @Test
  void aNodeThatLeavesIsRemovedAtOnceAndForGood() {
    try (TestWorld world = settled()) {
      world.engine().command(Address.of("web-3", "consul"), new ConsulAgent.Stop(), Duration.ZERO);
      world.engine().command(Agents.desk("web-3"), Agents.leave(), Duration.ZERO);
      world.runFor(Duration.ofSeconds(2)); // gossip in a small pool takes less

      assertThat(world.gauge("consul_catalog_nodes")).isEqualTo(3 * 7);
      world.runFor(SYNCED);
      assertThat(healthy(world)).containsExactly("web-1", "web-2", "web-4", "web-5");
    }
  }

  @Test
  void whatDoesNotFitIntoTheQueueIsFoundByTheNextPass() {
    // Agents know the servers, not the other way round: a server learns of all 50 in one exchange.
    try (TestWorld world =
        world("topology.web.replicas=50", "topology.consul.catalog.reconcileQueue=5")) {
      world.runFor(Duration.ofSeconds(30).plus(PASS));

      assertThat(world.count("consul_member_events_dropped_total")).isPositive();
      assertThat(world.gauge("consul_catalog_nodes")).isEqualTo(3 * 53);
    }
  }

  @Test
  void agentsRepairACatalogThatLostAnEntry() {
    try (TestWorld world = settled()) {
      ask(world, to -> ConsulCall.deregister("web-3", "web", to));
      ask(world, to -> ConsulCall.register("web-4", "stray", to));
      assertThat(healthy(world)).doesNotContain("web-3");

      world.runFor(SYNCED);

      assertThat(healthy(world)).isEqualTo(ALL);
      assertThat(ask(world, ConsulCall::listServices))
          .isEqualTo(new ConsulReply.Names(List.of("web")));
    }
  }

  @Test
  void agentsTellAtOnceWhatChangesOnTheirHosts() {
    try (TestWorld world = settled()) {
      world
          .engine()
          .command(
              Address.of("web-3", "consul"),
              new ConsulAgent.SetServices(List.of("api")),
              Duration.ZERO);
      world.runFor(Duration.ofMillis(100));

      assertThat(ask(world, to -> ConsulCall.listServicesOf("web-3", to)))
          .isEqualTo(new ConsulReply.Names(List.of("api")));
    }
  }

  @Test
  void nobodyGetsTheLockOfADeadNodeBeforeItsLockDelayIsOver() {
    try (TestWorld world = settled()) {
      String first = session(world, "web-1", Duration.ZERO);
      String second = session(world, "web-2", Duration.ZERO);
      assertThat(ask(world, to -> ConsulCall.acquire("lock", "", first, to)))
          .isEqualTo(new ConsulReply.Done());

      world.engine().crashHost("web-1");
      while (world.gauge("consul_locks") > 0) {
        assertThat(ask(world, to -> ConsulCall.acquire("lock", "", second, to)))
            .isEqualTo(new ConsulReply.Denied());
      }
      // Each question takes 2 s of the test, and the lock was lost in the last one.
      world.runFor(ConsulCall.LOCK_DELAY.minusSeconds(5));
      assertThat(ask(world, to -> ConsulCall.acquire("lock", "", second, to)))
          .isEqualTo(new ConsulReply.Denied());
      world.runFor(Duration.ofSeconds(5));
      assertThat(ask(world, to -> ConsulCall.acquire("lock", "", second, to)))
          .isEqualTo(new ConsulReply.Done());
    }
  }

  @Test
  void aSessionEndsAfterTwiceItsTtlUnlessItIsRenewed() {
    Duration ttl = Duration.ofSeconds(10);
    try (TestWorld world = settled()) {
      String session = session(world, "web-1", ttl);
      world.runFor(Duration.ofSeconds(15));
      assertThat(ask(world, to -> ConsulCall.renewSession(session, to)))
          .isEqualTo(new ConsulReply.Done());

      world.runFor(Duration.ofSeconds(15));
      assertThat(world.gauge("consul_sessions")).isEqualTo(3);
      world.runFor(Duration.ofSeconds(5));

      assertThat(world.gauge("consul_sessions")).isZero();
      assertThat(ask(world, to -> ConsulCall.renewSession(session, to)))
          .isEqualTo(new ConsulReply.NoSuchKey());
    }
  }

  @Test
  void onlyHostsWithAnAgentCanBeInThePool() {
    assertThatThrownBy(() -> read("topology.consul.gossip.joins=[shop]"))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("The entry (shop) has no gossip agents")
        .hasMessageContaining("Maybe web?");
  }

  @Test
  void agentsNeedAServer() {
    assertThatThrownBy(() -> read("topology.consul.replicas=0"))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("The entry (consul) has no servers");
  }

  @Test
  void anotherLeaderGoesOnWithTheCatalog() {
    try (TestWorld world = settled()) {
      String leader =
          Programs.addresses("consul", 3).stream()
              .map(Address::host)
              .filter(host -> world.gaugeOf(host, "raft_leader") == 1)
              .findFirst()
              .orElseThrow();

      world.engine().crashHost(leader);
      world.engine().crashHost("web-3");
      world.runFor(DETECTED.plusSeconds(10));

      assertThat(world.gauge("consul_catalog_critical_nodes")).isGreaterThanOrEqualTo(2 * 2);
    }
  }
}
