package dev.cascade.os.decode;

import dev.cascade.node.Caption.Role;
import dev.cascade.node.MessageEffect;
import dev.cascade.node.MessageOutcome;
import dev.cascade.os.tcp.Label;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names the statements in the client/server protocol 4.1 of MySQL and MariaDB. The last packet of a
 * reply carries its name. It gives up at TLS, compression, LOAD DATA LOCAL and replication.
 */
final class MySqlDecoder implements SqlDecoder {
  private static final int HEADER_BYTES = 4;

  /** A packet of this size is continued by the next. */
  private static final int PAYLOAD_BYTES_MAX = 0xffffff;

  // Capabilities
  private static final int PROTOCOL_41 = 1 << 9;
  private static final int DEPRECATE_EOF = 1 << 24;
  private static final int QUERY_ATTRIBUTES = 1 << 27;
  private static final int TLS = 1 << 11;

  /** COMPRESS, OPTIONAL_RESULTSET_METADATA and ZSTD_COMPRESSION_ALGORITHM. */
  private static final int UNREADABLE = 1 << 5 | 1 << 25 | 1 << 26;

  // The server's status
  private static final int IN_TRANSACTION = 0x1;
  private static final int AUTOCOMMIT = 0x2;
  private static final int MORE_RESULTS = 0x8;
  private static final int CURSOR_EXISTS = 0x40;
  private static final int NO_BACKSLASH_ESCAPES = 0x200;

  // The first byte of a reply
  private static final int OK = 0;
  private static final int LOCAL_FILE = 0xfb;
  private static final int END = 0xfe;
  private static final int ERROR = 0xff;

  /** Errors in place of a greeting: too many connections, and a blocked or unknown host. */
  private static final List<Integer> REFUSALS = List.of(1040, 1129, 1130);

  /** Errors that end a session without the SQLSTATE 08: a killed and an idle connection. */
  private static final List<Integer> FATAL = List.of(1927, 4031);

  /** In place of an error's number, MariaDB reports progress. */
  private static final int PROGRESS = 0xffff;

  /** The protocol 10, a version, the thread, the salt and a filler; then the capabilities. */
  private static final Pattern GREETING = Pattern.compile("(?s)\n\\d+\\.\\d+[ -~]*+\0.{12}\0");

  private static final List<String> COUNTED = List.of("INSERT", "UPDATE", "DELETE", "REPLACE");
  private static final Label LOGIN = Names.plain("SQL login", Role.FOLDED);
  private static final Label PREPARE = Names.plain("SQL prepare", Role.FOLDED);
  private static final SqlStatement RESET =
      new SqlStatement("", Names.plain("SQL reset", Role.FOLDED), SqlAction.NONE);

  private enum Phase {
    GREETING,
    CAPABILITIES,
    LOGIN,
    COMMANDS,
    UNREADABLE
  }

  private enum Reply {
    RESULTS,
    PREPARED,
    /** The rows of a cursor, without columns. */
    ROWS
  }

  /** A command, and the progress of its reply. */
  private static final class Request {
    final List<SqlStatement> statements;
    final Reply reply;
    int results;

    /** The packets that must come before the rows, or the end; -1 before a result's first. */
    long definitions;

    long rows;

    Request(List<SqlStatement> statements, Reply reply) {
      this.statements = statements;
      this.reply = reply;
      this.definitions = reply == Reply.ROWS ? 0 : -1;
    }
  }

  private final Map<Integer, SqlStatement> prepared = new LinkedHashMap<>();
  private final Deque<Request> open = new ArrayDeque<>();

  /** For the server and the client, the name of a message that the next packet continues. */
  private final @Nullable Label[] continued = new Label[2];

  private Phase phase = Phase.GREETING;
  private int capabilities;
  private int status;

  /** MariaDB's clients execute it by the id -1, before they know its own. */
  private SqlStatement latest = SqlStatement.UNKNOWN;

  private final SqlSession session = new SqlSession();

  /** Those of the client's last command. */
  private final List<MessageEffect> effects = new ArrayList<>();

  private MessageOutcome outcome = MessageOutcome.NONE;

  @Override
  public List<MessageEffect> effects() {
    return continued[1] == null ? List.copyOf(effects) : List.of();
  }

