package dev.cascade.models.jvm;

import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.kills;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.models.linux.LinuxProgram;
import dev.cascade.models.linux.MySql;
import dev.cascade.models.manifest.Deployment;
import dev.cascade.models.postgres.Clients;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import dev.cascade.testkit.Counterexample;
import dev.cascade.testkit.EmulationAssertions;
import dev.cascade.testkit.FaultSearchAssert;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real MySQL or MariaDB serves Connector/J, and loses commits only if it is told that it may.
 */
@EnabledIf("dev.cascade.models.linux.MySql#isAvailable")
@Tag("long")
class MySqlIT {
  static final MySql DB = MySql.named("db").schema("mysql/notes.sql");

  static JvmProgram client(String name, int hosts, Class<?> main, String... more) throws Exception {
    return JvmProgram.of(name, hosts)
        .jars("target/test-classes", RealSystems.jarsOf("com.mysql:mysql-connector-j:9.4.0"))
        .main(
            main, Stream.concat(Stream.of(DB.mysqlUrl()), Stream.of(more)).toArray(String[]::new));
  }

  private static Emulation session(MySql db, String... statements) throws Exception {
    return Emulation.of(
        Scenario.named("session")
            .duration(Duration.ofSeconds(10))
            .entry(db.entry())
            .entry(client("app", 1, MySqlClients.Session.class, statements).entry()));
  }

  private static List<String> answersOf(Emulation emulation) {
    RunResult run = emulation.run();
    assertThat(run.end().failure()).isNull();
    assertThat(run.recording().log()).noneMatch(line -> line.contains("[ERROR]"));
    return run.recording().log().stream()
        .filter(line -> line.contains(" app-1 > "))
        .map(line -> line.split(" > ", 2)[1])
        .toList();
  }

  private static final String SHOWS_TABLES =
      """
      $(command -v mariadbd mysqld) --defaults-file=/etc/my.cnf &
      until $(command -v mariadb mysql) --no-defaults -h127.0.0.1 -uann -p"$MYSQL_PASSWORD" my-shop -e 'show tables'; do sleep 1; done
      wait
      """;

  private static RunResult podWith(Path folder, String script) throws Exception {
    String manifest =
        """
        kind: ConfigMap
        metadata: {name: init}
        data:
          %s: rename table note to memo;
          1-tables.sql: create table note (n int);
          notes.txt: no script
        ---
        kind: Deployment
        metadata: {name: db}
        spec:
          template:
            spec:
              volumes: [{name: init, configMap: {name: init}}]
              containers:
                - name: db
                  image: mysql
                  env:
                    - {name: MYSQL_DATABASE, value: my-shop}
                    - {name: MYSQL_USER, value: ann}
                    - {name: MYSQL_PASSWORD, value: "it's a\\\\b"}
                  volumeMounts: [{name: init, mountPath: /docker-entrypoint-initdb.d}]
        """
            .formatted(script);
    Deployment db =
        Deployment.fromManifest(Files.writeString(folder.resolve("db.yaml"), manifest).toString())
            .image("mysql", MySql.named("db").program().script(SHOWS_TABLES));
    return Emulation.of(Scenario.named("pod").duration(Duration.ofSeconds(20)).entry(db.entry()))
        .run();
  }

  @Test
  void podRunsTheInitialScriptsOfItsManifest(@TempDir Path folder) throws Exception {
    assertThat(podWith(folder, "2-rows.sql").recording().log())
        .anyMatch(line -> line.endsWith(" memo"));
    assertThat(String.valueOf(podWith(folder, "0-early.sql").end().failure()))
        .contains("0-early.sql", "at line 1")
        .doesNotContain("rename table");
    assertThat(String.valueOf(podWith(folder, "2-rows.sh").end().failure()))
        .contains("Only .sql files run here");
  }

  static FaultSearchAssert search(MySql db) throws Exception {
    Emulation notes =
        Emulation.of(
            Scenario.named("notes")
                .duration(Duration.ofSeconds(40))
                .entry(db.entry())
                .entry(client("writer", 2, MySqlClients.Writer.class).entry())
                .entry(client("audit", 1, Clients.Audit.class).asLastCheck().entry()));
    return EmulationAssertions.assertThat(notes.withSeed(Long.getLong("cascade.firstSeed", 1)))
        .under(kills("db"), crashes("db"))
        .perRun(Integer.getInteger("cascade.mysqlFaults", 4)) // each costs a start
        .checking(MessageCheck.noneLost("stored"));
  }

