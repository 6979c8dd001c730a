package dev.cascade.models.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.cascade.analysis.AnswerSearch;
import dev.cascade.fault.Fault;
import dev.cascade.port.Attempt;
import dev.cascade.port.Forward;
import dev.cascade.run.Emulation;
import dev.cascade.testkit.EmulationTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The emulation decides if and when a request is served, and a real server answers it. */
@EmulationTest("real-clients/shop.yaml")
@Tag("alone")
class ForwardedPortIT {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final Forward forward = Forward.to("http://127.0.0.1:" + server.getAddress().getPort());
  private final List<String> served = new CopyOnWriteArrayList<>();

  ForwardedPortIT() throws IOException {
    server.createContext("/", this::serve);
    server.start();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String uri = exchange.getRequestURI().toString();
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      String key = exchange.getRequestHeaders().getFirst("Key");
      served.add(String.join(" ", exchange.getRequestMethod(), uri, key, body));
      if (!uri.endsWith("hang-up")) {
        exchange.getResponseHeaders().put("Set-Cookie", List.of("a=1", "b=2"));
        exchange.getResponseHeaders().add("Location", "/orders/8");
        exchange.sendResponseHeaders(303, 0); // in chunks
        exchange.getResponseBody().write("real".getBytes(UTF_8));
      }
    }
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private static Socket post(URI port, String target) throws IOException {
    Socket socket = new Socket(port.getHost(), port.getPort());
    socket.setSoTimeout((int) LONG.toMillis());
    String head =
        "POST %s HTTP/1.1\r\nHost: a\r\nKey: k1\r\nConnection: close\r\n".formatted(target);
    socket
        .getOutputStream()
        .write((head + "Transfer-Encoding: chunked\r\n\r\n2\r\nhi\r\n0\r\n\r\n").getBytes(UTF_8));
    return socket;
  }

  private static String response(URI port, String target) throws IOException {
    try (Socket socket = post(port, target)) {
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  @Test
  void asksOnlyItsServerAndFollowsNoRedirect(Emulation emulation) throws IOException {
    URI edge = emulation.expose("edge", forward);

    assertThat(response(edge, edge + "orders/7?a=1"))
        .startsWith("HTTP/1.1 303")
        .contains(": a=1\r\n", ": b=2\r\n", "content-length: 4")
        .endsWith("\r\n\r\nreal");
    assertThat(served).containsExactly("POST /orders/7?a=1 k1 hi");
    assertThat(emulation.attempts("edge")).extracting(Attempt::status).containsExactly(303);
  }

  @Test
  void forwardsNothingThatTheEmulationFails(Emulation emulation) throws IOException {
    URI api = emulation.expose("api", forward);
    emulation.inject(Fault.Errors.next(1, "api", 503));

    assertThat(response(api, "/orders/7")).startsWith("HTTP/1.1 503");
    assertThat(response(api, "/other")).startsWith("HTTP/1.1 404").contains("not forwarded");
    assertThat(served).isEmpty();
  }

  @Test
  void forwardsARequestThatIsServedAfterItsClientHasLeft(Emulation emulation) throws IOException {
    emulation.exposing("api", 0, forward).start(); // it stands still until it is advanced
    emulation.inject(Fault.Delay.next(1, "api", Duration.ofMillis(500)));
    post(emulation.address("api"), "/orders/7").close();
    Awaitility.await()
        .atMost(LONG)
        .until(() -> emulation.attempts("api").stream().anyMatch(Attempt::failed));
    assertThat(served).isEmpty();

    emulation.await("the late request", LONG).until(() -> !served.isEmpty());
    assertThat(served).containsExactly("POST /orders/7 k1 hi");
  }

  @Test
  void reportsFailuresOfTheRealServer(Emulation emulation) throws IOException {
    URI api = emulation.expose("api", forward);

    assertThatIOException()
        .isThrownBy(() -> response(api, "/orders/hang-up"))
        .withMessageContaining("reset");
    server.stop(0);
    assertThat(response(api, "/orders/7")).startsWith("HTTP/1.1 502").contains("cannot be reached");
    assertThat(AnswerSearch.of(emulation.closePorts().runToEnd()).sentences())
        .anyMatch(one -> one.contains("2 failed at the real server"));
  }

  @Test
  void addsAServerToAPortThatIsOpenAlready(Emulation emulation) throws IOException {
    URI api = emulation.expose("api");

    assertThat(emulation.expose("api", forward)).isEqualTo(api);
    assertThat(response(api, "/orders/7")).endsWith("real");
  }

  @Test
  void opensAPortAgainAfterARejectedServer(Emulation emulation) throws IOException {
    Forward itself = Forward.to(emulation.expose("api"));
    assertThatIllegalArgumentException().isThrownBy(() -> emulation.expose("api", itself));

    assertThat(response(emulation.expose("api"), "/orders/7")).startsWith("HTTP/1.1 201");
  }

  @Test
  void rejectsForwardingToItself(Emulation emulation) {
    server.stop(0);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> emulation.exposing("api", forward.server().getPort(), forward))
        .withMessageContaining("the port's own");
  }

  @ParameterizedTest
  @CsvSource({"HEAD, 200, 20000000", "HEAD, 200,", "GET, 304, 20000000", "GET, 304,", "GET, 204,"})
  void keepsTheLengthOfAResponseWithoutABody(
      String method, int status, String length, Emulation emulation) throws Exception {
    server.createContext(
        "/orders/9",
        exchange -> {
          if (length != null) {
            exchange.getResponseHeaders().set("Content-Length", length);
          }
          exchange.sendResponseHeaders(status, -1);
          exchange.close();
        });
    HttpRequest request =
        HttpRequest.newBuilder(emulation.expose("api", forward).resolve("/orders/9"))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build();

    HttpResponse<Void> response =
        HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.discarding());

    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.headers().firstValue("content-length").orElse(null)).isEqualTo(length);
  }
}
