package dev.cascade.models.linux;

import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.kills;
import static dev.cascade.fault.FaultKind.partitions;
import static dev.cascade.fault.FaultKind.pauses;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.run.Checks;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.testkit.EmulationAssertions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** The real Redis, with its own client and with Jedis. */
@EnabledIf("dev.cascade.models.linux.Redis#isAvailable")
@Tag("incident")
class RedisScenarioTest {
  private static final Redis WITH_SENTINELS =
      Redis.named("locks")
          .replicas(1)
          .sentinels(3)
          .sentinelSetting("down-after-milliseconds", "2000")
          .sentinelSetting("failover-timeout", "5000");

  private static List<String> answersOf(
      ScenarioBuilder system, Redis redis, String script, String... steps) {
    LinuxProgram client =
        LinuxProgram.of("client", 1)
            .software(redis.entry().config().software().get(0))
            .script(script);
    RunResult run =
        Emulation.of(system.entry(redis.entry()).entry(client.entry()))
            .with(DrawnSteps.adding(List.of(steps)))
            .run();
    assertThat(run.end().failure()).isNull();
    return run.recording().log().stream()
        .filter(line -> line.contains(" client-1 ") && !line.contains("==="))
        .map(line -> line.split(" client-1 ", 2)[1])
        .toList();
  }

  @Test
  void expiresKeysInEmulatedTimeAndKeepsItsLogThroughAPowerCut() {
    Redis redis =
        Redis.named("cache")
            .replicas(1)
            .setting("appendonly", "yes")
            .setting("appendfsync", "always");
    String script =
        """
        r() { host=$1; shift; redis-cli -h cache-$host "$@"; }
        r 1 set lease me px 2000; r 1 incr count
        sleep 1.9; r 2 exists lease
        sleep 0.2; r 2 exists lease
        sleep 6; r 1 get count; r 2 role | head -1
        """;

    assertThat(
            answersOf(
                Scenario.named("cache").duration(ofSeconds(12)),
                redis,
                script,
                "{at: 5s, action: crash, target: cache, duration: 1s}"))
        .containsExactly("OK", "1", "1", "0", "1", "slave");
  }

  @Test
  void keepsItsMemoryThroughAnOutage() {
    String script =
        """
        r() { redis-cli -h cache-1 "$@" 2>&1; }
        r incr count; r blpop never 0; r incr count
        sleep 3; r incr count
        """;

    assertThat(
            answersOf(
                Scenario.named("cache").duration(ofSeconds(12)),
                Redis.named("cache"),
                script,
                "{at: 5s, action: outage, target: cache, duration: 2s}"))
        .containsExactly(
            "1",
            "Error: Connection reset by peer",
            "Could not connect to Redis at cache-1:6379: Connection refused",
            "2");
  }

  @Test
  @Tag("long")
  void sentinelsPromoteTheReplicaAndTheFormerPrimaryFollowsIt() {
    String script = "sleep 35; for n in 1 2; do redis-cli -h locks-$n role | head -1; done";

    assertThat(
            answersOf(
                Scenario.named("failover")
                    .duration(ofSeconds(45))
                    .entry(WITH_SENTINELS.sentinelEntry()),
                WITH_SENTINELS,
                script,
                "{at: 8s, action: crash, target: locks-1, duration: 8s}"))
        .containsExactly("slave", "master");
  }

  private static ScenarioBuilder locks(Redis redis, List<String> addresses) {
    return Scenario.named("locks")
        .duration(ofSeconds(60))
        .entry(redis.entry())
        .entry(
            JvmProgram.of("app", 2)
                .main(RedisLockClient.class, addresses.toArray(String[]::new))
                .entry());
  }

  @Test
  @Tag("long")
  void twoClientsHoldOneLockAfterAFailover() {
    Emulation system =
        Emulation.of(
            locks(WITH_SENTINELS, WITH_SENTINELS.sentinelAddresses())
                .entry(WITH_SENTINELS.sentinelEntry()));

    var found =
        EmulationAssertions.assertThat(system).under(partitions()).withoutProgress().failsIn(100);

    System.out.println(found);
    assertThat(found.violated()).isEqualTo(Checks.LINEARIZABLE);
    assertThat(found.run().recording().log()).anyMatch(line -> line.contains("+switch-master"));
  }

  @Test
  @Tag("long")
  void oneServerThatSyncsEachWriteKeepsTheLock() {
    Redis redis =
        Redis.named("locks").setting("appendonly", "yes").setting("appendfsync", "always");

    EmulationAssertions.assertThat(Emulation.of(locks(redis, List.of(redis.address()))))
        .under(partitions(), pauses("locks"), kills("locks"), crashes("locks"))
        .holdsIn(20);
  }

  @Test
  void missingInstallationIsNamed() {
    assertThatThrownBy(() -> Redis.named("cache").installedIn("/nowhere").entry())
        .hasMessageContainingAll("/nowhere/bin", "apt-get install redis-server");
  }
}
