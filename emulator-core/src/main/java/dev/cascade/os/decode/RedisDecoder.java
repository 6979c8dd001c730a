package dev.cascade.os.decode;

import dev.cascade.jvm.decode.Decoder;
import dev.cascade.node.Caption.Role;
import dev.cascade.node.MessageEffect;
import dev.cascade.node.MessageOutcome;
import dev.cascade.os.tcp.Label;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names Redis's commands and their replies, published messages, and what a primary sends to a
 * replica. The last piece of a value carries its name. It shows keys and channels, but no values.
 */
final class RedisDecoder implements Decoder {
  private static final Pattern NAME = Pattern.compile("[A-Za-z][\\w.]*");

  /**
   * An inline command that may open a connection, if Redis has it. Other protocols have such words
   * too: memcached in small letters, HTTP before its version, and many before a bare line feed.
   */
  private static final Pattern FIRST_INLINE =
      Pattern.compile("(?s)(?!.* HTTP/)([A-Z_]++)(?=\\s) *+(\\S*+).*\r\n");

  /** Logins, and what pools, replicas and sentinels repeat. */
  private static final Pattern ROUTINE =
      Pattern.compile("AUTH|HELLO|CLIENT|COMMAND|SELECT|QUIT|PING|INFO|REPLCONF");

  /** Commands whose first argument is no key, and may be a secret or a value. */
  private static final Pattern WITHOUT_KEY =
      Pattern.compile(
          ROUTINE.pattern()
              + "|EVAL\\w*|ECHO|MIGRATE|P?SYNC|SCAN|WAIT\\w*|XREAD\\w*|B?[LZ]MPOP|Z(?:DIFF|INTER|UNION)");

  private static final Pattern SUBSCRIPTION = Pattern.compile("(?i)[ps]?(?:un)?subscribe");
  private static final Pattern PUBLISHED = Pattern.compile("[ps]?message");
  private static final String SENTINELS_CHANNEL = "__sentinel__:hello";

  /** CONFIG_RUN_ID_SIZE: the mark that ends a snapshot of unknown size. */
  private static final int MARK_BYTES = 40;

  private static final Label SNAPSHOT = Names.plain("Redis snapshot", Role.DRAWN);
  private static final Label KEEPALIVE = Names.plain("Redis keepalive", Role.FOLDED);

  private enum Phase {
    /** No command has come. */
    UNKNOWN,
    COMMANDS,
    /** A replica has asked for the data, and the server answers with a line. */
    SYNCING,
    SNAPSHOT,
    /** The server sends its commands, and gets no replies. */
    REPLICATING
  }

  private final RespValues requests = new RespValues();
  private final RespValues replies = new RespValues();
  private final Deque<Label> open = new ArrayDeque<>();
  private Phase phase = Phase.UNKNOWN;
  private @Nullable String mark;

  /** Whether the server says in RESP 2 that the connection has subscriptions. */
  private boolean isSubscribed;

  private boolean isInTransaction;

  @Override
  public @Nullable Message decode(ByteBuffer bytes, boolean isFromClient) {
    if (phase == Phase.UNKNOWN && !(isFromClient && beginsCommand(bytes.duplicate()))) {
      return null;
    }
    RespValues values = isFromClient ? requests : replies;
    boolean isOfReplica = phase.compareTo(Phase.SYNCING) >= 0;
    if (isOfReplica
        && (isFromClient || mark == null)
        && values.isBetweenValues()
        && bytes.get(0) == '\n') {
      return Names.message(1, KEEPALIVE);
    } else if (phase == Phase.SNAPSHOT && !isFromClient) {
      return snapshot(bytes);
    }
    if (open.size() > Names.REMEMBERED_MAX) {
      return null;
    } else if (isFromClient && values.isBetweenValues() && bytes.get(0) != '*') {
      return inline(bytes);
    }
    RespValues.Piece piece = RespValues.peek(bytes);
    if (piece == null) {
      return null;
    }
    phase = phase == Phase.UNKNOWN ? Phase.COMMANDS : phase;
    if (!values.add(piece)) {
      return Names.request(piece.sizeBytes(), Names.HIDDEN, MessageEffect.NONE);
    } else if (!isFromClient) {
      return reply(piece.sizeBytes());
    }
    return command(piece.sizeBytes());
  }

