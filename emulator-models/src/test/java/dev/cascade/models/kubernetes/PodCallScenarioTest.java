package dev.cascade.models.kubernetes;

import static dev.cascade.models.kubernetes.Clusters.start;
import static dev.cascade.models.kubernetes.Clusters.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.run.Emulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pods call services of their cluster and other entries, and others call them. */
class PodCallScenarioTest {
  private static final int SERVICES = 11;

  private static final String HEAD =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: shop, title: A shop}
      spec:
        duration: 2m
        warmup: 30s
        load: [{name: users, executor: constant-arrival-rate, target: %s, path: /, rate: 20/s, timeout: 2s}]
        topology:
      """;

  /** Each service calls the next one, and the last nobody. */
  private static String endpoints(int number) {
    String calls =
        number == SERVICES
            ? ""
            : ", calls: [{name: next, target: s%d, path: /}]".formatted(number + 1);
    return "threads: 20, queue: {capacity: 100}, endpoints: [{name: page, path: /, cpu: 1ms%s}]"
        .formatted(calls);
  }

  private static String onHosts() {
    StringBuilder file = new StringBuilder(HEAD.formatted("s1"));
    for (int i = 1; i <= SERVICES; i++) {
      file.append("    - {name: s%d, model: service, config: {%s}}%n".formatted(i, endpoints(i)));
    }
    return file.toString();
  }

  private static String onKubernetes(String target) {
    StringBuilder file = new StringBuilder(HEAD.formatted(target));
    file.append("    - {name: cluster, model: kubernetes, replicas: 4, config: {deployments: [\n");
    for (int i = 1; i <= SERVICES; i++) {
      String ports = i == 1 ? "nodePorts: [30080], " : "";
      file.append(
          "        {name: s%d, replicas: 1, cores: 0.5, %sserver: {%s}},%n"
              .formatted(i, ports, endpoints(i)));
    }
    return file.append("      ]}}\n").toString();
  }

  @Tag("incident")
  @Test
  void aShopOfElevenServicesServesOnKubernetesAsOnHosts() {
    List<Double> served = new ArrayList<>();
    for (String scenario : List.of(onHosts(), onKubernetes("cluster/s1"))) {
      try (Emulation run = start(scenario)) {
        run.advanceTo(Duration.ofSeconds(30));
        double before = value(run, "sum(total('http_server_requests_total{service=\"s11\"}'))");
        run.advanceTo(Duration.ofSeconds(90));

        assertThat(
                value(
                    run,
                    "ratio('http_client_requests_total{outcome=\"success\"}', 'http_client_requests_total', '1m')"))
            .isEqualTo(1);
        served.add(
            value(run, "sum(total('http_server_requests_total{service=\"s11\"}'))") - before);
      }
    }

    assertThat(served.get(1)).isCloseTo(served.get(0), within(2.0)); // requests in flight
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cluster | The target (cluster) serves no HTTP endpoints. Maybe one of cluster/s1",
        "cluster/s2 | The deployment (s2) takes no connections from outside its cluster. Maybe nodePorts",
        "cluster/s12 | The service (s12) does not exist. Maybe \"s1\"?",
      })
  void aLoadIsToldWhomToAskInACluster(String target, String message) {
    assertThatThrownBy(() -> start(onKubernetes(target))).hasMessageContaining(message);
  }

  @Test
  void aCallOfNobodyIsToldOfTheServicesOfTheCluster() {
    String wrong = onKubernetes("cluster/s1").replace("target: s5", "target: s55");

    assertThatThrownBy(() -> start(wrong))
        .hasMessageContaining("The name (s55) is not an entry of the topology. Maybe \"s5\"?");
  }
}
