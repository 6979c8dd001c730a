package dev.cascade.port;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.cascade.node.RealClients;
import dev.cascade.node.RealClients.Kind;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The port alone, with an owner that answers each request with its URI. */
@Tag("alone")
class HttpPortIT implements Port.Owner {
  private static final String LAST = "GET /last HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";

  private final List<String> paths = new CopyOnWriteArrayList<>();
  private final Port port = Port.open(0, this, null);
  private volatile boolean hasRoom = true;

  HttpPortIT() throws IOException {}

  @Override
  public long nowNanos() {
    return 0;
  }

  @Override
  public boolean offer(long timeNanos, Kind kind, long request, String method, String uri) {
    if (hasRoom && kind == Kind.REQUEST) {
      paths.add(uri);
      if (!uri.equals("/held")) {
        answer(request, uri);
      }
    }
    return hasRoom;
  }

  private void answer(long request, String uri) {
    port.send(new RealClients.Response(request, 200, new TreeMap<>(), "<" + uri + ">"));
  }

  @AfterEach
  void close() {
    port.close();
  }

  private Socket sent(String request) throws IOException {
    Socket socket = new Socket(port.uri().getHost(), port.uri().getPort());
    socket.getOutputStream().write(request.getBytes(ISO_8859_1));
    return socket;
  }

  private String exchange(String request) throws IOException {
    try (Socket socket = sent(request)) {
      return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }
  }

  @Test
  void answersTheRequestsOfAConnectionInOrder() throws IOException {
    String answers =
        exchange(
            "GET /a HTTP/1.1\r\nHost: x\r\n\r\n"
                + "POST http://shop/b HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nhi\r\n0\r\n\r\n"
                + "HEAD /c HTTP/1.1\r\nHost: x\r\n\r\n"
                + LAST);

    assertThat(answers).containsSubsequence("</a>", "</b>", "</last>").doesNotContain("</c>");
    assertThat(paths).containsExactly("/a", "/b", "/c", "/last");
  }

  @Test
  void keepsAConnectionOfHttp10OnlyIfAsked() throws IOException {
    assertThat(exchange("GET /a HTTP/1.0\r\nConnection: keep-alive\r\n\r\nGET /b HTTP/1.0\r\n\r\n"))
        .containsSubsequence("connection: keep-alive", "</a>", "connection: close", "</b>");
  }

  @ParameterizedTest
  @CsvSource({"OPTIONS *, *", "GET http://shop, /", "GET HTTP://shop:80?a=1, /?a=1"})
  void acceptsRareFormsOfTargets(String line, String uri) throws IOException {
    assertThat(exchange(line + " HTTP/1.1\r\nHost: shop\r\n\r\n" + LAST))
        .startsWith("HTTP/1.1 200");
    assertThat(paths).containsExactly(uri, "/last");
  }

  @Test
  void answersAClientThatHasHalfClosed() throws IOException {
    try (Socket socket =
        sent("GET /held HTTP/1.1\r\nHost: x\r\n\r\nGET /b HTTP/1.1\r\nHost: x\r\n\r\n")) {
      socket.shutdownOutput();
      String start = new String(socket.getInputStream().readNBytes(3), ISO_8859_1);
      answer(1, "/a");

      String head = "HTTP/1.1 200 OK\r\ncontent-length: 4\r\n\r\n";
      assertThat(start + new String(socket.getInputStream().readAllBytes(), ISO_8859_1))
          .isEqualTo(head + "</a>" + head + "</b>");
    }
    assertThat(port.attempts()).hasSize(2).allMatch(Attempt::succeeded);
  }

  @Test
  void keepsHeadersAndShortBodies() throws IOException {
    String post = "POST / HTTP/1.0\r\nTag: a:1\r\ntag: b\r\nContent-Length: %d\r\n\r\n%s";
    for (int size : new int[] {Limits.KEPT_BODY_BYTES, Limits.KEPT_BODY_BYTES + 1}) {
      exchange(post.formatted(size, "a".repeat(size)));
    }

    Attempt longer = port.attempts().get(1);
    assertThat(port.attempts().get(0).body()).isEqualTo("a".repeat(Limits.KEPT_BODY_BYTES));
    assertThat(longer.headers().get("TAG")).containsExactly("a:1", "b");
    assertThat(longer.header("other")).isNull();
    assertThatIllegalStateException().isThrownBy(longer::body).withMessageContaining("64 KiB");
  }

