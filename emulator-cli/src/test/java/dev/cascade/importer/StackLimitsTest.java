package dev.cascade.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.process.Models;
import dev.cascade.importer.draft.Clues.Clue;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Import recognises stacks and reads their limits (issue 47). Nothing runs. */
@Tag("incident")
class StackLimitsTest {
  private static final ScenarioReader READER = new ScenarioReader(Models.catalog());

  private static final String CLUSTER =
      """
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: booking
        annotations: {nginx.ingress.kubernetes.io/proxy-read-timeout: "9"}
      spec: {ingressClassName: nginx, defaultBackend: {service: {name: desk}}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: desk}
      spec:
        template:
          metadata: {labels: {app: desk}}
          spec:
            containers:
              - name: desk
                image: acme/desk
                args: [gunicorn, -w, $(COUNT), --timeout=25, "desk:app"]
                ports: [{containerPort: 8000}]
                env:
                  - {name: COUNT, value: "4"}
                  - {name: ROOMS_URL, value: "http://rooms:8080"}
                  - {name: ROOMS_TIMEOUT_MS, value: "600"}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: rooms}
      spec:
        template:
          metadata: {labels: {app: rooms}}
          spec:
            volumes: [{name: files, configMap: {name: rooms}}]
            containers:
              - name: rooms
                image: acme/rooms
                ports: [{containerPort: 8080}]
                volumeMounts: [{name: files, mountPath: /config}]
                env:
                  - {name: SERVER_TOMCAT_THREADS_MAX, value: "48"}
                  - {name: SPRING_DATASOURCE_URL, value: "jdbc:postgresql://store:5432/rooms"}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: rooms}
      data:
        application.yml: |
          server.tomcat.threads.max: 999
          spring:
            datasource: {hikari: {maximum-pool-size: 7}}
      """;

  private static final String COMPOSE =
      """
      services:
        app: {image: acme/app, ports: [80], depends_on: [db, cache], links: [api], %s}
        api: {image: acme/api, expose: [80]}
        db: {image: "postgres:16"}
        cache: {image: redis}
      """;

  @TempDir Path folder = Path.of("");

  private StackTable table = StackTable.BUNDLED;

  /** Each setting is a line such as {@code app>db pool 10 default}. */
  private record Result(String text, ScenarioFile file, List<String> settings, String notes) {}