  /** To the server, each request that is no array is a line of words. It skips an empty one. */
  private @Nullable Message inline(ByteBuffer bytes) {
    String line = inlineLine(bytes);
    phase = phase == Phase.UNKNOWN ? Phase.COMMANDS : phase;
    if (line.isBlank()) {
      return Names.request(line.length(), Names.HIDDEN, MessageEffect.NONE);
    }
    requests.addInline(line);
    return command(line.length());
  }

  /** Reads up to the next line feed, and keeps that. */
  private static String inlineLine(ByteBuffer bytes) {
    StringBuilder line = new StringBuilder();
    do {
      line.append((char) (bytes.get() & 0xff));
    } while (line.charAt(line.length() - 1) != '\n');
    return line.toString();
  }

  private @Nullable Message command(long size) {
    Label name = request();
    return name == null ? null : Names.request(size, name, run(name.type()));
  }

  private MessageEffect run(String command) {
    boolean wasInTransaction = isInTransaction;
    isInTransaction =
        command.equals("MULTI") || (isInTransaction && !command.matches("EXEC|DISCARD|RESET"));
    if (command.equals("EXEC")) {
      return MessageEffect.COMMITS;
    } else if (command.equals("DISCARD") || (wasInTransaction && !isInTransaction)) {
      return MessageEffect.ABORTS;
    } else if (command.equals("PUBLISH") && requests.text(1).equals(SENTINELS_CHANNEL)) {
      return MessageEffect.NONE;
    }
    MessageEffect effect = RedisCommands.effectOf(command, requests.text(1));
    boolean mayChange = effect == MessageEffect.CHANGES || effect == MessageEffect.UNKNOWN;
    return isInTransaction && mayChange ? MessageEffect.STAGES : effect;
  }

  private static boolean beginsCommand(ByteBuffer bytes) {
    if (bytes.get(0) >= 'A' && bytes.get(0) <= 'Z') {
      Matcher line = FIRST_INLINE.matcher(inlineLine(bytes));
      return line.matches()
          && (line.group(1).startsWith("EVAL")
              || RedisCommands.effectOf(line.group(1), line.group(2)) != MessageEffect.UNKNOWN);
    }
    RespValues.Piece array = bytes.get(0) == '*' ? RespValues.peek(bytes) : null;
    RespValues.Piece name = array != null && array.parts() > 0 ? RespValues.peek(bytes) : null;
    return name != null && name.type() == '$' && NAME.matcher(name.text()).matches();
  }

  private @Nullable Label request() {
    Label name = commandOf(requests);
    boolean losesCount =
        name == null
            || name.type().equals("MONITOR")
            || (name.type().equals("CLIENT") && requests.text(1).equalsIgnoreCase("REPLY"));
    if (name == null || losesCount) {
      return null;
    } else if (phase == Phase.COMMANDS) {
      open.add(name);
      phase =
          name.type().equals("PSYNC")
              ? Phase.SYNCING
              : name.type().equals("SYNC") ? Phase.SNAPSHOT : phase;
    }
    return name;
  }

  private static @Nullable Label commandOf(RespValues value) {
    String command = value.text(0).toUpperCase(Locale.ROOT);
    if (value.type() != '*' || !NAME.matcher(command).matches()) {
      return null;
    }
    String key = WITHOUT_KEY.matcher(command).matches() ? "" : value.text(1);
    return withKey(command, key, ROUTINE.matcher(command).matches());
  }

