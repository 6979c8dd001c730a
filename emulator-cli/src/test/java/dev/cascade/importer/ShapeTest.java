package dev.cascade.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.process.Models;
import dev.cascade.importer.draft.Call;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Role;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.property.Result;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Stores, workers, schedules and assumptions get the shape that the files mean (issue 48). */
@Tag("incident")
class ShapeTest {
  private static final ScenarioReader READER = new ScenarioReader(Models.catalog());
  private static final String EXPOSED =
      object(
          "v1", "Service", "web", "type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]");
  private static final String DATABASE = pod("db", "postgres:16", "ports: [{containerPort: 5432}]");

  @TempDir Path folder = Path.of("");

  private Importer.Plan plan;
  private String text = "";
  private StackTable table = StackTable.BUNDLED;

  private static String object(String version, String kind, String name, String spec) {
    return "---\napiVersion: %s\nkind: %s\nmetadata: {name: %s}\nspec: {%s}\n"
        .formatted(version, kind, name, spec);
  }

  private static String pod(String name, String image, String container) {
    return object(
        "apps/v1",
        "Deployment",
        name,
        "template: {metadata: {labels: {app: %s, team: shop}}, spec: {containers: [{name: main, image: '%s', %s}]}}"
            .formatted(name, image, container));
  }

  private static String web(String container) {
    return pod("web", "acme/shop", "ports: [{containerPort: 80}], " + container) + EXPOSED;
  }

  private ScenarioFile importing(String manifest) throws IOException {
    plan =
        new Importer(folder.resolve("out"), READER, table, stage -> {})
            .plan(
                List.of(Files.writeString(folder.resolve("in.yaml"), manifest)),
                InputStream.nullInputStream());
    text = plan.text().with(List.of());
    return READER.read(new ScenarioSource("scenario.yaml", text), Overrides.NONE);
  }

  private Draft draft() {
    return plan.merge().draft();
  }

  /** The callees of a service with their models. */
  private String callees(String name) {
    return Calls.callees(draft(), draft().service(name)).stream()
        .map(callee -> callee + ":" + Model.of(draft().service(callee)).word)
        .collect(Collectors.joining(" "));
  }

  private List<String> defects() {
    return draft().notes.stream()
        .filter(note -> note.kind() == Draft.Note.Kind.DEFECT)
        .map(Draft.Note::text)
        .toList();
  }

