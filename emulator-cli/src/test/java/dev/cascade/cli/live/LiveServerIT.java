package dev.cascade.cli.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The server of the live page answers its own pages, and says why it refuses anything else. */
class LiveServerIT {
  private final HttpClient client = HttpClient.newHttpClient();
  private final Session session = Live.of("queue", "duration=2m");
  private LiveServer server;
  private String token;

  @BeforeEach
  void start() throws IOException {
    server = new LiveServer(session, Live.CATALOG, step -> "", 0);
    token = server.address().substring(server.address().indexOf('#') + 1);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path));
  }

  private HttpResponse<String> command(String body) throws IOException, InterruptedException {
    return client.send(
        request("/commands")
            .header("Authorization", "Bearer " + token)
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .build(),
        BodyHandlers.ofString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/",
        "/live.js",
        "/live.css",
        "/map.js",
        "/map.css",
        "/report.css",
        "/uPlot.js",
        "/uPlot.css"
      })
  void filesOfThePageNeedNoToken(String path) throws IOException, InterruptedException {
    HttpResponse<String> answer = client.send(request(path).build(), BodyHandlers.ofString());

    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(answer.body()).isNotEmpty().doesNotContain(token);
    assertThat(answer.headers().firstValue("Content-Security-Policy"))
        .hasValueSatisfying(policy -> assertThat(policy).startsWith("default-src 'none'"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/events", "/events?token=wrong", "/scenario", "/commands", "/map?at=1", "/other"})
  void allElseNeedsTheToken(String path) throws IOException, InterruptedException {
    HttpResponse<String> answer = client.send(request(path).build(), BodyHandlers.ofString());

    assertThat(answer.statusCode()).isEqualTo(403);
    assertThat(answer.body()).contains("The token is missing or wrong.");
  }

  @Test
  void pagesOfOthersAreRefused() throws IOException, InterruptedException {
    HttpResponse<String> answer =
        client.send(
            request("/").header("Origin", "http://elsewhere.example").build(),
            BodyHandlers.ofString());

    assertThat(answer.statusCode()).isEqualTo(403);
  }

  @Test
  void otherHostsAreRefused() throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      socket
          .getOutputStream()
          .write(
              "GET / HTTP/1.1\r\nHost: elsewhere.example\r\nConnection: close\r\n\r\n"
                  .getBytes(StandardCharsets.US_ASCII));
      String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

      assertThat(answer)
          .startsWith("HTTP/1.1 403")
          .contains("The host (elsewhere.example) is not this server.");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"do\"                            | The body is not JSON",
        "[]                                 | There is no command ()",
        "{\"do\": \"fly\"}                  | There is no command (fly). Maybe",
        "{\"do\": \"act\"}                  | A step needs an action.",
        "{\"do\": \"act\", \"at\": -1}      | must be seconds since the start",
        "{\"do\": \"remove\", \"step\": \"x\"} | The method has no step (x).",
        "{\"do\": \"mitigate\", \"name\": \"x\"} | The mitigation (x) does not exist.",
        "{\"do\": \"show\", \"id\": 7}      | There is no history (7)."
      })
  void wrongCommandsAreExplained(String body, String why) throws IOException, InterruptedException {
    HttpResponse<String> answer = command(body);

    assertThat(answer.statusCode()).isEqualTo(400);
    assertThat(answer.body()).contains(why);
  }

  @Test
  void bodiesThatAreTooLargeAreRefused() throws IOException, InterruptedException {
    HttpResponse<String> answer = command(" ".repeat(LiveServer.BODY_MAX + 1));

    assertThat(answer.statusCode()).isEqualTo(413);
    assertThat(answer.body()).contains("The body has more than 65536 bytes");
  }

  @Test
  void commandsAreSentAndNotFetched() throws IOException, InterruptedException {
    HttpResponse<String> answer =
        client.send(
            request("/commands").header("Authorization", "Bearer " + token).build(),
            BodyHandlers.ofString());

    assertThat(answer.statusCode()).isEqualTo(405);
    assertThat(answer.body()).contains("This address takes POST, not GET.");
  }

  @Test
  void noMorePagesAreServedThanItCan() throws IOException, InterruptedException {
    List<InputStream> open = new ArrayList<>();
    HttpRequest events = request("/events?token=" + token).build();
    for (int i = 0; i < LiveServer.PAGES_MAX; i++) {
      HttpResponse<InputStream> page = client.send(events, BodyHandlers.ofInputStream());
      assertThat(page.statusCode()).isEqualTo(200);
      open.add(page.body());
    }

    HttpResponse<String> oneMore = client.send(events, BodyHandlers.ofString());

    assertThat(oneMore.statusCode()).isEqualTo(503);
    assertThat(oneMore.body()).contains("Maybe close one?");
    for (InputStream page : open) {
      page.close();
    }
  }

  @Test
  void stateFollowsTheRun() throws IOException, InterruptedException {
    HttpResponse<Stream<String>> events =
        client.send(request("/events?token=" + token).build(), BodyHandlers.ofLines());

    assertThat(command("{\"do\": \"play\", \"speed\": 0}").statusCode()).isEqualTo(200);

    try (Stream<String> lines = events.body()) {
      assertThat(lines.anyMatch(line -> line.contains("\"end\":{\"hash\":"))).isTrue();
    }
  }
}
