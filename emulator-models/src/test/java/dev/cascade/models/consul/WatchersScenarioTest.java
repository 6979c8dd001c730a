package dev.cascade.models.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.cascade.engine.Entry;
import dev.cascade.models.gossip.GossipConfig;
import dev.cascade.models.world.Asker;
import dev.cascade.models.world.Programs;
import dev.cascade.models.world.Slow;
import dev.cascade.models.world.TestWorld;
import dev.cascade.node.Address;
import dev.cascade.node.Outcome;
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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Load that watchers of the services put on the leader: 10 instances, so that a list is 100 ms. */
class WatchersScenarioTest {
  private static final String SCENARIO =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: watched, title: A watched catalog}
      spec:
        duration: 1m
        topology:
          - name: consul
            model: consul
            replicas: 3
            config: {catalog: {scanCpu: 10ms}, gossip: {joins: [web, apps], cores: 2}}
          - {name: web, model: consul-agent, replicas: 10, config: {servers: consul, services: [web]}}
          - {name: apps, model: consul-agent, config: {servers: consul, watchers: {count: 10}}}
      """;

  private static final double LIST_SECONDS = 0.1;
  private static final String WATCHERS = "topology.apps.watchers.count=";
  private static final Address SERVER = Programs.address("consul", 2);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final Asker asker = new Asker();

  private static Scenario read(String... settings) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    return new ScenarioReader(models)
        .read(new ScenarioSource("watched.yaml", SCENARIO), Overrides.set(settings))
        .scenario();
  }

  private static <C> Entry entry(TopologyEntry<C> entry) {
    return Entry.of(entry.name(), entry.model(), entry.config(), entry.replicas(), List.of(""));
  }

  private TestWorld settled(String... settings) {
    Stream<Entry> entries = read(settings).topology().stream().map(WatchersScenarioTest::entry);
    TestWorld world =
        TestWorld.start(1, Stream.concat(entries, Stream.of(asker.entry())).toArray(Entry[]::new));
    world.runFor(MINUTE.multipliedBy(2));
    assertThat(world.gauge("consul_healthy_instances")).isEqualTo(3 * 10);
    return world;
  }

  /** Settings of watchers that ask again at once. */
  private static String[] eager(int watchers, int cores) {
    return new String[] {
      "topology.apps.watchers={count: " + watchers + ", pause: 1ms, blockFor: 1ms}",
      "topology.consul.gossip.cores=" + cores
    };
  }

  private static double listsPerSecond(TestWorld world, Runnable eachSecond) {
    int before = world.seconds("consul_watch_seconds", "done").length;
    for (int second = 0; second < MINUTE.toSeconds(); second++) {
      eachSecond.run();
      world.runFor(Duration.ofSeconds(1));
    }
    int lists = world.seconds("consul_watch_seconds", "done").length - before;
    return lists / (double) MINUTE.toSeconds();
  }

  private Outcome readKey(TestWorld world, Duration timeout) {
    return asker.askNow(world, SERVER, timeout, to -> new ConsulCall.Get("key", to));
  }

  @Test
  void aWatcherAsksEverySecondWhileInstancesChangeAndEveryThirdOtherwise() {
    try (TestWorld world = settled(WATCHERS + 1)) {
      double oneList = 1.0 / MINUTE.toSeconds();
      assertThat(listsPerSecond(world, () -> {})).isCloseTo(1 / 3.1, within(oneList));

      Runnable churn =
          () -> {
            asker.ask(world, SERVER, MINUTE, to -> ConsulCall.register("pod", "web", to));
            world.runFor(Duration.ofMillis(20));
            asker.ask(world, SERVER, MINUTE, to -> ConsulCall.deregister("pod", "web", to));
          };
      // The rounds last 1.02 s, and the first change may come up to 3 s before it is seen.
      assertThat(listsPerSecond(world, churn)).isCloseTo(1.02 / 1.1, within(4 * oneList));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void listsUseAllCoresAndOtherCallsWaitBehindThem(int cores) {
    // A list takes 10 s, longer than a follower holds a call: ten slices, each in a round of 1 s.
    int watchers = (int) (10 * cores / LIST_SECONDS);
    try (TestWorld world = settled(eager(watchers, cores))) {
      double[] lists = world.seconds("consul_watch_seconds", "done");

      assertThat(lists[lists.length * 3 / 4]).isCloseTo(10, withinPercentage(5));
      assertThat(readKey(world, Duration.ofMillis(800))).isInstanceOf(Outcome.TimedOut.class);
      assertThat(readKey(world, Duration.ofMillis(1200))).isInstanceOf(Outcome.Reply.class);
    }
  }

  /** A round takes 10 ms for each watcher of a core, and the lease is 2.5 s. */
  @ParameterizedTest
  @CsvSource({"200, false", "300, true"})
  void aLeaderStepsDownIfARoundIsLongerThanItsLease(int watchers, boolean stepsDown) {
    try (TestWorld world = settled(eager(watchers, 1))) {
      assertThat(world.count("raft_elections_won_total") > 1).isEqualTo(stepsDown);
    }
  }

  /**
   * A follower's time-out is 5 to 10 s, so it may still name the dead leader when the hold ends.
   */
  @Slow
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void forwardedCallsDoNotWaitForADeadLeader(int server) {
    try (TestWorld world = settled(eager(10, 2))) {
      world.engine().crashHost("consul-" + server);
      world.runFor(MINUTE.multipliedBy(2));
      world.engine().crashHost("apps-1");
      world.runFor(MINUTE);

      double ofDead = world.gaugeOf("consul-" + server, "consul_calls_open");
      assertThat(world.gauge("consul_calls_open") - ofDead).isZero();
    }
  }

  @Slow
  @Test
  void instancesOnDeadNodesCostAsMuchAsLiveOnes() {
    try (TestWorld world = settled(eager(20, 2))) {
      for (int host = 1; host <= 5; host++) {
        world.engine().crashHost("web-" + host);
      }
      world.runFor(MINUTE.multipliedBy(2));

      assertThat(world.gauge("consul_healthy_instances")).isEqualTo(3 * 5);
      assertThat(listsPerSecond(world, () -> {})).isCloseTo(2 / LIST_SECONDS, withinPercentage(5));
    }
  }

  @Test
  void aNewKeyCutsOffTheWatchersThatLackIt() {
    try (TestWorld world = settled(WATCHERS + 100)) {
      Encrypt encrypt = new Encrypt(new GossipConfig.Encryption("second", true, true));
      for (Address server : Programs.addresses("consul", 3)) {
        world.engine().command(server, encrypt, Duration.ZERO);
      }
      world.runFor(MINUTE.multipliedBy(2));

      assertThat(listsPerSecond(world, () -> {})).isZero();
      assertThat(readKey(world, Duration.ofMillis(50))).isInstanceOf(Outcome.Reply.class);
    }
  }

  @Test
  void rejectsMoreWatchersThanAnAgentHasCalls() {
    assertThatThrownBy(() -> read(WATCHERS + 501))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("The count (501) of watchers on a host must be 0 to 500");
  }
}
