package dev.cascade.models.vault;

import static dev.cascade.models.vault.FakeConsul.about;
import static dev.cascade.models.vault.FakeConsul.calls;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.Entry;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.world.Asker;
import dev.cascade.models.world.Entries;
import dev.cascade.models.world.TestWorld;
import dev.cascade.node.Address;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One Vault server before a Consul that fails chosen calls: which errors seal it, and which not.
 */
@Tag("incident")
class StorageErrorScenarioTest {
  private static final Address VAULT = Address.of("vault-1", VaultModel.PROCESS);

  /** Ten round trips of 2 ms and a little. */
  private static final Duration LITTLE = Duration.ofMillis(100);

  private final FakeConsul consul = new FakeConsul();
  private final Asker asker = new Asker();

  private TestWorld world(String... settings) {
    Entry vault =
        Entries.read(
                """
                - {name: consul, model: consul}
                - {name: vault, model: vault, config: {consul: consul}}
                """,
                settings)
            .get(1);
    return TestWorld.start(
        1, Stream.of(consul.entry(), vault, asker.entry()).toArray(Entry[]::new));
  }

  private static void unseal(TestWorld world, int shares) {
    world.engine().command(VAULT, new VaultServer.Unseal(shares), Duration.ZERO);
    world.runFor(LITTLE);
  }

  /** The defect that hashicorp/vault's issue 3896 reports and pull request 19459 explains. */
  @ParameterizedTest
  @ValueSource(strings = {"core/upgrade/1", "core/master", "core/keyring", "core/upgrade/"})
  void anErrorWhileKeysAreReadSealsForGood(String key) {
    consul.fails = about(key);
    try (TestWorld world = world()) {
      world.runFor(LITTLE);
      assertThat(world.gauge("vault_sealed")).isEqualTo(1);

      consul.fails = call -> false;
      world.runFor(Duration.ofHours(1));
      assertThat(world.gauge("vault_sealed")).isEqualTo(1);

      unseal(world, 2);
      assertThat(world.gauge("vault_active")).isZero();
      unseal(world, 1);
      assertThat(world.gauge("vault_active")).isEqualTo(1);
    }
  }

  @Test
  void anErrorWhileKeysAreReadIsTriedAgainIfTheSettingSaysSo() {
    consul.fails = about("core/keyring");
    try (TestWorld world = world("topology.vault.onReloadError=retry")) {
      world.runFor(LITTLE);
      assertThat(world.gauge("vault_active")).isZero();
      assertThat(world.gauge("vault_sealed")).isZero();

      consul.fails = call -> false;
      world.runFor(LITTLE);
      assertThat(world.gauge("vault_active")).isEqualTo(1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"core/cluster/local/info", "core/leader", "core/mounts"})
  void otherErrorsOfANewActiveServerDoNotSealIt(String key) {
    consul.fails = about(key);
    try (TestWorld world = world()) {
      world.runFor(LITTLE);
      assertThat(world.gauge("vault_active")).isZero();
      assertThat(world.gauge("vault_sealed")).isZero();

      consul.fails = call -> false;
      world.runFor(LITTLE);
      assertThat(world.gauge("vault_active")).isEqualTo(1);
    }
  }

  @Test
  void nobodyCanUnsealWhileTheKeyringCannotBeRead() {
    try (TestWorld world = world("topology.vault.sealed=true")) {
      consul.fails = about("core/keyring");
      unseal(world, 3);
      assertThat(world.gauge("vault_sealed")).isEqualTo(1);

      consul.fails = call -> false;
      unseal(world, 2);
      assertThat(world.gauge("vault_sealed")).isEqualTo(1); // the first three are forgotten
      unseal(world, 1);
      assertThat(world.gauge("vault_sealed")).isZero();
    }
  }

  /** api/lock.go: with 5 monitor retries, 2 s apart, the sixth error in a row costs the lock. */
  @Test
  void theActiveServerRidesOutFiveFailedReadsOfItsLock() {
    Duration retries = Duration.ofSeconds(5 * 2);
    try (TestWorld world = world()) {
      world.runFor(Duration.ofSeconds(5));

      consul.fails = calls("read-lock");
      world.runFor(retries.minusSeconds(1));
      consul.fails = call -> false;
      world.runFor(Duration.ofSeconds(5));
      assertThat(world.count("vault_leadership_changes_total", "change=\"lost\"")).isZero();

      consul.fails = calls("read-lock");
      world.runFor(retries.plusSeconds(2)); // the first read comes within a second
      assertThat(world.count("vault_leadership_changes_total", "change=\"lost\"")).isEqualTo(1);
      assertThat(world.gauge("vault_sealed")).isZero(); // it keeps its keys

      consul.fails = call -> false;
      world.runFor(Duration.ofSeconds(11)); // lockRetryInterval
      assertThat(world.gauge("vault_active")).isEqualTo(1);
    }
  }

  /** api/session.go: each half TTL; after an error each second, until the TTL is over. */
  @Test
  void aSessionIsNotRenewedAnyMoreOnceItsTtlHasPassedInErrors() {
    try (TestWorld world = world()) {
      world.runFor(Duration.ofSeconds(31));
      assertThat(consul.asked.get("renew-session")).isEqualTo(4); // the last one at 30 s

      consul.fails = calls("renew-session");
      world.runFor(Duration.ofSeconds(30));
      // At 37.5 s and each second up to 45.5 s, more than 15 s after the last success.
      assertThat(consul.asked.get("renew-session")).isEqualTo(4 + 9);

      consul.fails = call -> false;
      world.runFor(Duration.ofMinutes(1));
      assertThat(consul.asked.get("renew-session")).isEqualTo(4 + 9);
    }
  }

  @Test
  void noMoreRequestsReachConsulThanMayRunInParallel() {
    try (TestWorld world = world("topology.vault.storage.parallel=2")) {
      world.runFor(LITTLE);
      consul.holds = call -> call.key().startsWith("vault/logical");

      for (int i = 0; i < 5; i++) {
        asker.ask(
            world, VAULT, Duration.ofMinutes(2), to -> new HttpRequest(VaultServer.SECRET, to));
      }
      world.runFor(LITTLE);
      assertThat(consul.held).hasSize(2);
      assertThat(world.gauge("vault_storage_waiting")).isEqualTo(3);

      world.runFor(Duration.ofSeconds(30)); // the time-out
      assertThat(consul.held).hasSize(4);
      assertThat(Asker.message(asker.answer(0))).isEqualTo(HttpResponse.SERVER_ERROR);
    }
  }
}
