package dev.cascade.models.postgres;

import static dev.cascade.models.postgres.PostgresScenarioTest.DB;
import static dev.cascade.models.postgres.PostgresScenarioTest.logOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.models.linux.LinuxProgram;
import dev.cascade.models.manifest.Deployment;
import dev.cascade.node.Size;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.TopologyEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The server can do what other Linux programs can, and its log fits into a host. */
@EnabledIf("dev.cascade.models.postgres.Postgres#isAvailable")
@Tag("incident")
class PostgresProgramScenarioTest {
  private static final String MANIFEST =
      """
      kind: Deployment
      metadata: {name: db}
      spec:
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            containers:
              - name: db
                image: postgres:15
                args: [-c, max_connections=17]
                readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 1}
      ---
      kind: Service
      metadata: {name: db}
      spec:
        selector: {app: db}
        ports: [{port: 5432}]
      ---
      kind: Deployment
      metadata: {name: app}
      spec:
        template:
          spec:
            containers: [{name: app, image: app}]
      """;

  /** The script has the function {@code sql}, which prints each answer after a {@code >}. */
  private static LinuxProgram client(String script) {
    String sql = "sql() { echo \"> $(psql -h ${2:-db} -U postgres -d db -Atc \"$1\" 2>&1)\"; }\n";
    return LinuxProgram.of("app", 1)
        .software(PostgresModel.installation().toString())
        .script(sql + script);
  }

  private static Emulation asking(TopologyEntry<?> server, String script) {
    return Emulation.of(
        Scenario.named("asking")
            .duration(Duration.ofSeconds(50))
            .entry(server)
            .entry(client(script).entry()));
  }

  private static List<String> answersOf(Emulation emulation) {
    return logOf(emulation).stream()
        .filter(line -> line.contains(" > "))
        .map(line -> line.split(" > ", 2)[1])
        .toList();
  }

  @Test
  void logsItsLinesAndSpreadsOverZones() {
    List<String> lines = new CopyOnWriteArrayList<>();
    var entry = DB.logging(lines::add).standbys(1).entry("east", "west");

    assertThat(answersOf(asking(entry, "sql 'show max_wal_size'"))).containsExactly("32MB");
    assertThat(lines).anyMatch(line -> line.matches(".* db-2 .*started streaming.*"));
    assertThat(entry.zones()).containsExactly("east", "west");
  }

  @Test
  void servesItsSchemaInAPodWithTheArgumentsOfTheManifest(@TempDir Path folder) throws IOException {
    Path schema = Files.writeString(folder.resolve("a.sql"), "create view v as select '{host}' h;");
    Deployment all =
        Deployment.fromManifest(Files.writeString(folder.resolve("db.yaml"), MANIFEST).toString());
    Deployment db =
        all.named("db").image("postgres", Postgres.named("db").schema(schema.toString()));
    Deployment app =
        all.named("app")
            .image("app", client("sleep 2; sql 'table v'; sql 'show max_connections'; sleep 99"));

    assertThat(
            answersOf(
                Emulation.of(
                    Scenario.named("pods").duration(Duration.ofSeconds(10)).entry(db.entry(app)))))
        .containsExactly("{host}", "17");
  }

  private static Emulation cluster(Path folder, String db) {
    return cluster(folder, "model: postgres, " + db, "store", "");
  }

