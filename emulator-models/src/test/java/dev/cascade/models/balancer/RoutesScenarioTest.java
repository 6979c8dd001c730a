package dev.cascade.models.balancer;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.models.Scenarios;
import dev.cascade.models.world.Specs;
import dev.cascade.node.Demand;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.graph.SystemGraph;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A balancer with routes by path and host (issue 47). */
class RoutesScenarioTest {
  private static final String ROUTES =
      "routes: [{host: admin.example, target: admin}, {path: /orders/**, target: orders}]";

  private static final String LOADS =
      """
      load:
        - &load {name: visitors, executor: constant-arrival-rate, arrivals: constant, target: %s, path: /, rate: 10/s, timeout: 9s}
        - {<<: *load, name: buyers, path: /orders/1, rate: 20/s}
        - {<<: *load, name: clerks, rate: 5/s, headers: {Host: admin.example}}
      """;

  private static String onHosts(String edge, String steps) {
    return """
        duration: 20s
        topology:
          - {name: edge, model: balancer, config: {%s}}
          - {name: web, model: service, config: &server {threads: 99, queue: {capacity: 9}, endpoints: [{path: /, hold: 10ms}, {path: /orders/old}]}}
          - {name: admin, model: service, config: *server}
          - {name: orders, model: service, replicas: 2, config: {<<: *server, endpoints: [{path: "/orders/{id}", hold: 10ms}]}}
        method: [%s]
        """
            .formatted(edge, steps)
        + LOADS.formatted("edge");
  }

  private static final String IN_PODS =
      """
      duration: 20s
      topology:
        - name: cluster
          model: kubernetes
          replicas: 2
          config:
            warmStart: true
            deployments:
              - {name: edge, replicas: 1, cores: 0.1, nodePorts: [30080], readiness: {type: tcp}, model: balancer, config: {preset: nginx, timeout: 5s, target: web, %s}}
              - &pod {name: web, replicas: 1, cores: 0.1, server: &server {threads: 9, queue: {capacity: 9}, endpoints: [{path: /}]}}
              - {<<: *pod, name: admin}
              - {<<: *pod, name: orders, replicas: 2, server: {<<: *server, endpoints: [{path: "/orders/{id}"}]}}
      """
              .formatted(ROUTES)
          + LOADS.formatted("cluster/edge");

  private static double served(Emulation run, String service) {
    return run.counter("http_server_requests_total{service=\"%s\"}".formatted(service));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "cluster/"})
  void routesByPathAndHostInTheRunAndInTheGraph(String cluster) {
    String spec = cluster.isEmpty() ? onHosts("target: web, " + ROUTES, "") : IN_PODS;
    try (Emulation run = Scenarios.start(spec).advanceTo(ofSeconds(10))) {
      SystemGraph graph = SystemGraph.of(run.scenario());

      assertThat(run.counter("http_client_requests_failed")).isZero();
      assertThat(served(run, "web")).isCloseTo(100, within(1.0));
      assertThat(served(run, "orders")).isCloseTo(200, within(1.0));
      assertThat(served(run, "admin")).isCloseTo(50, within(1.0));
      assertThat(run.gauge("balancer_hosts")).isEqualTo(4);
      assertThat(Demand.total(graph.demandsOn(cluster + "web"))).isEqualTo(10);
      assertThat(Demand.total(graph.demandsOn(cluster + "orders"))).isEqualTo(20);
      assertThat(Demand.total(graph.demandsOn(cluster + "admin"))).isEqualTo(5);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', web",
    "'', 'Host: admin.example', admin",
    "cluster/, '', web",
    "cluster/, 'Host: admin.example', admin"
  })
  void aCallHasItsOwnHostInTheRunAndInTheGraph(String cluster, String header, String reached) {
    String calling = "{path: /, calls: [{target: edge, path: /, headers: {" + header + "}}]}";
    String routes =
        "routes: [{host: shop.example, target: orders}, {host: admin.example, target: admin}]";
    String spec =
        (cluster.isEmpty() ? onHosts("target: web, " + ROUTES, "") : IN_PODS)
            .replace(ROUTES, routes)
            .replaceFirst("\\{path: \"/orders/\\{id}[^}]*}", calling)
            .replace("path: /orders/1", "headers: {Host: shop.example}");
    // The buyers' 20/s, beside the visitors' 10/s or the clerks' 5/s.
    double rate = reached.equals("web") ? 30 : 25;
    try (Emulation run = Scenarios.start(spec).advanceTo(ofSeconds(5))) {
      assertThat(served(run, reached)).isCloseTo(5 * rate, within(2.0));
      assertThat(Demand.total(SystemGraph.of(run.scenario()).demandsOn(cluster + reached)))
          .isEqualTo(rate);
    }
  }

  @Test
  void answers404WithoutARouteOrATarget() {
    try (Emulation run = Scenarios.start(onHosts(ROUTES, "")).advanceTo(ofSeconds(10))) {
      assertThat(run.counter("balancer_requests_total{status=\"404\"}"))
          .isCloseTo(100, within(1.0));
    }
  }

  @Test
  void aRouteHasItsOwnTimeout() {
    String edge = "target: web, routes: [{prefix: /ord, target: orders, timeout: 1s}]";
    String delay = "{name: late, at: 0s, action: delay, target: {}, against: edge, latency: 2s}";
    try (Emulation run = Scenarios.start(onHosts(edge, delay)).advanceTo(ofSeconds(10))) {
      assertThat(Specs.failed(run, "buyers")).isCloseTo(9 * 20, within(2.0));
      assertThat(Specs.failed(run, "visitors")).isZero();
    }
  }

  /** Orders that hang take 20 connections a second, and so all 30 after 1.5 s. */
  @ParameterizedTest
  @CsvSource({"nginx, true", "haproxy, true", "envoy, false"})
  void routesShareMaxConnectionsExceptInEnvoy(String preset, boolean isShared) {
    String edge = "preset: %s, maxConnections: 30, target: web, %s".formatted(preset, ROUTES);
    String freeze = "{name: freeze, at: 1s, duration: 6s, action: pause, target: orders}";
    try (Emulation run = Scenarios.start(onHosts(edge, freeze))) {
      double before = served(run.advanceTo(ofSeconds(4)), "web");
      double during = served(run.advanceTo(ofSeconds(6)), "web") - before;
      run.advanceTo(ofSeconds(10));

      assertThat(during).isCloseTo(isShared ? 0 : 20, within(1.0));
      assertThat(served(run, "web") + Specs.failed(run, "visitors")).isCloseTo(100, within(1.0));
      assertThat(run.gauge("balancer_upstream_requests_open")).isLessThanOrEqualTo(3);
    }
  }

  @Test
  void rejectsAPathThatOnlyAnotherTargetServes() {
    String spec =
        onHosts("target: orders, routes: [{prefix: /orders, target: web}]", "")
            .replace("path: /, rate", "path: /orders/old, rate");

    assertThatThrownBy(() -> Specs.read(spec))
        .hasMessageContaining("The path (/orders/1) is not an endpoint of (edge)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {path: /order/**, target: orders} | matches no endpoint of (orders)
          {prefix: /orders/1, target: orders} | the earlier route (/orders/**) takes all
          """)
  void warnsOfARouteWithoutUse(String route, String message) {
    String edge = "target: web, routes: [{path: /orders/**, target: orders}, %s]".formatted(route);

    assertThat(Specs.warnings(onHosts(edge, ""))).singleElement().asString().contains(message);
  }
}
