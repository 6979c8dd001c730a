package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Audits find what probes, budgets and rollouts cause, and ask about what is only assumed. */
@Slow
class AuditOperationsScenarioTest {
  private static final String WEB =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: web}
      spec:
        duration: 1m
        configuration: {guessed-retries: {max: 0}, guessed-rate: 10/s}
        alternatives: {guessed-retries: [{max: 3}]}
        topology:
          - {name: front, model: balancer, config: {target: cluster/web, preset: haproxy, healthCheck: {}, retries: $(guessed-retries)}}
          - name: cluster
            model: kubernetes
            replicas: 3
            config:
              warmStart: true
              node: {proxySyncTime: 1s}
              deployments:
                - name: web
                  replicas: 3
                  nodePorts: [30080]
                  readiness: {type: tcp, period: 2s}
                  %s
                  server: {threads: 8, queue: {capacity: 50}, endpoints: [{path: /, cpu: 1ms}, {path: /live}]}
        load: [{name: users, executor: constant-arrival-rate, target: front, path: /, rate: $(guessed-rate), timeout: 5s}]
      """;

  private static final List<String> OF_SETTINGS =
      List.of("blocked-drain/web", "rollout/web", "liveness/web", "slow-start/web");

  private static AuditReport audit(int remedies, String... settings) {
    return auditOf(WEB.formatted(String.join("\n            ", settings)), remedies);
  }

  private static AuditReport auditOf(String scenario, int remedies) {
    ScenarioSource source = new ScenarioSource("test", scenario);
    Emulation emulation =
        Emulation.of(
            new ScenarioReader(ModelCatalog.load()).read(source, Overrides.NONE), List.of(), 1);
    try (Runner runner = Runner.onAllCores()) {
      return Audit.of(emulation).remedies(remedies).run(runner);
    }
  }

  @Tag("long")
  @Test
  void findsHarmfulSettingsAndAsksAboutTheGuess() {
    AuditReport report =
        audit(1, "liveness: {path: /live, period: 5s}", "disruptionBudget: {minAvailable: 3}");

    assertThat(report.findings()).extracting(Finding::id).containsAll(OF_SETTINGS);
    assertThat(report.findings().get(0).id()).isEqualTo("blocked-drain/web");
    // A blocked drain loses no request, so a change that has no effect must not count as its end.
    assertThat(report.findings().get(0).remedies())
        .isNotEmpty()
        .allMatch(
            remedy ->
                remedy.settings().keySet().stream()
                    .anyMatch(path -> path.matches(".*(replicas|disruptionBudget).*")));
    assertThat(report.findings().get(report.findings().size() - 1).isPlain()).isTrue();
    assertThat(report.findings())
        .filteredOn(finding -> finding.id().equals("blocked-drain/web"))
        .allMatch(finding -> finding.dependsOn().isEmpty());
    assertThat(report.findings())
        .filteredOn(finding -> finding.id().equals("rollout/web"))
        .allMatch(finding -> finding.dependsOn().size() == 1);
    assertThat(report.findings())
        .flatExtracting(Finding::sentences)
        .noneMatch(sentence -> sentence.contains("proved"));
    assertThat(report.questions())
        .singleElement()
        .satisfies(
            question ->
                assertThat(question.values()).isEqualTo("topology.front.retries: {max: 3}"));
  }

  private static String eight(String item, String separator) {
    return IntStream.range(0, 8)
        .mapToObj(number -> item.replace("#", "" + number))
        .collect(Collectors.joining(separator));
  }

  @Tag("long")
  @Test
  void doesNotTakeTheLateHarmOfALongDrainForALoop() {
    String scenario =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: many-nodes}
        spec:
          duration: 1m
          configuration:
            server: {threads: 8, queue: {capacity: 50}, startTime: 20s, endpoints: [{path: /}]}
          topology:
            - {name: cluster, model: kubernetes, replicas: 8, config: {warmStart: true, deployments: [%s]}}
            - %s
          load: [%s]
        """
            .formatted(
                eight(
                    "{name: part-#, replicas: 1, nodePorts: [3008#], preStop: 20s, resources: {requests: {cpu: 1}}, server: $(server)}",
                    ", "),
                eight(
                    "{name: front-#, model: balancer, config: {target: cluster/part-#, preset: haproxy, healthCheck: {}}}",
                    "\n    - "),
                eight(
                    "{name: users-#, executor: constant-arrival-rate, target: front-#, path: /, rate: 2/s}",
                    ", "));

    assertThat(auditOf(scenario, 0).findings())
        .noneMatch(finding -> finding.kind() == Kind.METASTABLE)
        .filteredOn(finding -> finding.id().contains("drain"))
        .isNotEmpty()
        .allMatch(finding -> finding.kind() == Kind.DIRECT);
  }

  @Tag("long")
  @Test
  void takesAProbeWithALongDelayForNoLoop() {
    String scenario =
        WEB.formatted("")
            .replace("period: 2s", "period: 2s, initialDelay: 160s")
            .replace("replicas: 3\n            nodePorts", "replicas: 1\n            nodePorts");

    AuditReport report = auditOf(scenario, 0);

    assertThat(report.findings()).noneMatch(finding -> finding.kind() == Kind.METASTABLE);
    assertThat(report.findings())
        .flatExtracting(Finding::sentences)
        .anyMatch(sentence -> sentence.endsWith("a new replica of web needs 2m40s."));
  }

  @Tag("long")
  @Test
  void saysFirstThatMostPartsGetNoRequests() {
    String idle =
        IntStream.range(0, 7)
            .mapToObj(
                number -> "    - {name: idle-%d, model: cache, config: {}}\n".formatted(number))
            .collect(Collectors.joining());

    assertThat(auditOf(WEB.formatted("").replace("  load:", idle + "  load:"), 0).notTried().get(0))
        .contains("no request reaches 7 of its 9 parts");
  }

  @Tag("long")
  @Test
  void findsNoneOfThemWithSoundSettings() {
    AuditReport report =
        audit(
            0,
            "liveness: {path: /live, period: 30s, failureThreshold: 6}",
            "disruptionBudget: {minAvailable: 2}",
            "preStop: 5s");

    assertThat(report.findings()).extracting(Finding::id).doesNotContainAnyElementsOf(OF_SETTINGS);
  }
}
