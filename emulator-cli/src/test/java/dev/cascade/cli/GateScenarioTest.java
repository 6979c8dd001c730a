package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.process.Models;
import dev.cascade.importer.Imported;
import dev.cascade.importer.Importer;
import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Comparison;
import dev.cascade.study.audit.result.Finding;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The gate objects to a limit that gets tighter, and not to the same change the other way. */
@Tag("incident")
class GateScenarioTest {
  private static final String MANIFESTS =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, labels: {team: shop}}
      spec:
        replicas: 4
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            terminationGracePeriodSeconds: 60
            containers:
              - name: main
                image: example/shop:1
                ports: [{containerPort: 8080}]
                resources: {requests: {cpu: 200m}, limits: {cpu: 800m, memory: 1Gi}}
                env:
                  - {name: SPRING_DATASOURCE_URL, value: "jdbc:postgresql://db:5432/shop"}
                  - {name: COLOR, value: red}
                livenessProbe:
                  httpGet: {path: /actuator/health/liveness, port: 8080}
                  initialDelaySeconds: 60
                  timeoutSeconds: 5
                readinessProbe: {httpGet: {path: /ready, port: 8080}, failureThreshold: 6}
                lifecycle: {preStop: {exec: {command: [sleep, "10"]}}}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 8080}]}
      """;

  private static final String SCALED =
      MANIFESTS
          + """
          ---
          apiVersion: autoscaling/v1
          kind: HorizontalPodAutoscaler
          metadata: {name: web}
          spec:
            scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
            minReplicas: 4
            maxReplicas: 12
            targetCPUUtilizationPercentage: 50
          """;

  private static final String COMPOSE =
      """
      services:
        web:
          image: example/shop:1
          command: gunicorn app --workers 4 --threads 16
          ports: ["80:8000"]
          environment:
            DATABASE_URL: postgresql://db/shop
            SQLALCHEMY_POOL_SIZE: 6
            STOCK_URL: http://stock:8000
            STOCK_TIMEOUT_SECONDS: 5
            STOCK_RETRIES: 2
        stock: {image: "example/stock:1", command: gunicorn app --timeout 120}
        db: {image: "postgres:16", command: postgres -c max_connections=80}
      """;

  /** A change of a text that the gate objects to, with this id. */
  private record Tighter(String id, String text, String from, String to) {
    String changed() {
      assertThat(text).contains(from);
      return text.replace(from, to);
    }

    @Override
    public String toString() {
      return id + ": " + from + " to " + to;
    }
  }

  private static final Map<String, Emulation> IMPORTED = new TreeMap<>();

  @TempDir Path folder = Path.of("");

  static Stream<Tighter> changes() {
    return Stream.of(
        new Tighter("shorter-timeout/web/stock", COMPOSE, "SECONDS: 5", "SECONDS: 2"),
        new Tighter(
            "shorter-timeout/stock",
            COMPOSE.replace("SECONDS: 5", "SECONDS: 200"),
            " --timeout 120",
            ""),
        new Tighter("longer-timeout/web/stock", COMPOSE, "      STOCK_TIMEOUT_SECONDS: 5\n", ""),
        new Tighter("fewer-retries/web/stock", COMPOSE, "RETRIES: 2", "RETRIES: 0"),
        new Tighter("fewer-slots/web", COMPOSE, "--workers 4", "--workers 2"),
        new Tighter("smaller-pool/web/db", COMPOSE, "POOL_SIZE: 6", "POOL_SIZE: 1"),
        new Tighter("fewer-connections/db", COMPOSE, "connections=80", "connections=40"),
        new Tighter("less-start-time/web", MANIFESTS, "DelaySeconds: 60", "DelaySeconds: 10"),
        new Tighter("stricter-liveness/web", MANIFESTS, "timeoutSeconds: 5", "timeoutSeconds: 1"),
        new Tighter("stricter-readiness/web", MANIFESTS, "Threshold: 6", "Threshold: 2"),
        new Tighter("deeper-liveness/web", MANIFESTS, "health/liveness", "health"),
        new Tighter("early-traffic/web", MANIFESTS, "readinessProbe:", "# readinessProbe:"),
        new Tighter("shorter-prestop/web", MANIFESTS, "lifecycle:", "# lifecycle:"),
        new Tighter("shorter-grace/web", MANIFESTS, "PeriodSeconds: 60", "PeriodSeconds: 30"),
        new Tighter("less-cpu/web", MANIFESTS, "cpu: 800m", "cpu: 400m"),
        new Tighter("fewer-replicas/web", MANIFESTS, "replicas: 4", "replicas: 3"),
        new Tighter("fewer-replicas/web", SCALED, "maxReplicas: 12", "maxReplicas: 6"),
        new Tighter("fewer-replicas-before-scaling/web", SCALED, "age: 50", "age: 90"));
  }

  private Cli.Said gate(String before, String after, String... more) {
    Cli cli = new Cli(folder);
    List<String> command =
        List.of("audit", cli.file("new.yaml", after), "--baseline", cli.file("old.yaml", before));
    return cli.keeping(Stream.concat(command.stream(), Stream.of(more)).toArray(String[]::new));
  }

  private static JsonNode json(Cli.Said said, int code) {
    assertThat(said.code()).as(said.out() + said.err()).isEqualTo(code);
    return OutputOptions.parse(said.out());
  }

  private static String comment(JsonNode report) throws IOException {
    return Files.readString(Path.of(report.at("/markdown").asText()));
  }

  private Emulation imported(String text) {
    return IMPORTED.computeIfAbsent(
        text,
        any -> {
          ScenarioReader reader = new ScenarioReader(Models.catalog());
          Path out = folder.resolve("import-" + IMPORTED.size());
          List<Path> sources = List.of(Path.of(new Cli(folder).file("shop.yaml", text)));
          Imported result =
              new Importer(out, reader, stage -> {}).run(sources, InputStream.nullInputStream());
          return Emulation.of(reader.read(result.scenario()), List.of(), 1);
        });
  }

  private AuditReport compare(String before, String after) {
    try (Runner runner = Runner.inCallingThread()) {
      return Audit.of(imported(after)).against(imported(before)).remedies(0).run(runner);
    }
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("changes")
  void objectsToATighterLimit(Tighter change) {
    AuditReport report = compare(change.text(), change.changed());

    assertThat(report.regressions()).extracting(Finding::id).containsExactly(change.id());
    assertThat(Objects.requireNonNull(report.comparison()).notJudged()).isEmpty();
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("changes")
  void passesTheSameChangeTheOtherWay(Tighter change) {
    AuditReport report = compare(change.changed(), change.text());

    assertThat(report.regressions()).isEmpty();
    assertThat(report.inconclusive()).isNull();
    assertThat(Objects.requireNonNull(report.comparison()).changes()).isNotEmpty();
  }

  @Test
  void commentHasTheHeadroomOfBothSidesAndARunThatRepeatsIt() throws IOException {
    JsonNode report =
        json(gate(COMPOSE, COMPOSE.replace("--workers 4", "--workers 2"), "-o", "json"), 1);

    // 64 and 32 threads, each busy for 1 s, at 93 % of their capacity.
    assertThat(comment(report))
        .contains(
            "workers of web: 4 → 2",
            "sustained at least 59.5/s before",
            "sustains 29.8/s",
            "fewer-slots/web");
    assertThat(
            new Cli(folder)
                .keeping(
                    "run", report.at("/findings/0/scenario").asText(), "--no-report", "--no-causes")
                .code())
        .isZero();
  }

  @Test
  void commentsLabelsAndImagesAreNoChange() throws IOException {
    String changed =
        "# ours\n" + MANIFESTS.replace("shop:1", "shop:2").replace("team: shop", "team: web");

    JsonNode report = json(gate(MANIFESTS, changed, "-o", "json"), 0);

    assertThat(report.at("/runs").asInt()).isZero();
    assertThat(comment(report)).isEmpty();
  }

  @Test
  void labelsThatConfigureAProxyAreNotJudged() {
    String compose =
        "services: {web: {image: example/shop, ports: ['80:80'], labels: {caddy.reverse_proxy.lb_retries: 2}}}";

    Cli.Said said = gate(compose, compose.replace("lb_retries: 2", "lb_retries: 0"));

    assertThat(said.code()).isZero();
    assertThat(said.out()).contains("could not be judged", "lb_retries");
  }

  @Test
  void objectsOnceToTwoSettingsOfAProbeAndUndoesBoth() throws IOException {
    String changed =
        MANIFESTS.replace("failureThreshold: 6", "failureThreshold: 1, timeoutSeconds: 1");

    JsonNode report =
        json(
            gate(
                MANIFESTS.replace("failureThreshold: 6", "failureThreshold: 6, timeoutSeconds: 4"),
                changed,
                "-o",
                "json"),
            1);

    assertThat(report.at("/findings")).hasSize(1);
    assertThat(report.at("/findings/0/remedies/0/settings").toString())
        .contains("readiness.timeout", "readiness.failureThreshold");
  }

  @Test
  void changesThatNoRunShowsAreNotJudged() {
    String changed =
        MANIFESTS
                .replace("value: red", "value: secret-blue")
                .replace("cpu: 200m", "cpu: 300m")
                .replace("      containers:", "      priorityClassName: low\n      containers:")
            + "---\n"
            + MANIFESTS.replace("web", "admin");

    Cli.Said said = gate(MANIFESTS, changed);

    assertThat(said.code()).isZero();
    assertThat(said.out().replaceAll("\\s+", " "))
        .contains(
            "could not be judged",
            "env.COLOR",
            "priorityClassName",
            "200m → 300m",
            "without a baseline: admin")
        .doesNotContain("secret-blue", "othing is new or worse");
    assertThat(said.out().lines().filter(line -> !line.contains(folder.toString())))
        .allMatch(line -> line.length() <= 80);
  }

  @Test
  void timeoutBehindAShorterOneChangesNothing() {
    AuditReport report = compare(COMPOSE, COMPOSE.replace("--timeout 120", "--timeout 60"));

    assertThat(Objects.requireNonNull(report.comparison()).changes())
        .extracting(Comparison.Changed::verdict)
        .containsExactly(Comparison.Verdict.PASSED);
  }

  @Tag("long")
  @Test
  void moreWorkersAreWorseIfTheirPoolsExceedTheDatabase() {
    JsonNode report =
        json(
            gate(
                COMPOSE,
                COMPOSE.replace("--workers 4", "--workers 16"),
                "-o",
                "json",
                "--remedies",
                "0"),
            1);

    assertThat(report.at("/findings").findValuesAsText("id")).containsExactly("full-pools/db");
  }

  @Test
  void budgetThatEndsEarlyIsInconclusive() {
    String changed = COMPOSE.replace("RETRIES: 2", "RETRIES: 3");

    assertThat(gate(COMPOSE, changed, "--budget", "10").code()).isEqualTo(3);
  }
}
