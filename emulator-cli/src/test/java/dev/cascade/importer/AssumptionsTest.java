package dev.cascade.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.process.Models;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.graph.SystemGraph;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the files leave open is a guess with alternatives, and not the safest case. */
@Tag("incident")
class AssumptionsTest {
  private static final ScenarioReader READER = new ScenarioReader(Models.catalog());
  private static final String WEB =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec: {template: {spec: {containers: [{name: a, image: acme/web, ports: [{containerPort: 80}], %s}]}}}
      ---
      """;
  @TempDir Path folder = Path.of("");
  private Importer.Plan plan;

  private ScenarioFile importing(String manifest) throws IOException {
    plan =
        new Importer(folder.resolve("out"), READER, stage -> {})
            .plan(
                List.of(Files.writeString(folder.resolve("in.yaml"), manifest)),
                InputStream.nullInputStream());
    return READER.read(
        new ScenarioSource("scenario.yaml", plan.text().with(List.of())), Overrides.NONE);
  }

  private ScenarioFile compose(String... services) throws IOException {
    return importing("services:\n  " + String.join("\n  ", services));
  }

  private static String guess(ScenarioFile file, String ending) {
    return file.scenario().guesses().stream()
        .filter(one -> one.path().endsWith(ending))
        .map(one -> one.value() + one.others())
        .collect(Collectors.joining(" "));
  }

  private static Emulation after(int seconds, ScenarioFile file) {
    Emulation run = Emulation.of(file, List.of(), 1).start();
    run.advanceTo(Duration.ofSeconds(seconds));
    return run;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SESSION_REDIS_HOST: kv | false[true]",
        "REDIS_HOST: kv, SESSION_DRIVER: redis | false[true]",
        "REDIS_HOST: kv, SESSION_DRIVER: cookie | true[false]"
      })
  void storeOfSessionsIsNeeded(String variables, String fallback) throws IOException {
    ScenarioFile file =
        compose(
            "web: {image: a, ports: [80], environment: {%s}}".formatted(variables),
            "kv: {image: redis}");
    assertThat(guess(file, "kv.fallback")).isEqualTo(fallback);
  }

  @Test
  void outsideApiIsFarAndTheGuessedLoadStaysLight() throws IOException {
    ScenarioFile file =
        compose(
            "web: {image: a, command: gunicorn a, ports: [80], environment: {PAY_URL: 'https://api.pay.example/v1'}}");
    assertThat(guess(file, "request.hold")).containsSubsequence("100ms", "[", "5ms", "300ms");
    assertThat(plan.loads().get(0).perSecond()).isLessThan(0.3 / 0.1);
  }

  @Test
  void hourlyJobRunsOnce() throws IOException {
    ScenarioFile file =
        importing(
            WEB.formatted("")
                + """
      apiVersion: batch/v1
      kind: CronJob
      metadata: {name: report}
      spec: {schedule: '@hourly', jobTemplate: {spec: {template: {spec: {containers: [{name: a, image: b}]}}}}}
      """);
    assertThat(guess(file, "initialDelay")).isEqualTo("30s[1h]");
    try (Emulation run = after(65, file)) {
      assertThat(run.counter("service_jobs_started_total")).isEqualTo(1);
    }
  }

  @Test
  void probeUnderASmallLimitHasAGuessedCost() throws IOException {
    ScenarioFile file =
        importing(
            WEB.formatted(
                "resources: {limits: {cpu: 50m}}, livenessProbe: {exec: {command: [ok]}}"));
    assertThat(guess(file, "liveness.cpu")).isEqualTo("10ms[20ms]");
  }

  @ParameterizedTest
  @CsvSource({
    "A: b, $(guessed-pool-mode), session[transaction]",
    "POOL_MODE: transaction, transaction, ''",
    "PGBOUNCER_POOL_MODE: session, session, ''"
  })
  void poolerHasItsMode(String variable, String mode, String guess) throws IOException {
    ScenarioFile file =
        compose(
            "web: {image: a, ports: [80], environment: {DB_HOST: pool}}",
            "pool: {image: edoburu/pgbouncer, environment: {%s}}".formatted(variable));
    assertThat(file.text()).contains("poolMode: " + mode);
    assertThat(guess(file, "poolMode")).isEqualTo(guess);
  }

  @Test
  void operatorsPoolerHasItsMode() throws IOException {
    ScenarioFile file =
        importing(
            WEB.formatted("")
                + "{apiVersion: postgresql.cnpg.io/v1, kind: Pooler, metadata: {name: pool}, spec: {pgbouncer: {poolMode: transaction}}}");
    assertThat(file.text()).contains("poolMode: transaction");
  }

  @ParameterizedTest
  @CsvSource({"-Q mail -c 8, false", "-Q video, true"})
  void workerStandsInOnlyOnItsOwnQueue(String flags, boolean backsUp) throws IOException {
    ScenarioFile file =
        compose(
            "web: {image: a, ports: [80], environment: {REDIS_HOST: kv}}",
            "one: {image: a, command: celery worker -Q mail, depends_on: [kv]}",
            "two: {image: a, command: celery worker %s, depends_on: [kv]}".formatted(flags),
            "kv: {image: redis}");
    try (Emulation run =
        after(
            15,
            file.patched(
                ScenarioPatch.EMPTY
                    .set("topology.two.hold", "1h")
                    .set("topology.web.endpoints.request.calls.kv.timeout", "1s")))) {
      assertThat(run.value("max(gauge('queue_messages_visible'))") > 50).isEqualTo(backsUp);
    }
  }

  private void state(String facts) throws IOException {
    Files.writeString(Files.createDirectories(folder.resolve("out")).resolve("system.yaml"), facts);
  }

  @Test
  void statedCallToAMissingServiceIsNearAndNeeded() throws IOException {
    state("services: {web: {calls: [stock]}}");
    ScenarioFile file =
        importing(WEB.formatted("env: [{name: STOCK_URL, value: 'http://stock:80'}]"));

    assertThat(guess(file, "request.hold")).containsSubsequence("5ms", "[", "100ms");
    assertThat(guess(file, "stock.fallback")).isEqualTo("false[true]");
  }

  @ParameterizedTest
  @CsvSource({"'{}'", "services: {blog: {onlyCalls: [kv]}}"})
  void redisWithJobsAnswersReadsAndKeepsItsLimits(String facts) throws IOException {
    state(facts);
    ScenarioFile file =
        compose(
            "web: {image: a, ports: [80], environment: {REDIS_HOST: kv}}",
            "blog: {image: b, ports: [81], environment: {CACHE_URL: 'redis://kv'}}",
            "jobs: {image: a, command: sidekiq, depends_on: [kv]}",
            "kv: {image: redis, cpus: 0.5}");
    assertThat(guess(file, "kv.share") + guess(file, "kv.path")).isEqualTo("100%[10%]/get[/]");
    assertThat(SystemGraph.of(file.scenario()).demandsOn("jobs"))
        .singleElement()
        .matches(one -> one.path().equals("/"));
    assertThat(plan.text().origins().byPath())
        .containsKey(List.of("topology", "kv", "config", "server", "resources"));
    try (Emulation run =
        after(15, file.patched(ScenarioPatch.EMPTY.set("load.web-users.rate", "0/s")))) {
      assertThat(run.counter("http_client_calls_total{service=\"blog\",outcome=\"success\"}"))
          .isPositive();
      assertThat(run.counter("queue_messages_sent_total")).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "apache/kafka, 9092, KAFKA_GROUP_ID",
    "rabbitmq, 5672, SPRING_RABBITMQ_LISTENER_TYPE"
  })
  void calledConsumerTakesMessagesAndSendsNone(String image, int port, String variable)
      throws IOException {
    ScenarioFile file =
        compose(
            "web: {image: a, ports: [80], environment: {BROKER: 'bus:%d', STOCK_URL: 'http://stock'}}"
                .formatted(port),
            "stock: {image: b, environment: {BROKER: 'bus:%d', DB_HOST: db, %s: x}}"
                .formatted(port, variable),
            "db: {image: postgres}",
            "bus: {image: %s}".formatted(image));
    assertThat(guess(file, "stock.endpoints.request.calls.bus.share")).isEqualTo("0%[100%]");
    assertThat(Diagram.of(plan.merge().draft(), plan.loads()).whole())
        .contains("    stock → [db]", "    stock-consumer (worker) → stock, [bus]");
    try (Emulation run = after(15, file)) {
      assertThat(run.counter("http_client_calls_total{call=\"message-db\",outcome=\"success\"}"))
          .isPositive();
    }
  }
}
