package dev.cascade.importer.patch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.process.Models;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.study.audit.result.RemedyPatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Places and patches in plain Kubernetes manifests. */
@Tag("incident")
class ManifestPatchTest {
  private static final String PODS = "topology.cluster.deployments.";
  private static final String MANIFESTS =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 2 # enough
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
            - name: web
              image: shop/web:1
              args:
              - gunicorn
              - --workers=4
              - app:app
              env:
              - name: ORDERS_URL
                value: http://orders:8080
              - name: ORDERS_RETRIES
                value: "4"
              - name: ORDERS_TIMEOUT_MS
                value: "4000"
              ports:
              - containerPort: 8000
              resources:
                requests: {cpu: 250m}
                limits:
                  cpu: "500m"
              livenessProbe:
                httpGet:
                  path: /health
                  port: 8000
                periodSeconds: 5
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: orders}
      spec:
        selector:
          matchLabels: {app: orders}
        template:
          metadata:
            labels: {app: orders}
          spec:
            volumes: [{name: config, configMap: {name: orders}}]
            containers:
            - name: orders
              image: shop/orders:1
              ports: [{containerPort: 8080}]
              env:
              - {name: SPRING_DATASOURCE_URL, value: "jdbc:postgresql://db.example.com/shop"}
              volumeMounts: [{name: config, mountPath: /config}]
              resources:
                requests: {cpu: 250m}
              lifecycle:
                preStop:
                  exec: {command: [sleep, "2"]}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: orders}
      data:
        application.yaml: |
          page.size: 20
          spring.datasource.hikari:
            maximum-pool-size: 20
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: orders}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: orders}
        minReplicas: 2
        maxReplicas: 3
        metrics:
        - type: Resource
          resource:
            name: cpu
            target:
              type: Utilization
              averageUtilization: 90
      ---
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: {name: orders}
      spec:
        minAvailable: 2
        selector:
          matchLabels: {app: orders}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: orders}
      spec: {selector: {app: orders}, ports: [{port: 8080}]}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 8000}]}
      """;

  @TempDir static Path top;
  private static Project project;
  private static UserFiles files;

  @BeforeAll
  static void importManifests() throws IOException {
    project = new Project(top).file("k8s/all.yaml", MANIFESTS);
    files = project.imported();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          web.replicas=4 ~ -replicas: 2 # enough | +replicas: 4 # enough
          web.resources.limits.cpu=1.5 ~ -cpu: "500m" | +cpu: "1500m"
          web.resources.limits.cpu=null ~ -limits: | -cpu: "500m"
          web.preStop=4500ms ~ +lifecycle: | +preStop: | +sleep: | +seconds: 5
          orders.preStop=10s ~ -exec: {command: [sleep, "2"]} | +exec: {command: [sleep, "10"]}
          web.terminationGracePeriod=1m ~ +terminationGracePeriodSeconds: 60
          web.liveness.period=10s; web.liveness.timeout=3s ~ -periodSeconds: 5 | +periodSeconds: 10 | +timeoutSeconds: 3
          web.liveness.type=tcp; web.liveness.path=null ~ -httpGet: | -path: /health | -port: 8000 | +tcpSocket: | +port: 8000
          web.startupProbe={path: /health, failureThreshold: 30} ~ +startupProbe: | +httpGet: | +path: /health | +port: 8000 | +failureThreshold: 30
          orders.readiness={type: tcp, period: 2s} ~ +readinessProbe: | +tcpSocket: | +port: 8080 | +periodSeconds: 2
          web.rollingUpdate.maxUnavailable=0; web.rollingUpdate.maxSurge=1 ~ -strategy: {type: Recreate} | +strategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
          orders.replicas=4; orders.hpa.minReplicas=4; orders.hpa.maxReplicas=6 ~ -minReplicas: 2 | -maxReplicas: 3 | +minReplicas: 4 | +maxReplicas: 6
          orders.hpa.averageUtilization=60% ~ -averageUtilization: 90 | +averageUtilization: 60
          orders.disruptionBudget={maxUnavailable: 1} ~ -minAvailable: 2 | +maxUnavailable: 1
          web.disruptionBudget={maxUnavailable: 1} ~ +--- | +apiVersion: policy/v1 | +kind: PodDisruptionBudget | +metadata: | +name: web | +spec: | +selector: | +matchLabels: | +app: web | +maxUnavailable: 1
          web.server.workers=8 ~ -- --workers=4 | +- --workers=8
          web.server.workerTimeout=1m ~ +- --timeout=60
          web.server.endpoints.0.calls.orders.timeout=250ms ~ -value: "4000" | +value: "250"
          web.server.endpoints.0.calls.orders.retries.max=1 ~ -value: "4" | +value: "1"
          orders.server.threads=50 ~ +- name: SERVER_TOMCAT_THREADS_MAX | +value: "50"
          orders.server.endpoints.0.calls.0.connectionPool.maxConnections=5 ~ -maximum-pool-size: 20 | +maximum-pool-size: 5
          """)
  void changesOnlyTheLinesOfASetting(String settings, String changes) throws Exception {
    RemedyPatch patch = Project.patch(files, PODS, settings);

    assertThat(patch.byHand()).isEmpty();
    assertThat(Project.changes(patch)).isEqualTo(changes);
    assertThat(patch.isConfirmed()).isFalse();
    project.apply(patch.diff(), "git", "apply", "--check");
    assertThat(project.text("k8s/all.yaml")).isEqualTo(MANIFESTS);
  }

  @Test
  void editsHaveTheLinesOfTheUnpatchedFile() throws IOException {
    RemedyPatch patch =
        Project.patch(
            files,
            PODS,
            "web.preStop=5s; web.liveness=null; orders.disruptionBudget.minAvailable=1; web.replicas=3");

    assertThat(project.edits(patch))
        .containsExactly(
            "k8s/all.yaml: - name: web | preStop of web | 0s | 5s",
            "k8s/all.yaml: livenessProbe: | liveness of web | {…} | ",
            "k8s/all.yaml: minAvailable: 2 | disruptionBudget.minAvailable of orders | 2 | 1",
            "k8s/all.yaml: replicas: 2 # enough | replicas of web | 2 | 3");
  }

  @Test
  void addsAnAutoscaler() {
    RemedyPatch patch =
        Project.patch(
            files, PODS, "web.hpa={minReplicas: 2, maxReplicas: 6, averageUtilization: 60%}");

    assertThat(Project.changes(patch))
        .contains("+kind: HorizontalPodAutoscaler", "+maxReplicas: 6", "+averageUtilization: 60");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          web ~ apiVersion: apps/v1
          web.replicas ~ replicas: 2 # enough
          web.liveness ~ livenessProbe:
          web.preStop ~ - name: web
          orders.disruptionBudget.minAvailable ~ minAvailable: 2
          web.server.workers ~ - --workers=4
          web.server.endpoints.0.calls.orders.timeout ~ value: "4000"
          orders.server.endpoints.0.calls.0.connectionPool.maxConnections ~ maximum-pool-size: 20
          """)
  void findsTheLineOfASetting(String path, String line) throws IOException {
    assertThat(project.at(files.place(PODS + path))).isEqualTo("k8s/all.yaml: " + line);
  }

  @Test
  void givesTheScenariosLineForWhatNoFileHas() {
    assertThat(files.place("load").file()).endsWith("out/scenario.yaml");
  }

  @Test
  void saysCodeInTheWordsOfItsStack() {
    RemedyPatch patch =
        Project.patch(
            files,
            PODS,
            "orders.server.endpoints.0.calls.0.connectionPool.pendingTimeout=1s; web.onSigterm=finish");

    assertThat(patch.diff()).isEmpty();
    assertThat(patch.byHand())
        .satisfiesExactly(
            pool ->
                assertThat(pool)
                    .startsWith("In orders (HikariCP), for its calls to")
                    .endsWith(": set connectionTimeout to 1000."),
            end ->
                assertThat(end)
                    .isEqualTo("In web: finish the open requests after SIGTERM, and exit then."));
  }

  @Test
  void leavesRetriesAloneIfTheirBudgetHasNoPlace() {
    RemedyPatch patch =
        Project.patch(
            files,
            PODS,
            "web.server.endpoints.0.calls.orders.retries={max: 6, budget: {ratio: 10%}}");

    assertThat(patch.diff()).isEmpty();
    assertThat(patch.byHand()).singleElement().asString().contains("retry with {max: 6");
  }

  @Test
  void hasNoPatchOnceTheFilesAreGone(@TempDir Path other) throws IOException {
    Project gone = new Project(other).file("all.yaml", MANIFESTS);
    gone.imported();
    Files.delete(gone.root().resolve("all.yaml"));

    UserFiles stale = new UserFiles(gone.scenario(), new ScenarioReader(Models.catalog()));

    assertThat(stale.patch(Map.of(PODS + "web.replicas", "3"))).isEmpty();
    assertThat(gone.at(stale.place(PODS + "web.replicas")))
        .startsWith("../out/scenario.yaml: replicas: 2");
  }
}