  private static Label withKey(String name, String key, boolean isRoutine) {
    return Label.decoded(
        name,
        key.isEmpty() ? name : name + " " + key.replaceAll("[^ -~]", "?"),
        isRoutine || key.equals(SENTINELS_CHANNEL) ? Role.FOLDED : Role.DRAWN);
  }

  private @Nullable Message reply(long size) {
    if (phase == Phase.REPLICATING) {
      Label command = commandOf(replies);
      return command == null
          ? null
          : Names.message(
              size,
              Label.decoded(
                  "replicated " + command.type(), "replicated " + command.text(), command.role()));
    }
    String kind = replies.text(0);
    boolean awaitsSubscription =
        !open.isEmpty() && SUBSCRIPTION.matcher(open.element().type()).matches();
    boolean mayBePushed =
        replies.type() == '>'
            || (replies.type() == '*' && (isSubscribed || awaitsSubscription || open.isEmpty()));
    if (mayBePushed && PUBLISHED.matcher(kind).matches()) {
      return Names.message(
          size, withKey("Redis message", replies.text(kind.equals("pmessage") ? 2 : 1), false));
    } else if (mayBePushed && SUBSCRIPTION.matcher(kind).matches()) {
      isSubscribed = replies.type() == '*' && !replies.text(2).equals("0");
      if (awaitsSubscription) { // each channel has a reply of its own
        open.remove();
      }
      return Names.answer(
          size,
          Names.reply(withKey(kind.toUpperCase(Locale.ROOT), replies.text(1), false), "done"),
          MessageOutcome.OK);
    } else if (replies.type() == '>') {
      return Names.message(size, Names.plain("Redis push", Role.DRAWN));
    }
    Label request = open.isEmpty() ? Names.plain("Redis", Role.DRAWN) : open.remove();
    if (phase == Phase.SYNCING && request.type().equals("PSYNC")) {
      phase =
          kind.startsWith("FULLRESYNC")
              ? Phase.SNAPSHOT
              : kind.startsWith("CONTINUE") ? Phase.REPLICATING : Phase.COMMANDS;
    }
    if (request.type().equals("MULTI") && replies.hasError()) {
      isInTransaction = false;
    }
    // EXEC gives nil if a watched key has changed.
    boolean isRefused = replies.hasError() || (request.type().equals("EXEC") && replies.isNil());
    return Names.answer(
        size, replyTo(request, kind), isRefused ? MessageOutcome.REFUSED : MessageOutcome.OK);
  }

  private Label replyTo(Label request, String kind) {
    if (replies.type() == '-' || replies.type() == '!') { // the rest of its text may quote values
      Label failed = Names.reply(request, "failed");
      return Names.detailed(
          Label.decoded(failed.type(), failed.text(), Role.DRAWN),
          kind.replaceFirst("(?s)[^A-Z].*", ""));
    }
    return Names.reply(
        request,
        replies.isNil()
            ? "nil"
            : replies.type() == '+' && kind.equals("QUEUED") ? "queued" : "done");
  }

  /** It has a size, or ends with a mark, and no line's end follows it. */
  private @Nullable Message snapshot(ByteBuffer bytes) {
    if (mark != null) {
      int found = StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString().indexOf(mark);
      if (found >= 0) {
        mark = null;
        phase = Phase.REPLICATING;
        return Names.message(found + MARK_BYTES, SNAPSHOT);
      } else if (bytes.remaining() < MARK_BYTES) {
        throw new BufferUnderflowException();
      }
      return Names.message(bytes.remaining() - MARK_BYTES + 1L, Names.HIDDEN);
    }
    String line = RespValues.line(bytes);
    if (line.matches("\\$EOF:.{" + MARK_BYTES + "}")) {
      mark = line.substring("$EOF:".length());
      return Names.message(bytes.position(), Names.HIDDEN);
    } else if (!line.matches("\\$\\d{1,15}")) {
      return null;
    }
    phase = Phase.REPLICATING;
    return Names.message(bytes.position() + Long.parseLong(line.substring(1)), SNAPSHOT);
  }
}
