package dev.cascade.models.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.models.world.Specs;
import dev.cascade.run.Emulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Issue 47: the kernel makes only a backlog of connections for a frozen server. */
class ListenBacklogScenarioTest {
  /** 10 requests and then 90 meet a frozen server; their clients give up before it continues. */
  private static final String SPEC =
      """
      duration: 20s
      topology:
        - {name: web, model: service, config: {preset: node, listenBacklog: 9, endpoints: [{path: /}]}}
      load:
        - {name: users, executor: constant-arrival-rate, target: web, path: /, rate: 0/s, timeout: 1s}
      method:
        - {name: freeze, at: 2s, duration: 5s, action: pause, target: web}
        - {name: burst, at: 3s, action: send, target: users, count: 10}
        - {name: late, at: 3100ms, action: send, target: users, count: 90}
      """;

  private static double served(String... settings) {
    try (Emulation run = Specs.start(SPEC, settings)) {
      return run.advanceTo(Duration.ofSeconds(19))
          .counter("http_server_requests_total{path=\"/\"}");
    }
  }

  /** Linux holds one more than the backlog. */
  @ParameterizedTest
  @CsvSource({
    "method.freeze.target=web, 10",
    "method.freeze.target=web/server, 10",
    "load.users.connections={idleTimeout: 1m}, 10",
    "topology.web.listenBacklog=null, 100",
    "method.freeze.enabled=false, 100",
    "load.users.timeout=15s, 100"
  })
  void servesItsBacklogAndClientsThatStillWait(String setting, int requests) {
    assertThat(served(setting)).isEqualTo(requests);
  }

  /** The first burst leaves 30 connections open. */
  @Test
  void openConnectionsNeedNoPlace() {
    assertThat(
            served(
                "load.users.connections={idleTimeout: 1m}",
                "topology.web.keepAliveTimeout=1m",
                "method.burst.at=1s",
                "method.burst.count=30",
                "method.late.count=30"))
        .isEqualTo(60);
  }

  @Test
  void negativeBacklogIsAnError() {
    assertThatThrownBy(() -> Specs.read(SPEC, "topology.web.listenBacklog=-1"))
        .hasMessageContaining("The listenBacklog (-1) cannot be negative.");
  }
}
