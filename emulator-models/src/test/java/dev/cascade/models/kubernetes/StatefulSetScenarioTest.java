package dev.cascade.models.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A StatefulSet's pods keep their names, and change one at a time. */
class StatefulSetScenarioTest {
  private static ClusterRun start(String... steps) {
    String web =
        ClusterRun.web(
            3, "kind: StatefulSet, startup: {cpu: 5s}, readiness: {type: tcp, period: 1s}");
    return ClusterRun.of(
        3,
        "control: {podEvictionTimeout: 10s}, warmStart: true, deployments: [" + web + "]",
        steps);
  }

  @Test
  void podsStartInOrderAndGoInReverse() {
    try (ClusterRun run =
        start(
            "at: 30s, action: scale, target: cluster/web, replicas: 5",
            "at: 60s, action: scale, target: cluster/web, replicas: 2")) {
      var ready = run.until(59).events("pod-ready");
      assertThat(run.events("pod-ready", "pod")).containsExactly("web-3", "web-4");
      assertThat((ready.get(1).timeNanos() - ready.get(0).timeNanos()) / 1e9).isGreaterThan(5);

      assertThat(run.until(90).events("pod-stopped", "pod"))
          .containsExactly("web-4", "web-3", "web-2");
    }
  }

  @Test
  void updateReplacesOnePodAtATimeFromTheLast() {
    try (ClusterRun run =
        start("at: 30s, action: rollout, target: cluster/web, set: {server.threads: 6}")) {
      assertThat(run.fewestReadyUntil(100)).isEqualTo(2);

      assertThat(run.events("pod-ready", "pod")).containsExactly("web-2", "web-1", "web-0");
      assertThat(run.events("rollout-completed")).hasSize(1);
      assertThat(run.failed()).isZero();
    }
  }

  /** "Forced rollback" in Kubernetes' documentation of StatefulSets. */
  @Test
  void rollbackWaitsForTheBadPodUntilItIsDeleted() {
    try (ClusterRun run =
        start(
            "at: 30s, action: rollout, target: cluster/web, set: {startup.cpu: 1h}",
            "at: 50s, action: rollback, target: cluster/web",
            "at: 90s, action: delete-pods, target: cluster/web, pods: [web-2]")) {
      assertThat(run.until(89).ready()).isEqualTo(2);

      assertThat(run.until(120).ready()).isEqualTo(3);
    }
  }

  @Test
  void podOfALostNodeIsReplacedOnlyWhenTheNodeIsDeleted() {
    try (ClusterRun run =
        start(
            "at: 30s, action: crash, target: cluster-2",
            "at: 4m, action: delete-nodes, target: cluster-2")) {
      assertThat(run.until(239).events("node-evicted", "node")).containsExactly("cluster-2");
      assertThat(run.ready()).isEqualTo(2);

      assertThat(run.until(260).events("pod-ready", "pod")).containsExactly("web-1");
      assertThat(run.ready()).isEqualTo(3);
    }
  }
}
