package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.Scenarios;
import dev.cascade.run.Emulation;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        - {name: kill, at: 1s, action: %s, target: old}
        - {name: join, at: 5m, action: join, target: new, members: 1}
      """;

  /** It reads one member and writes 20, of which 19 are gone; the connection ends after 10 s. */
  @ParameterizedTest
  @CsvSource({"kill, 20", "leave, 1"})
  void aServerWritesAllFormerMembersEvenAfterTheConnectionHasEnded(String end, double known) {
    String open = "gauge('gossip_exchanges_open{entry=\"server\"}')";
    try (Emulation run = Scenarios.start(SPEC.formatted(end))) {
      run.advanceTo(Duration.ofSeconds(300 + 20));
      assertThat(run.value("gauge('gossip_members{entry=\"server\"}')")).isEqualTo(1);
      assertThat(run.value("gauge('gossip_members_known{entry=\"server\"}')")).isEqualTo(known);
      assertThat(run.value(open)).isEqualTo(1);

      run.advanceTo(Duration.ofSeconds(300 + 23));
      assertThat(run.value(open)).isZero();
    }
  }
}
