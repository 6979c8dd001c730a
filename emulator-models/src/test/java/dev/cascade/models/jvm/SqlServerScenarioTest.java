package dev.cascade.models.jvm;

import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.fault.FaultKind;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import java.io.File;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The SQL server answers as PostgreSQL does or refuses, and keeps what it has shown. */
@OnLinux
@Tag("incident")
class SqlServerScenarioTest {
  private static final Path SOURCES = Path.of("src/test/resources/jvm-programs").toAbsolutePath();
  private static final Path DIALOGUE = SOURCES.resolve("sql/dialogue.txt");
  private static final Path REFUSED = SOURCES.resolve("sql/refused.txt");
  private static final SqlServer DB = SqlServer.named("db");
  private static final SqlServer LEDGER = DB.schema("jvm-programs/sql/ledger.sql");

  /**
   * Writes rows in pairs. No pair may be torn, and no row that was confirmed or read may vanish.
   */
  static final class Bookkeeper {
    public static void main(String[] urls) throws InterruptedException {
      int known = 0;
      for (int place = 0; !Driver.isEnding(); place++) {
        Thread.sleep(500 - System.currentTimeMillis() % 500);
        try (Connection connection =
                DriverManager.getConnection(urls[Driver.number() - 1], "someone", "any");
            Statement statement = connection.createStatement()) {
          ResultSet count = statement.executeQuery("select count(*) from entry");
          if (!count.next() || count.getInt(1) < known || count.getInt(1) % 2 != 0) {
            throw new AssertionError(count.getInt(1) + " rows after " + known);
          }
          known = count.getInt(1);
          connection.setAutoCommit(false);
          for (int side = 0; side < 2; side++) {
            statement.execute(
                "insert into entry values (%d, %d, %d, repeat('x', 3000))"
                    .formatted(Driver.number(), place, side));
          }
          connection.commit();
          known += 2;
        } catch (SQLException down) {
          if (!down.getSQLState().matches("08.*|90067|90121")) {
            throw new AssertionError(down);
          }
        }
      }
      if (known == 0) {
        throw new AssertionError("Nothing was written.");
      }
    }
  }

  private static Emulation emulation(String[] jars, SqlServer db, JvmProgram client)
      throws Exception {
    ScenarioBuilder scenario = Scenario.named("sql").duration(Duration.ofSeconds(45));
    for (JvmProgram program : List.of(db.program().restartAfter(Duration.ofSeconds(1)), client)) {
      scenario = scenario.entry(program.jars(jars).classes(JvmConfig.Classes.SHARED).entry());
    }
    return Emulation.of(scenario);
  }

  private static Emulation dialogue(SqlServer db, String url, String lines) throws Exception {
    return emulation(RealSystems.classPath("sql"), db, speaker(url, lines));
  }

  private static JvmProgram speaker(String url, String lines) {
    return JvmProgram.of("client", 1).main("Dialogue", url, "/lines").file("/lines", lines);
  }

  private static List<String> logOf(Emulation emulation) {
    RunResult run = emulation.run();
    assertThat(run.end().failure()).isNull();
    return run.recording().log();
  }

  private static void assertAgrees(Emulation dialogue) {
    assertThat(logOf(dialogue)).anyMatch(line -> line.endsWith(" 0 answers differ"));
  }

  private static String failureOf(Emulation emulation, String... steps) {
    return Programs.failureOf(() -> assertThat(emulation).under().holdsWith(1, steps));
  }