  @Override
  public @Nullable Message decode(ByteBuffer bytes, boolean isFromClient) {
    if (phase == Phase.UNREADABLE
        || (phase == Phase.GREETING && isFromClient)
        || open.size() > Names.REMEMBERED_MAX) {
      return null;
    }
    int header = bytes.order(ByteOrder.LITTLE_ENDIAN).getInt();
    int size = header & PAYLOAD_BYTES_MAX;
    int sequence = header >>> 24;
    int visible = Math.min(size, VISIBLE_BYTES - HEADER_BYTES);
    if (phase == Phase.GREETING && (sequence != 0 || size > 0xff)) {
      return null;
    } else if (bytes.remaining() < visible) {
      throw new BufferUnderflowException();
    }
    int side = isFromClient ? 1 : 0;
    Label name = continued[side];
    if (name == null) {
      ByteBuffer body = bytes.slice(HEADER_BYTES, visible).order(ByteOrder.LITTLE_ENDIAN);
      if (isFromClient) {
        effects.clear();
      } else {
        outcome = MessageOutcome.NONE;
      }
      try {
        name = isFromClient ? fromClient(body, sequence, size == visible) : fromServer(body, size);
      } catch (BufferUnderflowException tooShort) {
        return null;
      }
    }
    if (name == null) {
      return null;
    }
    continued[side] = size == PAYLOAD_BYTES_MAX ? name : null;
    Label shown = size == PAYLOAD_BYTES_MAX ? name.part() : name;
    return isFromClient
        ? Names.message(HEADER_BYTES + size, shown)
        : Names.answer(HEADER_BYTES + size, shown, outcome);
  }

  private @Nullable Label fromClient(ByteBuffer body, int sequence, boolean isWhole) {
    if ((sequence == 0) != (phase == Phase.COMMANDS)) {
      return null;
    } else if (phase == Phase.COMMANDS) {
      return command(body, isWhole);
    } else if (phase == Phase.CAPABILITIES) {
      int wanted = body.getInt();
      capabilities &= wanted;
      phase = (wanted & TLS) != 0 ? Phase.UNREADABLE : Phase.LOGIN;
      return has(PROTOCOL_41) ? LOGIN : null;
    }
    return LOGIN;
  }

  private boolean has(int capability) {
    return (capabilities & capability) != 0;
  }

  private @Nullable Label command(ByteBuffer body, boolean isWhole) {
    return switch (Byte.toUnsignedInt(body.get())) {
      case 0x01 -> Names.plain("SQL logout", Role.FOLDED);
      case 0x02 -> ask(statements("use", true), Reply.RESULTS); // INIT_DB
      case 0x03 -> // QUERY
          ask(
              !has(QUERY_ATTRIBUTES) || skipsAttributes(body)
                  ? statements(text(body), isWhole)
                  : List.of(SqlStatement.UNKNOWN),
              Reply.RESULTS);
      case 0x0e -> ask(List.of(SqlStatement.PING), Reply.RESULTS);
      case 0x11 -> { // CHANGE_USER
        phase = open.isEmpty() ? Phase.LOGIN : Phase.UNREADABLE;
        effects.addAll(session.run(SqlAction.ABORTS));
        yield LOGIN;
      }
      case 0x16 -> { // STMT_PREPARE
        latest = statements(text(body), isWhole).get(0);
        open.add(new Request(List.of(latest), Reply.PREPARED));
        yield PREPARE;
      }
      case 0x17, 0xfa -> { // STMT_EXECUTE, and MariaDB's STMT_BULK_EXECUTE
        int id = body.getInt();
        yield ask(
            List.of(id == -1 ? latest : prepared.getOrDefault(id, SqlStatement.UNKNOWN)),
            Reply.RESULTS);
      }
      case 0x18 -> Names.HIDDEN; // STMT_SEND_LONG_DATA
      case 0x19 -> { // STMT_CLOSE, which gets no reply
        prepared.remove(body.getInt());
        yield Names.plain("SQL close", Role.FOLDED);
      }
      case 0x1a, 0x1b -> ask(List.of(RESET), Reply.RESULTS); // STMT_RESET, SET_OPTION
      case 0x1f -> ask(List.of(RESET.doing(SqlAction.ABORTS)), Reply.RESULTS); // RESET_CONNECTION
      case 0x1c -> ask(statements("fetch", true), Reply.ROWS);
      default -> null;
    };
  }

