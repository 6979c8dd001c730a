package dev.cascade.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.cli.process.Models;
import dev.cascade.importer.draft.Call;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Operation;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.fit.Fit;
import dev.cascade.importer.trace.Spans;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that spans give a valid scenario, without running it. */
@Tag("incident")
class TracedSystemTest {

  private static final ScenarioReader READER = new ScenarioReader(Models.catalog());

  @TempDir Path folder;
  private final Spans spans = new Spans();
  private int traces;
  private int ids;

  /** Begins a trace, 100 ms after the last. */
  private void request(int millis, int status, String tags) {
    spans.trace(++traces);
    ids = 0;
    span(0, "web", "SERVER", "GET /cart", 0, millis, "http.status_code=" + status + tags);
  }

  private void span(
      int parent, String service, String kind, String name, int at, int millis, String tags) {
    spans.add(
        ++ids, parent, service, kind, name, 100L * traces + at, millis, tags.split("[ =]", -1));
  }

  /** Adds a call of 10 ms. */
  private void call(String url, int at, int status, String tags) {
    span(
        1,
        "web",
        "CLIENT",
        "GET",
        at,
        10,
        "http.url=http://" + url + " http.status_code=" + status + tags);
  }

  private Importer.Plan plan(String manifests) throws IOException {
    List<Path> files = new ArrayList<>();
    files.add(Files.writeString(folder.resolve("traces.json"), spans.lines().toString()));
    if (!manifests.isEmpty()) {
      files.add(Files.writeString(folder.resolve("system.yaml"), manifests));
    }
    Importer.Plan plan =
        new Importer(folder.resolve("out"), READER, stage -> {})
            .plan(files, InputStream.nullInputStream());
    assertThat(
            READER
                .read(
                    new ScenarioSource("scenario.yaml", plan.text().with(List.of())),
                    Overrides.NONE)
                .warnings())
        .isEmpty();
    return plan;
  }

  private static Operation operation(Importer.Plan plan, String service) {
    return plan.merge().draft().service(service).operations.get(0);
  }

  private static Map<String, Object> measured(Keys keys) {
    Map<String, Object> values = new TreeMap<>();
    keys.all()
        .forEach(
            (key, setting) -> {
              if (setting.origin().kind() == Origin.Kind.MEASURED) {
                values.put(key, setting.value());
              }
            });
    return values;
  }

  private static Keys firstCall(Importer.Plan plan) {
    return operation(plan, "web").calls().get(0).keys();
  }