  @Test
  void servesItsSchemaInEmulatedTimeWithTheDefaultsOfDurability() throws Exception {
    Emulation session =
        session(
            DB,
            "select concat(database(), ' ', current_date)",
            "select greet('Zoë')",
            "set @start = sysdate(6)",
            "select sleep(3)",
            "select timestampdiff(second, @start, sysdate(6))",
            "insert into stock values (1, 0)",
            "select @@innodb_flush_log_at_trx_commit",
            "select cast(@@innodb_doublewrite as char) in ('1', 'ON')",
            "select @@log_bin and @@sync_binlog = 1 or version() like '%MariaDB%'");

    assertThat(answersOf(session))
        .containsExactly(
            "db 2026-01-01", "{host} grüßt ZOË", "done 0", "0", "3", "error 1062", "1", "1", "1");
  }

  @Test
  void knowsTimeZonesByTheirNamesAlsoAsItsDefault() {
    var db = DB.setting("default_time_zone", "Asia/Tokyo").entry();
    String script =
        """
        $(command -v mysql || command -v mariadb) -h db-1 -uroot -N -e "
          select hour(convert_tz('2026-01-15 12:00', 'UTC', 'America/New_York'));
          select hour(convert_tz('2026-07-15 12:00', 'UTC', 'America/New_York'));
          select hour(now()); set time_zone = 'UTC'; select hour(now())" | sed 's/^/> /'
        """;
    LinuxProgram app =
        LinuxProgram.of("app", 1).software(db.config().software().getFirst()).script(script);

    assertThat(
            answersOf(
                Emulation.of(
                    Scenario.named("zones")
                        .duration(Duration.ofSeconds(10))
                        .entry(db)
                        .entry(app.entry()))))
        .containsExactly("7", "8", "9", "0");
  }

  @Test
  void seedFixesItsRandomValues() throws Exception {
    Emulation session = session(DB, "select concat(rand(), uuid(), hex(random_bytes(8)), now(6))");

    List<String> first = answersOf(session.withSeed(1));

    assertThat(first).singleElement().asString().doesNotStartWith("error");
    assertThat(answersOf(session.withSeed(1))).isEqualTo(first);
    assertThat(answersOf(session.withSeed(2))).isNotEqualTo(first);
  }

  @Test
  void failedSchemaEndsTheRunWithItsLineAndNoVerdict(@TempDir Path folder) throws Exception {
    Path schema = Files.writeString(folder.resolve("typo.sql"), "select 1;\ncreate tabel t;\n");

    RunResult run = session(DB.schema(schema.toString())).run();

    assertThat(CannotEmulateException.caused(run.end().failure())).isTrue();
    assertThat(Objects.requireNonNull(run.end().failure()).message())
        .contains("typo.sql", "at line 2", "tabel");
  }

  @Test
  void wrongSettingIsNamed() throws Exception {
    RunResult run = session(DB.setting("max_conections", "7")).run();

    assertThat(Objects.requireNonNull(run.end().failure()).message()).contains("max_conections");
  }

  @Test
  void keepsCommitsThroughAKillAPowerCutOnASlowDiskAndARestart() throws Exception {
    search(DB)
        .holdsWith(
            1,
            "{at: 5s, action: crash, target: db-1/db, duration: 1s}",
            "{at: 10s, action: disk, target: db, latency: 700ms, duration: 5s}",
            "{at: 13s, action: crash, target: db, duration: 3s}",
            "{at: 20s, action: rolling-restart, target: db}");
  }

  @Test
  void defaultLosesNoCommit() throws Exception {
    search(DB).holdsIn(Integer.getInteger("cascade.mysqlRuns", 10));
  }

  /**
   * MySQL still syncs its binary log. But a recovery only looks up in it the transactions that
   * InnoDB has kept as prepared (sql/xa/recovery.cc), and repeats none.
   */
  @Test
  void searchFindsTheCommitThatAPowerCutLosesWithoutASyncOfTheRedoLog() throws Exception {
    FaultSearchAssert search = search(DB.setting("innodb_flush_log_at_trx_commit", "2"));

    Counterexample found = search.shrinkingIn(4).failsIn(30);
    String failure =
        Programs.failureOf(
            () -> search.holdsWith(found.seed(), found.faults().toArray(String[]::new)));
    System.out.printf("Found in run %d: %s%n", found.runs(), failure);

    assertThat(failure).contains("not stored");
  }
}
