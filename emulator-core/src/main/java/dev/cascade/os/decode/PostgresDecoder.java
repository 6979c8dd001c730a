package dev.cascade.os.decode;

import dev.cascade.node.Caption.Role;
import dev.cascade.node.MessageEffect;
import dev.cascade.node.MessageOutcome;
import dev.cascade.os.tcp.Label;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names the statements in PostgreSQL's protocol 3; see "Message Formats" in its manual.
 *
 * <p>A client sends statements in rounds, each ended by a Sync or a Query. The ReadyForQuery that
 * answers a round carries the names of its results: clients wait for it, and until then an implicit
 * commit can fail. While the server awaits the rows of a COPY, it ignores Sync and Flush; see "COPY
 * Operations" there.
 */
final class PostgresDecoder implements SqlDecoder {
  private static final int CANCEL_REQUEST = 80_877_102;
  private static final int SSL_REQUEST = 80_877_103;
  private static final int GSS_REQUEST = 80_877_104;

  /** MAX_STARTUP_PACKET_LENGTH in PostgreSQL's pqcomm.h. */
  private static final int STARTUP_BYTES_MAX = 10_000;

  /** The significant length of a prepared statement's name (NAMEDATALEN - 1). */
  private static final int NAME_MAX = 63;

  private static final Label LOGIN = Names.plain("SQL login", Role.FOLDED);
  private static final SqlStatement END_OF_ROUND =
      new SqlStatement("", Names.HIDDEN, SqlAction.NONE);

  /** A Sync after an Execute. It ends no round if that Execute turns out to await rows. */
  private static final SqlStatement SYNC_BEFORE_ROWS =
      new SqlStatement("SYNC", Names.HIDDEN, SqlAction.NONE);

  private static final Pattern ROWS = Pattern.compile("([A-Z]+)(?: 0)? (\\d+)");

  private enum Phase {
    /** The client's next message has no type byte. */
    STARTUP,
    /** The server answers a request for encryption with one byte. */
    NEGOTIATING,
    /** All messages have a type and a length. */
    TYPED,
    /** The rest cannot be read. */
    ENCRYPTED
  }

  private final Map<String, SqlStatement> prepared = new LinkedHashMap<>();
  private final Map<String, SqlStatement> portals = new LinkedHashMap<>();
  private final Deque<SqlStatement> open = new ArrayDeque<>();
  private Phase phase = Phase.STARTUP;
  private Label results = LOGIN;
  private @Nullable String errorCode;
  private boolean isExtended;

  /** Whether the client has ended the rows of a COPY since its last Query or Execute. */
  private boolean hasEndedRows;

  /** Whether the server has asked for rows, and neither side has ended them. */
  private boolean isCopying;

  /** Whether the client has asked for results before the end of its round. */
  private boolean isFlushing;

  private final SqlSession session = new SqlSession();
  private final List<MessageEffect> effects = new ArrayList<>();

  /** Whether the client's round has changed something in its implicit transaction. */
  private boolean hasImplicitChange;

  /** Whether the server's round has had an error, or a commit that rolled back. */
  private boolean isRefused;

  private final PostgresGist gists = new PostgresGist();
  private @Nullable String gist;

  /** Returns that of the last message; empty if its bytes stand for themselves. */
  Optional<String> gist() {
    return Optional.ofNullable(gist);
  }

  @Override
  public List<MessageEffect> effects() {
    return List.copyOf(effects);
  }

  @Override
  public @Nullable Message decode(ByteBuffer bytes, boolean isFromClient) {
    effects.clear();
    gist = null;
    return switch (phase) {
      case STARTUP -> isFromClient ? startup(bytes) : null;
      case NEGOTIATING -> {
        phase = !isFromClient && bytes.get() == 'N' ? Phase.STARTUP : Phase.ENCRYPTED;
        yield phase == Phase.STARTUP ? Names.message(1, LOGIN) : null;
      }
      case TYPED -> typed(bytes, isFromClient);
      case ENCRYPTED -> null;
    };
  }

  private @Nullable Message startup(ByteBuffer bytes) {
    int size = bytes.getInt();
    int code = bytes.getInt();
    if (size < bytes.position() || size > STARTUP_BYTES_MAX) {
      return null;
    } else if (code == CANCEL_REQUEST) {
      effects.add(MessageEffect.UNKNOWN);
      return new Message(size, "SQL cancel");
    } else if (code == SSL_REQUEST || code == GSS_REQUEST) {
      phase = Phase.NEGOTIATING;
    } else if (code >> 16 == 3 && strings(body(bytes, size)).contains("user")) {
      phase = Phase.TYPED;
      open.add(END_OF_ROUND);
    } else {
      return null;
    }
    return Names.message(size, LOGIN);
  }

