package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Requests fail in a run if {@code plan} says that a resource runs out, and else they do not. */
class PlanAgreesWithRunTest {
  private static final String SERVER =
      "threads: 50, queue: {capacity: 20}, endpoints: [{path: /, cpu: 50ms}]";

  @TempDir Path folder;

  /** 40 requests a second, each of 50 ms, need two cores. */
  private static String scenario(String target, String topology, String steps) {
    return """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: test}
        spec:
          duration: 30s
          topology: [%s]
          load: [{name: users, executor: constant-arrival-rate, arrivals: constant, target: %s, path: /, rate: 40/s, timeout: 1s}]
          method: [%s]
        """
        .formatted(topology, target, steps);
  }

  private static String hosts(int replicas, String settings, String steps) {
    return scenario(
        "web",
        "{name: web, model: service, replicas: %d, zones: [a, b], config: {%s, %s}}"
            .formatted(replicas, SERVER, settings),
        steps);
  }

  private static String cluster(String deployments, String steps) {
    return scenario(
        "k8s/web",
        "{name: k8s, model: kubernetes, config: {warmStart: true, node: {cores: 4, allocatableCores: 4}, deployments: [%s]}}"
            .formatted(deployments),
        steps);
  }

  private static String pods(String settings, String steps) {
    return cluster(
        "{name: web, nodePorts: [30080], server: {%s}, %s}".formatted(SERVER, settings), steps);
  }

  private static String ports(int count) {
    return scenario(
        "web",
        """
        {name: web, model: service, config: {threads: 9, queue: {capacity: 9}, ports: {count: %d, timeWait: 10s},
            endpoints: [{path: /, calls: [{target: up}]}]}},
            {name: up, model: service, config: {threads: 9, queue: {capacity: 9}, endpoints: [{path: /}]}}\
        """
            .formatted(count),
        "");
  }

  private static String rate(String rate) {
    return "{name: peak, at: 10s, action: change-rate, target: users, rate: " + rate + "}";
  }

  static Stream<Arguments> systems() {
    String limited = "replicas: 3, resources: {requests: {cpu: 100m}, limits: {cpu: 1}}";
    String memory = "cores: 4, resources: {limits: {memory: 100Mi}}, memory: ";
    String twoTiers =
        """
        {name: web, replicas: 1, nodePorts: [30080], server: {threads: 50, queue: {capacity: 20},
            endpoints: [{path: /, cpu: 60ms, calls: [{target: api}]}]}},
            {name: api, replicas: 1, server: {threads: 50, queue: {capacity: 20}, endpoints: [{path: /, cpu: 60ms}]}}\
        """;
    return Stream.of(
        arguments(
            "✓ k8s/web: load 40/s, capacity 80/s, 50 % of its cores; its CPU requests guarantee 10/s",
            pods("replicas: 1, cores: 0.5", "")),
        arguments(
            "✗ k8s/web: load 40/s, capacity 30/s",
            pods("replicas: 1, resources: {limits: {cpu: 1500m}}", "")),
        arguments("✓ k8s/web: load 40/s, capacity 60/s", pods(limited, "")),
        arguments("10s to 30s, after peak ✗ k8s/web: load 80/s", pods(limited, rate("2x"))),
        arguments("after peak ✓ k8s/web: load 50/s", pods(limited, rate("50/s"))),
        arguments(
            "after less ✗ k8s/web: load 40/s, capacity 20/s",
            pods(limited, "{name: less, at: 5s, action: scale, target: k8s/web, replicas: 1}")),
        arguments(
            "✗ k8s/web: no node has room for 2 of its 3 pods, which request 3 cores each",
            pods("replicas: 3, resources: {limits: {cpu: 3}}", rate("70/s"))),
        arguments("✗ k8s: its pods need 4.8 cores, and its nodes have 4", cluster(twoTiers, "")),
        arguments(
            "✗ web: load 40/s, capacity 30/s",
            hosts(1, "cores: 4, resources: {limits: {cpu: 1.5}}", "")),
        arguments(
            "10s to 25s, after thief ✗ web: load 40/s, capacity 20/s",
            hosts(
                1,
                "cores: 4",
                "{name: thief, at: 10s, action: cpu, target: web, cores: 3, duration: 15s}")),
        arguments(
            "after zone ✗ web: load 40/s, capacity 20/s",
            hosts(3, "cores: 1", "{name: zone, at: 10s, action: crash, target: \"zone:a\"}")),
        arguments(
            "10s to 20s, after stop ✗ web: load 40/s, no capacity left",
            hosts(
                1,
                "cores: 4",
                "{name: stop, at: 10s, action: pause, target: web/server}, {name: go, at: 20s, action: resume, target: web/server}")),
        arguments(
            "✓ web: uses 52Mi of its memory limit of 100Mi",
            hosts(1, memory + "{base: 51Mi, perRequest: 512Ki}", "")),
        arguments(
            "✗ web: uses 110Mi, more than its memory limit",
            hosts(1, memory + "{base: 50Mi, perRequest: 30Mi}", "")),
        arguments(
            "its leak reaches the limit within 5 s",
            hosts(1, memory + "{base: 50Mi, leakPerRequest: 256Ki}", "")),
        arguments("✗ web: load 40/s, capacity 30/s, 133 % of its ports for up", ports(300)),
        arguments("✓ web: load 40/s, capacity 50/s, 80 % of its ports for up", ports(500)));
  }