  private void retryEveryFifth(String tags) {
    for (int i = 0; i < 60; i++) {
      request(i % 5 == 0 ? 30 : 12, 200, "");
      call("orders/x", 2, i % 5 == 0 ? 503 : 200, "");
      if (i % 5 == 0) {
        call("orders/x", 20, 200, tags);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " http.request.resend_count=1"})
  void aRetriedCallIsNeitherOptionalNorRepeated(String tags) throws IOException {
    retryEveryFifth(tags);

    Importer.Plan plan = plan("");
    assertThat(measured(firstCall(plan)))
        .isEqualTo(
            Map.of("retries.backoff", Keys.map("base", "8ms", "max", "8ms", "jitter", "none")));
    // With one retry 60 / 6² calls would have failed, and none did.
    assertThat(plan.text().with(List.of())).contains("guessed-retries: 2");
    assertThat(measured(operation(plan, "orders").keys())).containsEntry("errorRate", "17%");
    assertThat(measured(operation(plan, "web").keys())).isEqualTo(Map.of("hold", "2ms"));
  }

  @ParameterizedTest
  @CsvSource({"200, true", "500, false"})
  void aCallThatGivesUpShowsItsLimitAndWhetherItIsNeeded(int status, boolean fallback)
      throws IOException {
    retryEveryFifth("");
    request(30, status, "");
    call("orders/x", 2, 503, "");
    call("orders/x", 20, 503, "");

    assertThat(measured(firstCall(plan(""))))
        .containsEntry("retries.max", 1)
        .containsEntry("fallback", fallback);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLoopHasRetriesOnlyIfFailuresLengthenIt(boolean retries) throws IOException {
    for (int i = 0; i < 30; i++) {
      request(50, 200, "");
      for (int k = 0; k < (retries && i % 5 == 0 ? 4 : 3); k++) {
        call("orders/x", 10 * k, i % 5 == 0 && k == 1 ? 503 : 200, "");
      }
    }

    Keys keys = firstCall(plan(""));
    assertThat(measured(keys)).containsEntry("repeat", 3);
    assertThat(keys.get("retries.max") != null).isEqualTo(retries);
    assertThat(measured(keys).containsKey("fallback")).isNotEqualTo(retries);
  }

  @Test
  void errorsSharesAndRepeatsWeighSampling() throws IOException {
    for (int i = 0; i < 10; i++) {
      request(50, 500, " SampleRate=1");
      request(50, 200, " SampleRate=1");
      call("orders/x", 0, 200, "");
      call("orders/x", 10, 200, "");
      request(50, 200, " SampleRate=9");
      call("orders/x", 0, 200, "");
      request(50, 200, " SampleRate=30");
    }

    Importer.Plan plan = plan("");
    assertThat(measured(operation(plan, "web").keys())).containsEntry("errorRate", "2.4%");
    assertThat(measured(firstCall(plan)))
        .containsEntry("share", "25%")
        .containsEntry("repeat", 1.1);
    assertThat(plan.demand().failedShare()).isCloseTo(1.0 / 41, within(1e-9));
    assertThat(plan.demand().visits()).isCloseTo(52.0 / 41, within(1e-9));
    assertThat(new Overlaps(spans.read().requests(), name -> name).of("orders").seconds())
        .isCloseTo(0.11 / 41, within(1e-9));
  }

  @Test
  void durationsAndHeldOutLatencyWeighSampling() throws IOException {
    for (int i = 0; i < 60; i++) {
      request(90, 200, " SampleRate=1");
      request(10, 200, " SampleRate=19");
    }

    Importer.Plan plan = plan("");
    assertThat(Lines.flow(measured(operation(plan, "web").keys())))
        .contains("{weight: 95, of: 10ms}, {weight: 5, of: 90ms}");
    Fit.HeldOut heldOut = plan.fit().levels().get(0).entries().get(0);
    assertThat(Accuracy.percentile(90, heldOut, 0).measured()).isEqualTo(0.01);
    assertThat(Accuracy.percentile(99, heldOut, 0).measured()).isEqualTo(0.09);
  }

  /**
   * Adds requests that publish for 3 ms; each delivery is TOPIC>CONSUMER, whose job makes a query.
   */
  private void publish(String system, String deliveries, int jobMillis) {
    for (int i = 0; i < 20; i++) {
      request(20, 200, "");
      Map<String, Integer> sent = new TreeMap<>();
      for (String delivery : deliveries.split(" ", -1)) {
        String[] parts = delivery.split(">", -1);
        String tags = "messaging.system=" + system + " messaging.destination.name=" + parts[0];
        if (!sent.containsKey(parts[0])) {
          span(1, "web", "PRODUCER", "send", 17 - 3 * sent.size(), 3, tags);
          sent.put(parts[0], ids);
        }
        span(
            sent.getOrDefault(parts[0], 0),
            parts[1],
            "CONSUMER",
            parts[0],
            30,
            jobMillis + 2,
            tags);
        span(ids, parts[1], "CLIENT", "INSERT", 30 + jobMillis, 2, "db.system=postgresql");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "rabbitmq, a>mail, QUEUE, WORKER, rabbitmq",
    "rabbitmq, a>mail b>mail, QUEUE, WORKER, rabbitmq",
    "rabbitmq, a>mail a>bill, SERVICE, WORKER, mail-queue",
    "kafka, a>mail a>bill b>ship, BROKER, CONSUMER, kafka",
    "kafka, a>mail b>mail, SERVICE, WORKER, mail-queue",
    "kafka, a>mail b>web, SERVICE, WORKER, mail-queue"
  })
  void aServiceThatOnlyConsumesIsAWorkerWithItsTimesAndCalls(
      String system, String deliveries, Model broker, Model worker, String source)
      throws IOException {
    publish(system, deliveries, 8);

    Importer.Plan plan = plan("");
    Draft draft = plan.merge().draft();
    assertThat(Model.of(draft.service(system))).isEqualTo(broker);
    assertThat(Model.of(draft.service("mail"))).isEqualTo(worker);
    assertThat(draft.service("mail").source).isSameAs(draft.service(source));
    assertThat(measured(operation(plan, "mail").keys())).containsEntry("hold", "8ms");
    assertThat(operation(plan, "mail").calls())
        .extracting(Call::target)
        .containsExactly("postgres");
    assertThat(measured(firstCall(plan))).containsEntry("work", Map.of("hold", "3ms"));
    assertThat(plan.loads()).extracting(Load::target).containsExactly("web");
    assertThat(draft.notes.toString().contains("a queue for each worker"))
        .isEqualTo(broker == Model.SERVICE);
    assertThat(draft.notes.toString().contains("Messages reach web"))
        .isEqualTo(deliveries.endsWith("web"));
  }

  @Test
  void consumersReadTheirOwnTopicsAndKeepUpWithTheTracedRecords() throws IOException {
    publish("kafka", "a>mail b>bill", 288);

    Importer.Plan plan = plan("");
    assertThat(plan.text().with(List.of())).contains("topic: a", "topic: b");
    // 10 records a second keep 2.9 consumers busy.
    assertThat(Placement.replicas(plan.merge().draft().service("mail"))).isEqualTo(6);
  }

  @ParameterizedTest
  @ValueSource(strings = {"kafka", "rabbitmq"})
  void messagesOfAnUntracedSenderAreALoadOnTheDeployedBroker(String system) throws IOException {
    for (int i = 0; i < 20; i++) {
      spans.trace(++traces);
      span(0, "mail", "CONSUMER", "job", 0, 5, "messaging.system=" + system);
    }

    Importer.Plan plan =
        plan(
            deployment("mail", "shop", "mail", "mail")
                + deployment(system, "shop", system, system));
    assertThat(plan.merge().draft().service("mail").role()).isEqualTo(Role.WORKER);
    assertThat(plan.loads())
        .extracting(load -> load.target() + " " + load.perSecond())
        .containsExactly(system + " 10.0");
  }

  private static String deployment(String name, String namespace, String image, String service) {
    return """
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: %1$s, namespace: %2$s}
        spec:
          template:
            metadata: {labels: {app: %1$s}}
            spec: {containers: [{name: main, image: %3$s}]}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: %4$s, namespace: %2$s}
        spec: {selector: {app: %1$s}, ports: [{port: 80}]}
        """
        .formatted(name, namespace, image, service);
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop billing", "billing"})
  void tracedNamesMergeWithTheWorkloadsOfTheirNamespace(String traced) throws IOException {
    for (String namespace : traced.split(" ", -1)) {
      request(20, 200, "");
      span(1, "api", "SERVER", "GET /x", 1, 9, "k8s.namespace.name=" + namespace);
      span(
          2,
          "api",
          "CLIENT",
          "SELECT",
          2,
          5,
          "db.system=postgresql server.address=db." + namespace + ".svc");
    }

    Importer.Plan plan =
        plan(
            Stream.of("shop", "billing")
                .map(
                    one ->
                        deployment("api", one, "api", "api")
                            + deployment("pg", one, "postgres", "db"))
                .collect(Collectors.joining()));
    assertThat(plan.merge().draft().services)
        .containsOnlyKeys("web", "api-shop", "api-billing", "pg-shop", "pg-billing");
    assertThat(operation(plan, "api-billing").calls())
        .extracting(Call::target)
        .containsExactly("pg-billing");
  }
}
