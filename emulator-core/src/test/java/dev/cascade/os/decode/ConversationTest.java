package dev.cascade.os.decode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.jvm.decode.Decoder;
import dev.cascade.node.Caption;
import dev.cascade.os.tcp.Label;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The recorded bytes come from the serializers of kafka-clients 4.1.0, and from the JDBC driver
 * 42.7.11 with PostgreSQL 15. The titles of the others name their programs.
 */
class ConversationTest {
  private static final String GET = ">GET /a HTTP/1.1||";
  private static final String TLS = "\026\003\001\002\000\001\000\001\374\003\003 random bytes";
  static final String STARTUP = ">\0\0\0\020\0\003\0\0user\0a\0\0";
  private static final String READY = postgres('Z', "I");

  static String sized(int extra, String body) {
    return new String(
            ByteBuffer.allocate(4).putInt(extra + body.length()).array(),
            StandardCharsets.ISO_8859_1)
        + body;
  }

  static String postgres(char type, String body) {
    return type + sized(4, body);
  }

  static String execute(String statement) {
    return postgres('B', "\0" + statement + "\0") + postgres('E', "\0");
  }

  static Stream<Writes> connections() throws IOException {
    return Stream.of(
            http(),
            redis(),
            unusual(),
            MySqlWrites.unusual(),
            Writes.recorded("mysql.txt"),
            Writes.recorded("kafka.txt"),
            Writes.recorded("postgres.txt"),
            Writes.recorded("unusual.txt"))
        .flatMap(some -> some);
  }

  static String resp(String... words) {
    return Stream.of(words)
        .map(word -> "$" + word.length() + "|" + word + "|")
        .reduce("*" + words.length + "|", String::concat);
  }

  private static Stream<Writes> redis() {
    String mark = "m".repeat(40);
    return Stream.of(
        Writes.of(
            "Redis's commands, without their secrets and values",
            ">" + resp("AUTH", "secret"),
            "FOLDED AUTH",
            "<+OK|",
            "FOLDED AUTH done",
            ">"
                + resp("set", "cart:7", "x".repeat(70_000))
                + resp("GET", "gone")
                + resp("LRANGE", "log", "0", "1"),
            "DRAWN SET cart:7; GET gone; LRANGE log",
            "<-READONLY You can't write|$-1|" + resp("message", "a"),
            "DRAWN SET cart:7 failed: READONLY; GET gone nil; LRANGE log done",
            ">" + resp("MULTI") + resp("EVAL", "return 1", "0") + resp("EXEC"),
            "DRAWN MULTI; EVAL; EXEC",
            "<+OK|+QUEUED|*2|%1|+a|_|*0|",
            "DRAWN MULTI done; EVAL queued; EXEC done",
            ">" + resp("CLIENT", "reply", "off"),
            "unknown"),
        Writes.of(
            "Redis's subscriptions, and a command after them",
            ">" + resp("SUBSCRIBE", "a", "b"),
            "DRAWN SUBSCRIBE a",
            "<*3|$9|subscribe|$1|a|:1|*3|$9|subscribe|$1|b|:2|",
            "DRAWN SUBSCRIBE a done; SUBSCRIBE b done",
            "<" + resp("message", "b", "text"),
            "DRAWN Redis message b",
            ">" + resp("UNSUBSCRIBE") + resp("GET", "k"),
            "DRAWN UNSUBSCRIBE; GET k",
            "<*3|$11|unsubscribe|$1|a|:1|*3|$11|unsubscribe|$1|b|:0|",
            "DRAWN UNSUBSCRIBE a done; UNSUBSCRIBE b done",
            "<>2|$10|invalidate|_|$1|v|",
            "DRAWN Redis push; GET k done"),
        Writes.of(
            "Redis's replication",
            ">" + resp("PSYNC", "?", "-1"),
            "DRAWN PSYNC",
            "<\n",
            "FOLDED Redis keepalive",
            "<+FULLRESYNC id 0|",
            "DRAWN PSYNC done",
            "<$EOF:" + mark + "|REDIS" + "\n*1|".repeat(30) + mark,
            "DRAWN Redis snapshot",
            ">" + resp("REPLCONF", "ACK", "0"),
            "FOLDED REPLCONF",
            "<" + resp("ping"),
            "FOLDED replicated PING",
            "<" + resp("DEL", "k"),
            "DRAWN replicated DEL k"),
        Writes.of("memcached", ">get a|", "unknown"),
        Writes.of("a protocol of bare lines", ">GET a\n", "unknown"),
        Writes.of("a word that Redis lacks", ">TAKE a|", "unknown"),
        Writes.of("a text that only begins like a command of Redis", ">*2|two lines|", "unknown"));
  }

