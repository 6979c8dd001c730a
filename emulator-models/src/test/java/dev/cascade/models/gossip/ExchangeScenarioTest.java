package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.Scenarios;
import dev.cascade.run.Emulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** A server with one core takes a second for each member of its table. */
class ExchangeScenarioTest {
  private static final String SPEC =
      """
      duration: 6m
      topology:
        - name: server
          model: gossip
          config: {joins: [old], cores: 1, entryCpu: 1s, pushPullInterval: 0s, reconnectInterval: 0s}
        - {name: old, model: gossip, replicas: 19, config: {joins: [server], pushPullInterval: 0s}}
        - {name: new, model: gossip, replicas: 0, config: {joins: [server], pushPullInterval: 0s}}
      method:
        - {name: kill, at: 1s, action: kill, target: old}
        - {name: join, at: 5m, action: join, target: new, members: 1}
      """;

  /** It reads one member and writes 20, of which 19 have failed; the connection ends after 10 s. */
  @Test
  void aServerWritesAllFailedMembersEvenAfterTheConnectionHasEnded() {
    String open = "gauge('gossip_exchanges_open{entry=\"server\"}')";
    try (Emulation run = Scenarios.start(SPEC)) {
      run.advanceTo(Duration.ofSeconds(300 + 20));
      assertThat(run.value("gauge('gossip_members{entry=\"server\"}')")).isEqualTo(1);
      assertThat(run.value("gauge('gossip_members_known{entry=\"server\"}')")).isEqualTo(20);
      assertThat(run.value(open)).isEqualTo(1);

      run.advanceTo(Duration.ofSeconds(300 + 23));
      assertThat(run.value(open)).isZero();
    }
  }
}