  private @Nullable Message typed(ByteBuffer bytes, boolean isFromClient) {
    char type = (char) bytes.get();
    long size = 1L + bytes.getInt();
    if (size < bytes.position() || open.size() > Names.REMEMBERED_MAX) {
      return null;
    }
    Label name = isFromClient ? request(type, bytes, size) : reply(type, bytes, size);
    if (name == null) {
      return null;
    } else if (isFromClient) {
      gist = gists.of(type, bytes.position(1 + Integer.BYTES), size <= VISIBLE_BYTES);
    } else {
      gist = PostgresGist.ofReply(type);
    }
    return isFromClient
        ? Names.message(size, name)
        : Names.answer(size, name, outcomeOf(type, name));
  }

  private MessageOutcome outcomeOf(char type, Label name) {
    if (type == 'A' || (type != 'E' && type != 'Z' && name.role() == Role.HIDDEN)) {
      return MessageOutcome.NONE;
    }
    MessageOutcome outcome = isRefused ? MessageOutcome.REFUSED : MessageOutcome.OK;
    isRefused &= type != 'Z';
    return outcome;
  }

  private void run(SqlAction action) {
    if (action == SqlAction.BEGINS && hasImplicitChange) { // the block takes that change in
      effects.add(MessageEffect.STAGES);
    }
    List<MessageEffect> own = session.run(action);
    effects.addAll(own);
    hasImplicitChange =
        own.contains(MessageEffect.CHANGES)
            || own.contains(MessageEffect.UNKNOWN)
            || (hasImplicitChange && (action == SqlAction.NONE || action == SqlAction.READS));
  }

  private @Nullable Label request(char type, ByteBuffer bytes, long size) {
    return switch (type) {
      case 'Q' -> query(statements(body(bytes, size), size));
      case 'P' -> parse(body(bytes, size), size);
      case 'B' -> { // Bind
        String portal = name(body(bytes, size));
        Names.remember(portals, portal, prepared.getOrDefault(name(bytes), SqlStatement.UNKNOWN));
        yield Names.HIDDEN;
      }
      case 'E' -> { // Execute
        open.add(portals.getOrDefault(name(body(bytes, size)), SqlStatement.UNKNOWN));
        run(open.getLast().action());
        isExtended = true;
        hasEndedRows = false;
        yield open.getLast().name();
      }
      case 'C' -> { // Close
        boolean isStatement = body(bytes, size).hasRemaining() && bytes.get() == 'S';
        (isStatement ? prepared : portals).remove(name(bytes));
        yield Names.HIDDEN;
      }
      case 'S', 'F' -> { // Sync, FunctionCall
        if (isCopying) {
          yield Names.HIDDEN;
        }
        open.add(type == 'S' && !hasEndedRows ? SYNC_BEFORE_ROWS : END_OF_ROUND);
        if (type == 'F') {
          run(SqlAction.MAY_WRITE);
        } else if (isFlushing && hasImplicitChange) { // the client has waited, and commits only now
          effects.add(MessageEffect.CHANGES);
        }
        hasImplicitChange = false;
        isFlushing = false;
        yield type == 'S' ? Names.HIDDEN : Names.plain("SQL function call", Role.DRAWN);
      }
      case 'H' -> { // Flush
        isFlushing = true;
        yield Names.HIDDEN;
      }
      case 'D' -> Names.HIDDEN; // Describe
      case 'd' -> Names.plain("COPY", Role.DRAWN).part();
      case 'c', 'f' -> endRows(type == 'c'); // CopyDone, CopyFail
      case 'p' -> LOGIN;
      case 'X' -> Names.plain("SQL logout", Role.FOLDED);
      default -> null;
    };
  }

  /** The rows of a COPY count only once it is done. */
  private Label endRows(boolean isDone) {
    if (isDone) {
      run(SqlAction.WRITES);
    }
    hasImplicitChange &= isDone && isExtended;
    hasEndedRows = true;
    isCopying = false;
    isFlushing = false;
    return Names.plain(isDone ? "COPY end" : "COPY abort", Role.DRAWN);
  }

  private Label askForRows() {
    if (hasOpenStatement()) {
      SqlStatement copy = open.remove();
      while (SYNC_BEFORE_ROWS.equals(open.peek())) {
        open.remove();
      }
      open.addFirst(copy);
      isCopying = !hasEndedRows && open.size() == 1; // else the client is past its rows
    }
    return Names.HIDDEN;
  }

  private Label query(List<SqlStatement> statements) {
    statements.forEach(one -> run(one.action()));
    hasImplicitChange = false;
    open.addAll(statements);
    open.add(END_OF_ROUND);
    isExtended = false;
    hasEndedRows = false;
    return statements.stream().map(SqlStatement::name).reduce(Names.HIDDEN, Label::followedBy);
  }

