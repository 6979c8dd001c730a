package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cascade.cli.option.OutputOptions;
import dev.cascade.cli.process.Models;
import dev.cascade.run.Emulation;
import dev.cascade.run.Verdict;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.RealWorkload;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command import, from files to a scenario that runs. */
@Tag("incident")
class ImportTest {
  private static final String SECRET = "hunter2-zebra";
  private static final String MANIFESTS =
      GateRun.PODS
              .replace("name: main", "name: web")
              .formatted(
                  "readinessProbe: {httpGet: {path: /, port: 8080}}, env: [{name: CART_URL, value: 'http://cart-service:8080'}]")
          + """
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: cart-service}
      spec:
        selector: {matchLabels: {app: cart}}
        template:
          metadata: {labels: {app: cart}}
          spec:
            containers:
              - name: cart
                image: example/cart
                ports: [{containerPort: 8080}]
                env:
                  - {name: DATABASE_URL, value: "postgres://cart:hunter2-zebra@db:5432/cart"}
                  - {name: WEB_ADDR, value: "web:8080"}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: cart-service}
      spec: {selector: {app: cart}, ports: [{port: 8080}]}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            containers: [{name: db, image: "postgres:16", ports: [{containerPort: 5432}]}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: db}
      spec: {selector: {app: db}, ports: [{port: 5432}]}
      """;

  @TempDir Path folder = Path.of("");

  private Cli.Said importing(String... more) {
    List<String> arguments =
        new ArrayList<>(List.of("import", "--out", folder.resolve("shop").toString()));
    arguments.addAll(List.of(more));
    return new Cli(folder).call(arguments.toArray(String[]::new));
  }

  private String file(String name, String text) {
    return new Cli(folder).file(name, text);
  }

  private Path scenario() {
    return folder.resolve("shop/scenario.yaml");
  }

  private ScenarioFile read() {
    return new ScenarioReader(Models.catalog()).read(scenario());
  }

  /** Zipkin traces, ten a second: web takes 20 ms, of which cart takes 10 ms. */
  private String traces(int count) {
    return traces(count, 100_000);
  }

  private String traces(int count, long microsApart) {
    String trace =
        """
        {"traceId":"%1$016x","id":"1","kind":"SERVER","name":"get /buy","timestamp":%2$d,"duration":20000,"localEndpoint":{"serviceName":"web"}},
        {"traceId":"%1$016x","id":"2","parentId":"1","kind":"CLIENT","name":"get /add","timestamp":%3$d,"duration":12000,"localEndpoint":{"serviceName":"web"}},
        {"traceId":"%1$016x","id":"3","parentId":"2","kind":"SERVER","name":"get /add","timestamp":%4$d,"duration":10000,"localEndpoint":{"serviceName":"Cart"}}""";
    return file(
        "traces.txt",
        LongStream.rangeClosed(1, count)
            .mapToObj(
                number -> {
                  long start = 1_700_000_000_000_000L + number * microsApart;
                  return trace.formatted(number, start, start + 4000, start + 5000);
                })
            .collect(Collectors.joining(",\n", "[", "]")));
  }

  private static List<String> calls(JsonNode json) {
    return json.get("calls")
        .valueStream()
        .map(call -> call.get("from").asText() + ">" + call.get("to").asText())
        .toList();
  }