  private static Emulation after(int seconds, ScenarioFile file) {
    Emulation run = Emulation.of(file, List.of(), 1).start();
    run.advanceTo(Duration.ofSeconds(seconds));
    return run;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: s, key: k}}}]  | database:database
          env: [{name: DB_HOST, valueFrom: {secretKeyRef: {name: a-mysql, key: k}}}] | mysql:database
          env: [{name: REDIS_HOST, value: hidden.example.com}]                       | redis:cache
          env: [{name: STORE, value: 'hidden.acme.io:5432'}]                         | postgres:database
          env: [{name: KAFKA_BROKERS, value: 'hidden.io:9092,b.hidden.io:9092'}]     | kafka:broker
          env: [{name: PG_POOL, value: '5'}], envFrom: [{secretRef: {name: all}}]    | postgres:database
          env: [{name: DD_DATABASE_HOST, value: hidden.io}]                          | database:database
          env: [{name: REDIS_URI, value: 'redis://:6379/0'}]                         | redis:cache
          envFrom: [{secretRef: {name: shop-redis}}]                                 | redis:cache
          env: [{name: PAYMENTS_URL, value: 'https://api.hidden.com/v1'}]            | payments:service
          env: [{name: TAX_URL, value: 'https://hidden.com'}, {name: TAX_TOKEN}]     | tax:service
          env: [{name: SITE_URL, value: 'https://api.hidden.com'}]                   | ""
          env: [{name: GEO_DB_URL, value: 'https://hidden.com/geo.zip'}]             | ""
          env: [{name: DATABASE_URL, value: 'sqlite:///data/db'}]                    | ""
          env: [{name: SOLR_HOST, value: hidden.io}, {name: SOLR_ENABLED, value: 0}] | ""
          """)
  void addsOutsideStoresAndApisWithoutShowingTheirHosts(String container, String expected)
      throws IOException {
    importing(web(container));

    assertThat(callees("web")).isEqualTo(expected);
    assertThat(text + draft().notes).doesNotContain("hidden");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"value: ledger-rw", "valueFrom: {secretKeyRef: {name: ledger-app, key: host}}"})
  void readsTheDatabaseOfAnOperator(String address) throws IOException {
    ScenarioFile file =
        importing(
            web(
                    "env: [{name: DB_HOST, %s}, {name: DB_POOL, value: '50'}, {name: RAILS_MAX_THREADS, value: '50'}]"
                        .formatted(address))
                + object(
                    "postgresql.cnpg.io/v1",
                    "Cluster",
                    "ledger",
                    "instances: 3, postgresql: {parameters: {max_connections: '40'}}"));

    assertThat(callees("web")).isEqualTo("ledger:database");
    assertThat(text).contains("replicas: 3", "maxConnections: 40", "target: ledger/writer");
    assertThat(file.warnings().toString()).contains("may run out");
  }

  @Test
  void consumerReadsTheTopicOfAnOperatorsKafka() throws IOException {
    String kafka = "env: [{name: BROKERS, value: 'bus-kafka-bootstrap:9092'}]";
    ScenarioFile file =
        importing(
            web(kafka)
                + pod("billing", "acme/billing", kafka)
                + object(
                    "kafka.strimzi.io/v1beta2",
                    "Kafka",
                    "bus",
                    "kafka: {replicas: 3, config: {num.partitions: 6}}"));

    assertThat(callees("web")).isEqualTo("bus:broker");
    assertThat(text).contains("model: consumer", "partitions: 6");
    try (Emulation run = after(15, file)) {
      assertThat(run.counter("consumer_records_consumed_total")).isPositive();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          other  | command: bundle exec sidekiq -q scheduler      | WORKER    | redis
          other  | command: celery -A shop worker, ports: [9100]  | WORKER    | redis
          other  | command: bundle exec good_job start            | WORKER    | db-jobs
          other  | command: ./mailer                              | WORKER    | redis
          worker | expose: [9100]                                 | WORKER    | redis
          other  | command: celery -A shop beat                   | SCHEDULED | ''
          other  | command: celery worker & gunicorn, ports: [81] | SERVER    | ''
          other  | command: console consume scheduler async       | WORKER    | redis
          other  | command: celery flower, ports: [5555]          | SERVER    | ''
          other  | command: gunicorn -k a.workers.B, ports: [81]  | SERVER    | ''
          """)
  void backgroundWorkHasAQueueOrAScheduleAndNoUsers(
      String name, String keys, Role role, String queue) throws IOException {
    importing(
        """
        services:
          web: {image: acme/shop, ports: [80], depends_on: [db, redis]}
          %s: {image: acme/shop, depends_on: [db, redis], %s}
          db: {image: postgres}
          redis: {image: redis}
        """
            .formatted(name, keys));
    Service service = draft().service(name);

    assertThat(service.role()).isEqualTo(role);
    assertThat(service.source == null ? "" : service.source.name).isEqualTo(queue);
    assertThat(plan.loads().stream().anyMatch(load -> load.target().equals(name)))
        .isEqualTo(role == Role.SERVER);
  }

  @ParameterizedTest
  @CsvSource({"redis, queue-backlog", "rabbitmq, queue-backlog", "apache/kafka, worker-backlog"})
  void frozenWorkerViolatesOnlyItsBacklog(String image, String property) throws IOException {
    Path compose =
        Files.writeString(
            folder.resolve("in.yaml"),
            """
        services:
          web: {image: acme/shop, command: puma, ports: [80], depends_on: [queue]}
          worker: {image: acme/shop, depends_on: [queue]}
          queue: {image: %s}
        """
                .formatted(image));
    Imported imported =
        new Importer(folder.resolve("out"), READER, stage -> {})
            .run(List.of(compose), InputStream.nullInputStream());
    assertThat(violated(imported)).isEmpty();

    Files.writeString(
        imported.values(),
        "method: [{name: frozen, at: 15s, duration: 50s, action: pause, target: worker}]");
    assertThat(violated(imported)).containsExactly(property);
  }

  private static List<String> violated(Imported imported) {
    return Emulation.of(READER.read(imported.scenario()), List.of(), 1)
        .run()
        .findings()
        .properties()
        .stream()
        .filter(one -> one.result().result() != Result.HOLDS)
        .map(one -> one.name())
        .toList();
  }

  @Test
  void queueThatNobodyFeedsGetsJobsFromOutside() throws IOException {
    ScenarioFile file =
        importing(
            "services:\n  worker: {image: acme/a, depends_on: [mq]}\n  mq: {image: rabbitmq}");

    assertThat(plan.loads()).extracting(Load::target).containsExactly("mq");
    try (Emulation run = after(20, file)) {
      assertThat(run.counter("worker_jobs_done_total")).isPositive();
    }
  }

  @Test
  void poolerPassesQueriesToItsDatabaseOnly() throws IOException {
    ScenarioFile file =
        importing(
            """
        x-all: &all {REDIS_URL: 'redis://redis'}
        services:
          web: {image: acme/shop, ports: [80], environment: {<<: *all, DB_HOST: pool}}
          pool: {image: edoburu/pgbouncer, environment: {<<: *all, DB_HOST: db, MAX_CLIENT_CONN: 700}}
          db: {image: postgres}
          redis: {image: redis}
        """);

    assertThat(callees("web")).contains("pool:pooler").doesNotContain("db:");
    assertThat(callees("pool")).isEqualTo("db:database");
    assertThat(text).contains("maxClientConn: 700");
    try (Emulation run = after(12, file)) {
      assertThat(run.counter("http_client_requests_total")).isPositive();
      assertThat(run.counter("http_client_requests_failed")).isZero();
    }
  }

  @Test
  void cronJobCallsItsDatabaseOnSchedule() throws IOException {
    ScenarioFile file =
        importing(
            web("")
                + DATABASE
                + object(
                    "batch/v1",
                    "CronJob",
                    "backup",
                    "schedule: '* * * * *', jobTemplate: {spec: {template: {spec: {containers: [{name: a, image: postgres, env: [{name: PGHOST, value: db}]}]}}}}"));

    assertThat(plan.loads()).extracting(Load::target).containsExactly("web");
    try (Emulation run = after(65, file)) {
      assertThat(run.counter("http_client_calls_total{service=\"backup\",outcome=\"success\"}"))
          .isEqualTo(1);
    }
  }

  @Test
  void cachesAndSearchAreGuessedOptionalAndOtherCallsNeeded() throws IOException {
    ScenarioFile file =
        importing(
            "services:\n  web: {image: acme/a, ports: [80], depends_on: [a, b, c]}\n  a: {image: memcached}\n  b: {image: opensearch}\n  c: {image: mysql}");

    assertThat(file.scenario().guesses())
        .filteredOn(guess -> guess.path().endsWith(".fallback"))
        .extracting(guess -> guess.value() + guess.others())
        .containsExactly("true[false]", "true[false]", "false[true]");
  }

  @ParameterizedTest
  @CsvSource({
    "/actuator/health, A, '', true, false",
    "/actuator/health, MANAGEMENT_HEALTH_DB_ENABLED, false, false, false",
    "/actuator/health/liveness, A, '', false, false",
    "/actuator/health/readiness, MANAGEMENT_ENDPOINT_HEALTH_GROUP_READINESS_INCLUDE, db, true, false",
    "/status, A, '', false, true"
  })
  void probesFollowTheirFrameworkOrAreAGuess(
      String path, String key, String value, boolean asks, boolean isGuess) throws IOException {
    ScenarioFile file =
        importing(
            DATABASE
                + web(
                    "env: [{name: DB_HOST, value: db}, {name: %s, value: '%s'}], livenessProbe: {periodSeconds: 1, httpGet: {port: 80, path: %s}}"
                        .formatted(key, value, path)));

    assertThat(
            file.scenario().guesses().stream()
                .map(GuessedValue::path)
                .anyMatch(one -> one.endsWith("probe-db.share")))
        .isEqualTo(isGuess);
    try (Emulation run = after(13, file)) {
      assertThat(
              run.value("orElse(sum(total('http_client_calls_total{call=\"probe-db\"}')), 0.0)")
                  > 0)
          .isEqualTo(asks);
    }
  }

  @Test
  void probeLeavesTheCallOfRequestsItsName() throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve("out")).resolve("values.yaml"),
        "topology.cluster.deployments.web.server.endpoints.request.calls.db.connectionPool: {maxConnections: 3}");
    ScenarioFile file =
        importing(
            DATABASE
                + web(
                    "env: [{name: DB_HOST, value: db}], livenessProbe: {httpGet: {port: 80, path: /actuator/health}}"));
    String call = "topology.cluster.deployments.web.server.endpoints.request.calls.db.";

    assertThat(
            file.patched(
                    ScenarioPatch.EMPTY
                        .set(call + "connectionPool.maxConnections", 3)
                        .set(call + "timeout", "2s"))
                .text())
        .contains("maxConnections: 3");
  }

  @ParameterizedTest
  @CsvSource({
    "motel-api, 8080, service",
    "quotelist, 8080, service",
    "invoice-exporter, 8080, service",
    "orders-postgres, 8080, service",
    "orders-postgres, 5432, database",
    "otel-collector, 8080, ''"
  })
  void evidenceAndWholeWordsDecideWhatAProgramIs(String name, int port, String model)
      throws IOException {
    importing(
        web("env: [{name: PEER_HOST, value: %s}]".formatted(name))
            + pod(name, "acme/" + name, "ports: [{containerPort: %d}]".formatted(port)));

    assertThat(callees("web")).isEqualTo(model.isEmpty() ? "" : name + ":" + model);
  }

  @Test
  void clientOfStoresIsNoStoreWhateverItsName() throws IOException {
    importing(
        "services:\n  etl: {image: etl-kafka, environment: {A: 'kafka://bus:9092', B: 'mysql://db'}}\n  bus: {image: redpanda}\n  db: {image: mariadb}");

    assertThat(callees("etl")).isEqualTo("db:database bus:broker");
  }

  @Test
  void findsTheDatabaseOfAMountedFileByItsSectionOrPort() throws IOException {
    Files.writeString(
        folder.resolve("app.yaml"),
        "store:\n  connectAddr: _HOST_:5432\nredis:\n  host: a.acme.io\nsite:\n  host: b.acme.io\n");
    importing("services:\n  web: {image: acme/a, ports: [80], volumes: ['./app.yaml:/app.yaml']}");

    assertThat(callees("web")).isEqualTo("postgres:database redis:cache");
  }

  @Test
  void outsideStoresOfOneNameKeepTheirNamespaces() throws IOException {
    importing(web("env: [{name: A_DB_HOST, value: db.a.svc}, {name: B_DB_HOST, value: db.b.svc}]"));

    assertThat(callees("web")).isEqualTo("database:database database-2:database");
  }

  @Test
  void workerPublishesToAnotherBroker() throws IOException {
    importing(
        "services:\n  jobs: {image: a, command: sidekiq, depends_on: [redis, bus]}\n  redis: {image: redis}\n  bus: {image: kafka}");

    assertThat(Calls.of(draft().service("jobs"))).extracting(Call::target).containsExactly("bus");
  }

  @Test
  void secondCommandOfAnImageInventsNoQueue() throws IOException {
    importing(DATABASE + web("") + pod("assets", "acme/shop", "args: [watch]"));

    assertThat(draft().services).containsOnlyKeys("db", "web", "assets");
    assertThat(draft().service("assets").role()).isEqualTo(Role.SCHEDULED);
  }

  @Test
  void balancerAvoidsNodesWithoutALocalPod() throws IOException {
    ScenarioFile file =
        importing(
            web("")
                .replace("type: LoadBalancer", "type: LoadBalancer, externalTrafficPolicy: Local"));

    assertThat(text).contains("externalTrafficPolicy: local");
    try (Emulation run = after(30, file)) {
      assertThat(run.value("total('http_client_requests_total')")).isPositive();
      assertThat(run.value("total('http_client_requests_failed')")).isZero();
    }
  }

  @Test
  void hostOfAnIngressIsNoMissingService() throws IOException {
    importing(
        web("env: [{name: BASE_URL, value: 'http://shop'}]")
            + object("networking.k8s.io/v1", "Ingress", "in", "rules: [{host: shop}]"));

    assertThat(defects()).isEmpty();
  }

  @Test
  void usersCanAddProducts() throws IOException {
    table =
        StackTable.with(
            Files.writeString(
                folder.resolve("ours.yaml"), "- {name: hoard, kind: cache, words: [hoard]}"));
    importing(web("env: [{name: HOARD_HOST, value: a.acme.io}]"));

    assertThat(callees("web")).isEqualTo("hoard:cache");
  }

  @Test
  void sharedListGivesNoCallsAlsoToThoseOutsideIt() throws IOException {
    String shared = "envFrom: [{configMapRef: {name: all}}]";
    importing(
        web(shared)
            + pod("a", "acme/a", shared)
            + pod("b", "acme/b", shared)
            + object("v1", "ConfigMap", "all", "")
            + "data: {PEER_HOSTS: 'a,b'}");

    assertThat(callees("web") + callees("a") + callees("b")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "env: [{name: A, value: 'http://$(STOCK_SERVICE_HOST):$(STOCK_SERVICE_PORT)'}]",
        "envFrom: [{prefix: API_HOST_, configMapRef: {name: c}}]"
      })
  void findsAddressesInVariablesThatKubernetesMakes(String container) throws IOException {
    importing(
        web(container)
            + pod("stock", "acme/stock", "")
            + object("v1", "Service", "stock", "selector: {app: stock}, ports: [{port: 80}]")
            + object("v1", "ConfigMap", "c", "")
            + "data: {FIRST: stock}");

    assertThat(callees("web")).isEqualTo("stock:service");
  }

  @Test
  void namesASelectorThatMatchesPodsWithoutItsPort() throws IOException {
    importing(
        web("").replace("selector: {app: web}", "selector: {team: shop}")
            + pod("jobs", "acme/shop", "args: [sidekiq]"));

    assertThat(defects()).singleElement().asString().contains("web selects jobs");
    assertThat(new Coverage(draft(), plan.loads()).doubts())
        .singleElement()
        .asString()
        .contains("without its port");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    ''                 | expose | [no request reaches 2 of 3 services]
    ''                 | ports  | [3 of 3 services have no known call or caller]
    depends_on: [news] | expose | []
    """)
  void mostlyUnreachedSystemIsIncomplete(String web, String key, String doubts) throws IOException {
    importing(
        "services: {web: {image: a, ports: [80], %s}, news: {image: b, %s: [80]}, maps: {image: c, %2$s: [80]}}"
            .formatted(web, key));

    assertThat(new Coverage(draft(), plan.loads()).doubts()).hasToString(doubts);
  }

  @Test
  void weakCallIsAnAssumptionThatMayNotBeMade() throws IOException {
    importing(
        "services: {web: {image: a, ports: [80], depends_on: [news, maps], environment: {MAPS_URL: 'http://maps'}}, news: {image: b}, maps: {image: c}}");

    assertThat(text).contains("guessed-call: [0%]");
    assertThat(
            Calls.of(draft().service("web"))
                .filter(call -> call.keys().get("share") != null)
                .map(call -> call.target()))
        .containsExactly("news");
  }

  @Test
  void namesAnAddressOfNoService() throws IOException {
    importing(
        web("env: [{name: A, value: 'http://invoces'}, {name: TAX_URL, value: 'http://hidden'}]")
            + pod("invoices", "acme/invoices", ""));

    assertThat(defects()).singleElement().asString().contains("invoces, maybe invoices");
    assertThat(draft().notes.toString())
        .contains("another repository deploys: TAX_URL")
        .doesNotContain("hidden");
    assertThat(Calls.of(draft().service("web"))).singleElement().matches(Assumptions::hasFallback);
  }

  @ParameterizedTest
  @CsvSource({"mongodb, papers:database", "redis, papers:cache", "http, papers:service"})
  void unknownImageIsTheStoreThatItsUrlSays(String scheme, String expected) throws IOException {
    importing(
        web("env: [{name: DB_URI, value: '%s://papers:7001'}]".formatted(scheme))
            + pod("papers", "acme/papers", "ports: [{containerPort: 7001}]")
            + object("v1", "Service", "papers", "selector: {app: papers}, ports: [{port: 7001}]"));

    assertThat(callees("web")).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "acme/robot, PACE, SCHEDULED",
    "acme/robot, TOPIC, WORKER",
    "acme/shop, PACE, WORKER"
  })
  void workerByNameThatOnlyCallsAServerGetsNoQueue(String image, String variable, Role role)
      throws IOException {
    importing(
        web("env: [{name: BUS, value: 'amqp://bus:5672'}]")
            + pod(
                "shelf-worker",
                image,
                "env: [{name: WEB_URL, value: 'http://web'}, {name: %s, value: slow}]"
                    .formatted(variable)));
    Service service = draft().service("shelf-worker");

    assertThat(service.role()).isEqualTo(role);
    assertThat(Calls.callees(draft(), service))
        .contains("web")
        .hasSize(role == Role.WORKER ? 2 : 1);
  }
}