  private Label parse(ByteBuffer body, long size) {
    String name = name(body);
    SqlStatement statement = statements(body, size).get(0);
    // The server refuses a name that is in use, unless DEALLOCATE has freed it.
    SqlStatement earlier = name.isEmpty() ? statement : prepared.getOrDefault(name, statement);
    if (!earlier.equals(statement)) {
      boolean isNamedAlike = earlier.doing(statement.action()).equals(statement);
      statement = isNamedAlike ? statement.doing(SqlAction.OPAQUE) : SqlStatement.UNKNOWN;
    }
    Names.remember(prepared, name, statement);
    return Names.plain("SQL prepare", Role.FOLDED);
  }

  private @Nullable Label reply(char type, ByteBuffer bytes, long size) {
    return switch (type) {
      case 'C' -> completed("done", string(body(bytes, size)));
      case 'I' -> completed("done", ""); // EmptyQueryResponse
      case 's' -> completed("suspended", "");
      case 'E' -> error(strings(body(bytes, size)));
      case 'Z' -> ready(bytes);
      case 'G' -> askForRows(); // CopyInResponse
      case 'A' -> Names.plain("SQL notification", Role.DRAWN);
      // Rows, descriptions, notices, steps of the login, and confirmations of Parse and Bind.
      default -> "123DHKNRSTVcdntv".indexOf(type) >= 0 ? Names.HIDDEN : null;
    };
  }

  private boolean hasOpenStatement() {
    return !open.isEmpty() && !endsRound(open.element());
  }

  private static boolean endsRound(SqlStatement sent) {
    return sent.equals(END_OF_ROUND) || sent.equals(SYNC_BEFORE_ROWS);
  }

  private Label completed(String outcome, String tag) {
    if (errorCode != null || !hasOpenStatement()) {
      return Names.HIDDEN;
    }
    SqlStatement statement = open.remove();
    boolean isUndone =
        tag.equals("ROLLBACK") && List.of("COMMIT", "END", "PREPARE").contains(statement.verb());
    isRefused |= isUndone;
    Label name = Names.reply(statement.name(), isUndone ? "rolled back" : outcome);
    Matcher rows = ROWS.matcher(tag);
    if (rows.matches() && rows.group(1).equals(statement.verb())) {
      name = Names.detailed(name, rows.group(2) + (rows.group(2).equals("1") ? " row" : " rows"));
    }
    results = results.followedBy(name);
    return isFlushing ? takeResults() : Names.HIDDEN;
  }

  /** Shows only the SQLSTATE, as an error's text quotes values. */
  private Label error(List<String> fields) {
    isRefused = true;
    isCopying = false;
    if (errorCode == null) {
      errorCode =
          fields.stream()
              .filter(field -> field.startsWith("C"))
              .map(field -> field.substring(1))
              .findFirst()
              .orElse("");
    }
    boolean isLast =
        results.equals(LOGIN) || fields.contains("VFATAL") || fields.contains("VPANIC");
    if (isLast) { // the open statement may have taken effect
      return Names.detailed(Names.plain("SQL session failed", Role.DRAWN), errorCode);
    }
    return isFlushing && open.stream().noneMatch(PostgresDecoder::endsRound)
        ? takeResults()
        : Names.HIDDEN;
  }

  private Label ready(ByteBuffer status) {
    Label name = takeResults();
    while (hasOpenStatement()) {
      open.remove();
    }
    open.poll();
    if (status.hasRemaining()) { // to wait for this byte would change the name of those before it
      session.correct(status.get() != 'I', true, false, open.stream());
    }
    errorCode = null;
    return name;
  }

  private Label takeResults() {
    Label taken = results;
    results = Names.HIDDEN;
    if (errorCode == null) {
      return taken;
    }
    Label failed =
        Names.reply((hasOpenStatement() ? open.element() : SqlStatement.UNKNOWN).name(), "failed");
    return Names.detailed(Label.decoded(failed.type(), failed.text(), Role.DRAWN), errorCode);
  }

  /** Waits for all that can be visible of a message, and limits the buffer to that. */
  private static ByteBuffer body(ByteBuffer bytes, long size) {
    int visible = (int) Math.min(size, VISIBLE_BYTES);
    if (bytes.limit() < visible) {
      throw new BufferUnderflowException();
    }
    return bytes.limit(visible);
  }

  private static List<SqlStatement> statements(ByteBuffer body, long size) {
    return SqlStatement.allOf(string(body), size <= VISIBLE_BYTES, SqlWords.Dialect.POSTGRES);
  }

  static String name(ByteBuffer body) {
    String name = string(body);
    return name.substring(0, Math.min(name.length(), NAME_MAX));
  }

  private static List<String> strings(ByteBuffer body) {
    List<String> all = new ArrayList<>();
    while (body.hasRemaining()) {
      all.add(string(body));
    }
    return all;
  }

  /** Reads up to a zero byte, or to the end. */
  static String string(ByteBuffer body) {
    int from = body.position();
    int length = 0;
    while (body.hasRemaining() && body.get() != 0) {
      length++;
    }
    return StandardCharsets.UTF_8.decode(body.slice(from, length)).toString();
  }
}