  @Test
  void manifestsGiveAHealthyScenarioWithoutSecretsAlsoIfServicesCallEachOther() throws IOException {
    Cli.Said said = importing(file("shop.yaml", MANIFESTS), "-o", "json");

    JsonNode json = OutputOptions.parse(said.out());
    assertThat(json.get("scenario").asText()).isEqualTo(scenario().toString());
    assertThat(json.get("services").valueStream().map(JsonNode::asText))
        .containsExactly("web", "cart-service", "db");
    assertThat(calls(json))
        .containsExactlyInAnyOrder("web>cart-service", "cart-service>db", "cart-service>web");
    assertThat(read().scenario().metadata().workloads())
        .containsOnlyKeys("cluster/web", "cluster/cart-service", "cluster/db")
        .containsEntry(
            "cluster/web", new RealWorkload("deployment/web", null, "app=web", "web", null, 8080));
    assertThat(json.get("failed").asInt()).isZero();
    assertThat(said.out() + said.err() + Files.readString(scenario())).doesNotContain(SECRET);
    assertThat(Files.readString(scenario())).containsPattern("replicas: 2 +# read: shop.yaml:5");
    assertThat(read().warnings()).isEmpty();
    assertThat(Emulation.of(read(), List.of(), 7).run().verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void tracesMergeWithManifestsUnderOtherNamesAndAreCompared() {
    Cli.Said said = importing(file("shop.yaml", MANIFESTS), traces(300), "-o", "json");

    JsonNode json = OutputOptions.parse(said.out());
    assertThat(json.get("services").valueStream().map(JsonNode::asText))
        .containsExactly("web", "cart-service", "db");
    JsonNode median = json.at("/latency/0/percentiles/0");
    assertThat(median.get("measured").asDouble()).isEqualTo(0.02);
    assertThat(median.get("emulated").asDouble()).isCloseTo(0.02, withinPercentage(5));
  }

  @Test
  void resultListsStacksAndSettings() {
    String compose =
        file(
            "compose.yaml",
            "services:\n  web: {image: acme/web, ports: [80], command: house -w 3}");
    String stacks =
        file("ours.yaml", "- {name: house, like: gunicorn, recognise: {commands: [house]}}");

    assertThat(importing(compose, "--stacks", stacks, "-v").out())
        .contains("web: house, 3 at once (read)");
    assertThat(
            OutputOptions.parse(
                    importing(compose, "--stacks", stacks, "--force", "-o", "json").out())
                .get("settings")
                .valueStream())
        .anyMatch(
            setting ->
                setting.get("service").asText().equals("web")
                    && setting.get("name").asText().equals("slots")
                    && setting.get("value").intValue() == 3
                    && setting.get("origin").asText().equals("read")
                    && setting.get("place").asText().endsWith("compose.yaml:2"));
  }

  @Test
  void summaryOfALargeSystemIsOneScreenAndEndsWithWhatIsKnown() {
    StringBuilder compose =
        new StringBuilder("services:\n  s0: {image: a0, ports: [80], links: [s1]}\n");
    for (int i = 1; i < 30; i++) {
      compose.append(
          "  s%d: {image: a%<d, command: gunicorn -w many, environment: {NEXT: 'http://s%d'}}\n"
              .formatted(i, i + 1));
    }

    List<String> lines = importing(file("compose.yaml", compose.toString())).out().lines().toList();

    assertThat(lines)
        .hasSizeLessThan(24)
        .anyMatch(line -> line.endsWith("users → s0"))
        .allMatch(line -> line.length() <= 80 || line.startsWith("  next"));
    assertThat(lines)
        .filteredOn(line -> line.matches("  (note|defect) .*"))
        .hasSizeBetween(1, 5)
        .first()
        .asString()
        .contains("defect");
    assertThat(lines.get(lines.size() - 1))
        .matches(" +known +\\d+ settings? read, 0 measured, \\d+ defaults, \\d+ assumptions");
    assertThat(folder.resolve("shop/import-notes.txt"))
        .content(StandardCharsets.UTF_8)
        .contains("s28 → s29", "workers of s29");
  }

  @Test
  void rejectsAnInvalidFileOfStacks() {
    Cli.Said said =
        importing(
            file("shop.yaml", MANIFESTS),
            "--stacks",
            file("ours.yaml", "- {name: a, like: tomca}"));

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err()).contains("ours.yaml:1", "tomcat");
  }

  @Test
  void workerDoesNotFeedItsOwnQueue() {
    String compose =
        """
        services:
          web: {image: example/web, ports: [80], environment: {QUEUE_URL: "amqp://mq"}}
          jobs: {image: example/jobs, environment: {QUEUE_URL: "amqp://mq", API_URL: "http://web"}}
          mq: {image: rabbitmq}
        """;

    importing(file("compose.yaml", compose));

    try (Emulation emulation = Emulation.of(read(), List.of(), 1).start()) {
      emulation.advanceTo(Duration.ofSeconds(60));
      assertThat(emulation.counter("worker_jobs_done_total"))
          .isCloseTo(emulation.counter("http_client_requests_total"), within(5.0));
    }
  }

  @Test
  void errorsInTracesDoNotExcuseASystemThatAlwaysFails() throws IOException {
    String mesh =
        """
        ---
        apiVersion: networking.istio.io/v1
        kind: VirtualService
        metadata: {name: cart}
        spec: {hosts: [cart-service], http: [{route: [{destination: {host: cart-service}}], timeout: 5ms}]}
        """;
    Path traces = Path.of(traces(60));
    Files.writeString(
        traces,
        Files.readString(traces)
            .replaceFirst("\"duration\":20000,", "$0\"tags\":{\"error\":\"true\"},"));

    Cli.Said said = importing(file("shop.yaml", MANIFESTS + mesh), traces.toString());

    assertThat(said.out()).contains("NOT healthy");
    assertThat(Emulation.of(read(), List.of(), 1).run().verdict()).isNotEqualTo(Verdict.PASS);
  }

  private static String withLedger(String liveness) {
    return MANIFESTS
        + """
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: ledger}
        spec:
          template:
            spec:
              containers:
                - name: ledger
                  image: example/ledger
                  ports: [{containerPort: 8080}]
                  resources: {limits: {cpu: 4m}}
                  livenessProbe: %s
        """
            .formatted(liveness);
  }

  @Test
  void commandOfAProbePassesBesideASmallCpuLimit() {
    Cli.Said said = importing(file("shop.yaml", withLedger("{exec: {command: [ls]}}")));

    assertThat(said.out()).contains("run      healthy");
    assertThat(Emulation.of(read(), List.of(), 1).run().recording().journal())
        .noneMatch(entry -> entry.name().equals("pod-restarted"));
  }

  @Test
  void restartedContainersAreNotHealthyThoughNoRequestFails() {
    String manifests =
        withLedger("{httpGet: {path: /request, port: 8080}, periodSeconds: 1}")
            + """
                  env: [{name: RATES_URL, value: "http://rates:8080"}]
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: rates}
        spec:
          template:
            metadata: {labels: {app: rates}}
            spec: {containers: [{name: rates, image: example/rates, ports: [{containerPort: 8080}]}]}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: rates}
        spec: {selector: {app: rates}, ports: [{port: 8080}]}
        ---
        apiVersion: networking.istio.io/v1
        kind: VirtualService
        metadata: {name: rates}
        spec: {hosts: [rates], http: [{route: [{destination: {host: rates}}], timeout: 1ms}]}
        """;

    assertThat(importing(file("shop.yaml", manifests)).out().replaceAll("\\s+", " "))
        .contains("NOT healthy: 0 of", "containers restarted without a fault: ledger (liveness)");
  }

  @Test
  void tracedServerIsNotTakenForAStoreOfASimilarName() throws IOException {
    Path traces = Path.of(traces(8));
    Files.writeString(traces, Files.readString(traces).replace("Cart", "db-service"));

    JsonNode json =
        OutputOptions.parse(
            importing(file("shop.yaml", MANIFESTS), traces.toString(), "-o", "json").out());

    assertThat(calls(json)).contains("web>db-service").doesNotContain("web>db");
  }

  @Test
  void autoscalerOfADatabaseIsLeftOutWithANote() {
    String autoscaler =
        """
        ---
        apiVersion: autoscaling/v1
        kind: HorizontalPodAutoscaler
        metadata: {name: db}
        spec: {scaleTargetRef: {kind: StatefulSet, name: db}, maxReplicas: 5, targetCPUUtilizationPercentage: 70}
        """;
    String requested =
        MANIFESTS.replace(
            "image: \"postgres:16\",", "image: \"postgres:16\", resources: {requests: {cpu: 1}},");

    Cli.Said said = importing(file("shop.yaml", requested + autoscaler));

    assertThat(said.code()).isZero();
    assertThat(said.out().replaceAll("\\s+", " ")).contains("Left out: the autoscaler of db");
  }

  @Test
  void scenarioOfARareLoadPasses() {
    importing(traces(30, 10_000_000));

    assertThat(read().text()).contains("rate: 0.1");
    assertThat(Emulation.of(read(), List.of(), 1).run().verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void fewTracesAreNotJudged() {
    Cli.Said said = importing(traces(8));

    assertThat(said.out()).contains("Too few traces").doesNotContain("p50");
    assertThat(said.out().lines().filter(line -> !line.contains(folder.toString())))
        .allMatch(line -> line.length() <= 80);
  }

  @Test
  void importingAgainNeedsForceAndKeepsCorrections() throws IOException {
    String manifests = file("shop.yaml", MANIFESTS);
    String threads = "topology.cluster.deployments.web.server.threads";
    importing(manifests);
    assertThat(read().scenario().guesses())
        .extracting(GuessedValue::path, GuessedValue::value)
        .contains(tuple(threads, "200"));
    Files.writeString(
        folder.resolve("shop/values.yaml"),
        threads + ": 37\n" + threads.replace("threads", "queue.capacity: 38"));
    Files.writeString(scenario(), "mine");

    assertThat(importing(manifests).err()).contains("already exists", "--force");
    assertThat(scenario()).hasContent("mine");
    assertThat(importing(manifests, "--force").code()).isZero();
    assertThat(read().text()).contains("threads: 37", "capacity: 38").doesNotContain("valuesFile");
    assertThat(read().scenario().guesses()).extracting(GuessedValue::path).doesNotContain(threads);
  }

  @Test
  void correctionOfAServiceThatIsGoneIsReportedAndKept() throws IOException {
    Path values = Files.createDirectories(folder.resolve("shop")).resolve("values.yaml");
    Files.writeString(values, "topology.cluster.deployments.gone.replicas: 3\n");

    Cli.Said said = importing(file("shop.yaml", MANIFESTS));

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err()).contains("no longer fit", "values.yaml:1");
    assertThat(values).content().contains("gone");
  }

  @Test
  void scenarioWithoutItsValuesFileSaysWhatToDo() throws IOException {
    importing(file("shop.yaml", MANIFESTS));
    Files.delete(folder.resolve("shop/values.yaml"));

    assertThatThrownBy(this::read)
        .hasMessageContaining("Maybe copy it there, or remove the key valuesFile?");
  }

  @Test
  void valuesFileMustLieBesideTheScenario() throws IOException {
    importing(file("shop.yaml", MANIFESTS));
    Files.writeString(
        scenario(),
        Files.readString(scenario())
            .replace("valuesFile: values.yaml", "valuesFile: ../shop.yaml"));

    assertThatThrownBy(this::read).hasMessageContaining("must lie beside the scenario");
  }

  @Test
  void sharedAliasGivesAHealthyScenario() {
    String project =
        "services: {web: {image: a/web, ports: [80], environment: {URL: 'http://api'}},"
            + " blue: &api {image: a/api, networks: {default: {aliases: [api]}}}, green: *api}";

    assertThat(importing(file("compose.yaml", project)).out())
        .contains("3 services, 2 calls", "healthy: 0 of");
  }

  @Test
  void unclearOrUnknownDeploymentIsAUsageError() {
    file("prod-eu.yaml", MANIFESTS);
    file("prod-us.yaml", MANIFESTS);

    Cli.Said unclear = importing(folder.toString());
    Cli.Said unknown = importing(folder.toString(), "--deployment", "asia");

    assertThat(List.of(unclear.code(), unknown.code())).containsOnly(2);
    assertThat(unclear.err()).contains("./cascade import " + folder + " --deployment prod-us.yaml");
    assertThat(unknown.err()).contains("(asia)", "prod-eu.yaml, prod-us.yaml");
  }

  @Test
  void folderMayHoldPackedAndForeignFiles() throws IOException {
    Path sources = Files.createDirectories(folder.resolve("k8s"));
    try (OutputStream packed =
        new GZIPOutputStream(Files.newOutputStream(sources.resolve("all.yaml.gz")))) {
      packed.write(MANIFESTS.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_16));
    }
    Files.writeString(sources.resolve("package.json"), "{\"name\": \"other\"}");

    Cli.Said said = importing(sources.toString());

    assertThat(said.out()).contains("3 services, 3 calls");
    assertThat(folder.resolve("shop/import-notes.txt"))
        .content(StandardCharsets.UTF_8)
        .contains("package.json:1", "A request fails if one of its calls does");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "name,age\nAda,36\n",
        "{\"name\": \"other\"}",
        "[{\"traceId\":\"1\",\"id\":\"1\",\"name\":\"get"
      })
  void rejectsForeignAndTruncatedFilesWithoutWriting(String text) {
    Cli.Said said = importing(file("input.json", text));

    assertThat(said.code()).isEqualTo(2);
    assertThat(said.err()).startsWith("cascade: ").contains("input.json");
    assertThat(folder.resolve("shop")).doesNotExist();
  }
}
