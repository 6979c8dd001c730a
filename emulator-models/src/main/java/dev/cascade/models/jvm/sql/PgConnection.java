package dev.cascade.models.jvm.sql;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Serves one client by version 3.0 of PostgreSQL's protocol (its manual, chapter 55), in text. */
final class PgConnection {
  private static final int VERSION_3 = 196608;
  private static final int CANCEL_REQUEST = 80877102;
  private static final int SSL_REQUEST = 80877103;
  private static final int GSS_REQUEST = 80877104;

  /** PostgreSQL's default max_connections. */
  private static final int MAX_CONNECTIONS = 100;

  /** A longer message ends its connection; the disk would hold only a few. */
  private static final int MAX_MESSAGE_BYTES = 64 << 20;

  private static final Pattern OPTION = Pattern.compile("([\\w.]+)=((?:\\\\.|\\S)+)");
  private static final Sql EMPTY = new Sql("", List.of(), "", 1);

  private record Prepared(Sql sql, List<Integer> types) {}

  /** A statement with its parameters. It runs when it is first described or executed. */
  private static final class Portal {
    final Sql sql;
    final List<String> parameters;
    @Nullable Result result;
    int sentRows;

    Portal(Sql sql, List<String> parameters) {
      this.sql = sql;
      this.parameters = parameters;
    }
  }

  private final Socket socket;
  private final Session session;
  private final DataInputStream in;
  private final ByteArrayOutputStream replies = new ByteArrayOutputStream();
  private final Map<String, Prepared> statements = new TreeMap<>();
  private final Map<String, Portal> portals = new TreeMap<>();
  private ByteBuffer message = ByteBuffer.allocate(0);
  private Sql last = EMPTY;

  private PgConnection(Socket socket, Session session) throws IOException {
    this.socket = socket;
    this.session = session;
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
  }

  static void serve(Socket socket, Database database) throws SQLException {
    try (Session session = new Session(database)) {
      try {
        new PgConnection(socket, session).serve();
      } catch (IOException ended) {
        // Closing the session rolls back.
      }
    }
  }

  private void serve() throws IOException {
    try {
      if (greet()) {
        converse();
      }
    } catch (SQLException | RuntimeException failed) {
      session.database.store.exitIfBroken();
      throw new UnsupportedSqlException(
          (failed instanceof UnsupportedSqlException ? failed.getMessage() : failed.toString())
              + (last.source().isEmpty() ? "" : "\nThe last statement: " + last.source()));
    }
  }

  private boolean greet() throws IOException, SQLException {
    receive();
    int code = message.getInt();
    while (code == SSL_REQUEST || code == GSS_REQUEST) {
      socket.getOutputStream().write('N');
      receive();
      code = message.getInt();
    }
    if (code == CANCEL_REQUEST) {
      Optional.ofNullable(session.database.sessions.get(message.getInt()))
          .ifPresent(Session::cancel);
      return false;
    } else if (code != VERSION_3) {
      throw new UnsupportedSqlException("It speaks only version 3.0 of the protocol.");
    }
    for (String name = string(); !name.isEmpty(); name = string()) {
      String value = string();
      if (name.equals("options")) {
        OPTION
            .matcher(value)
            .results()
            .forEach(
                option ->
                    session.settings.set(
                        option.group(1), option.group(2).replace("\\", ""), false));
      } else if (!name.equals("user") && !name.equals("database")) {
        session.settings.set(name, value, false);
      }
    }
    if (session.database.sessions.size() > MAX_CONNECTIONS) {
      send('E', "SFATAL", "C53300", "Mtoo many clients", "");
      flush();
      return false;
    }
    send('R', 0);
    for (String name :
        List.of(
            "client_encoding",
            "DateStyle",
            "integer_datetimes",
            "server_version",
            "standard_conforming_strings",
            "TimeZone")) {
      send('S', name, session.settings.get(name));
    }
    send('K', session.id, 0);
    ready();
    return true;
  }

  private void converse() throws IOException, SQLException {
    boolean skipsToSync = false;
    for (int type = in.read(); type >= 0 && type != 'X'; type = in.read()) {
      receive();
      try {
        if (!skipsToSync && type != 'S') {
          handle((char) type);
        }
      } catch (SQLException error) {
        session.fail(error);
        send('E', "SERROR", "C" + error.getSQLState(), "M" + error.getMessage(), "");
        skipsToSync = true;
      }
      if (type == 'S' || type == 'Q') {
        skipsToSync = false;
        ready();
      } else if (type == 'H') {
        flush();
      }
    }
  }

  private void handle(char type) throws IOException, SQLException {
    switch (type) {
      case 'Q' -> query(session.database.rewrites.parse(string()));
      case 'P' -> parse(string(), session.database.rewrites.parse(string()));
      case 'B' -> bind(string(), named(statements));
      case 'D' -> describe();
      case 'E' -> execute(named(portals), message.getInt());
      case 'C' -> {
        (message.get() == 'S' ? statements : portals).remove(string());
        send('3');
      }
      case 'H' -> {}
      default ->
          throw new UnsupportedSqlException(
              "It has no large objects and no COPY (message " + type + ").");
    }
  }

  private void query(List<Sql> script) throws IOException, SQLException {
    for (Sql sql : script.isEmpty() ? List.of(EMPTY) : script) {
      Portal portal = new Portal(sql, List.of());
      if (!resultOf(portal).columns().isEmpty()) {
        sendColumns(resultOf(portal).columns());
      }
      execute(portal, 0);
    }
  }

  private void parse(String name, List<Sql> script) throws IOException, SQLException {
    if (script.size() > 1) {
      throw new SQLException("A prepared statement has several commands.", "42601");
    }
    statements.put(
        name, new Prepared(script.isEmpty() ? EMPTY : script.get(0), list(message::getInt)));
    send('1');
  }

