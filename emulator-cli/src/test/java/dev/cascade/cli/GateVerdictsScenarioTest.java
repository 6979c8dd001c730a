package dev.cascade.cli;

import static dev.cascade.cli.GateRun.COMPOSE;
import static dev.cascade.cli.GateRun.PODS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A new limit gets an objection if it contradicts what is stated; other losses are only told. */
@Tag("incident")
class GateVerdictsScenarioTest {

  private static final String INGRESS =
      PODS.formatted("args: []").replace("LoadBalancer", "ClusterIP")
          + """
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: web, annotations: {@}}
      spec:
        ingressClassName: nginx
        defaultBackend: {service: {name: web, port: {number: 8080}}}
      """;

  private static final String CRON_JOB =
      PODS.formatted("args: []")
          + """
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: nightly}
      spec:
        schedule: 0 3 * * *
        jobTemplate:
          spec: {template: {spec: {containers: [{name: a, image: job, resources: {limits: {memory: @}}}]}}}
      """;

  private static final String NGINX = "nginx.ingress.kubernetes.io/proxy-";
  private static final String LIVENESS = "livenessProbe: {httpGet: {path: /up, port: 8080}}";
  private static final String TOLD = "tolerates less than before";
  private static final String PASSED = "Not worse if";

  private record Inputs(String system, String facts, String values) implements GateRun.Template {
    Inputs(String system, String facts) {
      this(system, facts, "");
    }

    Inputs with(String newValues) {
      return new Inputs(system, facts, "topology." + newValues);
    }

    Change gives(String expected, String before, String after) {
      return new Change(this, expected, before, after);
    }
  }

  /** It expects the id of an objection, or words of a comment without one, or no comment. */
  private record Change(Inputs files, String expected, String before, String after) {
    @Override
    public String toString() {
      return "%s: %s to %s".formatted(expected, before, after);
    }
  }

  @TempDir Path folder = Path.of("");

  private static Inputs plain(String system) {
    return new Inputs(system, "");
  }

  private static Inputs pod(String keys) {
    return plain(PODS.formatted(keys));
  }

  private static Inputs compose(String keys) {
    return plain(COMPOSE.formatted(keys));
  }

  private static Inputs ready(String keys) {
    return pod("readinessProbe: {httpGet: {path: /up, port: 8080}, " + keys + "}, @");
  }

  private static Inputs call(String keys, String bank) {
    return new Inputs(
        COMPOSE.formatted("command: node app.js"),
        "{services: {web: {rate: 5/s, calls: [bank: {%s}]}}, add: {bank: {%s}, ledger: {}}}"
            .formatted(keys, bank));
  }

  private static Inputs threadsAt(String rate) {
    return new Inputs(
        COMPOSE.formatted("command: gunicorn app --threads @"),
        "services: {web: {rate: %s, cpu: 1ms, hold: 1s}}".formatted(rate));
  }