  private List<SqlStatement> statements(String sql, boolean isWhole) {
    return SqlStatement.allOf(
        sql,
        isWhole,
        (status & NO_BACKSLASH_ESCAPES) == 0
            ? SqlWords.Dialect.MYSQL
            : SqlWords.Dialect.MYSQL_WITHOUT_ESCAPES);
  }

  private Label ask(List<SqlStatement> statements, Reply reply) {
    open.add(new Request(statements, reply));
    statements.forEach(one -> effects.addAll(session.run(one.action())));
    return statements.stream().map(SqlStatement::name).reduce(Names.HIDDEN, Label::followedBy);
  }

  /** Knows only attributes that are strings, as those for traces are. */
  private static boolean skipsAttributes(ByteBuffer body) {
    long count = number(body);
    skip(body, count == 0 ? 1 : 1 + (count + 7) / 8 + 1); // the sets, the nulls and a flag
    if (count == 0) {
      return true;
    } else if (count > Byte.SIZE || body.get(body.position() - 2) != 0) {
      return false;
    }
    for (int i = 0; i < count; i++) {
      int type = body.getShort() & 0xff;
      if (type != 0x0f && type != 0xfd && type != 0xfe) { // VARCHAR, VAR_STRING, STRING
        return false;
      }
      skip(body, number(body));
    }
    for (int i = 0; i < count; i++) {
      skip(body, number(body));
    }
    return true;
  }

  private @Nullable Label fromServer(ByteBuffer body, int size) {
    int first = Byte.toUnsignedInt(body.duplicate().get());
    if (first == ERROR) {
      return error(body.position(1));
    } else if (phase == Phase.GREETING) {
      return greeting(body);
    } else if (phase == Phase.LOGIN && first == OK) {
      phase = has(UNREADABLE) ? Phase.UNREADABLE : Phase.COMMANDS;
      noteStatus(body.position(1), true);
      answered(MessageOutcome.OK);
      return LOGIN;
    } else if (phase == Phase.LOGIN) {
      return Names.HIDDEN;
    }
    Request request = open.peek();
    if (request == null) {
      return null;
    }
    return request.reply == Reply.PREPARED
        ? prepared(request, body)
        : result(request, body, first, first == END && size < PAYLOAD_BYTES_MAX);
  }

  private @Nullable Label greeting(ByteBuffer body) {
    var start = GREETING.matcher(StandardCharsets.ISO_8859_1.decode(body.duplicate()));
    if (!start.lookingAt()) {
      return null;
    }
    capabilities = Short.toUnsignedInt(body.position(start.end()).getShort());
    skip(body, 3); // the character set and the status
    capabilities |= body.getShort() << Short.SIZE;
    phase = Phase.CAPABILITIES;
    return has(PROTOCOL_41) ? LOGIN : null;
  }

  private @Nullable Label prepared(Request request, ByteBuffer body) {
    if (request.definitions > 0) {
      request.definitions--;
    } else if (body.get() == OK) {
      Names.remember(prepared, body.getInt(), request.statements.get(0));
      request.definitions =
          packetsOf(Short.toUnsignedInt(body.getShort()))
              + packetsOf(Short.toUnsignedInt(body.getShort()));
    } else {
      return null;
    }
    if (request.definitions > 0) {
      return Names.HIDDEN;
    }
    open.remove();
    outcome = MessageOutcome.OK;
    return PREPARE;
  }

  private long packetsOf(long columns) {
    return columns == 0 || has(DEPRECATE_EOF) ? columns : columns + 1;
  }

  private @Nullable Label result(Request request, ByteBuffer body, int first, boolean isEnd) {
    if (request.definitions < 0 && (first == OK || isEnd)) {
      long rows = first == OK ? number(body.duplicate().position(1).order(body.order())) : 0;
      boolean isCounted = COUNTED.contains(request.statements.get(0).verb());
      noteStatus(body.position(1), first == OK || has(DEPRECATE_EOF));
      return completed(request, isCounted ? rows : -1);
    } else if (request.definitions < 0) {
      if (first == LOCAL_FILE) {
        return null;
      }
      long columns = number(body);
      boolean areCached = body.hasRemaining() && body.get() == 0; // MariaDB's client has them
      request.definitions = (areCached ? 0 : columns) + (has(DEPRECATE_EOF) ? 0 : 1);
      request.rows = 0;
      return Names.HIDDEN;
    } else if (isEnd) {
      noteStatus(body.position(1), has(DEPRECATE_EOF));
      boolean opensCursor = (status & CURSOR_EXISTS) != 0 && request.reply != Reply.ROWS;
      if (request.definitions == 0 || opensCursor) {
        return completed(request, opensCursor ? -1 : request.rows);
      }
    }
    if (request.definitions > 0) {
      request.definitions--;
    } else {
      request.rows++;
    }
    return Names.HIDDEN;
  }