  private Path write(String name, String text) {
    try {
      Files.createDirectories(folder.resolve(name).getParent());
      return Files.writeString(folder.resolve(name), text);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private Result imported(Path... sources) {
    Path out = folder.resolve("out");
    Importer.Plan plan =
        new Importer(out, READER, table, stage -> {})
            .plan(List.of(sources), InputStream.nullInputStream());
    String text = plan.text().with(List.of());
    Path values = out.resolve(ValuesFile.NAME);
    Overrides overrides =
        Files.exists(values)
            ? new Overrides(List.of(ScenarioSource.file(values)), List.of())
            : Overrides.NONE;
    Draft draft = plan.merge().draft();
    List<Imported.Setting> settings =
        ImportedSettings.of(
            ScenarioDocument.parse("scenario.yaml", text)
                .patched(ValuesFile.in(out).patch, new Problems()),
            draft,
            table);
    ImportedSettings.noteThreads(settings, draft);
    return new Result(
        text,
        READER.read(new ScenarioSource("scenario.yaml", text), overrides),
        settings.stream()
            .map(
                one ->
                    "%s%s %s %s %s"
                        .formatted(
                            one.service(),
                            one.target() == null ? "" : ">" + one.target(),
                            one.name(),
                            one.value(),
                            one.origin()))
            .toList(),
        draft.notes.stream()
            .map(note -> note.place() + ": " + note.text())
            .collect(Collectors.joining("\n")));
  }

  private Path compose(String keys) {
    return write("compose.yaml", COMPOSE.formatted(keys));
  }

  /** Zipkin traces of app, 20 ms apart, with two queries in each. */
  private Path traces(String server, String client, long micros) {
    String trace =
        """
        {"traceId":"%1$016x","id":"1","kind":"SERVER","name":"get /%6$s","timestamp":%2$d,"duration":%3$d,"localEndpoint":{"serviceName":"app"},"tags":{"otel.scope.name":"%4$s"}},
        {"traceId":"%1$016x","id":"2","parentId":"1","kind":"CLIENT","name":"select","timestamp":%2$d,"duration":900,"localEndpoint":{"serviceName":"app"},"remoteEndpoint":{"serviceName":"db"},"tags":{"db.system":"postgresql","otel.scope.name":"%5$s"}}""";
    return write(
        "traces.json",
        IntStream.rangeClosed(1, 40)
            .mapToObj(
                i ->
                    trace.formatted(
                        i,
                        1_700_000_000_000_000L + i * 20_000L,
                        micros,
                        server,
                        client,
                        i % 2 == 0 ? "buy" : "pay"))
            .collect(Collectors.joining(",\n", "[", "]")));
  }

  @Test
  void readsLimitsOfCommandsVariablesFilesAndAnnotations() {
    Result result = imported(write("booking.yaml", CLUSTER));

    assertThat(result.settings())
        .contains(
            "desk slots 4 read",
            "desk workerTimeout 25s read",
            "desk queue 2048 default",
            "desk>rooms timeout 600ms read",
            "rooms slots 48 read",
            "rooms>postgres pool 7 read",
            "postgres maxConnections 400 guess",
            "ingress timeout 9s read");
    assertThat(result.text())
        .containsPattern("preset: gunicorn +# default: command, booking.yaml:18");
    assertThat(result.file().warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          value: "4"    | value: "1"    | desk slots 1 read
          --timeout=25  | --timeout=1   | desk workerTimeout 1s read
          value: "600"  | value: "5"    | desk>rooms timeout 5ms read
          value: "48"   | value: "2"    | rooms slots 2 read
          pool-size: 7  | pool-size: 1  | rooms>postgres pool 1 read
          timeout: "9"  | timeout: "1"  | ingress timeout 1s read
          """)
  void harmfulChangeChangesTheScenario(String before, String after, String expected) {
    String first = imported(write("booking.yaml", CLUSTER)).text();

    Result changed = imported(write("booking.yaml", CLUSTER.replace(before, after)));

    assertThat(changed.text()).isNotEqualTo(first);
    assertThat(changed.settings()).contains(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          command: gunicorn app:app | app slots 1 default; app>db preset django default; app>api timeout none default
          command: "sh -c 'npm run build && wait-for -t 3 db -- gunicorn -w4 app:app'" | app slots 4 read; app workerTimeout 30s default
          command: gunicorn -w 2 --threads 8 --timeout 5 a:b | app preset gunicorn-gthread default; app slots 16 read
          command: gunicorn --worker-class=gevent -w 2 --worker-connections 50 a:b | app slots 100 read
          command: gunicorn -k uvicorn.workers.UvicornWorker a:b | app preset uvicorn default; app slots 100000 default
          command: gunicorn -t 0 a:b | app workerTimeout 3650d read
          command: gunicorn -w 3 a:b, environment: {GUNICORN_CMD_ARGS: "-w 9 --backlog=64", WEB_CONCURRENCY: 5} | app slots 3 read; app queue 64 read
          environment: {GUNICORN_CMD_ARGS: "-k gevent -w 2"} | app slots 2000 read
          environment: {WEB_CONCURRENCY: 6} | app slots 6 read
          command: "uvicorn a:b --workers $${N:-3}" | app workers 3 read
          command: bundle exec puma -t 5:16 -w 0 | app slots 16 read; app>db pool 5 default
          environment: {RAILS_ENV: production, NODE_ENV: production, RAILS_MAX_THREADS: 9} | app slots 9 read; app>db pool 9 read
          command: celery -A shop worker -c 12 | app slots 12 read; app>db preset django default
          environment: {SQLALCHEMY_POOL_SIZE: 4} | app>db pool 14 read
          environment: {SQLALCHEMY_POOL_SIZE: 4, SQLALCHEMY_MAX_OVERFLOW: 2} | app>db pool 6 read
          command: [sh, -c, exec sidekiq] | app slots 5 default
          command: java -jar a.jar --role node | app slots 200 guess; app queue 8092 guess; app>db timeout none guess
          command: java -Dserver.tomcat.threads.max=30 -jar a.jar | app slots 30 read; app>db preset hikaricp default
          command: java -jar a.jar --server.tomcat.threads.max=31, environment: {SERVER_TOMCAT_THREADS_MAX: 9} | app slots 31 read
          environment: {JAVA_TOOL_OPTIONS: "-Xmx1g -Dspring.data.redis.timeout=250"} | app>cache timeout 250ms read
          environment: {SPRING_APPLICATION_JSON: '{"server":{"tomcat":{"threads":{"max":33}}}}'} | app slots 33 read
          environment: {SPRING_DATASOURCE_HIKARI_MAXIMUMPOOLSIZE: 4, SPRING_DATASOURCE_HIKARI_CONNECTION_TIMEOUT: PT2S} | app>db pool 4 read; app>db poolTimeout 2s read
          environment: {SPRING_PROFILES_ACTIVE: live, SPRING_WEBFLUX_BASE_PATH: /} | app preset netty default
          environment: {SPRING_DATASOURCE_URL: "jdbc:postgresql://db/a?ssl=true&socketTimeout=3"} | app>db timeout 3s read
          environment: {ConnectionStrings__Main: "Host=db;Maximum Pool Size=12;Command Timeout=0"} | app>db pool 12 read; app>db timeout none read
          environment: {STOCK_SERVICE_URL: "http://api", STOCK_TIMEOUT_SECONDS: 1.5, STOCK_MAX_ATTEMPTS: 3} | app>api timeout 1s500ms read; app>api retries 2 read
          environment: {API_TIMEOUT_MS: 0, API_RETRIES: 4, DB_POOL_SIZE: 8} | app>api timeout none read; app>api retries 4 read; app>db pool 8 read
          command: uv run --no-sync gunicorn -w 4 a:b | app slots 4 read
          command: "bash -ce 'gunicorn -w 3 a:b'" | app slots 3 read
          environment: {DJANGO_SETTINGS_MODULE: a, UWSGI_PROCESSES: 8} | app preset uwsgi default; app slots 8 read
          command: node a.js, environment: {POSTGRESQL_HOST: db, POSTGRESQL_MAX_CONNECTIONS: 200} | app>db pool 10 default
          command: node main.js | app slots 100000 default; app>db pool 10 default; app>cache preset ioredis default
          """)
  void readsEachForm(String keys, String expected) {
    Result result = imported(compose(keys));

    assertThat(result.settings()).contains(expected.split("; "));
    assertThat(result.file().warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gunicorn.conf.py       | workers = 3  # two cores~threads = 2          | app slots 6 read
          gunicorn.conf.py       | worker_class = "gevent"                       | app slots 1000 default
          uwsgi.ini              | [uwsgi]~processes = 4~harakiri = 20           | app workerTimeout 20s read
          puma.rb                | threads 2, 12~workers 2                       | app slots 24 read
          www.conf               | [www]~;pm.max_children = 9~pm.max_children=40 | app slots 40 read
          application.properties | server.tomcat.threads.max=${THREADS:25}       | app slots 25 read
          other.yaml             | workers: 3~timeout: 1                         | app slots 200 guess
          """)
  void readsMountedFiles(String name, String lines, String expected) {
    write(name, lines.replace('~', '\n'));

    assertThat(imported(compose("volumes: ['./%s:/etc/%1$s:ro']".formatted(name))).settings())
        .contains(expected);
  }

  @Test
  void importsAWorkerThatPublishesToASecondBroker() {
    String text =
        """
        services:
          web: {image: acme/web, ports: ["80:8000"], environment: {BROKER_URL: "amqp://first"}}
          one: {image: acme/web, command: celery -A a worker -c 3, environment: {BROKER_URL: "amqp://first", EVENTS_URL: "amqp://second"}}
          first: {image: "rabbitmq:3"}
          second: {image: "rabbitmq:3"}
        """;

    assertThat(imported(write("compose.yaml", text)).settings()).contains("one slots 3 read");
  }

  @Test
  void applicationNamedGatewayHasAStack() {
    String text =
        COMPOSE.formatted("command: gunicorn -w 2 a:b").replace("acme/app", "acme/pay-gateway");

    assertThat(imported(write("compose.yaml", text)).settings()).contains("app slots 2 read");
  }

  @Test
  void laterStageThanTheBuildsTargetMakesNoProxy() {
    write("Dockerfile", "FROM node AS dev\nCMD node a.js\nFROM nginx\n");

    assertThat(imported(compose("build: {context: ., target: dev}")).text())
        .doesNotContain("balancer");
  }

  @ParameterizedTest
  @CsvSource({"30s, desk>rooms timeout 5s default", "1s, desk>rooms timeout 1s read"})
  void lowerOfTheMeshsTimeoutAndTheClientsDefaultCounts(String mesh, String expected) {
    String text =
        CLUSTER
                .replace("[gunicorn, -w, $(COUNT), --timeout=25,", "[uvicorn,")
                .replace("ROOMS_TIMEOUT_MS", "OTHER")
            + """
            ---
            {apiVersion: v1, kind: Service, metadata: {name: rooms}, spec: {selector: {app: rooms}, ports: [{port: 8080}]}}
            ---
            apiVersion: networking.istio.io/v1
            kind: VirtualService
            metadata: {name: rooms}
            spec: {hosts: [rooms], http: [{timeout: %s, route: [{destination: {host: rooms}}]}]}
            """
                .formatted(mesh);

    assertThat(imported(write("all.yaml", text)).settings()).contains(expected);
  }

  @Test
  void readsTheDockerfileOfABuild() {
    write(
        "app/Dockerfile",
        """
        FROM node:20 AS assets
        CMD ["npm", "start"]
        FROM python:3.12
        ENV COUNT=3
        CMD ["gunicorn", \\
             "--workers", "${COUNT}", "app:app"]
        """);

    assertThat(imported(compose("build: ./app")).text())
        .containsPattern("workers: 3 +# read: app/Dockerfile:5");
    assertThat(imported(compose("build: ./app, command: uwsgi")).settings())
        .contains("app preset uwsgi default");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          postgres, command: postgres -c max_connections=40 | db maxConnections 40 read
          mysql, command: --max-connections=41              | db maxConnections 41 read
          mariadb, volumes: [./my.cnf:/etc/mysql/my.cnf]    | db maxConnections 42 read
          mysql                                             | db preset innodb default
          postgres, command: -c max_connections=2           | db maxConnections 100 default
          """)
  void readsTheConnectionsOfADatabase(String database, String expected) {
    write("my.cnf", "[mysqld]\nmax_connections = 42\n");
    String text = COMPOSE.formatted("").replace("\"postgres:16\"", database);

    assertThat(imported(write("compose.yaml", text)).settings()).contains(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          command: gunicorn -w $$(nproc) a:b | compose.yaml:2: Left out: workers of app
          command: gunicorn -w 0 a:b         | compose.yaml:2: Left out: workers of app
          command: gunicorn -w 99999 a:b     | compose.yaml:2: Left out: workers of app
          environment: {API_RETRIES: many}   | Left out: retries.max of the calls from app to api
          environment: {API_TIMEOUT: 30}     | compose.yaml:2: API_TIMEOUT has no unit, and is taken as 30s.
          environment: {API_TIMEOUT: 750}    | is taken as 750ms.
          """)
  void notesAValueThatIsUnusableOrUnclear(String keys, String note) {
    assertThat(imported(compose(keys)).notes()).contains(note);
  }

  @Test
  void generatedValuesNeverMakeAnInvalidScenario() {
    List<String> pieces =
        List.of(
            "0", "1", "7", "-", ".", ":", ",", "9999999", "s", "ms", "h", " ", "$$", "PT", "=",
            "&&", "-w", "e9");
    List<String> programs =
        List.of("gunicorn", "puma", "uvicorn", "uwsgi", "sidekiq", "java", "node");
    Random random = new Random(47);
    for (int i = 0; i < 4 * programs.size(); i++) {
      Object[] values =
          Stream.generate(
                  () ->
                      random
                          .ints(1 + random.nextInt(3), 0, pieces.size())
                          .mapToObj(pieces::get)
                          .collect(Collectors.joining()))
              .limit(7)
              .toArray();
      String keys =
          ("command: '"
                  + programs.get(i % programs.size())
                  + " -w %s -t %s --backlog=%s', environment: {API_TIMEOUT: '%s', DB_POOL_SIZE: '%s', DB_POOL_TIMEOUT_MS: '%s', SERVER_TOMCAT_THREADS_MAX: '%s'}")
              .formatted(values);

      assertThat(imported(compose(keys)).settings())
          .as(keys)
          .anyMatch(one -> one.startsWith("app slots"));
    }
  }

  @Test
  void unknownStackGetsTheUnsafeGuessWithTheOtherFamilies() {
    List<GuessedValue> guesses = imported(compose("")).file().scenario().guesses();

    assertThat(
            guesses.stream()
                .map(guess -> guess.path() + " " + guess.value() + " " + guess.others()))
        .contains(
            "topology.app.threads 200 [5, 10000]",
            "topology.app.queue {capacity: 8092} [{capacity: 100}]",
            "topology.app.endpoints.request.calls.api.timeout none [2s]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          io.opentelemetry.tomcat-10.0          | io.opentelemetry.jdbc                    |                            | tomcat | hikaricp
          @opentelemetry/instrumentation-http   | @opentelemetry/instrumentation-knex      | environment: {SPRING_A: b} | node   | node-postgres
          opentelemetry.instrumentation.flask   | opentelemetry.instrumentation.sqlalchemy | command: uwsgi -p 4        | uwsgi  | sqlalchemy
          """)
  void commandCountsMoreThanScopesAndScopesMoreThanVariables(
      String server, String client, String keys, String preset, String pool) {
    assertThat(imported(compose(keys == null ? "" : keys), traces(server, client, 2000)).settings())
        .contains("app preset " + preset + " default", "app>db preset " + pool + " default");
  }

  @Test
  void tracesDisproveADefaultButNotAStatedValue() {
    // Requests of 100 ms, 20 ms apart, are five at once.
    Path traces = traces("opentelemetry.instrumentation.flask", "", 100_000);

    assertThat(imported(compose(""), traces).settings())
        .anyMatch(one -> one.matches("app slots [12][0-9] guess"));
    assertThat(imported(compose("command: gunicorn -w 6"), traces).settings())
        .contains("app slots 6 read");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gunicorn             | workers 8
          gunicorn --threads 4 | threads 4, workers 2
          gunicorn -w 3        | workers 3
          puma -w 2            | workers 2, threads 4
          node                 | maxInFlight 8
          go run               | maxInFlight 8, threads 8
          """)
  void eightFittedSlotsGoToTheKeyThatScalesTheStackUnlessItIsStated(
      String command, String expected) {
    Draft draft = new Draft();
    Service app = draft.service("app");
    app.clues.commands.add(new Clue("", command, "compose.yaml", 1));
    app.config.put("threads", 8, Origin.measured("waiting"));

    StackLimits.settle(
        draft, table, ValuesFile.in(folder), new Overlaps(List.of(), name -> name), 1);

    app.config.remove("preset");
    assertThat(
            app.config.all().entrySet().stream()
                .map(one -> one.getKey() + " " + one.getValue().value()))
        .containsExactly(expected.split(", "));
  }

  @Test
  void onlyAWrittenKeyWithoutEffectAndALimitedPoolGetAWarning() {
    String text = COMPOSE.formatted("command: go run, environment: {DB_POOL_SIZE: 0}");
    Result result = imported(write("compose.yaml", text));
    String call = "topology.app.endpoints.request.calls.api.";
    ScenarioPatch pool = ScenarioPatch.EMPTY.set(call + "preset", "hikaricp");

    assertThat(result.file().patched(pool).warnings()).isEmpty();
    assertThat(result.file().patched(pool.set(call + "connectionPool.minIdle", 2)).warnings())
        .anyMatch(warning -> warning.message().contains("minIdle has no effect"));
    assertThat(
            imported(write("compose.yaml", text.replace("SIZE: 0", "SIZE: 98"))).file().warnings())
        .anyMatch(warning -> warning.message().contains("may run out"));
  }

  @Test
  void aKeyWithoutEffectIsLookedUpInItsOwnCall() {
    Result result =
        imported(
            write(
                "compose.yaml",
                COMPOSE.formatted("command: go run, environment: {DB_POOL_SIZE: 5}")));
    String calls = "topology.app.endpoints.request.calls.";
    ScenarioPatch pool = ScenarioPatch.EMPTY.set(calls + "api.preset", "hikaricp");

    assertThat(result.file().patched(pool.set(calls + "db.connectionPool.minIdle", 2)).warnings())
        .isEmpty();
    assertThat(
            result
                .file()
                .patched(pool.set(calls + "api.connectionPool.cancelOnTimeout", true))
                .warnings())
        .singleElement()
        .matches(warning -> warning.message().contains("cancelOnTimeout has no effect"));
  }

  @Test
  void oneValueCorrectsAPoolThatCallsShare() {
    write("out/values.yaml", "configuration.app-db-pool.maxConnections: 30\n");

    Result result = imported(traces("io.opentelemetry.tomcat-10.0", "io.opentelemetry.jdbc", 2000));

    assertThat(result.text().split("connectionPool: \\$\\(app-db-pool\\)", -1)).hasSize(3);
    assertThat(result.settings())
        .filteredOn(one -> one.contains(" pool "))
        .containsExactly("app>db pool 30 read");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          gunicorn      | configuration.guessed-timeout: 3s            | app>db timeout 3s read | replaces the defaults
          gunicorn      | configuration: {guessed-threads: 4}          | app slots 4 read       | replaces the defaults
          node          | configuration.guessed-threads: 4             | app slots 4 read       | replaces the defaults
          go run        | configuration.guessed-threads: 4             | app slots 4 read       | replaces the defaults
          node          | configuration.guessed-queue.capacity: 9      | app queue 9 read       | replaces the defaults
          gunicorn -w 2 | configuration.guessed-threads: 4             | app slots 2 read       |
          gunicorn      | topology.app.threads: 32                     | app slots 32 read      |
          gunicorn -w 2 | topology.app.threads: 32                     | app slots 64 read      | serves 64 requests at once
          node          | topology.app.threads: 32                     | app threads 32 read    | are event loops
          node          | topology.app: {style: threads, threads: 3}   | app slots 3 read       |
          serve         | topology.app.preset: puma                    | app slots 5 default    |
          node          | topology.app.endpoints.buy.calls.buy-db.connectionPool: {maxConnections: 3} | app>db pool 3 read |
          """)
  void valuesOfAnEarlierImportFitAndComeFirst(
      String command, String values, String expected, String note) {
    write("out/values.yaml", values);
    Path app =
        write("compose.yaml", "services: {app: {image: acme/app, command: %s}}".formatted(command));

    Result result = imported(app, traces("", "", 2000));

    assertThat(result.settings()).contains(expected);
    assertThat(result.notes()).contains(note == null ? "" : note);
  }

  @Test
  void scenarioGetsTheUsersRowsThatItUses() {
    table =
        StackTable.with(
            write(
                "ours.yaml",
                """
                - {name: base, like: tomcat, settings: {threads: 50}}
                - {name: unused, like: tomcat}
                - name: house
                  like: base
                  recognise: {images: [acme/app]}
                  overrides: [{key: queue.capacity, variables: [WAITING]}]
                """));

    Result result = imported(compose("environment: {WAITING: 12}"));

    assertThat(result.settings())
        .contains("app preset house default", "app slots 50 default", "app queue 12 read");
    assertThat(result.text()).contains("name: base").doesNotContain("unused");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          livenessProbe: {tcpSocket: {port: 8080}, periodSeconds: 3}                         | 3s
          livenessProbe: {tcpSocket: {port: 8080}, periodSeconds: 3, initialDelaySeconds: 6} | 6s
          startupProbe: {tcpSocket: {port: 8080}, periodSeconds: 1, failureThreshold: 11}    | 5s
          livenessProbe: {tcpSocket: {port: 8080}}                                           |
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}                        |
          """)
  void guessesNoStartTimeThatTheProbesForbid(String probe, String guess) {
    String manifests =
        CLUSTER.replace("image: acme/rooms", "image: acme/rooms\n          " + probe);

    String text = imported(write("cluster.yaml", manifests)).text();

    if (guess == null) {
      assertThat(text).doesNotContain("startTime");
    } else {
      assertThat(text).contains("guessed-rooms-start-time: " + guess + " ");
    }
  }

  @Test
  void guessedCallBackDoesNotBlockAServerOfOneWorker() {
    String text =
        COMPOSE
            .formatted("command: gunicorn")
            .replace("expose: [80]", "expose: [80], environment: {APP_URL: 'http://app'}");

    assertThat(imported(write("compose.yaml", text)).text())
        .contains("path: /callback", "guessed-await: false");
  }
}
