package dev.cascade.os.net;

import dev.cascade.jvm.decode.Decoder;
import dev.cascade.os.decode.Conversation;
import dev.cascade.os.tcp.Kernel;
import dev.cascade.os.tcp.Label;
import dev.cascade.os.tcp.Packet;
import dev.cascade.os.tcp.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Answers one HTTP/1.x request with 503, in its client's kernel. It reads on until the client has
 * closed, since unread bytes would reset the connection (RFC 9112, section 9.6).
 */
final class FailingProxy {
  /** The time from a request to its answer; a guess at a round trip on a LAN. */
  private static final long LATENCY_NANOS = 1_000_000;

  private static final String BODY = "Service Unavailable\n";
  private static final String ANSWER =
      "HTTP/1.1 503 Service Unavailable\r\nContent-Type: text/plain\r\nContent-Length: %s\r\nConnection: close\r\n\r\n%s";

  private static final Pattern HEAD_END = Pattern.compile("\n\r?\n");
  private static final Pattern EXPECTS = Pattern.compile("(?i)\nexpect:[ \t]*100-continue");

  private final Kernel kernel;
  private final Socket socket;
  private final Conversation conversation = new Conversation(List.of());

  /** The request's head so far; it is answered once that exceeds what a decoder sees. */
  private final StringBuilder head = new StringBuilder();

  private boolean hasWholeHead;
  private boolean isAnswerDue;

  private FailingProxy(Kernel kernel, Socket socket) {
    this.kernel = kernel;
    this.socket = socket;
  }

  /** Takes the server's end of a pair. */
  static void serve(Kernel kernel, Socket socket) {
    socket.setBuffers(Socket.BUFFER_BYTES, Socket.BUFFER_BYTES);
    socket.onChange(new FailingProxy(kernel, socket)::read);
  }

  private void read() {
    byte[] bytes = socket.read(socket.unreadBytes());
    if (!isAnswerDue && (hasHeardEnough(bytes) || socket.hasGotFin())) {
      isAnswerDue = true;
      kernel.after(LATENCY_NANOS, this::answer);
    }
  }

  /** A request whose end is in doubt is answered after its head. */
  private boolean hasHeardEnough(byte[] bytes) {
    if (!hasWholeHead) {
      Matcher end = HEAD_END.matcher(head.append(new String(bytes, StandardCharsets.ISO_8859_1)));
      hasWholeHead = end.find();
      head.setLength(hasWholeHead ? end.end() : head.length());
    }
    return conversation.next(bytes, true).completesHttpRequest()
        || head.length() > Decoder.VISIBLE_BYTES
        || (hasWholeHead && (!conversation.isDecoded() || EXPECTS.matcher(head).find()));
  }

  private void answer() {
    // The HttpClient of JDK 17.0.15 waits for ever if an answer in place of a 100 has a body.
    String body = EXPECTS.matcher(head).find() ? "" : BODY;
    String sent = head.indexOf("HEAD ") == 0 ? "" : body;
    socket.write(Packet.Part.DATA, ANSWER.formatted(body.length(), sent), Label.NONE);
    socket.shutdownOutput();
  }
}