  private static Stream<Writes> http() {
    return Stream.of(
        Writes.of(
            "a body that looks like a request",
            ">POST /orders HTTP/1.1|content-LENGTH: 19||",
            "ROUTINE part of POST /orders",
            GET,
            "DRAWN POST /orders",
            "<HTTP/1.1 201 |Transfer-Encoding: chunked||5;a=b|0|||",
            "ROUTINE part of 201 to POST /orders",
            "<0|Trailer: x||",
            "DRAWN 201 to POST /orders"),
        Writes.of(
            "pipelining, and replies without a body",
            GET + "HEAD /b HTTP/1.1||GET /c HTTP/1.0||",
            "DRAWN GET /a; HEAD /b; GET /c",
            "<HTTP/1.1 304|Content-Length: 9||HTTP/1.1 200 OK|Content-Length: 9||",
            "DRAWN 304 to GET /a; 200 to HEAD /b",
            "<HTTP/1.0 200 OK||",
            "DRAWN 200 to GET /c",
            "<HTTP/1.0 500 in a body||",
            "ROUTINE part of 200 to GET /c"),
        Writes.of(
            "an action of AWS",
            ">POST / HTTP/1.1|X-Amz-Target: AmazonSQS.DeleteMessage||",
            "DRAWN DeleteMessage",
            "<HTTP/1.1 204||",
            "DRAWN 204 to DeleteMessage"),
        Writes.of(
            "an expected body",
            ">PUT /a HTTP/1.1|Expect: 100-continue|Content-Length: 1||",
            "ROUTINE part of PUT /a",
            "<HTTP/1.1 100||",
            "ROUTINE 100 to PUT /a",
            ">x",
            "DRAWN PUT /a",
            "<HTTP/1.1 204||",
            "DRAWN 204 to PUT /a"),
        Writes.of(
            "a refused body",
            ">PUT /a HTTP/1.1|Expect: 100-continue|Content-Length: 99||",
            "ROUTINE part of PUT /a",
            "<HTTP/1.1 417|Content-Length: 0||",
            "DRAWN 417 to PUT /a",
            GET,
            "DRAWN GET /a"),
        Writes.of(
            "a body that does not wait, and gets no 100",
            ">PUT /a HTTP/1.1|Expect: 100-continue|Content-Length: 2||AB",
            "DRAWN PUT /a",
            "<HTTP/1.1 204||",
            "DRAWN 204 to PUT /a",
            GET,
            "DRAWN GET /a"),
        Writes.of(
            "a refused body that could begin a request",
            ">PUT /a HTTP/1.1|Expect: 100-continue|Content-Length: 3||",
            "ROUTINE part of PUT /a",
            "<HTTP/1.1 401|Content-Length: 0||",
            "DRAWN 401 to PUT /a",
            ">GET",
            "ROUTINE part of PUT /a",
            GET,
            "DRAWN GET /a"),
        Writes.of(
            "health checks",
            ">GET /health HTTP/1.1||GET /readyz HTTP/1.1||",
            "FOLDED GET /health; GET /readyz",
            "<HTTP/1.1 204||",
            "FOLDED 204 to GET /health",
            "<HTTP/1.1 503||",
            "DRAWN 503 to GET /readyz"),
        Writes.of(
            "an upgrade",
            GET,
            "DRAWN GET /a",
            "<HTTP/1.1 101||",
            "DRAWN 101 to GET /a",
            GET,
            "unknown"),
        Writes.of(
            "a list of one length, and chunks that override a length",
            ">PUT /a HTTP/1.1|Content-Length: 1, 1||x",
            "DRAWN PUT /a",
            "<HTTP/1.1 200|Transfer-Encoding: gzip|Content-Length: 99|Transfer-Encoding: chunked||0||",
            "DRAWN 200 to PUT /a",
            GET,
            "DRAWN GET /a"),
        Writes.of(
            "two lengths", ">GET /a HTTP/1.1|Content-Length: 1|Content-Length: 2||", "unknown"),
        Writes.of("HTTP/2", ">PRI * HTTP/2.0||SM||", "unknown"));
  }