  /** Takes the rest of an OK packet, or else of an EOF packet. */
  private void noteStatus(ByteBuffer rest, boolean isOk) {
    if (isOk) {
      var unusedRows = number(rest);
      var unusedId = number(rest);
    } else {
      skip(rest, 2); // the warnings
    }
    status = rest.getShort();
  }

  /** An error has no status, and may have rolled the transaction back, as a deadlock does. */
  private void answered(MessageOutcome how) {
    outcome = how;
    boolean isAutocommit = (status & AUTOCOMMIT) != 0;
    boolean isOpen = (status & IN_TRANSACTION) != 0;
    boolean hasFailed = how == MessageOutcome.REFUSED;
    session.correct(
        isOpen || (hasFailed && !isAutocommit),
        isAutocommit,
        hasFailed && isOpen && isAutocommit,
        open.stream()
            .filter(one -> one.reply != Reply.PREPARED)
            .flatMap(one -> one.statements.stream()));
  }

  /** Takes -1 for a result without a count of rows. */
  private Label completed(Request request, long rows) {
    request.definitions = -1;
    request.results++;
    if ((status & MORE_RESULTS) != 0) {
      return Names.HIDDEN;
    }
    open.remove();
    answered(MessageOutcome.OK);
    Label name =
        request.statements.stream()
            .map(one -> Names.reply(one.name(), "done"))
            .reduce(Names.HIDDEN, Label::followedBy);
    return rows < 0 || request.results > 1 || name.role() != Role.DRAWN
        ? name
        : Names.detailed(name, rows + (rows == 1 ? " row" : " rows"));
  }

  /** Shows only the number, as an error's text quotes values. */
  private @Nullable Label error(ByteBuffer rest) {
    int code = Short.toUnsignedInt(rest.getShort());
    if (phase == Phase.GREETING && !REFUSALS.contains(code)) {
      return null;
    } else if (code == PROGRESS) {
      return Names.HIDDEN;
    }
    Request request = open.poll();
    answered(MessageOutcome.REFUSED);
    if (request == null || FATAL.contains(code) || text(rest).startsWith("#08")) {
      // The open statement may have taken effect.
      return Names.detailed(Names.plain("SQL session failed", Role.DRAWN), Integer.toString(code));
    }
    Label failed = Names.reply(failedOf(request).name(), "failed");
    return Names.detailed(
        Label.decoded(failed.type(), failed.text(), Role.DRAWN), Integer.toString(code));
  }

  /** Each statement has one result, unless it runs others. */
  private static SqlStatement failedOf(Request request) {
    List<SqlStatement> all = request.statements;
    if (all.size() == 1 && !all.get(0).verb().equals("CREATE")) {
      return all.get(0);
    }
    boolean isCertain =
        request.results < all.size()
            && all.subList(0, request.results).stream()
                .noneMatch(one -> List.of("CALL", "EXECUTE").contains(one.verb()));
    return isCertain ? all.get(request.results) : SqlStatement.UNKNOWN;
  }

  /** Reads an integer whose first byte gives its length. */
  private static long number(ByteBuffer body) {
    int first = Byte.toUnsignedInt(body.get());
    return switch (first) {
      case 0xfc -> Short.toUnsignedInt(body.getShort());
      case 0xfd -> Short.toUnsignedInt(body.getShort()) | Byte.toUnsignedInt(body.get()) << 16;
      case 0xfe -> body.getLong() & Long.MAX_VALUE >> 1;
      default -> first;
    };
  }

  private static void skip(ByteBuffer body, long bytes) {
    if (bytes > body.remaining()) {
      throw new BufferUnderflowException();
    }
    body.position(body.position() + (int) bytes);
  }

  private static String text(ByteBuffer body) {
    return StandardCharsets.UTF_8.decode(body).toString();
  }
}
