package dev.cascade.importer.patch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.process.Models;
import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.AuditReportCopy;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.FindingCopy;
import dev.cascade.study.audit.result.Remedy;
import dev.cascade.study.audit.result.RemedyPatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A patch is confirmed only if the patched files end the finding. */
@Tag("incident")
class ConfirmedPatchScenarioTest {
  private static final String WEB = "topology.cluster.deployments.web.";
  private static final String MANIFESTS =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 2
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
            - name: web
              image: shop/web:1
              command: [gunicorn, --workers=4, app]
              readinessProbe:
                httpGet: {path: /health, port: 8000}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 8000}]}
      """;

  @TempDir Path top;

  private static Finding withRemedy(Finding finding, String key, String value) {
    Remedy remedy =
        new Remedy(
            List.of(key),
            "",
            Map.of(WEB + key, value),
            List.of(),
            List.of(),
            finding.faults(),
            null,
            0,
            0,
            0,
            0,
            List.of(),
            0,
            List.of(),
            true,
            null);
    return FindingCopy.of(finding).remedies(List.of(remedy)).build();
  }

  @Tag("long")
  @Test
  void confirmsAPauseButNotALongerGracePeriod() throws IOException {
    Project project = new Project(top).file("web.yaml", MANIFESTS);
    project.imported();
    Emulation system =
        Emulation.of(new ScenarioReader(Models.catalog()).read(project.scenario()), List.of(), 1);
    try (Runner runner = Runner.inCallingThread()) {
      AuditReport report = Audit.of(system).budget(45).remedies(0).run(runner);
      Finding rollout =
          report.findings().stream()
              .filter(one -> one.id().equals("rollout/web"))
              .findFirst()
              .orElseThrow();
      List<Finding> both =
          List.of(
              withRemedy(rollout, "preStop", "5s"),
              withRemedy(rollout, "terminationGracePeriod", "1m"));

      List<Finding> placed =
          UserFiles.added(
                  AuditReportCopy.of(report).findings(both).build(),
                  project.scenario(),
                  new ScenarioReader(Models.catalog()),
                  false,
                  runner)
              .findings();

      RemedyPatch pause = placed.get(0).remedies().get(0).patch();
      RemedyPatch grace = placed.get(1).remedies().get(0).patch();
      assertThat(project.at(placed.get(0).place())).startsWith("web.yaml: ");
      assertThat(pause.diff()).contains("seconds: 5");
      assertThat(pause.isConfirmed()).as(pause.note()).isTrue();
      assertThat(grace.diff()).contains("terminationGracePeriodSeconds: 60");
      assertThat(grace.isConfirmed()).isFalse();
      assertThat(grace.note()).contains("still has the finding");
      assertThat(project.text("web.yaml")).isEqualTo(MANIFESTS);
    }
  }
}
