package dev.cascade.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.cascade.cli.process.Models;
import dev.cascade.importer.draft.Call;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.facts.Facts;
import dev.cascade.importer.facts.FactsFile;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.patch.ScenarioDocument;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The owner's facts change what they name, and keep the rest (issue 67). */
@Tag("incident")
class FactsTest {
  private static final ScenarioReader READER = new ScenarioReader(Models.catalog());
  private static final String SHOP =
      """
      services:
        web:
          image: shop/web
          command: gunicorn --workers 2 app:app
          ports: ['8000:8000']
          environment:
            PAY_DEADLINE: '750'
            TOKEN: MARK-secret
            DATABASE_URL: postgres://db/shop
            ORDERS_URL: http://orders:8080
        orders: {image: shop/orders, expose: [8080], environment: {PAYMENTS_URL: 'http://payments:8080'}}
        payments: {image: shop/payments, expose: [8080]}
        gateway: {image: shop/gateway, expose: [80]}
        mailer: {image: shop/mailer}
        adminer: {image: shop/adminer, expose: [80]}
        rabbitmq: {image: 'rabbitmq:3'}
        db: {image: 'postgres:16'}
      """;
  private static final String PROBED =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        template:
          spec:
            containers:
              - name: web
                image: shop/web
                env:
                  - {name: DATABASE_URL, value: 'postgres://db.example.org/shop'}
                  - {name: PAY_DEADLINE, value: '750'}
                readinessProbe: {httpGet: {path: %s, port: 80}}
                livenessProbe: {httpGet: {path: %s, port: 80}}
      """;

  @TempDir Path folder = Path.of("");

  private Importer.Plan plan;
  private String text = "";

  @BeforeEach
  void writeShop() throws IOException {
    write("compose.yaml", SHOP);
    write("config/app.yml", "orders:\n  timeout: 3\n");
    write("app/pay.rb", "");
  }

  private Path write(String name, String content) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), content);
  }

  private void read(Path... sources) {
    plan =
        new Importer(folder.resolve("out"), READER, stage -> {})
            .plan(List.of(sources), InputStream.nullInputStream());
    text = plan.text().with(List.of());
    if (!plan.loads().isEmpty()) {
      READER.read(new ScenarioSource("scenario.yaml", text), Overrides.NONE);
    }
  }

  private void state(String facts) throws IOException {
    write(FactsFile.COMMITTED, facts);
    read(folder);
  }

  private Service service(String name) {
    return plan.merge().draft().behind(name).get(0);
  }

  private String callees(String name) {
    return String.join(" ", new TreeSet<>(Calls.callees(plan.merge().draft(), service(name))));
  }

  private List<Call> calls(String name, String path) {
    return Stream.concat(service(name).operations.stream(), service(name).healthChecks.stream())
        .filter(one -> one.path().equals(path))
        .findFirst()
        .orElseThrow()
        .calls();
  }

  private List<String> loads() {
    return plan.loads().stream()
        .map(one -> one.target() + one.path() + " " + one.perSecond())
        .toList();
  }

  private List<String> warnings() {
    return plan.facts().warnings().stream().map(one -> one.place() + ": " + one.text()).toList();
  }

  private static String example(int index) throws IOException {
    String facts =
        Files.readString(Path.of("../docs/reference/import/facts.md"))
            .split("```(yaml)?", -1)[2 * index + 1];
    assertThat(
            SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(Facts.schema())
                .validate(facts, InputFormat.YAML))
        .isEmpty();
    return facts;
  }

  @Test
  void firstExampleGivesItsGraph() throws IOException {
    state(example(0));

    assertThat(warnings()).isEmpty();
    assertThat(Stream.of("gateway", "web", "orders", "payments", "mailer").map(this::callees))
        .containsExactly("web", "orders payments sessions", "rabbitmq", "bank db", "db rabbitmq");
    assertThat(Stream.of("gateway", "mailer", "sessions").map(this::service).map(Model::of))
        .containsExactly(Model.BALANCER, Model.WORKER, Model.CACHE);
    assertThat(loads()).containsExactly("web/request 20.0");
    assertThat(plan.loads().get(0).entrance()).isEqualTo("gateway");
    assertThat(text).doesNotContain("adminer").contains("-rate: [10/s, 40/s]", "hold: 200ms");
  }

  @Test
  void secondExampleGivesItsPaths() throws IOException {
    write(
        FactsFile.COMMITTED,
        example(1) + "add: [gateway, orders, payments, db: {kind: mysql}]\nremove: [postgres]");
    read(write("web.yaml", PROBED.formatted("/health", "/health")));

    assertThat(warnings()).isEmpty();
    assertThat(calls("web", "/home")).extracting(Call::target).containsExactly("db");
    assertThat(calls("web", "/health")).extracting(Call::target).containsExactly("db");
    assertThat(calls("web", "/checkout"))
        .extracting(one -> one.target() + one.path())
        .containsExactly("db/query", "payments/request", "orders/request", "web/api/prices");
    assertThat(loads())
        .containsExactly("orders/orders/request 10.0", "web/home 50.0", "web/checkout 5.0");
    assertThat(text)
        .contains(
            "threads: 5",
            "timeout: 750ms",
            "timeout: 3s",
            "timeout: 5s",
            "repeat: 3",
            "maxConnections: 5",
            "waitDurationInOpenState: 10s");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      services: {web: {calls: [payments]}}            | db orders payments
      services: {web: {neverCalls: [db]}}             | orders
      services: {web: {onlyCalls: [payments]}}        | payments
      services: {web: {onlyCalls: []}}                | ''
      services: {web: {consumes: rabbitmq}}           | db orders rabbitmq
      remove: [orders]                                | db
      {add: [My_Bank], services: {web: {calls: My_Bank}}} | db my-bank orders
      """)
  void callsAreMergedByName(String facts, String expected) throws IOException {
    state(facts);

    assertThat(callees("web")).isEqualTo(expected);
    assertThat(warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      2s                              | 2s    | system.yaml:1
      $PAY_DEADLINE ms                | 750ms | compose.yaml:7
      $PAY_DEADLINE ms or 2s          | 750ms | compose.yaml:7
      $OTHER ms or none               | none  | system.yaml:1
      config/app.yml#orders.timeout s | 3s    | app.yml:2
      """)
  void valueHasTheLineThatSetsIt(String written, String value, String place) throws IOException {
    state("services: {web: {calls: {orders: {timeout: %s}}}}".formatted(written));

    Keys.Setting timeout = calls("web", "/request").get(1).keys().get("timeout");
    assertThat(timeout.value()).hasToString(value);
    assertThat(timeout.origin().place()).endsWith(place);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      ordrs: {kind: server}                           | Maybe orders?
      web: {calls: [bank]}                            | list it under add
      web: {threads: $GONE}                           | is not set
      web: {threads: $TOKEN}                          | is not a whole number
      web: {cpu: $PAY_DEADLINE}                       | add its unit
      web: {cpu: gone.yml#a or 1ms}                   | does not exist
      web: {source: app/gone.rb:3}                    | does not exist
      web: {paths: [/gone]}                           | No load, call or probe
      db: {threads: 3}                                | emulated as a database
      db: {kind: database, threads: 3}                | Maybe remove the fact?
      db: {consumes: db}                              | is left out
          db: {calls: [web]}                              | cannot call web
      payments: {calls: {web: {path: /request}}}      | for ever
      """)
  void factThatFitsNothingIsWarnedOfWithItsLine(String fact, String warning) throws IOException {
    state("services:\n  " + fact);

    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("system.yaml:2: ", warning)
        .doesNotContain("MARK");
    assertThat(plan.merge().draft().services).hasSize(8);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      services: {web: {cals: []}}                     | 1:18: The key (cals) is unknown. Maybe "calls"?
      services: {web: {kind: postgress}}              | 1:24: This kind is unknown. Maybe postgres?
      services: {web: {rate: 20}}                     | 1:24: Expected a rate
      services: {web: {replicas: 900000}}             | 1:12: Expected at most 10000 replicas
      services: {web: {threads: 0}}                   | 1:27: Expected a whole number from 1
      services: {web: {cpu: fast}}                    | 1:23: Expected a value
      services: {web: {paths: [GET /]}}               | 1:26: Expected a path
      services: {web: {calls: db, neverCalls: [db]}}  | 1:42: Another fact
      services: {web: {cpu: $DB_PASSWORD ms}}         | 1:23: This names a credential
          AUTH=MARK-value                                 | 1:1: Expected a mapping
      """)
  void errorHasLineAndColumn(String facts, String message) {
    assertThatThrownBy(() -> state(facts))
        .isInstanceOf(ImportException.class)
        .hasMessageContaining("system.yaml:" + message)
        .hasMessageNotContaining("MARK");
  }

  @Test
  void threadsChooseTheStackThatHasThem() throws IOException {
    state("services: {web: {threads: 4, replicas: 3}}");

    assertThat(text).contains("gthread", "workers: 2", "threads: 4", "replicas: 3");
  }

  @ParameterizedTest
  @CsvSource({"/deep, /ping", "/ping, /deep"})
  void healthCheckGoesByItsPath(String readiness, String liveness) throws IOException {
    write(FactsFile.COMMITTED, "services: {web: {paths: {/deep: {calls: [postgres]}}}}");
    read(write("web.yaml", PROBED.formatted(readiness, liveness)));

    assertThat(calls("web", "/deep").get(0).keys().get("share")).isNull();
    assertThat(calls("web", "/ping").get(0).keys().get("share")).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {".cascade/system.yaml", "deploy/.cascade/system.yml", "out/system.yaml"})
  void fileIsFoundForNamedFilesAndSavedOnWindows(String name) throws IOException {
    write(".git/HEAD", "");
    write(name, "\uFEFFremove:\r\n  - db\r\n");
    read(write("deploy/prod/compose.yaml", SHOP));

    assertThat(callees("web")).isEqualTo("orders");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\uFEFF# none\r\n", "---\n", "services:\n", "services:\n  web:\n"})
  void emptyFileChangesNothing(String facts) throws IOException {
    read(folder);
    String before = text;
    state(facts);

    assertThat(text).isEqualTo(before);
  }

  @Test
  void uncommentedStarterIsValidAndNoComposeFile() throws IOException {
    read(folder);
    String starter = Starter.text(plan.merge().draft(), plan.loads());
    write("out/system.yaml", starter.replaceAll("(?m)^# ?", ""));
    read(folder);

    assertThat(starter.lines().filter(line -> line.contains("  # "))).hasSize(10);
    assertThat(warnings()).isEmpty();
    assertThat(plan.loads().get(0).stated()).isInstanceOf(Keys.Guess.class);
    assertThat(plan.merge().draft().notes).noneMatch(one -> one.kind() == Draft.Note.Kind.CHOICE);
  }

  @Test
  void secondImportRenewsTheStarterAndNamesAMovedGuess() throws IOException {
    String web =
        "services:\n  web: {image: a, ports: [80], environment: {%s PAY_URL: 'https://pay.example/v1'}}";
    Path source = write("compose.yaml", web.formatted(""));
    write("out/values.yaml", "configuration.guessed-hold: 9ms");
    Importer importer = new Importer(folder.resolve("out"), READER, stage -> {});
    Path scenario = importer.run(List.of(source), InputStream.nullInputStream()).scenario();
    Files.writeString(
        scenario, Files.readString(scenario).replace("guessed-hold", "guessed-hold-2"));
    write("compose.yaml", web.formatted("DB_URL: 'postgres://db.example.org/a',"));

    assertThat(importer.run(List.of(source), InputStream.nullInputStream()).warnings())
        .singleElement()
        .asString()
        .contains("request.hold is now $(guessed-hold)");
    String starter = Files.readString(folder.resolve("out/system.yaml"));
    assertThat(starter).contains("postgres");
    assertThat(Starter.isUnedited("# mine\n" + starter)).isFalse();
  }

  @Test
  void firstImportSaysWhatAnAmbiguousGuessSets() throws IOException {
    Path source =
        write(
            "web.yaml",
            PROBED
                .formatted("/a", "/a")
                .replace("PAY_DEADLINE, value: '750'", "STOCK_URL, value: 'http://stock:80'"));
    write(FactsFile.COMMITTED, "{add: [bank: {outside: true}], services: {web: {calls: [bank]}}}");
    write("out/values.yaml", "# cascade-import: 0.5\nconfiguration.guessed-hold: 9ms");
    Importer importer = new Importer(folder.resolve("out"), READER, stage -> {});

    assertThat(importer.run(List.of(source), InputStream.nullInputStream()).warnings())
        .singleElement()
        .asString()
        .contains("guessed-hold now sets topology.", "guessed-hold-2");
  }

  @Test
  void valueForOneOfTwoProbesIsWarnedOf() throws IOException {
    write(
        "out/values.yaml",
        "topology.cluster.deployments.web.server.endpoints.probe.calls.probe-postgres.share: 100%");
    read(write("web.yaml", PROBED.formatted("/ping", "/deep")));

    assertThat(
            new ValueEffects(
                    ScenarioDocument.parse("", text),
                    ValuesFile.in(folder.resolve("out")).appliedTo(text))
                .warnings())
        .singleElement()
        .asString()
        .contains("now that of /ping");
  }

  @Test
  void statedFolderIsReadUnderTheImportedName() throws IOException {
    write("compose.yaml", SHOP + "  my_edge: {image: shop/edge, ports: ['80:80']}");
    write("x/build.gradle", "implementation 'org.springframework.boot:spring-boot-starter-web'");
    write("x/src/main/resources/application.properties", "server.tomcat.threads.max=37");
    state("services: {my-edge: {folder: x}}");

    assertThat(warnings()).isEmpty();
    assertThat(text).contains("threads: 37");
  }

  @Test
  void serverThatOnlyConsumesGetsMessagesFromOutside() throws IOException {
    state("services: {web: {consumes: rabbitmq}}");

    assertThat(plan.loads()).extracting(Load::target).containsExactly("web", "rabbitmq");
    assertThat(plan.merge().draft().notes)
        .noneMatch(one -> one.text().contains("in the background"));
  }

  private String notes() {
    return plan.merge().draft().notes.stream().map(Draft.Note::text).toList().toString();
  }

  @Test
  void eachRouteHasItsOwnRateAndPath() throws IOException {
    state(
        """
        users: [gateway]
        services:
          gateway:
            kind: proxy
            paths:
              /: {rate: 5/s, calls: [web: {path: /home}]}
              /find: {calls: [web: {path: /search, timeout: 7s}]}
              /orders: {rate: 2/s, calls: [orders]}
          web:
            paths: {/home: {onlyCalls: []}, /search: {rate: 3/s, onlyCalls: [db]}}
        """);

    assertThat(warnings()).isEmpty();
    assertThat(loads())
        .containsExactlyInAnyOrder(
            "web/home 5.0", "web/find/search 3.0", "orders/orders/request 2.0");
    assertThat(calls("web", "/find/search")).extracting(Call::target).containsExactly("db");
    assertThat(text).contains("timeout: 7s");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          celery worker -c 8 | processes: 2             | 2  | true
          celery worker      | processes: 1, threads: 9 | 9  | false
          sidekiq -c 7       | processes: 2             | 14 | false
          ./run              | processes: 3             | 3  | true
          """)
  void workerRunsProcessesTimesThreads(String command, String facts, int jobs, boolean isForked)
      throws IOException {
    write("compose.yaml", SHOP + "  jobs: {image: shop/jobs, command: %s}".formatted(command));

    state("services: {jobs: {consumes: rabbitmq, %s}}".formatted(facts));

    assertThat(warnings()).isEmpty();
    assertThat(service("jobs").config.get("threads").value()).isEqualTo(jobs);
    assertThat(text).contains("prefork: " + isForked);
  }

  @Test
  void threadsOfAConsumerAreMembers() throws IOException {
    state(
        "{add: [log: {kind: kafka}], services: {mailer: {consumes: log, replicas: 2, threads: 3}}}");

    assertThat(warnings()).isEmpty();
    assertThat(service("mailer").replicas()).isEqualTo(6);
    assertThat(notes()).contains("3 threads of mailer");
  }

  @Test
  void threadsOfAnAutoscaledConsumerAreRefused() throws IOException {
    write(
        FactsFile.COMMITTED,
        "{add: [log: {kind: kafka}], services: {web: {consumes: log, threads: 3}}}");
    String scaler =
        """
        ---
        apiVersion: autoscaling/v1
        kind: HorizontalPodAutoscaler
        metadata: {name: web}
        spec: {scaleTargetRef: {kind: Deployment, name: web}, maxReplicas: 2}
        """;

    read(
        write(
            "web.yaml",
            PROBED
                    .formatted("/a", "/a")
                    .replaceFirst("livenessProbe.*", "resources: {requests: {cpu: 1}}")
                + scaler));

    assertThat(warnings()).singleElement().asString().contains("emulated as a consumer");
  }

  @ParameterizedTest
  @CsvSource({"$PAY_DEADLINE ms, 750ms", "none, 3650d"})
  void workerTimeoutReplacesThatOfTheStack(String written, String value) throws IOException {
    state("services: {web: {workerTimeout: %s}}".formatted(written));

    assertThat(text).contains("workerTimeout: " + value);
  }

  @Test
  void serverTakesJobsFromADatabase() throws IOException {
    state("services: {web: {consumes: db}}");

    assertThat(service("web-consumer").source).isEqualTo(service("db-jobs"));
    assertThat(plan.loads()).extracting(Load::target).containsExactly("web", "db-jobs");
    assertThat(notes()).doesNotContain("in the background");
  }

  @Test
  void statedRetriesKeepARoutesConditions() throws IOException {
    write(
        "compose.yaml",
        SHOP
            + "  edge: {image: nginx, ports: ['80:80'], volumes: ['./a.conf:/etc/nginx/conf.d/default.conf']}");
    write(
        "a.conf",
        "server { location / { proxy_pass http://web:8000; proxy_next_upstream timeout http_503; } }");
    state("services: {edge: {calls: [web: {retries: 4}]}}");

    assertThat(text.lines().filter(line -> line.contains("max: 4")))
        .singleElement()
        .asString()
        .contains("503");
  }

  private void writeTraces() throws IOException {
    String span =
        "{'traceId':'%016x','id':'%016x',%s'kind':'SERVER','name':'get %s','timestamp':%d,'duration':%d,'localEndpoint':{'serviceName':'%s'}}";
    List<String> spans = new ArrayList<>();
    for (int i = 1; i <= 30; i++) {
      long start = 1_700_000_000_000_000L + i * 100_000L;
      spans.add(span.formatted(i, 1, "", List.of("/a", "/b", "/c").get(i % 3), start, 5000, "web"));
      spans.add(
          span.formatted(
              i, 2, "'parentId':'0000000000000001',", "/list", start + 1000, 2000, "orders"));
    }
    write("traces.json", spans.toString().replace('\'', '"'));
  }

  @Test
  void factsOutweighTracesAndKeepTheRest() throws IOException {
    writeTraces();
    state(
        """
        remove: [web/c]
        services:
          web:
            onlyCalls: [orders: {timeout: 1s}]
            paths: {/a: {rate: 7/s, neverCalls: [orders], calls: [payments]}}
        """);

    assertThat(warnings()).isEmpty();
    assertThat(calls("web", "/a")).extracting(Call::target).containsExactly("payments");
    assertThat(calls("web", "/b"))
        .extracting(one -> one.path() + " " + one.keys().get("timeout").value())
        .containsExactly("/list 1s");
    assertThat(loads()).hasSize(2).contains("web/a 7.0");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void generatedFactsGiveAValidScenarioOrAnErrorWithALine(boolean isTraced) throws IOException {
    if (isTraced) {
      writeTraces();
    }
    int seeds = Integer.getInteger("cascade.facts", Boolean.getBoolean("cascade.full") ? 40 : 10);
    for (int seed = 0; seed < seeds; seed++) {
      String facts = generated("FILE", new Random(seed));
      try {
        state(facts);
      } catch (ImportException refused) {
        assertThat(refused).as(facts).hasMessageContaining("system.yaml:1:");
      } catch (RuntimeException broken) {
        throw new AssertionError(
            facts + "\n" + broken.getMessage() + "\n" + broken.getStackTrace()[0], broken);
      }
    }
  }

  private static String generated(String symbol, Random random) {
    String choices =
        switch (symbol) {
          case "FILE" ->
              "{TOP, services: [NAME: {PART, ASK}, NAME: {PART, ASK}, web: {ASK, paths: [PATH: {ASK}, PATH: {ASK}]}]}";
          case "TOP" -> "users: [NAME]|remove: [NAME]|remove: [web/a]|add: [bank: {PART}]";
          case "NAME" -> "web|orders|payments|gateway|mailer|rabbitmq|db|bank";
          case "PATH" -> "/a|/b|/list|/request";
          case "KIND" -> "server|worker|scheduled|proxy|proxy|database|redis|kafka|pooler";
          case "PART" ->
              "kind: KIND|kind: KIND|consumes: NAME|threads: 3|processes: 2|replicas: 2|outside: true|paths: [PATH: {ASK}]";
          case "ASK" ->
              "rate: about 5/s|rate: 0/s|cpu: about 2ms|neverCalls: [NAME]|calls: [NAME: {CALL}, NAME: {CALL}]|onlyCalls: [NAME: {CALL}]";
          default ->
              "|path: PATH|path: PATH|timeout: about 1s|timeout: none|retries: 0|retries: 2|pool: 4|pool: 2|breaker: {}|breaker: {name: x, window: 5}|share: about 9%|repeat: 2|optional: true";
        };
    String[] all = choices.split("\\|", -1);
    return Pattern.compile("[A-Z]{3,}")
        .matcher(all[random.nextInt(all.length)])
        .replaceAll(inner -> generated(inner.group(), random));
  }

  @ParameterizedTest
  @CsvSource({
    "System.yaml, 1",
    "system.yaml.txt, 1",
    "facts.yaml, 1",
    "accepted.yml, 0",
    "README.md, 0"
  })
  void warnsOfAnUnknownCommittedFile(String name, int count) throws IOException {
    write(".cascade/" + name, "{}");
    read(folder.resolve("compose.yaml"));

    assertThat(plan.facts().warnings()).hasSize(count).allMatch(note -> note.text().contains(name));
  }

  @ParameterizedTest
  @CsvSource({"shop/web, false", "hr/web, true"})
  void readsAFarFolderOnlyIfItsWholeNameIsExplained(String image, boolean isRead)
      throws IOException {
    write(".git/HEAD", "");
    write(
        "teams/Hr.Web/Hr.Web.csproj",
        "<Project><PackageReference Include=\"Serilog\" /></Project>");
    write("teams/Hr.Web/appsettings.json", "{\"PayrollUrl\": \"http://payroll.example.org\"}");
    read(
        write(
            "deploy/compose.yaml",
            "services: {web: {image: %s, ports: [80], environment: {DB_URL: 'postgres://db.example.org/a'}}}"
                .formatted(image)));

    assertThat(plan.merge().draft().service("web").dependencies())
        .containsKey("postgres")
        .hasSize(isRead ? 2 : 1);
  }
}
