package dev.cascade.importer.patch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.cascade.study.audit.result.RemedyPatch;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Places and patches in the files that Helm and kustomize render. */
@Tag("incident")
class RenderedPatchTest {
  private static final String WEB = "topology.cluster.deployments.web.";
  private static final String SERVICE =
      """
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 8000}]}
      """;

  @TempDir Path top;

  private static String changes(UserFiles files, String settings) {
    RemedyPatch patch = Project.patch(files, WEB, settings);
    assertThat(patch.byHand()).isEmpty();
    return patch.files().stream().map(file -> file.replaceFirst(".*/shop/", "")).toList()
        + " "
        + Project.changes(patch);
  }

  @Test
  void changesTheValueOfAChartOrElseItsTemplate() throws IOException {
    assumeTrue(Project.hasTool("helm"), "helm is not on the PATH");
    Project project =
        new Project(top)
            .file("chart/Chart.yaml", "{apiVersion: v2, name: web, version: 1.0.0}")
            .file(
                "chart/values.yaml",
                """
                replicaCount: 1
                pageSize: 4
                gunicorn:
                  workers: 4
                resources: {} # yours
                livenessProbe:
                  httpGet: {path: /health, port: http}
                """)
            .file("chart/values-production.yaml", "replicaCount: 2\n")
            .file("chart/templates/service.yaml", SERVICE)
            .file(
                "chart/templates/web.yaml",
                """
                {{- /* The shop's
                front. */}}
                apiVersion: apps/v1
                kind: Deployment
                metadata:
                  name: {{ .Release.Name }}
                spec:
                  {{- if not .Values.autoscaling }}
                  replicas: {{ .Values.replicaCount }}
                  {{- end }}
                  selector:
                    matchLabels: {app: web}
                  template:
                    metadata:
                      labels: {app: web}
                    spec:
                      containers:
                        - name: {{ .Chart.Name }}
                          image: "shop/web:{{ .Chart.Version }}"
                          args: [gunicorn, app]
                          env:
                            - name: WEB_CONCURRENCY
                              value: {{ .Values.gunicorn.workers | quote }}
                          ports:
                            - {name: http, containerPort: 8000}
                          {{- with .Values.livenessProbe }}
                          livenessProbe:
                            {{- toYaml . | nindent 12 }}
                          {{- end }}
                          resources:
                            {{- toYaml .Values.resources | nindent 12 }}
                """);
    UserFiles files = project.imported();

    assertThat(changes(files, "replicas=3"))
        .isEqualTo("[chart/values-production.yaml] -replicaCount: 2 | +replicaCount: 3");
    assertThat(changes(files, "server.workers=8; resources.limits.cpu=500m; liveness.timeout=5s"))
        .isEqualTo(
            "[chart/values-production.yaml] +livenessProbe: | +timeoutSeconds: 5 | +resources: | +limits: | +cpu: 500m | +gunicorn: | +workers: 8");
    assertThat(changes(files, "startupProbe={path: /health, failureThreshold: 30}"))
        .isEqualTo(
            "[chart/templates/web.yaml] +startupProbe: | +httpGet: | +path: /health | +port: http"
                + " | +failureThreshold: 30");
    assertThat(Project.patch(files, WEB, "disruptionBudget={maxUnavailable: 1}").diff()).isEmpty();
    assertThat(project.at(files.place(WEB + "replicas")))
        .isEqualTo("chart/values-production.yaml: replicaCount: 2");
    assertThat(project.at(files.place(WEB + "liveness")))
        .isEqualTo("chart/values.yaml: livenessProbe:");
    assertThat(project.at(files.place(WEB + "preStop")))
        .isEqualTo("chart/templates/web.yaml: - name: {{ .Chart.Name }}");
  }

  @Test
  void changesTheOverlayThatHasAValueOrElseTheBase() throws IOException {
    assumeTrue(Project.hasTool("kustomize"), "kustomize is not on the PATH");
    Project project =
        new Project(top)
            .file("base/kustomization.yaml", "resources: [web.yaml, service.yaml]\n")
            .file("base/service.yaml", SERVICE)
            .file(
                "base/web.yaml",
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web}
                spec:
                  replicas: 1
                  selector:
                    matchLabels: {app: web}
                  template:
                    metadata:
                      labels: {app: web}
                    spec:
                      containers:
                      - name: web
                        image: shop/web:1
                        ports: [{containerPort: 8000}]
                        resources:
                          limits: {cpu: 500m}
                """)
            .file(
                "overlays/production/kustomization.yaml",
                """
                resources: [../../base]
                replicas:
                - {name: web, count: 2}
                patches:
                - path: cpu.yaml
                """)
            .file(
                "overlays/production/cpu.yaml",
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: web}
                spec:
                  template:
                    spec:
                      containers:
                      - name: web
                        resources:
                          limits: {cpu: 750m}
                """);
    UserFiles files = project.imported();

    assertThat(changes(files, "replicas=3"))
        .isEqualTo(
            "[overlays/production/kustomization.yaml] -- {name: web, count: 2} | +- {name: web, count: 3}");
    assertThat(changes(files, "resources.limits.cpu=1.5"))
        .isEqualTo("[overlays/production/cpu.yaml] -limits: {cpu: 750m} | +limits: {cpu: 1500m}");
    assertThat(changes(files, "terminationGracePeriod=1m"))
        .isEqualTo("[overlays/production/cpu.yaml] +terminationGracePeriodSeconds: 60");
    assertThat(changes(files, "disruptionBudget={maxUnavailable: 1}"))
        .startsWith("[base/web.yaml] +--- | +apiVersion: policy/v1");
    assertThat(project.at(files.place(WEB + "replicas")))
        .isEqualTo("overlays/production/kustomization.yaml: - {name: web, count: 2}");
  }

  @Test
  void placesAWorkloadAtItsOwnObjectOfATemplate() throws IOException {
    assumeTrue(Project.hasTool("helm"), "helm is not on the PATH");
    String object =
        """
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: {{ .Release.Name }}%s
        spec: {template: {spec: {containers: [{name: a, image: shop/a, ports: [{containerPort: 80}]}]}}}
        """;
    UserFiles files =
        new Project(top)
            .file("chart/Chart.yaml", "{apiVersion: v2, name: web, version: 1.0.0}")
            .file("chart/templates/all.yaml", object.formatted("") + object.formatted("-login"))
            .imported();

    assertThat(files.place("topology.cluster.deployments.web-login").line()).isBetween(7, 12);
  }
}
