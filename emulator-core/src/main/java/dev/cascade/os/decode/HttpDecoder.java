package dev.cascade.os.decode;

import dev.cascade.jvm.decode.Decoder;
import dev.cascade.node.Caption.Role;
import dev.cascade.node.MessageEffect;
import dev.cascade.node.MessageOutcome;
import dev.cascade.os.tcp.Label;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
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

  private record Request(String method, Label name, boolean mayOmitBody) {}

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

  /** The request whose body waits for a 100, and may never come. */
  private @Nullable Message announced;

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
    if (isOver) {
      return null;
    } else if (unfinished != null) {
      return chunk(bytes, unfinished, isFromClient);
    } else if (isFromClient) {
      Message body = announced;
      announced = null;
      return body == null ? request(bytes) : body;
    }
    return untilClose == null ? reply(bytes) : message(Long.MAX_VALUE, untilClose, false);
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
    open.add(new Request(start.group(1), name, head.expectsContinue()));
    if (head.expectsContinue() && head.bodyBytes() > 0) {
      announced = message(head.bodyBytes(), name, true);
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

  /** Each part of a response has its outcome, but only the last part of a request its effect. */
  private Message message(long sizeBytes, Label name, boolean isFromClient) {
    if (isFromClient) {
      return Names.request(
          sizeBytes, name, name.type().equals(Label.PART) ? MessageEffect.NONE : effect);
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
      open.addFirst(
          new Request(request.method(), request.name(), request.mayOmitBody() && status != 100));
      return new Message(
          bytes.position(), type, text, Role.ROUTINE, MessageEffect.NONE, MessageOutcome.NONE);
    }
    Label name = Label.decoded(type, text, status < 400 ? request.name().role() : Role.DRAWN);
    boolean isTunnel = status == 101 || (request.method().equals("CONNECT") && status < 300);
    isOver = isTunnel || request.mayOmitBody();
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
    long body = ABSENT;
    boolean expectsContinue = false;
    String action = null;
    for (String line = line(bytes); !line.isEmpty(); line = line(bytes)) {
      String[] field = line.toLowerCase(Locale.ROOT).split(":", 2);
      if (field.length < 2) {
        return null;
      }
      String value = field[1].strip();
      boolean isLength = field[0].equals("content-length");
      if (isLength || field[0].equals("transfer-encoding")) {
        if (body != ABSENT
            || !(isLength ? LENGTH.matcher(value).matches() : value.endsWith("chunked"))) {
          return null;
        }
        body = isLength ? Long.parseLong(value) : CHUNKED;
      }
      expectsContinue |= field[0].equals("expect");
      Matcher aws = AWS_ACTION.matcher(line);
      action = aws.matches() ? aws.group(1) : action;
    }
    return new Head(body, expectsContinue, action);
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