  @Test
  void keepsOnlyHashesBeyondItsLimit() {
    Payload payload = Payload.of(List.of(), new byte[Limits.KEPT_BODY_BYTES]);
    int fitting = (int) (Limits.KEPT_BYTES / Limits.KEPT_BODY_BYTES);
    for (int i = 0; i <= fitting; i++) {
      port.log.add(0, "POST", "/", payload);
    }

    Attempt beyond = port.attempts().get(fitting);
    assertThat(port.attempts().get(fitting - 1).headers()).isEmpty();
    assertThat(beyond.payload().bodyHash()).isEqualTo(payload.bodyHash());
    assertThatIllegalStateException().isThrownBy(beyond::headers).withMessageContaining("64 MiB");
  }

  static Stream<Arguments> malformed() {
    String post = "POST / HTTP/1.1\r\nHost: x\r\n";
    return Stream.of(
        arguments(400, "GET / HTTP/1.1\r\n\r\n"),
        arguments(400, post + "Host: y\r\n\r\n"),
        arguments(400, "GET / HTTP/1.1\r\nHost: a b\r\n\r\n"),
        arguments(400, "GET * HTTP/1.1\r\nHost: x\r\n\r\n"),
        arguments(400, "hello\r\n\r\n"),
        arguments(400, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"),
        arguments(400, "\026\003\001\002\000\001\r\n\r\n"),
        arguments(400, "GET orders HTTP/1.1\r\nHost: x\r\n\r\n"),
        arguments(400, "GET /caf\351 HTTP/1.1\r\nHost: x\r\n\r\n"),
        arguments(400, post + "Content-Length: -1\r\n\r\n"),
        arguments(400, post + "Transfer-Encoding: chunked\r\n\r\nzz\r\n"),
        arguments(413, post + "Content-Length: " + (Limits.BODY_BYTES + 1) + "\r\n\r\n"),
        arguments(414, "GET /" + "a".repeat(Limits.LINE_BYTES) + " HTTP/1.1\r\nHost: x\r\n\r\n"),
        arguments(431, post + "Cookie: " + "a".repeat(Limits.HEADER_BYTES) + "\r\n\r\n"));
  }

  @ParameterizedTest(name = "{index}: {0}")
  @MethodSource("malformed")
  void rejectsAndCountsAMalformedRequest(int status, String request) throws IOException {
    assertThat(exchange(request)).startsWith("HTTP/1.1 " + status).contains("Cascade: ");
    assertThat(port.rejected()).isEqualTo(1);
    assertThat(exchange(LAST)).endsWith("</last>");
    assertThat(paths).containsExactly("/last");
  }

  @Test
  void limitsABodyOfUnknownLength() throws IOException {
    int size = Limits.BODY_BYTES + 1;
    String start =
        "POST / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n%x\r\n".formatted(size);
    assertThat(exchange(start + "a".repeat(size))).startsWith("HTTP/1.1 413");
  }

  @Test
  void answersEarlierRequestsBeforeItRejectsOne() throws IOException {
    assertThat(exchange("GET /a HTTP/1.1\r\nHost: x\r\n\r\nhello\r\n\r\n"))
        .containsSubsequence("</a>", "HTTP/1.1 400");
  }

  @Test
  void answers503IfItsOwnerHasNoRoom() throws IOException {
    hasRoom = false;
    assertThat(exchange(LAST)).startsWith("HTTP/1.1 503");
    assertThat(port.attempts()).isEmpty();
  }

  @Test
  void keepsServingAfterGeneratedDamage() throws IOException {
    SplittableRandom random = new SplittableRandom(35);
    for (int i = 0; i < 300; i++) {
      char[] request = "POST /a HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n\r\nhi".toCharArray();
      for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
        request[random.nextInt(request.length)] = (char) random.nextInt(256);
      }
      sent(new String(request, 0, random.nextInt(request.length + 1))).close();
    }
    assertThat(exchange(LAST)).endsWith("</last>");
    assertThat(paths).allMatch(path -> path.matches("/[!-~]*"));
  }

  @Test
  void refusesConnectionsUntilItListensAgain() throws IOException {
    port.stopListening();
    assertThatIOException().isThrownBy(() -> exchange(LAST)).isInstanceOf(ConnectException.class);
    port.listen();
    assertThat(exchange(LAST)).endsWith("</last>");
  }

  @Test
  void reportsAPortThatIsTaken() {
    assertThatIOException().isThrownBy(() -> Port.open(port.uri().getPort(), this, null).close());
  }
}
