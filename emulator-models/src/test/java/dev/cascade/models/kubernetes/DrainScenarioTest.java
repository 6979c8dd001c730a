package dev.cascade.models.kubernetes;

import static dev.cascade.models.kubernetes.ClusterRun.web;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Operators drain nodes and delete pods; disruption budgets limit the drains. */
class DrainScenarioTest {
  private static final String SLOW = "startup: {cpu: 40s}, readiness: {type: tcp, period: 1s}";

  private static String cluster(int replicas, String settings) {
    return "deployments: [" + web(replicas, settings) + "]";
  }

  /** Both pods are on one node. */
  private static ClusterRun drainBoth(String settings) {
    return ClusterRun.of(
        2,
        "scoring: most-requested, topologySpread: false, " + cluster(2, SLOW + ", " + settings),
        "at: 30s, action: drain, target: cluster/web");
  }

  @Test
  void podsOfADrainedNodeAreDownForTheirStartTime() {
    try (ClusterRun run = drainBoth("")) {
      assertThat(run.until(31).ready()).isZero();
      assertThat(run.until(30 + 40).ready()).isZero();
      // Two control loops of 1 s, and the start of a container.
      assertThat(run.until(30 + 40 + 10).ready()).isEqualTo(2);
      assertThat(run.events("node-drained")).hasSize(1);
    }
  }

  @ParameterizedTest
  @CsvSource({"minAvailable: 1", "minAvailable: 1%", "maxUnavailable: 1", "maxUnavailable: 1%"})
  void budgetKeepsOnePodReady(String budget) {
    try (ClusterRun run = drainBoth("disruptionBudget: {" + budget + "}")) {
      assertThat(run.fewestReadyUntil(150)).isEqualTo(1);
      assertThat(run.failed()).isZero();
      assertThat(run.ready()).isEqualTo(2);
      assertThat(run.events("eviction-refused")).hasSize(1);
      assertThat(run.secondOf("drain-completed")).isGreaterThan(30 + 40);
    }
  }

