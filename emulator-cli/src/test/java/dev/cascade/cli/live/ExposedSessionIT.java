package dev.cascade.cli.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.cascade.scenario.ScenarioReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The live page with real clients: one history that follows the wall clock. */
@Tag("alone")
class ExposedSessionIT {
  static final String SHOP =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: shop}
      spec:
        duration: 1h
        topology:
          - {name: api, model: service, config: {threads: 1, queue: {capacity: 100}, endpoints: [{path: /, cpu: 1ms}]}}
        load:
          - {name: real, executor: real-clients, target: api}
      """;

  private static int status(URI api) throws Exception {
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(api).build(), HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }

  @Test
  void actsNowButNeitherPausesNorRewinds() throws Exception {
    ScenarioReader reader = new ScenarioReader(Live.CATALOG);
    try (Session session =
        new Session(reader, SHOP, List.of(), 1, null, run -> run.exposing("api", 0))) {
      session.start();
      URI api = Objects.requireNonNull(session.exposed()).address("api");
      assertThat(status(api)).isEqualTo(200);

      Map<String, String> errors = Map.of("action", "error", "target", "api", "status", "503");
      session.act(null, errors);
      await().forever().until(() -> status(api) == 503);

      assertThatThrownBy(() -> session.act(Duration.ZERO, errors))
          .hasMessageContaining("cannot act in the past");
      assertThatThrownBy(() -> new Commands(session).perform("{\"do\": \"pause\"}"))
          .hasMessageContaining("cannot pause");
      assertThat(session.compared()).isNull();
    }
  }
}