  static Stream<Change> changes() {
    Inputs limit = pod("resources: {requests: {memory: 256Mi}, limits: {@}}");
    Inputs spring =
        compose(
            "environment: {SPRING_DATASOURCE_URL: 'jdbc:postgresql://db/a', STOCK_URL: 'http://stock:80', @}}, stock: {image: example/stock");
    Inputs replicas = plain(PODS.formatted("args: []").replace("replicas: 2", "replicas: @"));
    String web = "cluster.deployments.web.";
    Inputs used = limit.with(web + "server.memory.base: 200MiB");
    Inputs tries =
        call("timeout: 9s, retries: 2", "").with("web.endpoints.request.calls.bank: {@}");
    return Stream.of(
        used.gives(TOLD, "memory: 1e9", "memory: 0.5Gi"),
        used.gives("less-memory/web", "memory: 320Mi", "memory: 280M"),
        tries.gives("shorter-timeout/web/bank", "totalTimeout: 8s", "totalTimeout: 2s"),
        tries.gives(
            "time for retries", "timeout: 2s, totalTimeout: 9s", "timeout: 3s, totalTimeout: 4s"),
        limit.gives("memory of web: the new value is not valid", "memory: 512Mi", "memory: 512m"),
        plain(INGRESS.replace("@", ""))
            .with(
                "cluster.deployments.ingress.config: {preset: envoy, retries: {max: 1, perTryTimeout: @}}")
            .gives("shorter-timeout/ingress", "8s", "2s"),
        plain(
                INGRESS
                    .replace("@", "")
                    .replace("[]", "[gunicorn, app, --threads=4, --keep-alive=5]"))
            .with("cluster.deployments.ingress.config.upstreamIdleTimeout: @")
            .gives("keep-alive-race/ingress", "2s", "60s"),
        compose("scale: 1}, stock: {image: example/stock, ports: [81], scale: @")
            .gives("Removed: stock", "2", "0"),
        pod("").with(web + "replicas: @").gives("direct/fails-by-itself", "2", "0"),
        compose("mem_limit: 1g, command: java -Xmx@ -jar a.jar").gives("did not fit", "2g", "64m"),
        compose("command: gunicorn app --timeout @").gives(TOLD, "0", "60"),
        compose("command: gunicorn app @").gives("shorter-timeout/web", "--timeout 0", ""),
        limit.gives("less-memory/web", "memory: 1Gi", "memory: 512Mi"),
        limit.gives(TOLD, "memory: 1200Mi", "memory: 1000Mi"),
        limit.gives(TOLD, "", "memory: 512Mi"),
        limit.gives("", "memory: 512Mi", "memory: 1Gi"),
        pod("resources: {limits: {@}}").gives("512Mi → 1Gi", "memory: 512Mi", "memory: 1Gi"),
        limit.gives("could not be judged", "memory: 512Mi", ""),
        pod("resources: {@}")
            .gives("less-memory/web", "requests: {memory: 1Gi}", "limits: {memory: 900Mi}"),
        compose("environment: {JAVA_OPTS: -Xmx1g}, @")
            .gives("less-memory/web", "", "mem_limit: 1g"),
        compose("mem_limit: 1g, command: java -Xmx@ -jar a.jar")
            .gives("less-memory/web", "512m", "2g"),
        compose("mem_limit: 1g, environment: {JAVA_OPTS: -Xmx@}").gives(PASSED, "512m", "700m"),
        compose("environment: {REDIS_URL: 'redis://cache'}}, cache: {image: redis, mem_limit: @")
            .gives("less-memory/cache", "1g", "256m"),
        compose("command: gunicorn app, environment: {JAVA_OPTS: -Xmx1g}, @")
            .gives(TOLD, "", "mem_limit: 512m"),
        compose("environment: {JAVA_OPTS: @}")
            .gives("could not be judged", "-Xmx1g -Xss1m", "-Xmx2g -Xss256k"),
        plain(CRON_JOB).gives("less-memory/nightly", "2Gi", "1Gi"),
        ready("initialDelaySeconds: 60").gives("less-start-time/web", "", LIVENESS),
        ready("initialDelaySeconds: 60")
            .gives("less-start-time/web", "", LIVENESS.replace("liveness", "startup")),
        ready("timeoutSeconds: 10").gives("stricter-liveness/web", "", LIVENESS),
        ready("initialDelaySeconds: 5").gives(PASSED, "", LIVENESS),
        pod("command: [gunicorn, app, --timeout=300], @").gives("busy-liveness/web", "", LIVENESS),
        pod("@").gives(PASSED, "", LIVENESS.replace("liveness", "readiness")),
        call("timeout: @", "hold: 100ms").gives(TOLD, "none", "5s"),
        call("timeout: @, share: 2%", "hold: 3s").gives("shorter-timeout/web/bank", "none", "2s"),
        call("timeout: @", "calls: [ledger: {timeout: 8s}]")
            .gives("shorter-timeout/web/bank", "none", "2s"),
        call("timeout: @, optional: true", "").gives(TOLD, "5s", "1s"),
        plain(INGRESS).gives("shorter-timeout/ingress", NGINX + "connect-timeout: '30'", ""),
        spring.gives(
            "shorter-timeout/web/postgres",
            "SPRING_DATASOURCE_HIKARI_CONNECTIONTIMEOUT: 60000",
            ""),
        spring.gives(TOLD, "", "SPRING_HTTP_CLIENT_CONNECTTIMEOUT: 2000"),
        compose("command: gunicorn app --threads 4 @")
            .gives("keep-alive-race/web", "--keep-alive 75", ""),
        call("timeout: 1s, retries: @", "").gives(TOLD, "0", "2"),
        call("timeout: 1s, retries: @", "calls: [ledger: {retries: 2}]")
            .gives("more-retries/web/bank", "1", "3"),
        plain(INGRESS)
            .gives(TOLD, NGINX + "next-upstream-tries: '1'", NGINX + "next-upstream-tries: '3'"),
        replicas.gives(TOLD, "6", "5"),
        threadsAt("about 5/s").gives(TOLD, "24", "20"),
        new Inputs(COMPOSE.formatted(""), "services: {web: {rate: @}}")
            .gives("could not be judged", "5/s", "9/s"),
        new Inputs(COMPOSE.formatted("cpus: @"), "services: {web: {rate: 2/s, hold: 10ms}}")
            .gives("less-cpu/web", "2", "0.5"),
        threadsAt("15/s").gives("fewer-slots/web", "24", "20"),
        threadsAt("2/s").gives("its stated load", "48", "24"),
        call("timeout: 1s, retries: @", "").gives("more-retries/web/bank", "0", "10"),
        call("timeout: 1s, retries: @", "").gives(TOLD, "3", "5"));
  }

