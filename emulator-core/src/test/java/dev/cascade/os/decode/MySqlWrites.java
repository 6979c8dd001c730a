package dev.cascade.os.decode;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Builds connections in MySQL's protocol. */
final class MySqlWrites {
  private static final int COMPRESS = 1 << 5;
  private static final int PROTOCOL_41 = 1 << 9;
  private static final int TLS = 1 << 11;
  private static final int DEPRECATE_EOF = 1 << 24;
  private static final int QUERY_ATTRIBUTES = 1 << 27;

  private static final String LOGIN = "FOLDED SQL login";
  private static final String GREETING =
      "\n8.4.0\0" + "1234salt5678\0" + "\377\377\055\2\0\377\377" + "\0".repeat(11);
  private static final String OK = "\0\0\0\2\0\0\0";
  private static final String EOF = "\376\0\0\2\0";
  private static final String COLUMN = "\3def\1d\1t\1t\1n\1n";

  private final List<Writes.Write> all = new ArrayList<>();

  private MySqlWrites() {}

  static byte[] packet(int sequence, String payload) {
    return (number(payload.length() | sequence << 24, 4) + payload)
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  private static String number(int value, int bytes) {
    byte[] whole = ByteBuffer.allocate(4).order(ByteOrder.LITTLE_ENDIAN).putInt(value).array();
    return new String(whole, 0, bytes, StandardCharsets.ISO_8859_1);
  }

  static String error(int code, String state) {
    return "\377" + number(code, 2) + "#" + state + "secret";
  }

  private MySqlWrites add(boolean isFromClient, int first, List<String> payloads, String name) {
    ByteBuffer bytes =
        ByteBuffer.allocate(payloads.stream().mapToInt(one -> 4 + one.length()).sum());
    for (int i = 0; i < payloads.size(); i++) {
      bytes.put(packet(first + i, payloads.get(i)));
    }
    all.add(new Writes.Write(isFromClient, bytes.array(), name));
    return this;
  }

  private MySqlWrites ask(String payload, String name) {
    return add(true, 0, List.of(payload), name);
  }

  private MySqlWrites answer(String payload, String name) {
    return add(false, 1, List.of(payload), name);
  }

  private static MySqlWrites greeted(int capabilities) {
    return new MySqlWrites()
        .add(false, 0, List.of(GREETING), LOGIN)
        .add(true, 1, List.of(number(PROTOCOL_41 | capabilities, 4) + "\0".repeat(28)), LOGIN);
  }

  private static MySqlWrites loggedIn(int capabilities) {
    return greeted(capabilities).answer(OK, LOGIN);
  }

  static Writes login(int capabilities) {
    return loggedIn(capabilities).titled("a login");
  }

  private Writes titled(String title) {
    return new Writes("MySQL: " + title, all);
  }

  static Stream<Writes> unusual() {
    return Stream.of(
        new MySqlWrites().ask("\3commit", "unknown").titled("a client that speaks first"),
        new MySqlWrites()
            .add(false, 0, List.of(error(1040, "08004")), "DRAWN SQL session failed: 1040")
            .titled("too many connections"),
        greeted(0)
            .answer(error(1045, "28000"), "DRAWN SQL session failed: 1045")
            .titled("a wrong password"),
        greeted(TLS).ask("\3commit", "unknown").titled("TLS"),
        loggedIn(COMPRESS).ask("\3commit", "unknown").titled("compression"),
        loggedIn(0).ask("\022\4\0\0\0", "unknown").titled("a replica"),
        loggedIn(0)
            .ask("\3load data local infile 'a' into table b", "DRAWN SQL statement")
            .answer("\373a", "unknown")
            .titled("a file of the client"),
        loggedIn(0)
            .ask("\3commit", "DRAWN COMMIT")
            .answer(error(1053, "08S01"), "DRAWN SQL session failed: 1053")
            .titled("a shutdown during a commit"),
        loggedIn(0)
            .ask("\3call a(); commit; delete from b", "DRAWN CALL; COMMIT; DELETE b")
            .add(
                false,
                1,
                List.of("\0\0\0\010\0\0\0", error(1213, "40001")),
                "DRAWN SQL statement failed: 1213")
            .titled("an error after a call"),
        loggedIn(0)
            .ask("\3set sql_mode = 'NO_BACKSLASH_ESCAPES'", "ROUTINE SET")
            .answer("\0\0\0\2\2\0\0", "ROUTINE SET done")
            .ask("\3select '\\', ' from secret' from a", "DRAWN SELECT a")
            .titled("strings without escapes"),
        loggedIn(0)
            .ask("\027\7\0\0\0", "DRAWN SQL statement")
            .answer(error(1243, "HY000"), "DRAWN SQL statement failed: 1243")
            .titled("a statement that was never prepared"));
  }

  /** A session of queries and prepared statements, whose rows have any bytes. */
  static Writes generated(Random random) {
    int capabilities =
        (random.nextBoolean() ? DEPRECATE_EOF : 0) | (random.nextBoolean() ? QUERY_ATTRIBUTES : 0);
    boolean hasEof = (capabilities & DEPRECATE_EOF) == 0;
    MySqlWrites session = loggedIn(capabilities);
    for (int id = 1; id < 12; id++) {
      String table = "t" + random.nextInt(9);
      int columns = random.nextBoolean() ? 0 : 1 + random.nextInt(4);
      String sql = (columns > 0 ? "select ? from " : "delete from ") + table;
      String name = "DRAWN " + (columns > 0 ? "SELECT " : "DELETE ") + table;
      boolean isPrepared = random.nextBoolean();
      if (isPrepared) {
        int parameters = random.nextInt(3);
        List<String> reply = new ArrayList<>();
        reply.add("\0" + number(id, 4) + number(columns, 2) + number(parameters, 2) + "\0\0\0");
        reply.addAll(definitions(parameters, hasEof));
        reply.addAll(definitions(columns, hasEof));
        session
            .ask("\026" + sql, "FOLDED SQL prepare")
            .add(false, 1, reply, "FOLDED SQL prepare")
            .ask("\027" + number(id, 4) + "\0\1\0\0\0", name);
      } else {
        session.ask(((capabilities & QUERY_ATTRIBUTES) != 0 ? "\3\0\1" : "\3") + sql, name);
      }
      int rows = random.nextInt(4) == 0 ? 251 + random.nextInt(50) : random.nextInt(3);
      List<String> reply = new ArrayList<>();
      if (columns > 0) {
        reply.add(number(columns, 1));
        reply.addAll(definitions(columns, hasEof));
        for (int row = 0; row < rows; row++) {
          int first = isPrepared || random.nextBoolean() ? 0 : random.nextInt(0xfe);
          reply.add(number(first, 1) + number(random.nextInt(), random.nextInt(5)));
        }
      }
      if (random.nextInt(5) == 0) {
        reply.add(error(1205, "HY000"));
        session.add(false, 1, reply, name + " failed: 1205");
      } else {
        String count = rows > 250 ? "\374" + number(rows, 2) : number(rows, 1);
        reply.add(
            columns == 0 ? "\0" + count + "\0\2\0\0\0" : hasEof ? EOF : "\376" + OK.substring(1));
        session.add(false, 1, reply, name + " done: " + rows + (rows == 1 ? " row" : " rows"));
      }
    }
    return session.titled("generated");
  }

  private static List<String> definitions(int count, boolean hasEof) {
    List<String> all = new ArrayList<>(Collections.nCopies(count, COLUMN));
    if (hasEof && count > 0) {
      all.add(EOF);
    }
    return all;
  }
}
