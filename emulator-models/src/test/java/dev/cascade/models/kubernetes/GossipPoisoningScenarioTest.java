package dev.cascade.models.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.models.PinnedRun;
import dev.cascade.models.RecordedWay;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.Fact;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** One run of {@code config/scenarios/gossip-poisoning.yaml}, from the trigger to the recovery. */
@Slow
class GossipPoisoningScenarioTest {
  private static final PinnedRun PINNED = PinnedRun.baseOf("gossip-poisoning");
  private static final String REPEAT = PINNED.toString();
  private static final double NETWORK_RETURNS = 60 * 60;
  private static final double EVICTION_TIMEOUT = 5 * 60;

  /** The controller sees a node's state at its next check, at most this late. */
  private static final double MONITOR_PERIOD = 5;

  private static Emulation run;
  private static RunResult result;

  @BeforeAll
  static void runOnce() {
    run = Emulation.of(PINNED.scenario()).start();
    result = run.runToEnd();
  }

  @AfterAll
  static void close() {
    run.close();
  }

  private static List<Double> times(String name) {
    return result.recording().journal().stream()
        .filter(entry -> entry.name().equals(name))
        .map(entry -> entry.timeNanos() / 1e9)
        .toList();
  }

  @Test
  void endsAsPinned() {
    PINNED.check(result);
  }

  @Test
  void recordedLinksLeadFromNewPodsToTheSealedVault() {
    List<Fact> way =
        RecordedWay.to(
            AnswerSearch.of(result).episodes().getFirst(),
            fact -> fact.name().equals("vault-sealed"));

    assertThat(way)
        .as(REPEAT)
        .map(Fact::name)
        .contains("consul_catalog_growth_total", "scheduler_pods_bound_total", "network-upgrade");
  }

  @Test
  void theFailureSpreadsFromShippersOverNodesAndTheMeshToVault() {
    assertThat(
            List.of("shippers-stay-calm", "nodes-stay-ready", "mesh-keeps-up", "vault-stays-open"))
        .as(REPEAT)
        .map(name -> result.property(name).result().firstViolation())
        .doesNotContainNull()
        .isSorted();
  }

  @Test
  void nodesLoseTheirWorkloadsAfterTheirDaemonWasSilentForFiveMinutes() {
    Map<String, Double> notReadySince = new TreeMap<>();
    Map<String, Double> readyAgainSince = new TreeMap<>();
    for (JournalEntry entry : result.recording().journal()) {
      double seconds = entry.timeNanos() / 1e9;
      String node = entry.fields().get("node");
      if (entry.name().equals("node-not-ready")) {
        assertThat(seconds).as(REPEAT).isGreaterThan(NETWORK_RETURNS);
        notReadySince.put(node, seconds);
        readyAgainSince.remove(node);
      } else if (entry.name().equals("node-ready")) {
        readyAgainSince.put(node, seconds);
      } else if (entry.name().equals("node-evicted")) {
        assertThat(node).as("production is packed sparsely").startsWith("development");
        assertThat(seconds - readyAgainSince.getOrDefault(node, seconds))
            .as("what the controller has not seen yet")
            .isLessThan(MONITOR_PERIOD);
        assertThat(seconds - notReadySince.get(node))
            .as(REPEAT)
            .isGreaterThan(EVICTION_TIMEOUT - MONITOR_PERIOD);
      }
    }
    assertThat(times("node-evicted")).as("the eight nodes fail again").hasSizeGreaterThan(2 * 8);
  }

  /** The claim is about evictions; the operators' redeployment ends another 200 pods. */
  @Test
  void mostEvictedPodsEndWithNothingButTheirSidecars() {
    assertThat(run.value("sum(total('kubelet_pods_ended_total{started=\"sidecars\"}'))"))
        .as(REPEAT)
        .isGreaterThan((run.value("sum(total('kubelet_pods_ended_total'))") - 200) / 2);
  }

  @Test
  void noDeploymentSucceedsFromTheLastSealUntilOperatorsUnsealVault() {
    List<Double> seals = times("vault-sealed");
    assertThat(seals).as(REPEAT).hasSize(3);
    double unsealed = times("vault-unsealed").get(3); // the first three open the run
    double lastTokenUsed = seals.get(2) + 10 * 60;

    assertThat(unsealed).as(REPEAT).isGreaterThan(lastTokenUsed);
    assertThat(times("deployment-succeeded"))
        .as(REPEAT)
        .noneMatch(time -> time > lastTokenUsed && time < unsealed)
        .anyMatch(time -> time > unsealed);
  }

  @Test
  void afterTheRedeploymentTheMeshHasEveryWorkloadAndNoGhost() {
    assertThat(
            List.of(
                "new-key-cures", "deployments-recover", "redeployment-ends", "upgrade-succeeds"))
        .as(REPEAT)
        .map(name -> result.property(name).word())
        .containsOnly("holds");
    assertThat(run.value("max(gauge('gossip_members{entry=\"consul\"}'))"))
        .as(REPEAT)
        .isEqualTo(200 + 2 + 1 + 3 + 3); // workloads, others, watchers, Consul and Vault;
  }
}