  static Stream<Change> changesOnNodes() {
    String web = "cluster.deployments.web.";
    String budget =
        "---\n{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: a}, spec: {selector: {matchLabels: {app: %s}}, %s}}";
    String graceful =
        "readinessProbe: {tcpSocket: {port: 8080}}, lifecycle: {preStop: {sleep: {seconds: 10}}}";
    Inputs five =
        plain(
            PODS.formatted(graceful).replace("replicas: 2", "replicas: 5")
                + budget.formatted("web", "@"));
    String worker =
        PODS.split("---", 2)[0]
            .replace("web", "jobs")
            .replace("ports: [{containerPort: 8080}], %s", "args: [sidekiq]");
    Inputs requests = pod("resources: {requests: {@}}");
    return Stream.of(
        plain(PODS.formatted("") + "---\n" + worker + "@")
            .gives("looser-budget/jobs", budget.formatted("jobs", "minAvailable: 1"), ""),
        five.gives("looser-budget/web", "maxUnavailable: 1", "minAvailable: 50%"),
        five.gives(TOLD, "maxUnavailable: 0", "maxUnavailable: 1"),
        requests.gives("lower-cpu-request/web", "cpu: 150m", ""),
        requests.gives(TOLD, "cpu: 2", "cpu: 1500m"),
        requests.gives(TOLD, "cpu: 120m", "cpu: 100m"),
        requests.gives("lower-memory-request/web", "memory: 750Mi", ""),
        requests
            .with(web + "server.memory.base: 200MiB")
            .gives(TOLD, "memory: 1Gi", "memory: 300Mi"),
        requests.gives("no longer fit its nodes", "cpu: 100m", "cpu: 200m"),
        requests
            .with(web + "hpa: {minReplicas: 2, maxReplicas: 8, averageUtilization: 60%}")
            .gives("fit its nodes. If a surge", "cpu: 100m", "cpu: 200m"));
  }

  @Test
  void noticesARemovedProbeBesideASidecarsDelay() throws IOException {
    judges(
        pod("@}\n        - {name: envoy, readinessProbe: {tcpSocket: {port: 9901}, initialDelaySeconds: 20}")
            .gives("early-traffic/web", "readinessProbe: {tcpSocket: {port: 8080}}", ""));
  }

  @Test
  void objectsToALargeRiseOfRetriesOnOneHop() throws IOException {
    judges(call("timeout: 1s, retries: @", "").gives("more-retries/web/bank", "1", "4"));
  }

  @ParameterizedTest
  @MethodSource("changesOnNodes")
  void judgesOnNodes(Change change) throws IOException {
    judges(change);
  }

  /** Every fourth change; all of them with -Pfull. */
  static Stream<Change> sample() {
    List<Change> all = changes().toList();
    int step = Boolean.getBoolean("cascade.full") ? 1 : 4;
    return IntStream.range(0, all.size()).filter(row -> row % step == 0).mapToObj(all::get);
  }

  @ParameterizedTest
  @MethodSource("sample")
  void judges(Change change) throws IOException {
    GateRun run = GateRun.of(folder, change.files(), change.before(), change.after());

    String comment = run.comment();
    assertThat(run.code()).as(comment).isEqualTo(change.expected().contains("/") ? 1 : 0);
    assertThat(comment).contains(change.expected()).doesNotContain("3650d");
    assertThat(comment.isEmpty()).as(comment).isEqualTo(change.expected().isEmpty());
  }
}
