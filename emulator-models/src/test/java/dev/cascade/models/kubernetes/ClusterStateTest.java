package dev.cascade.models.kubernetes;

import static dev.cascade.scenario.Settings.withDefaults;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.kubernetes.ClusterView.Taint;
import dev.cascade.models.service.Endpoint;
import dev.cascade.models.service.ServerConfig;
import dev.cascade.node.Address;
import dev.cascade.node.QueueSpec;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How node reports and controller decisions change cluster state. */
class ClusterStateTest {
  private static final ServerConfig SERVER =
      new ServerConfig(
          1,
          QueueSpec.of(1),
          List.of(Endpoint.cpu("/", DurationDistribution.constant(Duration.ofMillis(1)))));

  private final ClusterState state =
      new ClusterState(
          ClusterConfig.of(
              List.of(
                  withDefaults(DeploymentConfigCopy.builder())
                      .name("web")
                      .replicas(2)
                      .cores(1)
                      .nodePorts(List.of())
                      .externalTrafficPolicy(TrafficPolicy.CLUSTER)
                      .server(SERVER)
                      .build()),
              null),
          () -> 0);

  /** A node whose pods are all ready reports. */
  private boolean heard(String node, long number, String... pods) {
    return state.heard(
        new ApiServer.NodeStatus(
            Address.of(node, Kubelet.PROCESS), number, null, List.of(pods), List.of(pods)));
  }

  private void register(String node) {
    Address kubelet = Address.of(node, Kubelet.PROCESS);
    state.register(new ClusterView.Machine(kubelet, "a", "workers", null, 2));
  }

  @Test
  void aReadyPodOfAReadyNodeIsAnEndpoint() {
    register("n");
    assertThat(heard("n", 1)).isTrue();
    state.createPod("web", 0, null);
    assertThat(state.endpoints("web")).isEmpty();
    assertThat(state.bind("web-1", "n")).isTrue();
    assertThat(state.endpoints("web")).isEmpty();

    assertThat(heard("n", 2, "web-1")).isFalse();
    assertThat(state.endpoints("web")).containsExactly(Address.of("n", "pod-web-1"));

    heard("n", 3);
    assertThat(state.endpoints("web")).isEmpty();

    heard("n", 2, "web-1"); // overtaken on the way
    assertThat(state.endpoints("web")).isEmpty();
  }

  @Test
  void aDecisionThatWasOvertakenChangesNothing() {
    register("n");
    heard("n", 1);
    state.createPod("web", 0, null);

    assertThat(state.bind("web-1", "nowhere")).isFalse();
    assertThat(state.bind("web-2", "n")).isFalse();
    assertThat(state.bind("web-1", "n")).isTrue();
    assertThat(state.bind("web-1", "n")).isFalse();
    assertThat(state.scale("other", 3)).isFalse();
  }

  @Test
  void aLostNodeKeepsItsPodsWithoutEndpointsUntilItReportsAgain() {
    register("n");
    heard("n", 1);
    state.createPod("web", 0, null);
    state.bind("web-1", "n");
    heard("n", 11, "web-1");

    assertThat(state.lose("n", 1)).isFalse(); // it was heard meanwhile
    assertThat(state.lose("n", 11)).isTrue();
    assertThat(state.lose("n", 11)).isFalse();
    assertThat(state.endpoints("web")).isEmpty();
    assertThat(state.view().pods()).hasSize(1);

    assertThat(heard("n", 21, "web-1")).isTrue();
    assertThat(state.endpoints("web")).hasSize(1);
  }

  @Test
  void aDeletedPodKeepsItsRoomUntilItsKubeletSaysThatItIsGone() {
    register("n");
    heard("n", 1);
    state.createPod("web", 0, null);
    state.bind("web-1", "n");
    heard("n", 11, "web-1");

    state.deletePod("web-1");
    assertThat(state.endpoints("web")).isEmpty();
    assertThat(state.podsOn("n")).isEmpty();
    heard("n", 21, "web-1");
    assertThat(state.endpoints("web")).isEmpty();
    assertThat(state.view().free(state.nodes().get(0)).cores()).isEqualTo(1);

    heard("n", 31);
    assertThat(state.view().pods()).isEmpty();
  }

  /** A kubelet registers once; a node that was deleted does not come back by its reports. */
  @Test
  void aReportDoesNotRegisterANode() {
    assertThat(heard("n", 1)).isFalse();
    assertThat(state.nodes()).isEmpty();
  }

  @Test
  void aTaintedNodeGetsNoPods() {
    register("n");
    heard("n", 1);
    state.createPod("web", 0, null);

    state.taint("n", Taint.UNREACHABLE); // late: it is ready
    state.taint("n", Taint.TO_BE_DELETED);
    assertThat(state.nodes().get(0).taints()).containsExactly(Taint.TO_BE_DELETED);
    assertThat(state.bind("web-1", "n")).isFalse();

    state.untaint("n", Taint.TO_BE_DELETED);
    assertThat(state.bind("web-1", "n")).isTrue();
  }

  @Test
  void memoryPressureKeepsOnlyBestEffortPodsAway() {
    register("n");
    heard("n", 1);
    state.taint("n", Taint.MEMORY_PRESSURE);

    assertThat(state.nodes().get(0).admits(ClusterViews.pod("a", "web", 1, null, false))).isTrue();
    assertThat(state.nodes().get(0).admits(ClusterViews.pod("b", "web", 0, null, false))).isFalse();
  }

  @Test
  void whatWasKeptIsRestored() {
    register("n");
    heard("n", 1);
    state.scale("web", 5);
    state.createPod("web", 0, null);
    state.bind("web-1", "n");

    ClusterState after =
        new ClusterState(ClusterConfig.of(state.deployments().live(), null), () -> 0);
    after.restore(state.view());

    assertThat(after.view()).isEqualTo(state.view());
    after.createPod("web", 0, null);
    assertThat(after.view().pods()).extracting(ClusterView.Pod::name).contains("web-2");
  }
}
