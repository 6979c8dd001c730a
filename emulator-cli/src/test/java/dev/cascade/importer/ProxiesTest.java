package dev.cascade.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.process.Models;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loads enter through the published proxy, also if it has no spans (issue 47). */
@Tag("incident")
class ProxiesTest {
  private static final ScenarioReader READER = new ScenarioReader(Models.catalog());
  private static final String PROJECT =
      """
      services:
        edge: {image: nginx, ports: [80], volumes: ['./conf:/etc/nginx/conf.d']}
        web: {image: acme/web}
        api: {image: acme/api, deploy: {replicas: 2}}
      """;
  private static final String LOCATIONS =
      """
      location / { proxy_pass http://web; }
      location /api/ { proxy_pass http://api; proxy_read_timeout 3s; }
      """;

  @TempDir Path folder = Path.of("");

  private Importer.Plan plan;
  private String text = "";

  /** Imports the files, and a trace for each request such as web GET /home. */
  private ScenarioFile importing(String manifest, String locations, String... requests)
      throws IOException {
    Files.createDirectories(folder.resolve("conf"));
    Files.writeString(folder.resolve("conf/site.conf"), "server {\n" + locations + "}");
    List<Path> files = new ArrayList<>();
    files.add(Files.writeString(folder.resolve("in.yaml"), manifest));
    String span =
        """
        {"traceId":"%x","id":"1","kind":"SERVER","timestamp":9,"duration":900,"localEndpoint":{"serviceName":"%s"},"name":"%s"}""";
    if (requests.length > 0) {
      files.add(
          Files.writeString(
              folder.resolve("traces.json"),
              IntStream.range(0, requests.length)
                  .mapToObj(
                      i ->
                          span.formatted(
                              i + 1, requests[i].substring(0, 3), requests[i].substring(4)))
                  .collect(Collectors.joining(",", "[", "]"))));
    }
    plan =
        new Importer(folder.resolve("out"), READER, stage -> {})
            .plan(files, InputStream.nullInputStream());
    text = plan.text().with(List.of());
    return READER.read(new ScenarioSource("scenario.yaml", text), Overrides.NONE);
  }

  private List<String> loads() {
    return plan.loads().stream()
        .map(one -> (one.proxies() + " " + one.target() + one.path() + " " + one.host()).strip())
        .toList();
  }

  private void assertHealthy(ScenarioFile file) {
    try (Trial trial = Trial.brief(file, 5000)) {
      assertThat(trial.requests(null)).as(text).isPositive();
      assertThat(trial.failed(null)).as(text).isZero();
    }
  }

  @Test
  void tracedRootsBehindAProxyGetTheirLoadsThroughIt() throws IOException {
    ScenarioFile file =
        importing(PROJECT, LOCATIONS, "web GET /home", "api POST /api/pay", "api GET /metrics");

    assertThat(loads())
        .containsExactlyInAnyOrder("[edge] web/home", "[edge] api/api/pay", "[] api/metrics");
    assertThat(text)
        .contains("model: balancer", "preset: nginx", "nonIdempotentPaths: [/api/pay]")
        .containsPattern("\\{prefix: /api/, target: api, timeout: 3s} +# read: conf/site.conf:3");
    assertThat(plan.merge().draft().notes.toString())
        .contains("No route of a proxy leads to api/metrics")
        .doesNotContain("No request reaches");
    assertThat(file.warnings()).isEmpty();
  }

  @Test
  void rewrittenPathsGetRoutesOfTheirOwnAlsoIfTwoTargetsShareOne() throws IOException {
    ScenarioFile file =
        importing(
            PROJECT,
            LOCATIONS.replace("//api;", "//api/;"),
            "web GET /items",
            "api GET /items",
            "api GET /pay");

    assertThat(loads()).allMatch(load -> load.startsWith("[edge]"));
    assertThat(text).contains("{path: /pay, target: api, timeout: 3s}", "headers: {Host: for-");
    assertThat(file.warnings()).isEmpty();
    assertHealthy(file);
  }

  @Test
  void routeToAProbeGetsNoLoad() throws IOException {
    importing(
        PROJECT.replace("acme/web", "acme/web, healthcheck: {test: 'curl http://localhost/up'}"),
        LOCATIONS + "location = /up { proxy_pass http://web; }");

    assertThat(loads()).containsExactly("[edge] api/api/request", "[edge] web/request");
  }

  @Test
  void guessedLoadsLeaveAServerOfOneWorkerHealthy() throws IOException {
    String calls = IntStream.range(0, 6).mapToObj(i -> "s" + i).collect(Collectors.joining(", "));
    String project =
        PROJECT.replace("acme/web", "acme/web, command: 'gunicorn a:b', links: [" + calls + "]")
            + IntStream.range(0, 6)
                .mapToObj("  s%d: {image: acme/s, expose: [80]}\n"::formatted)
                .collect(Collectors.joining());

    assertHealthy(
        importing(
            project,
            IntStream.range(0, 10)
                .mapToObj("location /p%d/ { proxy_pass http://web; }\n"::formatted)
                .collect(Collectors.joining())));
  }