  @ParameterizedTest
  @CsvSource({"minAvailable: 2", "minAvailable: 51%", "maxUnavailable: 0"})
  void strictBudgetBlocksADrain(String budget) {
    try (ClusterRun run = drainBoth("disruptionBudget: {" + budget + "}")) {
      assertThat(run.fewestReadyUntil(130)).isEqualTo(2);
      assertThat(run.events("drain-completed")).isEmpty();
      // Two pods, tried every 5 s or, as the drain polls every second, a little later.
      assertThat(run.value("sum(total('kubernetes_evictions_refused_total'))"))
          .isBetween(2.0 * 100 / 6, 2.0 * 100 / 5 + 2);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "target: cluster-2                              | 1 | cluster-2",
        "target: {name: cluster, zones: [a]}            | 2 | cluster-4",
        "target: {name: cluster, mode: fixed, value: 3} | 3 |",
        "target: {name: cluster, mode: percent, value: 34} | 2 |",
        "target: cluster, nodes: [cluster-3, cluster-5] | 2 | cluster-5",
      })
  void targetChoosesTheNodes(String target, int count, String among) {
    try (ClusterRun run = ClusterRun.of(6, cluster(6, ""), "at: 30s, action: drain, " + target)) {
      run.until(70);

      assertThat(run.events("node-drained", "node")).hasSize(count);
      assertThat(among == null || run.events("node-drained", "node").contains(among)).isTrue();
      assertThat(run.ready()).isEqualTo(6);
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 3", "100%, 0"})
  void nodesAreDrainedInTurnOrAtOnce(String parallel, int apart) {
    String drain = "at: 30s, action: drain, target: {name: cluster, zones: [a, b]}, parallel: ";
    try (ClusterRun run = ClusterRun.of(3, cluster(3, ""), drain + parallel)) {
      var started = run.until(60).events("drain-started");

      // The first node is empty after the preStop of 3 s; the drain sees it at its next poll.
      assertThat((started.get(1).timeNanos() - started.get(0).timeNanos()) / 1e9)
          .isBetween((double) apart, apart * 2.0);
    }
  }

  @Test
  void cordonKeepsPodsButAdmitsNoneUntilUncordoned() {
    try (ClusterRun run =
        ClusterRun.of(
            2,
            cluster(2, ""),
            "at: 30s, action: cordon, target: cluster",
            "at: 35s, action: scale, target: cluster/web, replicas: 4",
            "at: 60s, action: uncordon, target: cluster-1")) {
      assertThat(run.fewestReadyUntil(59)).isEqualTo(2);
      assertThat(run.value("gauge('kubernetes_pods_pending')")).isEqualTo(2);

      assertThat(run.until(75).ready()).isEqualTo(4);
    }
  }

  @Test
  void uncordonEndsABlockedDrain() {
    try (ClusterRun run =
        ClusterRun.of(
            2,
            cluster(2, "disruptionBudget: {minAvailable: 2}"),
            "at: 30s, action: drain, target: cluster-1",
            "at: 40s, action: uncordon, target: cluster-1",
            "at: 45s, action: scale, target: cluster/web, replicas: 4")) {
      run.until(80);

      assertThat(run.events("node-cordoned")).hasSize(1);
      assertThat(run.events("pod-stopped")).isEmpty();
      assertThat(run.events("drain-completed")).isEmpty();
    }
  }

  @Test
  void deletingPodsIgnoresTheBudget() {
    try (ClusterRun run =
        ClusterRun.of(
            3,
            cluster(4, "disruptionBudget: {minAvailable: 4}"),
            "at: 30s, action: delete-pods, target: {name: cluster/web, mode: fixed, value: 3}")) {
      assertThat(run.fewestReadyUntil(60)).isEqualTo(1);
      assertThat(run.ready()).isEqualTo(4);
    }
  }

  /** Two nodes of a scaling group hold a small pod each, and one node would do. */
  @ParameterizedTest
  @CsvSource({"1, 1", "2, 0"})
  void clusterAutoscalerRemovesANodeOnlyWithinTheBudget(int minAvailable, int removed) {
    String config =
        "autoscaler: {group: workers, scaleDownUnneeded: 30s, scaleDownAfterAdd: 0s}, "
            + cluster(2, "disruptionBudget: {minAvailable: %d}".formatted(minAvailable));
    try (ClusterRun run = new ClusterRun(withWorkers(ClusterRun.scenario(0, config)))) {
      assertThat(run.fewestReadyUntil(120)).isEqualTo(minAvailable);
      assertThat(run.events("cluster-shrinks")).hasSize(removed);
    }
  }

  @Test
  void drainReachesTheNodesOfAScalingGroup() {
    String drain = "at: 30s, action: drain, target: {name: cluster, zones: [b]}";
    try (ClusterRun run =
        new ClusterRun(withWorkers(ClusterRun.scenario(0, cluster(2, ""), drain)))) {
      assertThat(run.until(60).events("node-drained", "node")).containsExactly("workers-2");
      assertThat(run.ready()).isEqualTo(2);
    }
  }

  /** Replaces the users, who cannot reach a scaling group, by a group of two machines. */
  private static String withWorkers(String scenario) {
    return scenario.replaceFirst(
        "  load:\n.*\n",
        "    - {name: workers, model: scaling-group, replicas: 2, zones: [a, b], config: {cluster:"
            + " cluster, min: 1, max: 2}}\n");
  }

  @Test
  void reportsADrainThatMatchesNoNode() {
    try (ClusterRun run =
        ClusterRun.of(2, cluster(2, ""), "at: 30s, action: drain, target: cluster, nodes: [x]")) {
      assertThat(run.until(35).events("operation-skipped", "reason"))
          .containsExactly("no node or pod matches the target");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "disruptionBudget: {} | drain, target: cluster | either minAvailable or maxUnavailable",
        "disruptionBudget: {minAvailable: 101%} | drain, target: cluster | more than 100%",
        "minReadySeconds: 0 | drain, target: cluster, parallel: 0 | must be more than 0",
        "minReadySeconds: 0 | drain, target: cluster/wbe | web",
        "minReadySeconds: 0 | delete-pods, target: cluster, pods: [db-0] | (db) does not exist",
      })
  void rejectsInvalidSettings(String settings, String step, String message) {
    String scenario = ClusterRun.scenario(2, cluster(2, settings), "at: 30s, action: " + step);

    assertThatThrownBy(() -> Clusters.of(scenario)).hasMessageContaining(message);
  }
}