  private static Stream<Writes> unusual() {
    return Stream.of(
        Writes.of("TLS", ">" + TLS, "unknown", GET, "unknown"),
        Writes.of("ZooKeeper", ">" + sized(0, "\0".repeat(45)), "unknown"),
        Writes.of("a server that speaks first", "<220 mail ready|", "unknown", GET, "unknown"),
        Writes.of(
            "PostgreSQL with TLS",
            ">\0\0\0\010\004\322\026\057",
            "FOLDED SQL login",
            "<S",
            "unknown",
            ">" + TLS,
            "unknown"),
        Writes.of(
            "pipelined rounds, and a Flush",
            STARTUP,
            "FOLDED SQL login",
            "<" + READY,
            "FOLDED SQL login",
            ">"
                + postgres('P', "s\0delete from a\0")
                + execute("s")
                + execute("other")
                + postgres('S', ""),
            "DRAWN DELETE a; SQL statement",
            ">" + execute("s") + postgres('H', ""),
            "DRAWN DELETE a",
            "<" + postgres('E', "C40001\0\0") + READY,
            "DRAWN DELETE a failed: 40001",
            "<" + postgres('C', "DELETE 2\0"),
            "DRAWN DELETE a done: 2 rows"),
        Writes.of(
            "a later Kafka, and a request without a reply",
            ">" + sized(0, "\0\0\0\077\0\0\0\001\0\001c"),
            "DRAWN Produce",
            ">" + sized(0, "\0\310\0\0\0\0\0\002\0\001c"),
            "ROUTINE Kafka API 200",
            "<" + sized(0, "\0\0\0\002"),
            "ROUTINE Kafka API 200 answered",
            "<" + sized(0, "\0\0\0\002"),
            "unknown"));
  }

  @Test
  void namesWritesInAnyPieces() throws IOException {
    Random random = new Random(1);
    connections()
        .forEach(
            writes ->
                IntStream.of(Integer.MAX_VALUE, 1, 3, 10, 30, 100)
                    .forEach(size -> writes.check(random, size)));
  }

  @Test
  void damagedBytesGiveShortLinesOrNoName() throws IOException {
    Random random = new Random(2);
    for (Writes writes : connections().toList()) {
      for (int i = 0; i < 200; i++) {
        Conversation conversation = new Conversation(List.of());
        for (Writes.Write write : writes.all()) {
          byte[] bytes = write.bytes().clone();
          if (random.nextInt(writes.all().size()) < 2) {
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
          }
          Label name = conversation.next(bytes, write.isFromClient()).name();
          assertThat(name == null ? "" : name.text()).matches("\\P{Cc}{0,124}");
        }
      }
    }
  }

  @Test
  void randomBytesGetNoName() {
    Random random = new Random(3);
    for (int i = 0; i < 5000; i++) {
      byte[] bytes = new byte[64];
      random.nextBytes(bytes);
      if (i % 2 == 0) {
        ByteBuffer.wrap(bytes).putInt(60);
      }
      assertThat(new Conversation(List.of()).next(bytes, true).name()).isNull();
      ByteBuffer.wrap(bytes).putInt(60 << 24).put((byte) (i % 2 == 0 ? 10 : -1)); // as MySQL begins
      assertThat(new Conversation(List.of()).next(bytes, false).name()).isNull();
    }
  }

  @Test
  void namesGeneratedSessionsOfMySql() {
    Random random = new Random(5);
    for (int i = 0; i < 300; i++) {
      MySqlWrites.generated(random).check(random, 1 + random.nextInt(200));
    }
  }

  /** Its empty last packet would otherwise count as a command. */
  @Test
  void statementOfMySqlInTwoPacketsIsNamedOnce() {
    String insert = "\3insert into a values ('";
    Conversation conversation = new Conversation(List.of());
    MySqlWrites.login(0).all().forEach(one -> conversation.next(one.bytes(), one.isFromClient()));

    Label first =
        conversation
            .next(MySqlWrites.packet(0, insert + "x".repeat(0xffffff - insert.length())), true)
            .name();

    assertThat(first.text()).isEqualTo("part of INSERT a");
    assertThat(conversation.next(MySqlWrites.packet(1, ""), true).name().text())
        .isEqualTo("INSERT a");
  }

  @Test
  void skipsBodyThatFitsNoArray() {
    Conversation conversation = new Conversation(List.of());
    byte[] mebibyte = new byte[1 << 20];
    Label name =
        conversation
            .next(Writes.bytesOf("PUT /a HTTP/1.1|Content-Length: 4294967296||"), true)
            .name();
    for (int i = 0; i < 4096; i++) {
      assertThat(name.text()).isEqualTo("part of PUT /a");
      name = conversation.next(mebibyte, true).name();
    }
    assertThat(name.text()).isEqualTo("PUT /a");
  }

  @Test
  void readsOnlyTheStartOfLongMessages() {
    String filler = "x".repeat(Decoder.VISIBLE_BYTES);
    Writes.of("head", GET, "DRAWN GET /a", ">GET /" + filler + " HTTP/1.1||", "unknown")
        .check(new Random(4), 20_000);
    Writes.of(
            "statement",
            STARTUP,
            "FOLDED SQL login",
            ">" + postgres('Q', "insert into a values ('" + filler + "')\0"),
            "DRAWN INSERT a")
        .check(new Random(4), 20_000);
  }

