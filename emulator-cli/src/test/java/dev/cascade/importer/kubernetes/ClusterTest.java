package dev.cascade.importer.kubernetes;

import static dev.cascade.importer.manifest.Texts.calls;
import static dev.cascade.importer.manifest.Texts.deployment;
import static dev.cascade.importer.manifest.Texts.entries;
import static dev.cascade.importer.manifest.Texts.object;
import static dev.cascade.importer.manifest.Texts.read;
import static dev.cascade.importer.manifest.Texts.service;
import static dev.cascade.importer.manifest.Texts.settings;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.importer.deployment.Manifests;
import dev.cascade.importer.draft.Draft;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("incident")
public class ClusterTest {
  public static final String SHOP =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        strategy: {rollingUpdate: {maxUnavailable: 1, maxSurge: 50%}}
        template:
          metadata: {labels: {app: web}}
          spec:
            terminationGracePeriodSeconds: 40
            containers:
              - {name: proxy, image: envoy, resources: {requests: {cpu: 100m}}}
              - name: app
                image: acme/web
                resources: {requests: {cpu: 400m, memory: 128m}, limits: {cpu: 1}}
                readinessProbe: {httpGet: {path: 'ready?token=1', port: 80}, periodSeconds: 5}
                livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 10}
                lifecycle: {preStop: {exec: {command: [sh, -c, sleep 7]}}}
      """
          + service("web")
          + object(
              "HorizontalPodAutoscaler",
              "web",
              "spec: {scaleTargetRef: {kind: Deployment, name: web}, minReplicas: 2, maxReplicas: 5,"
                  + " metrics: [{resource: {name: cpu, target: {averageValue: 250m}}}]}")
          + object(
              "PodDisruptionBudget",
              "web",
              "spec: {selector: {matchLabels: {app: web}}, minAvailable: 1, maxUnavailable: 1}")
          + object(
              "Ingress",
              "shop",
              "spec: {rules: [{http: {paths: [{backend: {service: {name: web}}}]}}]}")
          + object("CronJob", "report", "spec: {}");

  public static final String MESH =
      deployment("v1", "api", "")
          + deployment("v2", "api", "")
          + service("api")
          + object(
              "DestinationRule",
              "api",
              """
              spec: {host: api, subsets: [{name: old, labels: {version: v1}}, {name: new, labels: {version: v2}}],
                trafficPolicy: {connectionPool: {tcp: {maxConnections: 4}},
                  outlierDetection: {consecutive5xxErrors: 2, baseEjectionTime: 10m}}}""")
          + object(
              "VirtualService",
              "api",
              """
              spec: {hosts: [api], http: [
                {match: [{headers: {Beta: {exact: 'yes'}}}, {headers: {cookie: {exact: hidden}}}],
                 route: [{destination: {host: api, subset: new}}]},
                {timeout: 1m30s, retries: {attempts: 3, perTryTimeout: 0.5s, retryOn: '5xx,reset'},
                 route: [{destination: {host: api, subset: old}, weight: 80},
                         {destination: {host: api.default.svc.cluster.local, subset: new}, weight: 20}]}]}""");

  @Test
  void readsAndRepairsTheSettingsOfADeployment() {
    Draft draft = read(SHOP);

    assertThat(settings(draft.service("web").deployment))
        .containsExactlyInAnyOrder(
            "replicas=2",
            "resources={requests={cpu=400m}, limits={cpu=1}}",
            "sidecars=[{name=proxy, resources={requests={cpu=100m}}}]",
            "readiness={path=/ready, period=5s}",
            "liveness={type=tcp}",
            "preStop=7s",
            "terminationGracePeriod=40s",
            "rollingUpdate={maxSurge=50%, maxUnavailable=1}",
            // 250m of the pod's 400m + 100m
            "hpa={minReplicas=2, maxReplicas=5, averageUtilization=50%}",
            "disruptionBudget={maxUnavailable=1}");
    assertThat(entries(draft)).containsExactly("web");
    assertThat(draft.notes).hasSize(3);
    assertThat(draft.notes)
        .contains(
            new Draft.Note(
                "in.yaml:14",
                "Values that are not valid are left out: memory of web.",
                Draft.Note.Kind.GAP));
  }

  @Test
  void readsTheRulesOfIstio() {
    Draft draft = read(MESH);

    assertThat(settings(draft.groups.get("api").keys()))
        .containsExactly(
            "weights={v1=80, v2=20}",
            "routes=[{headers={beta=for-v2}, to=v2}, {headers={cookie=for-v2}, to=v2}]");
    assertThat(settings(draft.callsTo.get("api")))
        .containsExactly(
            "timeout=500ms",
            "totalTimeout=90s",
            "retries={max=3, retryOn=[5xx, reset], backoff={base=25ms, max=250ms}}",
            "lbPolicy=least-request",
            "connectionPool={maxConnections=4, maxPendingRequests=1000000}",
            "outlierDetection={consecutive5xx=2, baseEjectionTime=600s, maxEjectionTime=600s,"
                + " successRateMinimumHosts=1000000}");
  }

  @Test
  void equalHeaderValuesGetEqualPlaceholdersAndOthersDoNot() {
    String routes =
        """
        spec: {hosts: [api], http: [
          {match: [{headers: {user: {exact: ada}}}, {headers: {user: {exact: bob}}}],
           route: [{destination: {host: api, subset: new}}]},
          {match: [{headers: {user: {exact: ada}, beta: {exact: ada}}}],
           route: [{destination: {host: api, subset: old}}]}]}""";

    Draft draft = read(MESH + object("VirtualService", "api", routes));

    assertThat(settings(draft.groups.get("api").keys()))
        .containsExactly(
            "routes=[{headers={user=for-v2}, to=v2}, {headers={user=for-v2-2}, to=v2},"
                + " {headers={beta=for-v1, user=for-v2}, to=v1}]");
    assertThat(draft.notes.toString()).contains("Header values are replaced").doesNotContain("ada");
  }

  @ParameterizedTest
  @CsvSource({
    "/healthz,",
    "/actuator/health/readiness,",
    "/api/v1.0/k8s-ready/,",
    "/-/healthy,",
    "/__heartbeat__,",
    "/search/health,",
    "/health/9f8e7d6c, /health/id",
    "/token/zebra/ping, /token/id/ping",
    "/up;key=zebra, /up",
    "http://ada:ze/bra@web/up, /up"
  })
  void keepsAnOrdinaryProbePathAndNotesEachOther(String path, @Nullable String replaced) {
    Draft draft = read(deployment("web", "web", probe("liveness", path)) + service("web"));

    assertThat(settings(draft.service("web").deployment))
        .contains("liveness={path=" + (replaced == null ? path : replaced) + "}");
    assertThat(draft.notes).hasSize(replaced == null ? 0 : 1);
  }

  @Test
  void probePathsThatDifferStayDifferent() {
    String probes = probe("readiness", "/up/1111") + ", " + probe("liveness", "/up/2222");

    assertThat(
            settings(
                read(deployment("web", "web", probes) + service("web")).service("web").deployment))
        .contains("readiness={path=/up/id}", "liveness={path=/up/id-2}");
  }

  private static String probe(String kind, String path) {
    return "%sProbe: {httpGet: {port: 80, path: '%s'}}".formatted(kind, path);
  }

  @Test
  void dividesAnHttpRouteByItsWeights() {
    Draft draft =
        read(
            deployment("a", "a", "")
                + service("a")
                + deployment("b", "b", "")
                + service("b")
                + object(
                    "HTTPRoute",
                    "shop",
                    "spec: {rules: [{backendRefs: [{name: a, weight: 9}, {name: b}]}]}"));

    assertThat(entries(draft)).containsExactly("shop");
    assertThat(settings(draft.groups.get("shop").keys())).containsExactly("weights={a=9, b=1}");
  }

  @Test
  void aRolloutTakesThePlaceOfItsDeployment() {
    Draft draft =
        read(
            deployment("base", "web", "")
                + object(
                    "Rollout",
                    "web",
                    "spec: {replicas: 4, workloadRef: {name: base}, strategy: {canary: {maxSurge: 2}}}"));

    assertThat(draft.services).containsOnlyKeys("web");
    assertThat(settings(draft.service("web").deployment))
        .containsExactly("replicas=4", "rollingUpdate={maxSurge=2}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
  void readsAListOfKubectlWithTwoNamespaces(String charset) {
    String items =
        """
        \t{"kind": "Deployment", "metadata": {"name": "web", "namespace": "NS"}, "spec": {"template": {
        \t\t"spec": {"containers": [{"image": "web", "env": [{"name": "A", "value": "redis:\\/\\/kv"}]}]}}}},
        \t{"kind": "ReplicaSet", "metadata": {"name": "web-5d", "namespace": "NS",
        \t\t"ownerReferences": [{"kind": "Deployment", "name": "web"}]}},
        \t{"kind": "Pod", "metadata": {"name": "web-5d-x", "namespace": "NS",
        \t\t"ownerReferences": [{"kind": "ReplicaSet", "name": "web-5d"}]}},
        \t{"kind": "Pod", "metadata": {"name": "kv", "namespace": "NS"},
        \t\t"spec": {"containers": [{"image": "redis"}]}}
        """;
    String list =
        "{\n\t\"apiVersion\": \"v1\", \"items\": [\n%s,%s], \"kind\": \"List\"\n}\n"
            .formatted(items.replace("NS", "a"), items.replace("NS", "b"));

    Draft draft = read(list.replace("\n", "\r\n").getBytes(Charset.forName(charset)));

    assertThat(Manifests.recognises(list)).isTrue();
    assertThat(draft.services).containsOnlyKeys("web-a", "kv-a", "web-b", "kv-b");
    assertThat(calls(draft)).containsExactly("web-a>kv-a", "web-b>kv-b");
    assertThat(draft.notes).isEmpty();
  }
}
