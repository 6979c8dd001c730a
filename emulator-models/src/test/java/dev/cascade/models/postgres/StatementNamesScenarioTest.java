package dev.cascade.models.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.cascade.testkit.EmulationAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** A failure names the statements of the real server, in its messages and at its crash points. */
@EnabledIf("dev.cascade.models.postgres.Postgres#isAvailable")
@Tag("incident")
class StatementNamesScenarioTest {
  /** The last of some statements comes at 4.5 s, and the crash before one of its effects. */
  private static String failureOf(String statements, int afterEffects) {
    int last = statements.lastIndexOf('\n') + 1;
    String script =
        statements.substring(0, last)
            + "select pg_sleep_until('2026-01-01 00:00:04.5Z')\n"
            + statements.substring(last);
    var run =
        EmulationAssertions.assertThat(
                PostgresScenarioTest.sessions(PostgresScenarioTest.DB, script))
            .under()
            .atEnd("show the run", world -> false);
    String crash = "{at: 4s, afterEffects: %d, action: crash, target: db-1, duration: 1s}";
    // The first effect is the answer to the sleep.
    return catchThrowable(() -> run.holdsWith(1, crash.formatted(1 + afterEffects))).getMessage();
  }

  @Test
  void crashBeforeAWriteNamesTheStatementThatWrites() {
    assertThat(failureOf("insert into note values ('a')\ninsert into note values ('b')", 0))
        .containsPattern(
            "just before db-1 writes /data/pg/pg_wal/\\p{XDigit}{24} during INSERT note"
                .replace(" ", "\\s+"));
  }

  @Test
  void crashBeforeASyncNamesTheCommit() {
    assertThat(failureOf("begin\ninsert into note values ('a')\ncommit", 1))
        .containsIgnoringWhitespaces("just before db-1 syncs during COMMIT")
        .contains("app-1 -> db-1  COMMIT");
  }

  @Test
  void crashBeforeAnAnswerNamesIt() {
    assertThat(failureOf("begin\ninsert into note values ('a')\ncommit", 2))
        .containsIgnoringWhitespaces("just before db-1 sends COMMIT done to app-1");
  }

  /** The checkpointer syncs, while another process has the statement. */
  @Test
  void crashInABackgroundProcessNamesNoStatement() {
    assertThat(failureOf("insert into note values ('a')\ncheckpoint", 0))
        .containsIgnoringWhitespaces("just before db-1 syncs")
        .contains("app-1 -> db-1  CHECKPOINT")
        .doesNotContain("during");
  }
}
