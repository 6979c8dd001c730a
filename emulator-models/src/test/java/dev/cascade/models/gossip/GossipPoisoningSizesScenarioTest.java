package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.consul.CatalogConfig;
import dev.cascade.models.consul.ConsulModelConfig;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The true size of gossip-poisoning has the original's values, and the default derives from it. */
@Slow
class GossipPoisoningSizesScenarioTest {
  private static final Path CONFIG = Path.of("..", "config");
  private static final int SCALE = 10;

  private static Scenario read(List<ScenarioSource> values, String... settings) {
    return new ScenarioReader(ModelCatalog.load())
        .read(
            ScenarioSource.file(CONFIG.resolve("scenarios/gossip-poisoning.yaml")),
            new Overrides(values, List.of(settings)))
        .scenario();
  }

  private static ScenarioSource values(String name) {
    return ScenarioSource.file(CONFIG.resolve("values/gossip-poisoning-" + name + ".yaml"));
  }

  private static Scenario trueSize(String... settings) {
    return read(List.of(values("full")), settings);
  }

  private static ConsulModelConfig servers(Scenario scenario) {
    return scenario.topology().stream()
        .filter(entry -> entry.name().equals("consul"))
        .map(entry -> (ConsulModelConfig) entry.config())
        .findFirst()
        .orElseThrow();
  }

  private static List<Duration> intervals(GossipConfig mesh) {
    ProtocolSettings protocol = mesh.protocol();
    return Stream.of(
            protocol.probeIntervalNanos(),
            protocol.gossipIntervalNanos(),
            protocol.pushPullNanos(),
            protocol.reconnectNanos(),
            protocol.streamTimeoutNanos())
        .map(Duration::ofNanos)
        .toList();
  }

  private static List<Duration> messageCosts(GossipConfig mesh) {
    return List.of(mesh.packetCpu(), mesh.newsCpu(), mesh.timeSlice(), mesh.snapshot().rewrite());
  }

  private static List<Duration> memberCosts(GossipConfig mesh) {
    return List.of(
        mesh.entryCpu(), mesh.costs().merge(), mesh.costs().status(), mesh.snapshot().lineCpu());
  }

  private static List<Duration> queueCosts(GossipConfig mesh) {
    var queue = Objects.requireNonNull(mesh.costs().listQueue());
    return List.of(queue.scan(), queue.sort());
  }

  private static List<Integer> limits(GossipConfig mesh) {
    return List.of(
        mesh.handoff().capacity(), mesh.snapshot().capacity(), mesh.snapshot().limitBytes());
  }

  private static List<Duration> times(int factor, List<Duration> durations) {
    return durations.stream().map(duration -> duration.multipliedBy(factor)).toList();
  }

  @Test
  void trueSizeHasConsulsIntervalsAndTheMeasuredCosts() {
    ConsulModelConfig servers = servers(trueSize());
    GossipConfig mesh = servers.gossip();
    GossipConfig measured = Settings.defaults(GossipConfig.class);
    GossipConfig withList =
        servers(trueSize("topology.consul.gossip.costs={listQueue: {}}")).gossip();

    assertThat(intervals(mesh)).isEqualTo(intervals(measured));
    assertThat(limits(mesh)).isEqualTo(limits(measured));
    assertThat(messageCosts(mesh)).isEqualTo(messageCosts(measured));
    assertThat(memberCosts(mesh)).isEqualTo(memberCosts(measured));
    assertThat(mesh.costs()).isEqualTo(withList.costs());
    assertThat(servers.catalog()).isEqualTo(CatalogConfig.DEFAULT);
  }

  @Test
  void defaultSizeIsScaledByTen() {
    ConsulModelConfig smallServers = servers(read(List.of()));
    ConsulModelConfig largeServers = servers(trueSize());
    GossipConfig small = smallServers.gossip();
    GossipConfig large = largeServers.gossip();

    assertThat(intervals(small)).isEqualTo(times(SCALE, intervals(large)));
    assertThat(messageCosts(small)).isEqualTo(times(SCALE, messageCosts(large)));
    assertThat(memberCosts(small)).isEqualTo(times(SCALE * SCALE, memberCosts(large)));
    assertThat(queueCosts(small)).isEqualTo(times(SCALE * SCALE, queueCosts(large)));
    assertThat(limits(small))
        .isEqualTo(limits(large).stream().map(limit -> limit / SCALE).toList());
    assertThat(smallServers.catalog().scanCpu())
        .isEqualTo(largeServers.catalog().scanCpu().multipliedBy(SCALE * SCALE));
  }

  @Test
  void watchersOfHealthAreScaledByTheSameRules() {
    CatalogConfig small = servers(read(List.of(values("health")))).catalog();

    assertThat(small.entryCpu())
        .isEqualTo(CatalogConfig.DEFAULT.entryCpu().multipliedBy(SCALE * SCALE));
    assertThat(small.watchLimit()).isEqualTo(CatalogConfig.DEFAULT.watchLimit() / SCALE);
  }

  @Test
  void givenMembersAndTwoPodsOfEachWorkloadAreThePostMortemsNumber() {
    ConsulModelConfig servers = servers(read(List.of(values("full"), values("given"))));

    assertThat(servers.givenFailed().stream().mapToInt(ConsulModelConfig.GivenFailed::count).sum())
        .isEqualTo(41_000 - 2 * 2000);
  }

  @Test
  void fittedValuesChangeOnlyTheCoresOfConsul() {
    Scenario fitted = read(List.of(values("full"), values("fitted")));

    assertThat(servers(fitted)).isEqualTo(servers(trueSize("configuration.serverCores=6")));
    assertThat(servers(read(List.of(values("full"), values("fitted"), values("no-mesh")))))
        .isEqualTo(servers(fitted));
  }

  @Tag("long")
  @Test
  void eachOfTwoThousandWorkloadsHasAnAgent() {
    try (Emulation run = Emulation.of(trueSize()).start()) {
      run.advanceTo(Duration.ofMinutes(1));

      assertThat(run.value("max(gauge('gossip_members{entry=\"consul\"}'))"))
          .as("workloads, three entries of 20 hosts, Consul and Vault")
          .isEqualTo(2000 + 3 * 20 + 3 + 3);
    }
  }
}
