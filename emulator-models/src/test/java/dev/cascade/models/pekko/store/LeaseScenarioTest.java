package dev.cascade.models.pekko.store;

import static dev.cascade.models.pekko.TestCluster.times;
import static dev.cascade.models.pekko.store.TestStore.cut;
import static dev.cascade.models.pekko.store.TestStore.finish;
import static dev.cascade.models.pekko.store.TestStore.ledgers;
import static dev.cascade.models.pekko.store.TestStore.reboot;
import static dev.cascade.models.pekko.store.TestStore.start;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.ClockOffset;
import dev.cascade.fault.Direction;
import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.models.pekko.PekkoNode;
import dev.cascade.models.pekko.PekkoNodes;
import dev.cascade.models.pekko.TestCluster;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.coordination.lease.LeaseTimeoutException;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.apache.pekko.coordination.lease.javadsl.LeaseProvider;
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

  private final List<Duration> losses = new ArrayList<>();
  private String section = KUBERNETES;

  private Lease lease(PekkoNode node) {
    return LeaseProvider.get(node.system()).getLease("lock", section, node.name());
  }

  private boolean acquire(Emulation run, String host) {
    return PekkoNodes.ask(run, host, node -> lease(node).acquire(cause -> losses.add(node.now())));
  }

  private boolean holds(Emulation run, String host) {
    return PekkoNodes.ask(
        run, host, node -> CompletableFuture.completedFuture(lease(node).checkLease()));
  }

  private static PekkoNodes pair(String settings) {
    return ledgers(2, settings, Behaviors::empty);
  }

  @ParameterizedTest
  @ValueSource(strings = {KUBERNETES, "absent.lease"})
  void heartbeatsKeepALeaseUntilItsRelease(String id) {
    section = id;
    try (Emulation run = start(pair(""))) {
      assertThat(acquire(run, "node-1")).isTrue();
      reboot(run, "db");

      assertThat(acquire(run.advanceTo(ofSeconds(140)), "node-2")).isFalse();
      assertThat(PekkoNodes.<Boolean>ask(run, "node-1", node -> lease(node).release())).isTrue();

      assertThat(holds(run, "node-1")).isFalse();
      assertThat(acquire(run, "node-2")).isTrue();
      assertThat(acquire(run, "node-1")).isFalse();
      assertThat(losses).isEmpty();
    }
  }

  @Test
  void anOwnerThatIsCutOffLosesTheLeaseLongBeforeAnotherGetsIt() {
    try (Emulation run = start(pair(""))) {
      acquire(run, "node-1");

      run.inject(cut("node-1", "db", Direction.BOTH, 120));

      assertThat(acquire(run.advanceTo(ofSeconds(2 + 95)), "node-2")).isFalse();
      assertThat(acquire(run.advanceTo(ofSeconds(2 + 97)), "node-2")).isTrue();
      assertThat(losses).extracting(Duration::toSeconds).containsExactly(2L + 12 + 2);
      assertThatThrownBy(() -> acquire(run, "node-1"))
          .hasCauseInstanceOf(LeaseTimeoutException.class);
    }
  }

  @Test
  void aFastClockMakesTwoOwnersUntilTheNextHeartbeatOfTheUsersTimes() {
    section = "own";
    try (Emulation run =
        start(
            pair(
                "own { lease-class = com.example.Absent, heartbeat-timeout = 10s, heartbeat-interval = 3s }"))) {
      acquire(run, "node-1");

      run.inject(new Fault.Clock(Target.of("node-2"), new ClockOffset(ofSeconds(5)), null));

      assertThat(acquire(run, "node-2")).isTrue();
      assertThat(holds(run, "node-1")).isTrue();
      assertThat(holds(run.advanceTo(ofSeconds(6)), "node-1")).isFalse();
      assertThat(losses).extracting(Duration::toSeconds).containsExactly(2L + 3);
    }
  }

  @Test
  void withoutAStoreALeaseFailsTheRun() {
    assertThatThrownBy(
            () -> TestCluster.run(TestCluster.scenario(5, pair("").onStart(this::lease))))
        .hasMessageContainingAll("lease", "PekkoNodes.store");
  }

  @Test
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
    try (Emulation run =
        start(
            TestCluster.nodes(3, settings, TestCluster::singletonAndEntities).withoutRestarts())) {
      run.advanceTo(ofSeconds(20));
      for (String host : List.of("node-1", "node-2")) {
        run.inject(cut(host, "db", Direction.BOTH, 120))
            .inject(cut(host, "node-3", Direction.BOTH, 120));
      }

      RunResult result = finish(run);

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
}