  private void bind(String name, Prepared statement) throws IOException {
    last = statement.sql();
    List<Short> formats = list(message::getShort);
    List<String> parameters = new ArrayList<>();
    int count = message.getChar();
    for (int i = 0; i < count; i++) {
      int oid = i < statement.types().size() ? statement.types().get(i) : 0;
      boolean isBinary = !formats.isEmpty() && formats.get(Math.min(i, formats.size() - 1)) != 0;
      parameters.add(PgType.literal(oid, parameter(oid, isBinary)));
    }
    if (list(message::getShort).contains((short) 1)) {
      throw binaryRefusal();
    }
    portals.put(name, new Portal(statement.sql(), parameters));
    send('2');
  }

  private @Nullable String parameter(int oid, boolean isBinary) {
    int length = message.getInt();
    if (length < 0) {
      return null;
    }
    byte[] bytes = new byte[length];
    message.get(bytes);
    return isBinary
        ? PgType.textOf(oid, bytes).orElseThrow(PgConnection::binaryRefusal)
        : new String(bytes, StandardCharsets.UTF_8);
  }

  private static UnsupportedSqlException binaryRefusal() {
    return new UnsupportedSqlException(
        "It transfers values only as text. Maybe use pgjdbc with SqlServer.postgresUrl()?");
  }

  private void describe() throws IOException, SQLException {
    if (message.get() == 'P') {
      sendColumns(resultOf(named(portals)).columns());
      return;
    }
    Prepared statement = named(statements);
    last = statement.sql();
    List<Result.Column> columns =
        session.describe(
            last, statement.types().stream().map(oid -> PgType.literal(oid, null)).toList());
    send('t', statement.types());
    sendColumns(columns);
  }

  private Result resultOf(Portal portal) throws SQLException {
    last = portal.sql;
    if (portal.result == null) {
      portal.result =
          last.equals(EMPTY) ? Result.of("", 0) : session.execute(last, portal.parameters);
    }
    return portal.result;
  }

  private void execute(Portal portal, int maxRows) throws IOException, SQLException {
    Result result = resultOf(portal);
    for (int sent = 0; portal.sentRows < result.rows().size(); sent++) {
      if (maxRows > 0 && sent == maxRows) {
        if (portal.sql.verb().equals("select") && portal.sql.text().contains(" for update")) {
          throw new UnsupportedSqlException(
              "H2 has locked more rows than the client fetches. Maybe use LIMIT in place of a fetch size or maxRows?");
        }
        send('s');
        return;
      }
      send(
          'D',
          result.rows().get(portal.sentRows++).stream()
              .<Object>map(value -> value == null ? -1 : value.getBytes(StandardCharsets.UTF_8))
              .toList());
    }
    if (portal.sql.equals(EMPTY)) {
      send('I');
    } else {
      send('C', result.tag());
    }
  }

  private void sendColumns(List<Result.Column> columns) throws IOException {
    if (columns.isEmpty()) {
      send('n');
    } else {
      // No table, position, size or modifier is given, and the format is text.
      send(
          'T',
          columns.stream()
              .map(
                  column ->
                      new Object[] {
                        column.name(), 0, (short) 0, column.type().oid, (short) -1, -1, (short) 0
                      })
              .toList());
    }
  }

  private void ready() throws IOException, SQLException {
    session.sync();
    boolean isIdle = session.status() == Session.Status.IDLE;
    if (isIdle) {
      portals.clear();
    }
    send('Z', session.status().letter);
    flush();
    socket.setSoTimeout(
        isIdle ? 0 : session.settings.millis("idle_in_transaction_session_timeout"));
  }

  private void flush() throws IOException {
    if (session.database.store.hasH2Clients) {
      session.database.store.sync();
    }
    replies.writeTo(socket.getOutputStream());
    replies.reset();
  }

  private void receive() throws IOException {
    int length = in.readInt() - Integer.BYTES;
    if (length < 0 || length > MAX_MESSAGE_BYTES) {
      throw new ProtocolException("A message has " + length + " bytes.");
    }
    message = ByteBuffer.allocate(length);
    in.readFully(message.array());
  }

  private String string() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (byte next = message.get(); next != 0; next = message.get()) {
      bytes.write(next);
    }
    return bytes.toString(StandardCharsets.UTF_8);
  }

  private <T> List<T> list(Supplier<T> element) {
    return IntStream.range(0, message.getChar()).mapToObj(index -> element.get()).toList();
  }

  private <T> T named(Map<String, T> known) throws SQLException {
    String name = string();
    return Optional.ofNullable(known.get(name))
        .orElseThrow(
            () -> new SQLException("There is no statement or portal " + name + ".", "26000"));
  }

  private void send(char type, Object... fields) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    write(new DataOutputStream(body), fields);
    write(new DataOutputStream(replies), type, body.size() + Integer.BYTES);
    body.writeTo(replies);
  }

  /** Writes strings with a final zero, and lists and bytes after their length. */
  private static void write(DataOutputStream out, Object... fields) throws IOException {
    for (Object field : fields) {
      if (field instanceof String text) {
        out.write((text + "\0").getBytes(StandardCharsets.UTF_8));
      } else if (field instanceof Character letter) {
        out.write(letter);
      } else if (field instanceof Short number) {
        out.writeShort(number);
      } else if (field instanceof Integer number) {
        out.writeInt(number);
      } else if (field instanceof byte[] bytes) {
        out.writeInt(bytes.length);
        out.write(bytes);
      } else if (field instanceof List<?> list) {
        out.writeShort(list.size());
        write(out, list.toArray());
      } else {
        write(out, (Object[]) field);
      }
    }
  }
}