  @Test
  void givesTheAnswersOfTheDialogue() throws Exception {
    assertAgrees(dialogue(DB, DB.postgresUrl(), Files.readString(DIALOGUE)));
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"42.7.4", "42.7.7"})
  void givesThemToOlderDrivers(String version) throws Exception {
    String lines = "a: @driver => " + version + "\n" + Files.readString(DIALOGUE);

    assertAgreesWith("org.postgresql:postgresql:" + version, lines);
  }

  /** The versions of Spring Boot 3.2 and 4.0. */
  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"2.2.224", "2.4.240"})
  void givesThemWithOtherVersionsOfH2(String version) throws Exception {
    assertAgreesWith("com.h2database:h2:" + version, Files.readString(DIALOGUE));
  }

  private static void assertAgreesWith(String artifact, String lines) throws Exception {
    String[] jars =
        Stream.concat(
                Stream.of(RealSystems.jarsOf(artifact)), Stream.of(RealSystems.classPath("sql")))
            .toArray(String[]::new);
    assertAgrees(emulation(jars, DB, speaker(DB.postgresUrl(), lines)));
  }

  @Test
  @Tag("long")
  void showsTheOldRowsWhileACommitWaitsForTheDisk() throws Exception {
    String lines =
        """
        a: @sleep
        a: @sleep
        a: insert into entry values (1, 1, 1, '') => waits
        b: select count(*) from entry => [0]
        a: ... => 1
        b: select count(*) from entry => [1]
        """;

    assertAgrees(
        dialogue(LEDGER, DB.postgresUrl(), lines)
            .with(
                DrawnSteps.adding(
                    List.of("{at: 5s, action: disk, target: db, latency: 2s, duration: 20s}"))));
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"dialogue.txt", "refused.txt"})
  void realPostgresGivesThemToo(String file) throws Exception {
    Process process =
        new ProcessBuilder(
                "bash",
                "../examples/spring-boot/with-postgres",
                "bash",
                "-c",
                "createdb -h 127.0.0.1 -E UTF8 -T template0 db && java -cp \"$0\" Dialogue \"jdbc:postgresql://127.0.0.1:$PGPORT/db?user=$PGUSER&password=$PGPASSWORD\" \"$1\"",
                String.join(File.pathSeparator, RealSystems.classPath("sql")),
                DIALOGUE.resolveSibling(file).toString())
            .redirectErrorStream(true)
            .start();

    assertThat(process.inputReader().lines()).contains("0 answers differ");
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(strings = {"validate", "update"})
  void servesTwoSpringServicesThatMigrateAtOnce(String schemaMode) throws Exception {
    JvmProgram shop =
        JvmProgram.of("shop", 2)
            .main("shop.Shop")
            .file("/sql/V1__shop.sql", Files.readString(SOURCES.resolve("jpa/V1__shop.sql")))
            .property("spring.flyway.locations", "filesystem:/sql")
            .property("spring.jpa.hibernate.ddl-auto", schemaMode)
            .property("spring.datasource.username", "shop")
            .property("spring.datasource.url", DB.postgresUrl());

    List<String> log = logOf(emulation(RealSystems.classPath("jpa"), DB, shop));

    assertThat(log)
        .filteredOn(line -> line.contains("Successfully applied 1 migration"))
        .hasSize(1);
    assertThat(log)
        .noneMatch(line -> line.contains("Application run failed"))
        .filteredOn(
            line ->
                line.endsWith(
                    "read 2020-02-03T04:05:06.789Z 12.50 2020-02-03 -1 {\"a\": 1}, kept one_token"))
        .hasSize(2);
  }

  private static Emulation bookkeeping(boolean hasH2Client) throws Exception {
    String url = DB.postgresUrl() + "&socketTimeout=2";
    return emulation(
        RealSystems.classPath("sql"),
        LEDGER,
        JvmProgram.of("client", 2)
            .main(Bookkeeper.class, url, hasH2Client ? DB.h2Url() + ";NETWORK_TIMEOUT=2000" : url));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsCommitsThroughAPowerCutDuringASlowSync(boolean hasH2Client) throws Exception {
    assertThat(bookkeeping(hasH2Client))
        .under()
        .holdsWith(
            1,
            "{at: 5s, action: disk, target: db, latency: 700ms, duration: 5s}",
            "{at: 9s, action: crash, target: db, duration: 20s}");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("long")
  void keepsCommitsInASearch(boolean hasH2Client) throws Exception {
    assertThat(bookkeeping(hasH2Client))
        .under(FaultKind.crashes("db"), FaultKind.kills("db"), FaultKind.slowDisks("db"))
        .holdsIn(40);
  }

  @ParameterizedTest
  @Tag("long")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      a: begin isolation level serializable | transaction_isolation (serializable)
      a: select * from entry for share | The last statement: select * from entry for share
      a: begin; drop table entry; rollback | H2 cannot undo it
      a: begin; drop table entry/a: @sleep/a: @sleep/a: @sleep | H2 cannot undo it
      a: create table p (i int)/a: begin; insert into p values (1); truncate table entry/b: select * from p | uncommitted changes of public.p
      a: begin; alter table entry add x int/b: select column_name from information_schema.columns where table_name = 'entry' | uncommitted changes of public.entry
      a: insert into entry values (1, 1, 1, '')/a: begin; update entry set note = 'x'/b: delete from entry e where exists (select 1 from entry o where o.note = e.note) => waits/a: commit | while public.entry changed
      a: insert into entry values (1, 1, 1, '')/a: begin; update entry set note = 'x'/b: select 1 from entry e, entry o for update => waits/a: commit | while public.entry changed
      a: create table p (i int primary key); insert into p values (1)/a: begin; update p set i = 2/b: delete from p => waits/a: commit | while public.p changed
      a: create table p (i int primary key); create table c (i int references p); insert into p values (1)/a: begin; update p set i = 1/c: begin; insert into c values (1)/b: update p set i = 2 => waits/a: commit | An update of a key waited
      a: create table p (i int)/a: begin; select 1 from p/b: begin; select 1 from entry/c: truncate p => waits/d: truncate entry => waits/a: select 1 from entry => waits/b: select 1 from p | PostgreSQL would reorder
      a: create table p (i int primary key); create table c (i int references p)/a: begin; alter table p add x int/b: insert into c values (null) | A new row refers to public.p
      a: create table p (i int primary key); create table c (i int references p)/a: begin; insert into p values (1); truncate entry/b: insert into c values (1) | uncommitted changes of public.p
      a: create table p (i int primary key); create table c (i int references p)/a: begin; table p/b: drop table c | A drop also affects public.p
      a: create schema s/a: begin; create table s.entry (i int)/b: set search_path = s, public; table entry | uncommitted changes of s.entry
      a: with entry as (select 1 i) select * from entry | has the name of public.entry
      a: table U&"entry" | no Unicode escapes
      a: select 1 from entry e, page p limit 1 for update | would lock other rows
      a: create table p (i int unique, j int unique); create sequence s; insert into p values (1, 1)/a: insert into p values (2, nextval('s')) on conflict (i) do nothing | which key of a row conflicts
      a: insert into page values (1), (2)/a: @first select * from page for update | more rows than the client fetches
      a: listen news | lacks this kind of statement
      a: begin; commit and chain | no chained or prepared transactions
      a: begin; drop table page; table page | A migration failed
      """)
  void refusesWhereH2WouldDiffer(String lines, String reason) throws Exception {
    assertThat(
            failureOf(
                dialogue(LEDGER, DB.postgresUrl(), lines.replace('/', '\n')),
                "{at: 6s, action: crash, target: db, duration: 1s}"))
        .containsIgnoringWhitespaces(reason);
  }

  /** Each case is a reason and a dialogue with PostgreSQL's answers. */
  static Stream<Arguments> validStatements() throws IOException {
    return Stream.of(Files.readString(REFUSED).split("\n# ", -1))
        .skip(1)
        .map(block -> Arguments.of((Object[]) block.split("\n", 2)));
  }

  @ParameterizedTest(name = "[{index}] {0}")
  @Tag("long")
  @MethodSource("validStatements")
  void givesNoOrdinaryErrorForAValidStatement(String reason, String lines) throws Exception {
    assertThat(failureOf(dialogue(DB, DB.postgresUrl(), lines)))
        .containsIgnoringWhitespaces(reason);
  }

  @Test
  void pointsToTheRealServerWhenItRefuses() throws Exception {
    assertThat(failureOf(dialogue(DB, DB.postgresUrl(), "a: vacuum")))
        .containsIgnoringWhitespaces("Postgres.named(\"db\")");
  }

  @Test
  @Tag("long")
  void refusesAWaitInH2ThatCouldHideADeadlock() throws Exception {
    String lines =
        """
        h: @connect %s
        h: begin; insert into page values (1)
        a: begin; select pg_advisory_xact_lock(1)
        b: select pg_advisory_xact_lock(1) => waits
        a: alter table page add x int
        """
            .formatted(DB.h2Url());

    assertThat(failureOf(dialogue(LEDGER, DB.postgresUrl(), lines)))
        .containsIgnoringWhitespaces("could hide a deadlock");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void readsASchemaAsEditorsSaveIt(String encoding, @TempDir Path folder) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("my schema.sql"),
            "\uFEFF-- it's; new\r\nCREATE TABLE t (s text);\r\ninsert into t values ('é;{host}')",
            Charset.forName(encoding));

    assertAgrees(
        dialogue(DB.schema(file.toString()), DB.h2Url(), "a: select left(s, 4) from t => [é;{h]"));
  }

  @Test
  void namesTheLineOfAWrongStatement(@TempDir Path folder) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("schema.sql"), "create table t (i int);\n\ncreate tabel u (i int);");
    Emulation emulation = dialogue(DB.schema(file.toString()), DB.postgresUrl(), "");
    assertThat(failureOf(emulation)).contains("line 3 of " + file, "create tabel u");
  }

  @Test
  void namesAMissingSchemaOrJar() {
    assertThatThrownBy(() -> DB.schema("absent.sql"))
        .hasMessageContaining("(absent.sql) is neither");
    assertThatThrownBy(() -> Programs.log(DB.program().jars("target/classes")))
        .hasMessageContaining("<artifactId>h2</artifactId>");
  }
}
