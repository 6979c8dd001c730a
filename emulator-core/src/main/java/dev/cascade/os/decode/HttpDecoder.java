package dev.cascade.os.decode;

import dev.cascade.jvm.decode.Decoder;
import dev.cascade.node.Caption.Role;
import dev.cascade.node.MessageEffect;
import dev.cascade.node.MessageOutcome;
import dev.cascade.os.tcp.Label;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Names HTTP/1.x by method, path and status. Messages end as in RFC 9112, section 6.3. */
final class HttpDecoder implements Decoder {
  private static final Pattern REQUEST =
      Pattern.compile(
          "([A-Z-]++) (?=\\S)(?:https?://[^/?\\s]*+)?+([^?#;\\s]*+)\\S*+ HTTP/1\\.[01]");
  private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] ([1-9]\\d\\d)(?: .*)?");
  private static final Pattern CHUNK = Pattern.compile("(\\p{XDigit}{1,15})[ \t]*(?:;.*)?");
  private static final Pattern LENGTH = Pattern.compile("\\d{1,18}");

  /** A path up to its first word. Any later one may be an id, as in /users/ann. */
  private static final Pattern RESOURCE =
      Pattern.compile("(?:/(?:api|rest|v\\d)(?=/|$)){0,3}(?:/[A-Za-z_.-]*+(?=/|$))?");

  /** The health checks of Spring Boot, Quarkus, Micronaut and Kubernetes. */
  private static final Pattern HEALTH =
      Pattern.compile("/(?:actuator|q)/health(?:/.*)?|/(?:healthz?|livez|readyz)");

  /** AWS's JSON protocols, as of SQS and DynamoDB, send each action to the path /. */
  private static final Pattern AWS_ACTION =
      Pattern.compile("(?i)x-amz-target: *+\\w++\\.([a-z]{1,64}) *+");

  /** AWS's query protocol, as of SNS, may send any action by GET. */
  private static final Pattern AWS_QUERY = Pattern.compile("[?&]Action=([A-Z][A-Za-z]*+)[& ]");

  /** GetActivityTask of Step Functions hands a task out. */
  private static final Pattern AWS_READ =
      Pattern.compile(
          "(?!GetActivityTask)(?:(?:Batch|Transact)?Get|List|Describe)[A-Z].*|Query|Scan");

  /** ReceiveMessage of SQS hides a message from other consumers. */
  private static final Pattern AWS_CHANGE =
      Pattern.compile(
          "(?:Batch|Transact)?(?:Put|Update|Delete|Create|Write|Send|Receive|Change|Purge|Set|Publish)(?:[A-Z].*)?");

  /** Characters of a method; a guess, above those of WebDAV. */
  private static final int METHOD_MAX = 20;

  private static final long ABSENT = -1;
  private static final long CHUNKED = -2;

  private record Request(String method, Label name) {}

  /** A body that waits for a 100, with its length or {@link #CHUNKED}. */
  private record Announced(Label name, long bodyBytes) {}

  /**
   * The body's length, or {@link #ABSENT} or {@link #CHUNKED}; whether it waits for a 100; and the
   * action that it asks of AWS.
   */
  private record Head(long bodyBytes, boolean expectsContinue, @Nullable String action) {}

  private final Deque<Request> open = new ArrayDeque<>();

  /** The messages whose chunks are under way, by whether they are the client's. */
  private final Map<Boolean, Label> chunked = new TreeMap<>();

  private @Nullable Label untilClose;
  private boolean isOver;

  /** Null once the body's first bytes have come. */
  private @Nullable Announced announced;

  /**
   * Whether the last request got its final response before its body began. Clients then send the
   * body all the same, or go on to their next request.
   */
  private boolean isAnsweredEarly;

  private boolean followsEarlyAnswer;

  /** That of the last request. */
  private MessageEffect effect = MessageEffect.NONE;

  private int finalStatus;
  private boolean isAtFinalHead;

  /** That of the response to which the server's last message belongs; 0 for an interim one. */
  int status() {
    return finalStatus;
  }

  /** Whether the last message begins a final response. */
  boolean isAtFinalHead() {
    return isAtFinalHead;
  }

  /**
   * Whether the last message begins a request, and so ends one that was answered before its body.
   */
  boolean followsEarlyAnswer() {
    return followsEarlyAnswer;
  }

  /** Whether the server's next bytes continue its response. */
  boolean awaitsChunk() {
    return chunked.containsKey(false);
  }

  static boolean hasRequestLine(byte[] start) {
    try {
      return REQUEST.matcher(line(ByteBuffer.wrap(start))).matches();
    } catch (BufferUnderflowException incomplete) {
      return false;
    }
  }

  @Override
  public @Nullable Message decode(ByteBuffer bytes, boolean isFromClient) {
    Label unfinished = chunked.get(isFromClient);
    isAtFinalHead = false;
    followsEarlyAnswer = false;
    if (isOver) {
      return null;
    } else if (unfinished != null) {
      return chunk(bytes, unfinished, isFromClient);
    } else if (isFromClient) {
      return announced == null ? request(bytes) : afterHead(bytes, announced);
    }
    return untilClose == null ? reply(bytes) : message(Long.MAX_VALUE, untilClose, false);
  }

  private @Nullable Message afterHead(ByteBuffer bytes, Announced body) {
    boolean isOmitted = isAnsweredEarly && beginsRequest(bytes.duplicate(), body.bodyBytes());
    announced = null;
    if (isOmitted) {
      return request(bytes);
    } else if (body.bodyBytes() == CHUNKED) {
      chunked.put(true, body.name());
      return chunk(bytes, body.name(), true);
    }
    return message(body.bodyBytes(), body.name(), true);
  }

  /** Waits for a whole line, unless the bytes are just as many as those of the body. */
  private static boolean beginsRequest(ByteBuffer bytes, long bodyBytes) {
    try {
      return hasMethod(bytes.duplicate()) && REQUEST.matcher(line(bytes)).matches();
    } catch (BufferUnderflowException incomplete) {
      if (bytes.limit() == bodyBytes || bytes.limit() == VISIBLE_BYTES) {
        return false;
      }
      throw incomplete;
    }
  }

  private @Nullable Message request(ByteBuffer bytes) {
    Matcher start = REQUEST.matcher(hasMethod(bytes.duplicate()) ? line(bytes) : "");
    Head head = start.matches() ? head(bytes) : null;
    if (head == null || open.size() == Names.REMEMBERED_MAX) {
      return null;
    }
    Label name =
        head.action() != null
            ? Names.plain(head.action(), Role.DRAWN)
            : nameOf(start.group(1), start.group(2).isEmpty() ? "/" : start.group(2));
    effect = effectOf(start, head);
    followsEarlyAnswer = isAnsweredEarly;
    isAnsweredEarly = false;
    open.add(new Request(start.group(1), name));
    if (head.expectsContinue() && (head.bodyBytes() > 0 || head.bodyBytes() == CHUNKED)) {
      announced = new Announced(name, head.bodyBytes());
      return message(bytes.position(), name.part(), true);
    }
    return withBody(bytes, head, name, true);
  }

  private static MessageEffect effectOf(Matcher start, Head head) {
    if (head.action() != null) {
      return effectOfAws(head.action());
    }
    Matcher query = AWS_QUERY.matcher(start.group());
    return switch (start.group(1)) {
      case "GET", "HEAD", "OPTIONS" -> {
        if (HEALTH.matcher(start.group(2)).matches()) {
          yield MessageEffect.NONE;
        }
        yield query.find() ? effectOfAws(query.group(1)) : MessageEffect.READS;
      }
      case "POST", "PUT", "PATCH", "DELETE" -> MessageEffect.CHANGES;
      default -> MessageEffect.UNKNOWN;
    };
  }

  private static MessageEffect effectOfAws(String action) {
    if (AWS_READ.matcher(action).matches()) {
      return MessageEffect.READS;
    }
    return AWS_CHANGE.matcher(action).matches() ? MessageEffect.CHANGES : MessageEffect.UNKNOWN;
  }

  /**
   * Each part of a response has its outcome, but only the last part of a request its effect. A body
   * that follows its response awaits no other, so it is named as a part to its end.
   */
  private Message message(long sizeBytes, Label name, boolean isFromClient) {
    if (isFromClient) {
      return Names.request(
          sizeBytes,
          isAnsweredEarly ? name.part() : name,
          name.type().equals(Label.PART) ? MessageEffect.NONE : effect);
    }
    return Names.answer(
        sizeBytes, name, finalStatus < 400 ? MessageOutcome.OK : MessageOutcome.REFUSED);
  }

  /** Rejects most other protocols without waiting for a line. */
  private static boolean hasMethod(ByteBuffer bytes) {
    byte next = bytes.get();
    while (bytes.position() <= METHOD_MAX && ((next >= 'A' && next <= 'Z') || next == '-')) {
      next = bytes.get();
    }
    return next == ' ';
  }

  private static Label nameOf(String method, String path) {
    Matcher resource = RESOURCE.matcher(path);
    if (!path.startsWith("/") || !resource.lookingAt()) {
      return Names.plain(method, Role.DRAWN);
    }
    return Label.decoded(
        method + " " + resource.group() + (resource.end() < path.length() ? "/*" : ""),
        method + " " + path,
        method.equals("GET") && HEALTH.matcher(path).matches() ? Role.FOLDED : Role.DRAWN);
  }

  private @Nullable Message reply(ByteBuffer bytes) {
    Matcher start = STATUS.matcher(open.isEmpty() ? "" : line(bytes));
    Head head = start.matches() ? head(bytes) : null;
    if (head == null) {
      return null;
    }
    int status = Integer.parseInt(start.group(1));
    Request request = open.remove();
    String type = status + " to " + request.name().type();
    String text = status + " to " + request.name().text();
    isAtFinalHead = status >= 200 || status == 101;
    finalStatus = isAtFinalHead ? status : 0;
    if (!isAtFinalHead) {
      open.addFirst(request);
      return new Message(
          bytes.position(), type, text, Role.ROUTINE, MessageEffect.NONE, MessageOutcome.NONE);
    }
    Label name = Label.decoded(type, text, status < 400 ? request.name().role() : Role.DRAWN);
    boolean isTunnel = status == 101 || (request.method().equals("CONNECT") && status < 300);
    isOver = isTunnel;
    if (announced != null && open.isEmpty()) {
      isAnsweredEarly = true;
      effect = status < 300 ? effect : MessageEffect.NONE;
    }
    if (isTunnel || status == 204 || status == 304 || request.method().equals("HEAD")) {
      return message(bytes.position(), name, false);
    }
    untilClose = head.bodyBytes() == ABSENT ? name : null;
    return withBody(bytes, head, name, false);
  }

  private Message withBody(ByteBuffer bytes, Head head, Label name, boolean isFromClient) {
    if (head.bodyBytes() == CHUNKED) {
      chunked.put(isFromClient, name);
      return message(bytes.position(), name.part(), isFromClient);
    }
    return message(bytes.position() + Math.max(0, head.bodyBytes()), name, isFromClient);
  }

  private @Nullable Message chunk(ByteBuffer bytes, Label name, boolean isFromClient) {
    Matcher start = CHUNK.matcher(line(bytes));
    if (!start.matches()) {
      return null;
    }
    long size = Long.parseLong(start.group(1), 16);
    if (size > 0) {
      return message(bytes.position() + size + "\r\n".length(), name.part(), isFromClient);
    } else if (head(bytes) == null) {
      return null;
    }
    chunked.remove(isFromClient);
    return message(bytes.position(), name, isFromClient);
  }

  /** Reads fields up to the empty line; null if they leave the body's end in doubt. */
  private static @Nullable Head head(ByteBuffer bytes) {
    List<String> lengths = new ArrayList<>();
    String codings = null;
    boolean expectsContinue = false;
    String action = null;
    for (String line = line(bytes); !line.isEmpty(); line = line(bytes)) {
      String[] field = line.toLowerCase(Locale.ROOT).split(":", 2);
      if (field.length < 2) {
        return null;
      }
      String value = field[1].strip();
      if (field[0].equals("content-length")) {
        lengths.addAll(List.of(value.split("[ \t]*+,[ \t]*+", -1)));
      } else if (field[0].equals("transfer-encoding")) {
        codings = value;
      }
      expectsContinue |= field[0].equals("expect");
      Matcher aws = AWS_ACTION.matcher(line);
      action = aws.matches() ? aws.group(1) : action;
    }
    if (codings != null) { // the last coding counts, and overrides a length
      return codings.endsWith("chunked") ? new Head(CHUNKED, expectsContinue, action) : null;
    } else if (lengths.isEmpty()) {
      return new Head(ABSENT, expectsContinue, action);
    }
    // A length may be repeated, in one field or in several (RFC 9110, section 8.6).
    return lengths.stream().distinct().count() == 1 && LENGTH.matcher(lengths.getFirst()).matches()
        ? new Head(Long.parseLong(lengths.getFirst()), expectsContinue, action)
        : null;
  }

  /** Reads a line. Binary data ends it at once, with a text that is no valid line. */
  private static String line(ByteBuffer bytes) {
    StringBuilder line = new StringBuilder();
    for (int next = bytes.get() & 0xff; next != '\n'; next = bytes.get() & 0xff) {
      if (next >= ' ' || next == '\t') {
        line.append((char) next);
      } else if (next != '\r') {
        return "?";
      }
    }
    return line.toString();
  }
}
