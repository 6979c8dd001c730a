package dev.cascade.models.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.metrics.CounterSeries;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.Address;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without a ready pod, kube-proxy uses the deleted ones that still serve (KEP-1669). */
class TerminatingPodsScenarioTest {
  private static final String LOAD = "executor: constant-arrival-rate, rate: 20/s";

  /** A new pod is ready some 10 s after its start, well within the old one's hook. */
  private static final String WEB =
      "preStop: 20s, readiness: {path: /, period: 1s, initialDelay: 8s}, " + Pods.SERVER;

  private static final String DELETE =
      "{name: delete, at: 15s, action: delete-pods, target: cluster/web}";

  private static final String WARM = "warmStart: true";

  private static RealPodRun run(Pods pods) {
    return new RealPodRun(pods.load(LOAD).run("45s"));
  }

  @ParameterizedTest
  @ValueSource(strings = {DELETE, "{name: drain, at: 15s, action: drain, target: cluster-1}"})
  void theOnlyPodServesDuringItsHook(String step) {
    RealPodRun run = run(Pods.web("nodePorts: [30080], " + WEB).cluster(2, WARM).step(step));

    assertThat(run.events("pod-stopped", "pod")).containsExactly("web-1");
    assertThat(run.failed()).isZero();
  }

  @Test
  void aCallerThatBalancesForItselfKnowsOnlyReadyPods() {
    String front =
        "nodePorts: [30080], server: {threads: 9, queue: {capacity: 9}, endpoints: [{path: /, calls: [{target: back, path: /%s}]}]}";
    String delete = DELETE.replace("web", "back");

    RealPodRun proxied =
        run(Pods.web(front.formatted("")).and("back", WEB).cluster(1, WARM).step(delete));
    RealPodRun balancing =
        run(
            Pods.web(front.formatted(", lbPolicy: round-robin"))
                .and("back", WEB)
                .cluster(1, WARM)
                .step(delete));

    assertThat(proxied.failed()).isZero();
    assertThat(balancing.failed()).as("half of 20/s for 8 s").isGreaterThan(80);
  }

  @Test
  void aDeletedPodThatFailsItsReadinessProbeGetsNoConnection() {
    String pause =
        "{name: hang, at: 16s, action: pause, target: cluster-1/pod-web-1, duration: 20s}";
    String slow = WEB.replace("initialDelay: 8s", "initialDelay: 60s");

    RealPodRun run =
        run(Pods.web("nodePorts: [30080], " + slow).cluster(1, WARM).step(DELETE).step(pause));

    // Three probes time out by 20 s, and a write of the rules follows within a second.
    assertThat(refusalsUntil(run, 15 + 3)).isZero();
    assertThat(refusalsUntil(run, 25)).isPositive();
  }

  private static double refusalsUntil(RealPodRun run, int second) {
    SeriesStore store = run.result().recording().series();
    return store.series().stream()
        .filter(one -> one.key().name().equals("http_client_requests_total"))
        .filter(one -> "refused".equals(one.key().label("outcome")))
        .mapToDouble(
            one -> ((CounterSeries) one).totalAt(store.tickAtOrBefore(second * 1_000_000_000L)))
        .sum();
  }

  @Test
  void eachTrafficPolicyFallsBackOnItsOwn() {
    Address ready = Address.of("a", "pod-1");
    Address beside = Address.of("a", "pod-2");
    Address alone = Address.of("b", "pod-3");
    List<Address> deleted = List.of(beside, alone);
    KubeProxy.Service local = service(TrafficPolicy.LOCAL, List.of(ready), deleted);

    assertThat(service(TrafficPolicy.CLUSTER, List.of(ready), deleted).usableAt("b"))
        .containsExactly(ready);
    assertThat(service(TrafficPolicy.CLUSTER, List.of(), deleted).usableAt("c")).isEqualTo(deleted);
    assertThat(local.usable()).containsExactly(ready);
    assertThat(local.usableAt("a")).containsExactly(ready);
    assertThat(local.usableAt("b")).containsExactly(alone);
    assertThat(
            NodePort.Rules.of(service(TrafficPolicy.LOCAL, List.of(), deleted), "c").isElsewhere())
        .isTrue();
  }

  private static KubeProxy.Service service(
      TrafficPolicy policy, List<Address> ready, List<Address> terminating) {
    return new KubeProxy.Service("web", List.of(), true, policy, ready, terminating, null);
  }
}
