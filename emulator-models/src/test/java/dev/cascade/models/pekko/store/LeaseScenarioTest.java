package dev.cascade.models.pekko.store;

import static dev.cascade.models.pekko.TestApplication.note;
import static dev.cascade.models.pekko.TestCluster.times;
import static dev.cascade.models.pekko.store.TestStore.cut;
import static dev.cascade.models.pekko.store.TestStore.emulation;
import static dev.cascade.models.pekko.store.TestStore.ledgers;
import static dev.cascade.models.pekko.store.TestStore.reboot;
import static dev.cascade.models.pekko.store.TestStore.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.pekko.PekkoNode;
import dev.cascade.models.pekko.PekkoNodes;
import dev.cascade.models.pekko.TestApplication;
import dev.cascade.models.pekko.TestApplication.Question;
import dev.cascade.models.pekko.TestCluster;
import dev.cascade.models.world.Slow;
import dev.cascade.run.RunResult;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * By default a heartbeat follows after 12 s and fails after 2 s, and others take a lease that is
 * older than 120 s less two heartbeats.
 */
@Slow
class LeaseScenarioTest {
  private static final String KUBERNETES = "pekko.coordination.lease.kubernetes";

  private static Lease lease(PekkoNode node, String section) {
    return LeaseProvider.get(node.system()).getLease("lock", section, node.name());
  }

  private static Question acquire(String section) {
    return node -> lease(node, section).acquire(cause -> note("lost at " + node.now().toSeconds()));
  }

  private static Question holds(String section) {
    return node -> CompletableFuture.completedFuture(lease(node, section).checkLease());
  }

  private static TestApplication pair(String settings) {
    return ledgers(2, settings, Behaviors::empty);
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {KUBERNETES, "absent.lease"})
  void heartbeatsKeepALeaseUntilItsRelease(String id) {
    TestApplication pair =
        pair("")
            .ask(2, 1, acquire(id))
            .ask(140, 2, acquire(id))
            .ask(141, 1, node -> lease(node, id).release())
            .ask(142, 1, holds(id))
            .ask(143, 2, acquire(id))
            .ask(144, 1, acquire(id));

    run(145, pair, reboot(3, "db"));

    assertThat(pair.notes()).containsExactly("true", "false", "true", "false", "true", "false");
  }

  @Test
  @Tag("long")
  void anOwnerThatIsCutOffLosesTheLeaseLongBeforeAnotherGetsIt() {
    Question acquire = acquire(KUBERNETES);
    TestApplication pair =
        pair("")
            .ask(2, 1, acquire)
            .ask(2 + 95, 2, acquire)
            .ask(2 + 97, 2, acquire)
            .ask(100, 1, acquire);

    run(110, pair, cut(3, "node-1", "db", 107));

    assertThat(pair.notes())
        .containsExactly(
            "true", "lost at " + (2 + 12 + 2), "false", "true", "LeaseTimeoutException");
  }

  @Test
  void aFastClockMakesTwoOwnersUntilTheNextHeartbeatOfTheUsersTimes() {
    TestApplication pair =
        pair("own { lease-class = com.example.Absent, heartbeat-timeout = 10s, heartbeat-interval = 3s }")
            .ask(2, 1, acquire("own"))
            .ask(3.5, 2, acquire("own"))
            .ask(4, 1, holds("own"))
            .ask(6, 1, holds("own"));

    run(7, pair, "{at: 3s, action: clock, target: node-2, offset: 5s}");

    assertThat(pair.notes()).containsExactly("true", "true", "true", "lost at " + (2 + 3), "false");
  }

  @Test
  @Tag("long")
  void theMinorityThatReachesTheLeaseSurvivesAndTakesOverSingletonAndShards() {
    String settings =
        """
        pekko.cluster {
          singleton.use-lease = %1$s
          sharding.use-lease = %1$s
          split-brain-resolver { active-strategy = lease-majority, lease-majority.lease-implementation = %1$s }
        }
        %1$s.heartbeat-timeout = 30s"""
            .formatted(KUBERNETES);
    PekkoNodes nodes =
        TestCluster.nodes(3, settings, TestCluster::singletonAndEntities).withoutRestarts();

    RunResult result =
        TestCluster.run(
            emulation(
                140,
                nodes,
                PekkoStoreConfig.defaults(),
                cut(20, "node-1", "db", 120),
                cut(20, "node-1", "node-3", 120),
                cut(20, "node-2", "db", 120),
                cut(20, "node-2", "node-3", 120)));

    assertThat(times(result, "node-exited")).hasSize(2);
    assertThat(result.recording().journal())
        .filteredOn(
            event ->
                event.timeNanos() > 20e9
                    && event.fields().getOrDefault("owner", "").contains("node-3"))
        .extracting(event -> event.fields().get("lease"))
        .anyMatch(name -> name.endsWith("-sbr"))
        .anyMatch(name -> name.contains("-singleton-") && name.endsWith("asker"))
        .anyMatch(name -> name.contains("-shard-Echo-"));
  }
}