  private static Emulation cluster(Path folder, String db, String host, String ofApp) {
    String text =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: pods}
        spec:
          duration: 40s
          topology:
            - name: cluster
              model: kubernetes
              replicas: 2
              config:
                warmStart: true
                deployments:
                  - {name: store, replicas: 1, %s}
                  - name: app
                    replicas: 1
                    model: linux
                    %s
                    config:
                      software: [%s]
                      script: |
                        until psql -h %s -U clerk -d shop -Atc "insert into note values (1)" \\
                          -c "select '> ' || count(*) from note" 2>/dev/null; do sleep 3; done; sleep 99
        """
            .formatted(db, ofApp, PostgresModel.installation(), host);
    return Emulation.of(
        new ScenarioReader(ModelCatalog.load())
            .read(new ScenarioSource("pods.yaml", text, folder), Overrides.NONE),
        List.of(),
        1);
  }

  @Test
  void modelRunsInAPodWhoseEmptyDirKeepsItsCommitsThroughACrash(@TempDir Path folder)
      throws IOException {
    Files.writeString(folder.resolve("a.sql"), "create table note (n int);");
    String db =
        "mounts: [{path: /data, emptyDir: data}], config: {database: shop, roles: [clerk], schema: [{file: a.sql}]}";
    String crash = "{at: 6s, action: crash, target: cluster, duration: 2s}";

    assertThat(answersOf(cluster(folder, db).with(DrawnSteps.adding(List.of(crash)))))
        .containsExactly("1", "2");
    assertThatThrownBy(() -> cluster(folder, "config: {synchronous: true}"))
        .hasMessageContaining("without a standby");
  }

  @Test
  void podRunsTheInitialScriptsOfItsManifestAsItsUser(@TempDir Path folder) throws IOException {
    Files.writeString(
        folder.resolve("db.yaml"),
        """
        kind: ConfigMap
        metadata: {name: init}
        data:
          2-rows.sql: do $$ begin insert into note values (length('$(a)')); end $$;
          1-tables.sql: create schema clerk; create table note (n int); table clerk.note;
        ---
        kind: Deployment
        metadata: {name: store}
        spec:
          template:
            spec:
              volumes: [{name: init, configMap: {name: init}}, {name: shm, emptyDir: {medium: Memory}}]
              containers:
                - name: db
                  image: postgres:15
                  env: [{name: POSTGRES_USER, value: clerk}, {name: POSTGRES_DB, value: shop}]
                  volumeMounts:
                    - {name: init, mountPath: /docker-entrypoint-initdb.d}
                    - {name: shm, mountPath: /dev/shm}
        """);
    String db = "manifest: db.yaml, images: {postgres: {model: postgres}}";

    Deployment inJava =
        Deployment.fromManifest(folder.resolve("db.yaml").toString())
            .image("postgres", Postgres.named("store"));

    assertThat(answersOf(cluster(folder, db, "store", ""))).containsExactly("2");
    assertThat(inJava.entry().config().deployments().getFirst().config().config())
        .isInstanceOfSatisfying(
            PostgresConfig.class,
            config -> {
              assertThat(config.schema())
                  .map(PostgresConfig.Script::file)
                  .containsExactly("1-tables.sql", "2-rows.sql");
              assertThat(config.database()).isEqualTo("shop");
              assertThat(config.owner()).isEqualTo("clerk");
            });
  }

  @Test
  void sidecarServesItsPodOnLoopback(@TempDir Path folder) {
    String other = "model: linux, config: {script: sleep 99}";
    String sidecar =
        "sidecars: [{name: shop, model: postgres, config: {roles: [clerk], schema: [{sql: create table note (n int)}]}}]";

    assertThat(answersOf(cluster(folder, other, "localhost", sidecar))).containsExactly("1");
  }

  @Test
  void podRefusesWhatOnlyAnEntryCanHave(@TempDir Path folder) throws IOException {
    Deployment db =
        Deployment.fromManifest(Files.writeString(folder.resolve("db.yaml"), MANIFEST).toString())
            .named("db");

    assertThatThrownBy(() -> db.image("postgres", DB.standbys(1)))
        .hasMessageContaining("has standbys");
    assertThatThrownBy(db.image("postgres", DB.diskSpace(Size.parse("1Gi")))::entry)
        .hasMessageContaining("diskSpace");
    assertThatThrownBy(
            () ->
                Emulation.of(
                    Scenario.named("pods")
                        .entry(db.image("postgres", DB.setting("port", "1")).entry())))
        .hasMessageContaining("sets itself");
  }

  /**
   * A million rows take half of a host's 256 MiB, and their log would take more than the rest. The
   * log that a standby lacks takes a further 40 MB, which are 300,000 of these rows.
   */
  @ParameterizedTest
  @Tag("long")
  @CsvSource({"0, 1000000", "1, 700000"})
  void largeWritesFitIntoThePrimaryAndItsStandby(int standbys, int rows) {
    String script =
        """
        sql 'create table item as select n, md5(n::text) tag from generate_series(1, %d) n'
        sql 'create unique index on item (n)'
        sql 'update item set tag = reverse(tag) where n <= %d'
        """
            .formatted(rows, rows / 2);

    assertThat(answersOf(asking(DB.standbys(standbys).entry(), script)))
        .containsExactly("SELECT " + rows, "CREATE INDEX", "UPDATE " + rows / 2);
  }

  /** The checkpoints would remove all but the last segments of the log. */
  @Test
  void standbyCatchesUpWithALogThatCheckpointsHavePassed() {
    String script =
        """
        sleep 4
        for round in 1 2 3; do
          sql "insert into note values ('a'); select pg_switch_wal(); checkpoint" >/dev/null
        done
        sleep 20
        sql 'select count(*) from note' db-2
        """;
    String crash = "{at: 3s, action: crash, target: db-2, duration: 10s}";

    assertThat(
            answersOf(
                asking(DB.standbys(1).entry(), script).with(DrawnSteps.adding(List.of(crash)))))
        .containsExactly("3");
  }
}
