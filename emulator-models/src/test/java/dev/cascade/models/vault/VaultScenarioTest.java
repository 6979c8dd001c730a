package dev.cascade.models.vault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.engine.Entry;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.world.Asker;
import dev.cascade.models.world.Entries;
import dev.cascade.models.world.TestWorld;
import dev.cascade.node.Address;
import dev.cascade.scenario.ScenarioException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Active server election and request handling with three Vault and three Consul servers. */
@Tag("incident")
class VaultScenarioTest {
  private static final String TOPOLOGY =
      """
      - {name: consul, model: consul, replicas: 3, config: {server: {raftMultiplier: 1}, gossip: {joins: [vault]}}}
      - {name: vault, model: vault, replicas: 3, config: {consul: consul}}
      """;

  /** Consul has a leader after some 2 s; an attempt that came too early is made again after 10. */
  private static final Duration STARTED = Duration.ofSeconds(20);

  private static final Duration TIMEOUT = Duration.ofMillis(100);

  private final Asker asker = new Asker();

  private TestWorld world(String... settings) {
    TestWorld world =
        TestWorld.start(
            1,
            Stream.concat(Entries.read(TOPOLOGY, settings).stream(), Stream.of(asker.entry()))
                .toArray(Entry[]::new));
    world.runFor(STARTED);
    return world;
  }

  private static Address vault(int number) {
    return Address.of("vault-" + number, VaultModel.PROCESS);
  }

  private List<Integer> statuses(TestWorld world, String path) {
    return IntStream.rangeClosed(1, 3)
        .mapToObj(i -> asker.askNow(world, vault(i), TIMEOUT, to -> new HttpRequest(path, to)))
        .map(outcome -> ((HttpResponse) Asker.message(outcome)).status())
        .toList();
  }

  private static Address active(TestWorld world) {
    return IntStream.rangeClosed(1, 3)
        .mapToObj(VaultScenarioTest::vault)
        .filter(vault -> world.gaugeOf(vault.host(), "vault_active") == 1)
        .findFirst()
        .orElseThrow();
  }

  /** Status codes of /sys/health; request forwarding in "High Availability". */
  @Test
  void oneIsActiveAndTheOthersForwardToIt() {
    try (TestWorld world = world()) {
      assertThat(statuses(world, VaultServer.HEALTH)).containsExactlyInAnyOrder(200, 429, 429);
      assertThat(statuses(world, VaultServer.CREATE_TOKEN)).containsOnly(200);
    }
  }

  @Test
  void sealedServersAnswer503() {
    try (TestWorld world = world("topology.vault.sealed=true")) {
      assertThat(statuses(world, VaultServer.HEALTH)).containsOnly(503);
      assertThat(statuses(world, VaultServer.CREATE_TOKEN)).containsOnly(503);
    }
  }

  /**
   * The last renewal was up to 7.5 s before the crash, and the session ends 30 s after it. Nobody
   * gets the lock for 15 s more, and a standby that was denied asks again after 5 s.
   */
  @Test
  void aStandbyTakesOverWhenTheSessionHasEndedAndItsLockDelayIsOver() {
    try (TestWorld world = world()) {
      Address first = active(world);
      world.engine().crashProcess(first);

      world.runFor(Duration.ofMillis(37_400));
      assertThat(world.count("vault_leadership_changes_total", "change=\"gained\"")).isEqualTo(1);
      world.runFor(Duration.ofMillis(14_600));
      assertThat(world.count("vault_leadership_changes_total", "change=\"gained\"")).isEqualTo(2);
    }
  }

  /** The agent fails over to the next server, so callers do not notice. */
  @Test
  void noRequestFailsWhenAFollowerOfConsulStops() {
    for (int i = 1; i <= 3; i++) {
      try (TestWorld world = world()) {
        String host = "consul-" + i;
        if (world.gaugeOf(host, "raft_leader") == 0) {
          world.engine().crashProcess(Address.of(host, "consul"));

          assertThat(statuses(world, VaultServer.CREATE_TOKEN)).containsOnly(200);
        }
      }
    }
  }

  /** "Seal/Unseal": a server starts in a sealed state. */
  @Test
  void aServerThatStartsAgainIsSealed() {
    try (TestWorld world = world()) {
      Address first = active(world);
      world.engine().crashProcess(first);
      world.engine().startProcess(first);
      world.runFor(Duration.ofMinutes(2));

      assertThat(statuses(world, VaultServer.HEALTH)).containsExactlyInAnyOrder(200, 429, 503);
      assertThat(world.gaugeOf(first.host(), "vault_sealed")).isEqualTo(1);
    }
  }

  @Test
  void settingsThatConsulWouldRefuseAreReported() {
    assertThatThrownBy(() -> Entries.read(TOPOLOGY, "topology.vault.lock.sessionTtl=5s"))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("The sessionTtl (5s) must be 10s to 24h");
    assertThatThrownBy(() -> Entries.read(TOPOLOGY, "topology.vault.keyThreshold=6"))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("The keyThreshold (6) must be 1 to the keyShares (5)");
    assertThatThrownBy(() -> Entries.read(TOPOLOGY, "topology.consul.replicas=0"))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining("The entry (consul) has no servers");
  }
}
