package dev.cascade.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.cascade.cli.process.Models;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Trigger;
import dev.cascade.study.audit.result.AuditReport.Row;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The experiments of findings, and the rules of Chaos Mesh v2.8.3 that its CRDs do not hold. */
@Tag("incident")
class ChaosMeshTest {
  static final String SYSTEM =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata:
        name: shop
        workloads:
          cluster/web: {object: deployment/web, namespace: shop, selector: "app=web,!job-name", container: server, cpuLimit: 1.5, httpPort: 8080}
          cluster/api: {object: rollout/api, selector: "app=api,canary=no", container: api}
          cluster/stock: {object: deployment/stock, namespace: back, selector: "version=1", container: stock, cpuLimit: 0.2}
          db: {object: statefulset/db, namespace: back, selector: "app=db", container: postgres}
      spec:
        duration: 1m
        topology:
          - {name: lb, model: balancer, config: {target: cluster/web}}
          - {name: api-lb, model: balancer, config: {target: cluster/api}}
          - name: cluster
            model: kubernetes
            replicas: 3
            zones: [a, b]
            config:
              deployments:
                - {name: web, replicas: 2, nodePorts: [30080], server: {threads: 1, queue: {capacity: 1}, endpoints: [{path: /, calls: [{target: stock}, {target: bank}]}]}}
                - {name: api, replicas: 2, nodePorts: [30081], server: {threads: 1, queue: {capacity: 1}, endpoints: [{path: /, calls: [{target: stock}]}]}}
                - {name: stock, replicas: 2, server: {threads: 1, queue: {capacity: 1}, endpoints: [{path: /, calls: [{target: db/writer}]}]}}
          - {name: db, model: database, replicas: 2, config: {replication: {failover: {}}, queries: [{path: /}]}}
          - {name: bank, model: service, config: {threads: 1, queue: {capacity: 1}, endpoints: [{path: /}]}}
        load:
          - {name: users, executor: constant-arrival-rate, target: lb, path: /, rate: 1/s}
      """;

  private static final ChaosFaults FAULTS =
      new ChaosFaults(
          new ScenarioReader(Models.catalog())
              .readToRun(new ScenarioSource("shop", SYSTEM), Overrides.NONE)
              .scenario());

  private static final Trigger BURST =
      new Trigger("change-rate", "users", null, Map.of("rate", "2x"), 45);

  private static Trigger trigger(String action, String target, @Nullable Integer replicas) {
    Map<String, String> settings =
        switch (action) {
          case "delay" -> Map.of("latency", replicas == null ? "0.5s" : "800us");
          case "slow" -> Map.of("extra", "300ms");
          case "cpu" -> Map.of("percent", "90%");
          case "error" -> Map.of("share", "100%");
          default -> Map.of();
        };
    return new Trigger(
        action, target, replicas, settings, action.matches("restart|rollout") ? 0 : 45);
  }

  private static ChaosMesh of(Trigger... triggers) {
    return ChaosMesh.of(1, "A title", List.of(triggers), FAULTS, "");
  }

  private static ChaosMesh of(String action, String target) {
    return of(trigger(action, target, null));
  }

  private static List<JsonNode> resources(ChaosMesh experiment) {
    try {
      return new YAMLMapper()
          .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
          .readerFor(JsonNode.class)
          .<JsonNode>readValues(Objects.requireNonNull(experiment.text(), experiment.reason()))
          .readAll();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static JsonNode spec(ChaosMesh experiment) {
    assertThat(resources(experiment)).hasSize(1);
    return resources(experiment).get(0).get("spec");
  }

  /** The resources of each action on each kind of target, for all replicas and for one. */
  static List<JsonNode> everyForm() {
    List<ChaosMesh> all = new ArrayList<>();
    for (String target : List.of("cluster/web", "cluster/api", "cluster/stock", "db")) {
      for (String action : List.of("crash", "pause", "error", "delay", "cpu", "restart")) {
        all.add(of(action, target));
        all.add(of(trigger(action, target, 1)));
      }
    }
    List.of("db/writer", "zone:a", "cluster-1").forEach(target -> all.add(of("crash", target)));
    all.add(of(trigger("crash", "db", 1), trigger("delay", "cluster/stock", null), BURST));
    return all.stream()
        .filter(experiment -> experiment.text() != null)
        .flatMap(experiment -> resources(experiment).stream())
        .toList();
  }

  /** The rules are those of api/v1alpha1/*_webhook.go. */
  @Test
  void everyFormPassesTheWebhookEndsAndSelectsByLabels() {
    assertThat(everyForm())
        .allSatisfy(
            resource -> {
              JsonNode spec = resource.get("spec");
              assertThat(spec.get("mode").asText()).isIn("one", "all");
              assertThat(spec.at("/selector/labelSelectors")).isNotEmpty();
              if (spec.path("action").asText().equals("container-kill")) {
                assertThat(spec.path("containerNames")).hasSize(1);
              } else {
                assertThat(spec.path("duration").asText()).isEqualTo("45s");
              }
              if (spec.path("action").asText().equals("delay")) {
                assertThat(spec.get("direction").asText()).isEqualTo("to");
                assertThat(spec.at("/delay/latency").asText()).isIn("500ms", "800us");
              }
              if (resource.get("kind").asText().equals("HTTPChaos")) {
                assertThat(spec.path("port").asInt()).isEqualTo(8080);
              }
              if (resource.get("kind").asText().equals("StressChaos")) {
                assertThat(spec.at("/stressors/cpu/workers").asInt()).isPositive();
              }
            });
  }

  @Test
  void crashSelectsOnlyTheWorkloadsPods() {
    assertThat(of(trigger("crash", "cluster/web", 1)).text())
        .endsWith(
            """
            ---
            apiVersion: chaos-mesh.org/v1alpha1
            kind: PodChaos
            metadata:
              name: cascade-finding-1
              namespace: "shop"
            spec:
              action: pod-failure
              duration: 45s
              mode: one
              selector:
                namespaces: ["shop"]
                labelSelectors: {"app": "web"}
                expressionSelectors: [{key: "job-name", operator: DoesNotExist}]
                podPhaseSelectors: [Running]
            """);
    assertThat(of("crash", "cluster/api").text())
        .contains("NAMESPACE", "\"canary\": \"no\"")
        .doesNotContain("namespaces");
  }

  @Test
  void delayHitsOnlyThePacketsToKnownCallers() {
    assertThat(resources(of("delay", "cluster/stock")))
        .map(resource -> resource.at("/spec/target/selector/labelSelectors/app").asText())
        .containsExactly("api", "web");
    assertThat(spec(of("delay", "db")).at("/target/selector/labelSelectors/version").asText())
        .isEqualTo("1");
    assertThat(spec(of("delay", "cluster/web")).get("target").asText()).isEqualTo("Request");
    assertThat(spec(of("delay", "cluster/api")).has("target")).isFalse();
  }

  @Test
  void resourcesForOneSlowReplicaNameTheSamePod() {
    assertThat(resources(of(trigger("delay", "cluster/stock", 1))))
        .map(resource -> resource.at("/spec/selector/fieldSelectors/metadata.name").asText())
        .containsExactly("POD", "POD");
  }

  @Test
  void stressTakesItsShareOfTheLimit() {
    // 90 % of 1.5 cores are 2 × 67.5 %, and of 0.2 cores 18 %.
    assertThat(of("cpu", "cluster/web").text()).contains("{workers: 2, load: 68}");
    assertThat(of("cpu", "cluster/stock").text()).contains("{workers: 1, load: 18}");
  }

  @Test
  void unknownPlacesAreNamesThatMatchNothing() {
    assertThat(of("crash", "db/writer").text()).contains("{metadata.name: PRIMARY}");
    assertThat(resources(of("crash", "zone:a")))
        .map(resource -> resource.at("/spec/selector/nodeSelectors").toString())
        .hasSize(4)
        .containsOnly("{\"topology.kubernetes.io/zone\":\"ZONE\"}");
    assertThat(resources(of("crash", "cluster-1")))
        .map(resource -> resource.at("/spec/selector/nodes/0").asText())
        .containsOnly("NODE");
  }

  @Test
  void saysWhyThereIsNoExperiment() {
    assertThat(of("slow", "db").reason()).contains("cannot make a program work longer", "300ms");
    assertThat(of("error", "db").reason()).contains("only into plain HTTP");
    assertThat(of("crash", "bank").reason()).contains("no pods of bank");
    assertThat(of("crash", "cluster/gone").reason()).contains("no pods of cluster/gone");
    assertThat(of(BURST).reason()).contains("2x for 45s");
    assertThat(of("rollout", "cluster/web").reason())
        .contains("kubectl rollout restart deployment/web -n shop");
    assertThat(of("rollout", "cluster/api").reason()).doesNotContain("kubectl");
  }

  @Test
  void pairNeedsBothHalves() {
    Trigger crash = trigger("crash", "cluster/web", 1);

    assertThat(of(crash, BURST).text()).contains("pod-failure", "makes no load");
    assertThat(of(crash, trigger("crash", "bank", null)).text()).isNull();
    assertThat(resources(of(crash, trigger("pause", "db", null))))
        .map(resource -> resource.at("/metadata/name").asText())
        .containsExactly("cascade-finding-1-1", "cascade-finding-1-2");
  }

  @Test
  void folderTakesAnotherTriggerOfTheSameFindingOrGivesTheReason(@TempDir Path path)
      throws IOException {
    SampleAudits audit = new SampleAudits();
    audit.systemText = SYSTEM;
    audit.findings =
        List.of(
            SampleAudits.finding("db", null, trigger("error", "db", null)),
            SampleAudits.finding("bank", null));
    audit.experiments =
        List.of(
            new Row("", List.of(trigger("crash", "cluster/web", null)), Kind.SPREADS, List.of(), 3),
            new Row("", List.of(trigger("pause", "db", null)), Kind.DIRECT, List.of(), 1),
            new Row("", List.of(trigger("crash", "db", null)), Kind.SPREADS, List.of(), 1));
    AuditFolder folder = new AuditFolder(path, audit.report());

    folder.files().write();

    JsonNode findings = folder.json().get("findings");
    assertThat(Files.readString(Path.of(findings.at("/0/chaosMesh").asText())))
        .contains("Trigger: db is down", "pod-failure");
    assertThat(findings.at("/1/chaosMesh").isNull()).isTrue();
    assertThat(findings.at("/1/chaosMeshNote").asText()).contains("no pods of bank");
    assertThat(path.resolve(AuditFolder.chaosName(2))).doesNotExist();
  }
}