  @Test
  void withoutTracesEachRouteGetsALoad() throws IOException {
    ScenarioFile file = importing(PROJECT, LOCATIONS);

    assertThat(loads()).containsExactly("[edge] api/api/request", "[edge] web/request");
    assertThat(file.warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"uvicorn app:app, true", "gunicorn app:app, false"})
  void keepsConnectionsOnlyIfTheServersDo(String command, boolean isKept) throws IOException {
    ScenarioFile file =
        importing(
            PROJECT.replace("acme/web", "acme/web, command: '" + command + "'"),
            "location / { proxy_pass http://pool; } } upstream pool { server web:80; ");

    assertThat(text.contains("upstreamIdleTimeout")).isEqualTo(isKept);
    assertThat(file.warnings()).isEmpty();
  }

  @Test
  void aProxyWithSpansKeepsItsMeasuredOperations() throws IOException {
    importing(PROJECT.replace("edge", "hub"), LOCATIONS, "hub GET /home");

    assertThat(loads()).containsExactly("[] hub/home");
    assertThat(text).doesNotContain("balancer");
  }

  @Test
  void loadsPassAChainOfProxies() throws IOException {
    String chain =
        PROJECT.replace("ports: [80], ", "")
            + "  tls: {image: caddy, ports: [443], depends_on: [edge]}\n";

    ScenarioFile file = importing(chain, LOCATIONS, "web GET /home");

    assertThat(loads()).containsExactly("[tls, edge] web/home");
    assertThat(file.warnings()).isEmpty();
  }

  private static String deployment(String name, String image, String more) {
    return """
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: %1$s}
        spec:
          template:
            metadata: {labels: {app: %1$s}}
            spec:
              containers: [{name: main, image: %2$s, ports: [{containerPort: 80}], volumeMounts: [{name: conf}]}]
              %3$s
        """
        .formatted(name, image, more);
  }

  private static String cluster() {
    return deployment("web", "acme/web", "") + deployment("api", "acme/api", "");
  }

  @Test
  void anIngressOfTheClassNginxBecomesItsController() throws IOException {
    String ingress =
        """
        ---
        apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: {name: shop, annotations: {nginx.ingress.kubernetes.io/proxy-read-timeout: "7"}}
        spec:
          ingressClassName: nginx
          rules:
            - host: shop.example
              http:
                paths:
                  - {path: /, pathType: Prefix, backend: {service: {name: web}}}
                  - {path: /api, pathType: Prefix, backend: {service: {name: api}}}
        """;

    ScenarioFile file = importing(cluster() + ingress, "", "web GET /apis", "api GET /api/pay");

    assertThat(loads()).containsExactlyInAnyOrder("[ingress] web/apis", "[ingress] api/api/pay");
    assertThat(text).contains("preset: ingress-nginx", "timeout: 7s", "/api/**", "ingress-lb");
    assertThat(file.warnings()).isEmpty();
    assertHealthy(file);
  }

  @ParameterizedTest
  @CsvSource({"''", "', nginx.conf: \"http { include /etc/nginx/conf.d/*.conf; }\"'"})
  void aPodOfNginxIsReadWithItsConfigMap(String main) throws IOException {
    String proxy =
        deployment("edge", "nginx", "volumes: [{name: conf, configMap: {name: site}}]")
            + """
            ---
            {apiVersion: v1, kind: Service, metadata: {name: edge}, spec: {type: NodePort, selector: {app: edge}, ports: [{port: 80}]}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: site}, data: {site.conf: "server { %s }"%s}}
            """
                .formatted(LOCATIONS.replace('\n', ' '), main);

    ScenarioFile file = importing(cluster() + proxy, "");

    assertThat(loads()).containsExactly("[edge] api/api/request", "[edge] web/request");
    assertThat(file.warnings()).isEmpty();
  }

  @Test
  void generatedConfigurationsGiveHealthyScenarios() throws IOException {
    Random random = new Random(47);
    for (int i = 0; i < 25; i++) {
      StringBuilder locations = new StringBuilder();
      for (int j = random.nextInt(6); j >= 0; j--) {
        locations.append(
            "location %s%s { %s %s }\n%s"
                .formatted(
                    any(random, "", "", "= ", "^~ ", "~ "),
                    any(random, "/", "/a", "/a/", "/a/b", "/ab", "/7", "@x"),
                    any(
                        random,
                        "proxy_pass http://web;",
                        "proxy_pass http://api;",
                        "proxy_pass http://api/;",
                        "proxy_pass http://web/a/;",
                        "proxy_pass http://edge;",
                        "proxy_pass $x;",
                        "try_files $uri @x;"),
                    any(random, "", "proxy_read_timeout 2;", "proxy_next_upstream off;", "x {}"),
                    any(random, "", "", "", "} server { server_name *.b.example;")));
      }
      String[] requests =
          IntStream.range(0, random.nextInt(3) * 3)
              .mapToObj(
                  j ->
                      any(random, "web ", "api ")
                          + any(random, "GET ", "POST ")
                          + any(random, "/", "/a", "/a/b", "/ab/c"))
              .toArray(String[]::new);

      assertHealthy(importing(PROJECT, locations.toString(), requests));
    }
  }

  private static String any(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
