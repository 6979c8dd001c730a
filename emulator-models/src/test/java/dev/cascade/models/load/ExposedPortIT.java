package dev.cascade.models.load;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.port.Attempt;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.Verdict;
import dev.cascade.scenario.Settings;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.testkit.EmulationAssertions;
import dev.cascade.testkit.EmulationTest;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

/** Real sockets against an emulation. No test depends on the speed of the machine. */
@EmulationTest("real-clients/shop.yaml")
@Tag("alone")
class ExposedPortIT {
  private static final Duration LONG = Duration.ofMinutes(2);

  private final HttpClient http = HttpClient.newHttpClient();

  private HttpResponse<String> get(URI api, String path) throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(api.resolve(path)).build(), HttpResponse.BodyHandlers.ofString());
  }

  private static Socket ask(URI api) throws IOException {
    Socket socket = new Socket(api.getHost(), api.getPort());
    socket
        .getOutputStream()
        .write("GET /orders/7 HTTP/1.1\r\nHost: api\r\n\r\n".getBytes(StandardCharsets.UTF_8));
    return socket;
  }

  private static void awaitCount(Emulation emulation, String selector, int count) {
    emulation.await(selector, LONG).until(() -> emulation.counter(selector) == count);
  }

  @Test
  void answersWithTheContentOfTheEndpointThroughABalancer(Emulation emulation) throws Exception {
    URI edge = emulation.expose("edge");

    HttpResponse<String> order = get(edge, "/orders/7?secret=1");
    assertThat(order.statusCode()).isEqualTo(201);
    assertThat(order.body()).isEqualTo("{\"item\": \"café\"}");
    assertThat(order.headers().firstValue("content-type")).hasValue("application/json");
    assertThat(get(edge, "/orders/new").headers().firstValue("retry-after")).hasValue("3");
    assertThat(get(edge, "/nothing").statusCode()).isEqualTo(404);

    assertThat(emulation.attempts("edge").get(0).took()).isGreaterThan(ofMillis(5));
    awaitCount(emulation, "http_client_requests_total{path=\"other\",outcome=\"error\"}", 1);
    assertThat(emulation.counter("http_client_requests_total{path=\"/orders/{id}\"}")).isEqualTo(1);
    assertThat(String.valueOf(emulation.giveUp().scenario().arrivals())).doesNotContain("secret");
  }

  @Test
  void choosesTheEndpointByMethod(Emulation file) throws Exception {
    Emulation emulation =
        file.with(
            ScenarioPatch.EMPTY
                .add(
                    "topology.api.endpoints",
                    "{name: get, method: GET, path: '/carts/{id}', response: {body: 'cart {id}'}}")
                .add(
                    "topology.api.endpoints",
                    "{name: put, method: PUT, path: '/carts/{id}', response: {status: 204}}"));
    URI edge = emulation.expose("edge");

    assertThat(get(edge, "/carts/7").body()).isEqualTo("cart 7");
    for (String method : new String[] {"PUT", "HEAD", "DELETE", "m-search"}) {
      http.send(
          HttpRequest.newBuilder(edge.resolve("/carts/7"))
              .method(method, HttpRequest.BodyPublishers.noBody())
              .build(),
          HttpResponse.BodyHandlers.discarding());
    }
    assertThat(emulation.attempts("edge"))
        .extracting(Attempt::status)
        .containsExactly(200, 204, 200, 405, 405);
    awaitCount(emulation, "http_client_requests_total{path=\"PUT /carts/{id}\"}", 1);
  }

  @Test
  void answersOptionsForTheWholeServer(Emulation emulation) throws Exception {
    URI edge = emulation.expose("edge");
    try (Socket socket = new Socket(edge.getHost(), edge.getPort())) {
      socket
          .getOutputStream()
          .write("OPTIONS * HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      socket.shutdownOutput();
      assertThat(socket.getInputStream().readAllBytes()).asString().startsWith("HTTP/1.1 200");
    }
  }

  @Test
  void failsTheNextTwoRequestsOfAllReplicas(Emulation emulation) throws Exception {
    URI api = emulation.expose("api");
    emulation.inject(Fault.Errors.next(2, "api", 503));

    for (int i = 0; i < 10; i++) {
      assertThat(get(api, "/orders/" + i).statusCode()).isEqualTo(i < 2 ? 503 : 201);
    }
  }

  @Test
  void refusesConnectionsWhileNoReplicaRuns(Emulation emulation) throws Exception {
    URI api = emulation.expose("api");

    emulation.inject(Settings.of(Fault.Crash.class, "{target: api/server}"));
    assertThatIOException().isThrownBy(() -> ask(api).close()).isInstanceOf(ConnectException.class);
    emulation.inject(Settings.of(Fault.Restart.class, "{target: api}"));
    emulation.advanceBy(ofMillis(100));
    assertThat(get(api, "/orders/7").statusCode()).isEqualTo(201);

    assertThat(AnswerSearch.of(emulation.closePorts().runToEnd()).sentences())
        .anyMatch(one -> one.startsWith("The port of `api` refused connections for"));
  }

  @Test
  void resetsTheConnectionOfAServerThatDies(Emulation emulation) throws Exception {
    URI api = emulation.expose("api");
    emulation.inject(new Fault.Pause(Target.of("api/server"), LONG));
    try (Socket socket = ask(api)) {
      awaitCount(emulation, "http_client_attempts_total{load=\"api-clients\"}", 1);
      emulation.advanceBy(ofMillis(100));
      emulation.inject(Settings.of(Fault.Crash.class, "{target: api/server}"));

      assertThatThrownBy(() -> socket.getInputStream().read())
          .isInstanceOf(SocketException.class)
          .hasMessageContaining("reset");
    }
  }

  @Test
  void seesAClientLeaveASilentServer(Emulation emulation) throws Exception {
    URI api = emulation.expose("api");
    emulation.inject(new Fault.Pause(Target.of("api/server"), LONG));
    try (Socket socket = ask(api)) {
      awaitCount(emulation, "http_client_attempts_total{load=\"api-clients\"}", 1);
      assertThat(socket.getInputStream().available()).isZero();
    }

    awaitCount(emulation, "http_client_requests_total{outcome=\"timeout\"}", 1);
    assertThat(emulation.attempts("api"))
        .extracting(Attempt::end)
        .containsExactly(Attempt.End.LEFT);
  }

  @Test
  void recordedArrivalsAndInjectedFaultsRepeatTheHistory(Emulation plain) throws Exception {
    try (Emulation emulation = plain.with(ScenarioPatch.EMPTY.set("load.users.rate", "20/s"))) {
      URI api = emulation.expose("api");
      URI edge = emulation.expose("edge");
      for (int i = 0; i < 20; i++) {
        get(i % 2 == 0 ? api : edge, "/orders/" + i);
        ask(api).close();
        if (i == 10) {
          emulation.inject(new Fault.Pause(Target.of("api-1/server"), ofMillis(50)));
        }
      }
      RunResult live = emulation.closePorts().runToEnd();

      for (int shards : new int[] {1, 2}) {
        RunOptions options = RunOptions.DEFAULT.shards(shards).checked(true);
        assertThat(Emulation.of(live.scenario()).options(options).run().recording().traceHash())
            .isEqualTo(live.recording().traceHash());
      }
    }
  }

  @Test
  void goesOnFromTheTimeThatItHasReached(Emulation emulation) throws Exception {
    URI api = emulation.start().advanceTo(Duration.ofMinutes(5)).expose("api");

    get(api, "/orders/7");
    assertThat(emulation.attempts("api").get(0).at()).isGreaterThan(Duration.ofMinutes(5));
    assertThatIllegalStateException()
        .isThrownBy(() -> emulation.expose("edge"))
        .withMessageContaining("before the first request");
  }

  @Test
  void isInconclusiveIfItLags(Emulation emulation) throws Exception {
    emulation.exposing("api", 0).start();
    try (Socket socket = ask(emulation.address("api"))) {
      Awaitility.await().forever().until(() -> !emulation.attempts("api").isEmpty());
      Awaitility.await().pollDelay(ofMillis(300)).until(() -> true); // nobody advances it
      emulation.advanceTo(emulation.attempts("api").get(0).at().plus(ofSeconds(1)));
      assertThat(socket.getInputStream().read()).isEqualTo('H');
    }

    RunResult result = emulation.closePorts().runToEnd();
    assertThat(result.verdict()).isEqualTo(Verdict.INCONCLUSIVE);
    assertThatThrownBy(() -> EmulationAssertions.assertThat(result))
        .isInstanceOf(TestAbortedException.class)
        .hasMessageContaining("1 ended over 100ms late");
  }

  @Test
  void rejectsUnknownTargets(Emulation emulation) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> emulation.expose("apy"))
        .withMessageContaining("Maybe \"api\"?");
    assertThatThrownBy(() -> emulation.inject(Fault.Errors.next(1, "apy", 503)))
        .hasMessageContaining("Maybe \"api\"?");
  }
}
