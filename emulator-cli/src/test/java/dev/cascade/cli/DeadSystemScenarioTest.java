package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Issue 62: a server that is gone for good does not pass as recovered in silence. */
class DeadSystemScenarioTest {
  private static final String SYSTEM =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: dead}
      spec:
        duration: 70s
        warmup: 15s
        topology:
          - {name: api, model: service, config: {threads: 4, queue: {capacity: 100}, endpoints: [{path: /, cpu: 1ms}]}}
        load:
          - {name: users, target: api, path: /, %s}
        method:
          - {name: fault, at: 30s, %s}
          - {name: far-away, at: 15s, action: latency, target: api, latency: 300ms}
        properties:
          - {name: recovers, when: "event('fault')", within: 30s, %s}
      """;

  @TempDir private Path folder;

  /** Replies are under way at the pause. With a long timeout, the first window has nothing else. */
  @Tag("incident")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2s  | action: pause                | eventually: success() > 99%                | 1 | violated at 1m",
        "25s | action: pause                | eventually: success() > 99%                | 3 | was not back in time",
        "25s | action: pause                | eventually: success() > 99%, holdsFor: 10s | 3 | was not back in time",
        "25s | action: pause | eventually: success() > 99% && seconds() > 32 | 0 | under way at the trigger",
        "5m  | action: pause | eventually: mean('http_client_request_duration_seconds') < 9 | 0 | all later requests hang",
        "50s | action: pause | eventually: total('http_client_requests_total') > 100 | 3 | counts from before its trigger",
        "2s  | action: pause, duration: 5s  | eventually: success() > 99%                | 0 | holds, after 1"
      })
  void recoveryNeedsDataFromAfterTheFault(
      String timeout, String fault, String property, int code, String words) throws IOException {
    Cli.Said said =
        run(
            SYSTEM.formatted(
                "executor: constant-arrival-rate, rate: 20/s, timeout: " + timeout,
                "target: api, " + fault,
                property));

    assertThat(said.code()).as(said.toString()).isEqualTo(code);
    assertThat(said.out()).containsIgnoringWhitespaces(words);
  }

  @Test
  void sumOverDeadProcessesIsZero() throws IOException {
    String connected = "\"sum(gauge('http_server_streams')) >= 20\"";

    Cli.Said said =
        run(
            SYSTEM.formatted(
                    "executor: constant-vus, vus: 20, thinkTime: 5s, timeout: 5s, stream: {reconnect: {base: 1s, max: 2s}}",
                    "action: crash, target: api/server",
                    "eventually: " + connected)
                + "    - {name: connected, always: %s}\n".formatted(connected));

    assertThat(said.code()).as(said.toString()).isEqualTo(1);
    assertThat(said.out())
        .containsIgnoringWhitespaces("recovers violated at 1m", "connected violated at 31s");
  }

  private Cli.Said run(String scenario) throws IOException {
    Path file = Files.writeString(folder.resolve("dead.yaml"), scenario);
    return new Cli(folder)
        .keeping("run", file.toString(), "--no-report", "--no-causes", "--no-why");
  }
}