  @ParameterizedTest
  @CsvSource({
    "POSTGRES, pg_orders, DRAWN",
    "POSTGRES, pg_stat_orders, DRAWN",
    "POSTGRES, pg_temp.orders, DRAWN",
    "POSTGRES, shop.pg_class, DRAWN",
    "POSTGRES, PG_CLASS, ROUTINE",
    "POSTGRES, pg_catalog.pg_later, ROUTINE",
    "MYSQL, pg_class, DRAWN",
    "MYSQL, information_schema.tables, ROUTINE"
  })
  void onlyTheServersOwnTablesAreRoutine(
      SqlWords.Dialect dialect, String table, Caption.Role role) {
    assertThat(SqlStatement.allOf("select * from " + table, true, dialect))
        .map(one -> one.name().role())
        .containsExactly(role);
  }

  @Test
  void inlineCommandIsNamedAsItsArrayIs() {
    Random random = new Random(6);
    for (int i = 0; i < 300; i++) {
      String quote = List.of("", "'", "\"").get(random.nextInt(3));
      String key = "k".repeat(1 + random.nextInt(60)) + (quote.isEmpty() ? "" : " k");
      String gap = List.of(" ", "\t", "   ").get(random.nextInt(3));
      String line = String.join(gap, "", "set", quote + key + quote, quote + "secret" + quote);
      Label array = new Conversation(List.of()).next(Writes.bytesOf(resp("set", key)), true).name();

      Writes.of(
              line,
              ">PING|",
              "FOLDED PING",
              ">" + line + (random.nextBoolean() ? "|" : "\n"),
              "DRAWN " + array.text())
          .check(random, 1 + random.nextInt(100));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/, /, /",
    "/17, /*, /17",
    "/users/ann/cart, /users/*, /users/ann/cart",
    "/api/v2/orders/17?token=secret, /api/v2/orders/*, /api/v2/orders/17",
    "http://ann:secret@shop/orders;jsessionid=secret, /orders, /orders"
  })
  void pathsLoseIdsAndSecrets(String target, String type, String text) {
    assertThat(
            new Conversation(List.of())
                .next(Writes.bytesOf("GET " + target + " HTTP/1.1||"), true)
                .name())
        .isEqualTo(Label.decoded("GET " + type, "GET " + text, Caption.Role.DRAWN).ending(1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
      /* a /* from b */ ; */ select (select 1 from c), 'from d' from e.f | SELECT e.f
      select a is distinct from b, E'\\'; from c' from only "Orders"     | SELECT Orders
      select * from (select 1) secret                                   | SELECT
      insert into part_2024(id) values ('it''s;'); commit;              | INSERT part_*, COMMIT
      do $a$ begin; $$ commit; $a$; update b set c = $1                 | DO, UPDATE b
      create procedure p() begin atomic select 2; delete from a; end    | CREATE
      create user ann password 'secret'                                 | CREATE
      rollback to s1                                                    | ROLLBACK TO SAVEPOINT
      secret                                                            | SQL statement
      -- ping                                                           | SQL ping
      """)
  void statementsAreNamedWithoutLiterals(String sql, String types) {
    assertThat(SqlStatement.allOf(sql, true, SqlWords.Dialect.POSTGRES))
        .map(one -> one.name().type())
        .containsExactly(types.split(", "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
      MYSQL                 | select 'a\\' from b', "c\\"; from d" from `e`.`f`          | SELECT e.f
      MYSQL_WITHOUT_ESCAPES | select 'a\\' from b; commit                              | SELECT b, COMMIT
      MYSQL                 | /* a /* b */ select 1--1 from $c # ; commit              | SELECT
      MYSQL                 | update low_priority ignore a set b = 1 -- ; commit       | UPDATE a
      MYSQL                 | insert ignore into `a;b` set c = "secret"                | INSERT a;b
      MYSQL                 | select * from "secret"                                   | SELECT
      MYSQL                 | create procedure p() begin delete from a; commit; end    | CREATE
      MYSQL                 | if 1 then delete from a; commit; end if                  | SQL statement
      MYSQL                 | /*!40101 delete from a */                                | SQL statement
      MYSQL                 | select @@version, a from b                               | SELECT b
      MYSQL                 | /* ping */ select 1                                      | SQL ping
      """)
  void statementsOfMySqlFollowItsOwnQuotesAndComments(
      SqlWords.Dialect dialect, String sql, String types) {
    assertThat(SqlStatement.allOf(sql, true, dialect))
        .map(one -> one.name().type())
        .containsExactly(types.split(", "));
  }
}
