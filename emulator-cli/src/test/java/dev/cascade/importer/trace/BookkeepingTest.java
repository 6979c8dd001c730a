package dev.cascade.importer.trace;

import static dev.cascade.importer.trace.Spans.trees;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Spans that get or test a connection are no queries (issue 47). */
@Tag("incident")
class BookkeepingTest {
  private static Spans store(Spans spans, int id, String name, String... more) {
    List<String> tags = new ArrayList<>(List.of("db.system", "mysql", "server.address", "db"));
    tags.addAll(List.of(more));
    return spans.add(id, 1, "web", "CLIENT", name, 10L * id, 5, tags.toArray(String[]::new));
  }

  private static Spans web() {
    return new Spans().add(1, 0, "web", "SERVER", "home", 0, 100);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          connect                  | a                              | b          |
          pool.acquire             | a                              | b          |
          DataSource.getConnection | a                              | b          |
          sql.conn.reset_session   | a                              | b          |
          redis.dial               | a                              | b          |
          wait                     | db.client.connection.pool.name | main       |
          stock                    | db.operation.name              | CONNECT    |
          stock                    | db.statement                   | ''         |
          stock                    | db.query.text                  | ;          |
          stock                    | db.statement                   | /* ping */ |
          stock                    | db.statement                   | -- ping    |
          connect                  | db.statement                   | CALL a()   | connect
          stock                    | db.statement                   | /* a */ DO | stock
          checkout                 | a                              | b          | checkout
          disconnect               | a                              | b          | disconnect
          COMMIT                   | a                              | b          | commit
          """)
  void leavesOutSpansThatAskForNothing(String name, String key, String value, String query) {
    Spans spans = store(store(web(), 2, name, key, value), 3, "SELECT", "db.statement", "SELECT a");

    assertThat(trees(spans.read()))
        .containsExactly("web/home(" + (query == null ? "" : "db/" + query + "? ") + "db/select?)");
  }

  @Test
  void keepsThemIfNothingElseShowsTheStore() {
    assertThat(trees(store(web(), 2, "stock", "db.statement", "").read()))
        .containsExactly("web/home(db/stock?)");
  }

  @ParameterizedTest
  @CsvSource({"300, 10300", "1300, 10000"})
  void roundedStartsMakeNoShortCallParallel(long firstMicros, long secondOffset) {
    Spans spans =
        web()
            .add(2, 1, "web", "CLIENT", "GET", 10, 40, "server.address", "tax")
            .add(3, 1, "web", "CLIENT", "get", 10, 7, "db.system", "redis");
    spans.lines().replaceAll(line -> line.replace(":7000,", ":" + firstMicros + ","));

    assertThat(spans.read().requests().get(0).root().hops())
        .filteredOn(hop -> hop.callee().service().equals("tax"))
        .extracting(Visit.Hop::offsetMicros)
        .containsExactly(secondOffset);
  }
}