  @Tag("incident")
  @ParameterizedTest(name = "{0}")
  @MethodSource("systems")
  void planPredictsWhetherRequestsFail(String expected, String scenario) {
    String plan = plan(scenario);
    assertThat(plan).contains(expected);
    try (Emulation run = start(scenario)) {
      run.runToEnd();
      Double failed = run.value("sum(total('http_client_requests_failed'))");
      if (plan.contains("✗")) {
        assertThat(failed).isGreaterThan(40); // more than the requests of one second
      } else {
        assertThat(failed).isZero();
      }
    }
  }

  @Test
  void loadThatNeedsTheAutoscalerIsAtRisk() {
    String hpa =
        "replicas: 1, resources: {limits: {cpu: 1}}, hpa: {maxReplicas: %d, averageUtilization: 70%%}";
    assertThat(plan(pods(hpa.formatted(6), "")))
        .contains("? k8s/web: load 40/s, capacity 20/s, 200 % of its cores; at best 80/s")
        .contains("? k8s/web: the nodes have room for 4 of the 6 pods that its hpa may ask for");
    assertThat(plan(pods(hpa.formatted(1), ""))).contains("✗ k8s/web: load 40/s");
  }

  @Test
  void podsThatComeLaterDisplaceNone() {
    String deployments =
        "{name: batch, replicas: 0, cores: 3, server: {%s}}, {name: web, replicas: 2, cores: 1, nodePorts: [30080], server: {%s}}"
            .formatted(SERVER, SERVER);
    assertThat(
            plan(
                cluster(
                    deployments,
                    "{name: more, at: 5s, action: scale, target: k8s/batch, replicas: 1}")))
        .contains("✗ k8s/batch: no node has room for 1 of its 1 pods")
        .doesNotContain("✗ k8s/web");
  }

  @Test
  void namesStepsWhoseEffectItCannotEstimate() {
    assertThat(
            plan(
                hosts(
                    1,
                    "cores: 4",
                    "{name: slow, at: 1s, action: latency, target: web, latency: 1s}")))
        .contains("steps not considered: slow");
  }

  /** A crashed host uses no more CPU. */
  @Test
  void namesTheHostsThatARunHits() throws IOException {
    String scenario =
        hosts(
            8,
            "cores: 1",
            "{name: some, at: 0s, action: crash, target: {name: web, mode: fixed, value: 3}}");
    Cli cli = new Cli(folder);
    JsonNode plan =
        RunJson.MAPPER.readTree(
            cli.call("plan", cli.file("test.yaml", scenario), "-o", "json").out());
    try (Emulation run = start(scenario)) {
      run.advanceTo(Duration.ofSeconds(10));
      List<String> idle =
          run.cpuUse().entrySet().stream()
              .filter(host -> host.getKey().startsWith("web") && host.getValue().usedNanos() == 0)
              .map(host -> host.getKey())
              .toList();
      assertThat(plan.at("/timeline/0/hosts")).map(JsonNode::asText).hasSize(3).isEqualTo(idle);
    }
  }

  /** The text of the plan, without its line breaks. */
  private String plan(String scenario) {
    Cli cli = new Cli(folder);
    Cli.Said said = cli.call("plan", cli.file("test.yaml", scenario));
    assertThat(said.code()).as(said.err()).isZero();
    return said.out().replaceAll("\\s+", " ");
  }

  private static Emulation start(String scenario) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    ScenarioSource source = new ScenarioSource("test.yaml", scenario);
    return Emulation.of(new ScenarioReader(models).read(source, Overrides.set()).scenario())
        .start();
  }
}
