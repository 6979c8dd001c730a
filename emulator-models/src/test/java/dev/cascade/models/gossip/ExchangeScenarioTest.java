package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.Scenarios;
import dev.cascade.run.Emulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Exchanges of tables with costs of seconds, so that their order shows. */
class ExchangeScenarioTest {
  private static final String FORMER_MEMBERS =
      """
      duration: 6m
      topology:
        - name: server
          model: gossip
          config: {joins: [old], cores: 1, costs: {status: 1s}, pushPullInterval: 0s, reconnectInterval: %s}
        - {name: old, model: gossip, replicas: 19, config: {joins: [server], pushPullInterval: 0s}}
        - {name: new, model: gossip, replicas: 0, config: {joins: [server], pushPullInterval: 0s}}
      method:
        - {name: kill, at: 1s, action: %s, target: old}
        - {name: join, at: 5m, action: join, target: new, members: 1}
      """;

  private static final String SERVERS =
      """
      duration: 2m
      topology:
        - {name: server, model: gossip, replicas: %d, config: {pushPullInterval: 0s, %s}}
        - {name: new, model: gossip, replicas: 0, config: {joins: [server], pushPullInterval: 0s, %s}}
      method:
        - {name: join, at: 10s, action: join, target: new, members: %d, gap: 1s}
      """;

  private static double sum(Emulation run, String kind, String series) {
    Double value = run.value("sum(%s('%s'))".formatted(kind, series));
    return value == null ? 0 : value;
  }

  private static double ofServers(Emulation run, String gauge) {
    return sum(run, "gauge", gauge + "{entry=\"server\"}");
  }

  private static double exchanges(Emulation run, String result) {
    return sum(run, "total", "gossip_exchanges_total{result=\"%s\"}".formatted(result));
  }

  /** It lists 20 statuses, of which 19 are of former members; the connection ends after 10 s. */
  @ParameterizedTest
  @CsvSource({"kill, 20", "leave, 1"})
  void aServerWritesAllFormerMembersEvenAfterTheConnectionHasEnded(String end, double known) {
    try (Emulation run = Scenarios.start(FORMER_MEMBERS.formatted("0s", end))) {
      run.advanceTo(Duration.ofSeconds(300 + 19));
      assertThat(ofServers(run, "gossip_members")).isEqualTo(1);
      assertThat(ofServers(run, "gossip_members_known")).isEqualTo(known);
      assertThat(ofServers(run, "gossip_exchanges_open")).isEqualTo(1);

      run.advanceTo(Duration.ofSeconds(300 + 22));
      assertThat(ofServers(run, "gossip_exchanges_open")).isZero();
    }
  }

  @Test
  void aReconnectToADeadMemberBuildsNoTable() {
    try (Emulation run = Scenarios.start(FORMER_MEMBERS.formatted("5s", "kill"))) {
      for (int second = 200; second < 300; second += 2) {
        run.advanceTo(Duration.ofSeconds(second));
        assertThat(ofServers(run, "gossip_exchanges_open")).isZero();
      }
      assertThat(exchanges(run, "failed")).isGreaterThanOrEqualTo(100 / 5);
    }
  }

  /** Each merge of three or four members takes as many seconds; the second has four. */
  @Test
  void aJoinerAsksOneServerAfterTheOther() {
    try (Emulation run = Scenarios.start(SERVERS.formatted(3, "", "costs: {merge: 1s}", 1))) {
      run.advanceTo(Duration.ofSeconds(10 + 2));
      assertThat(exchanges(run, "done")).isZero();
      run.advanceTo(Duration.ofSeconds(10 + 3 + 2));
      assertThat(exchanges(run, "done")).isEqualTo(1);
      run.advanceTo(Duration.ofSeconds(10 + 3 + 4 + 2));
      assertThat(exchanges(run, "done")).isEqualTo(2);
      run.advanceTo(Duration.ofSeconds(10 + 3 + 4 + 4 + 1));
      assertThat(exchanges(run, "done")).isEqualTo(3);
    }
  }

  /** The server lists its one status from 10 to 14 s for one joiner, and to 15 s for the next. */
  @Test
  void aServerMergesNothingWhileItListsStatusesForAnother() {
    try (Emulation run = Scenarios.start(SERVERS.formatted(1, "costs: {status: 4s}", "", 2))) {
      run.advanceTo(Duration.ofSeconds(15));
      assertThat(exchanges(run, "done")).isEqualTo(1);
      assertThat(ofServers(run, "gossip_members")).isEqualTo(1);

      run.advanceTo(Duration.ofSeconds(17));
      assertThat(ofServers(run, "gossip_members")).isEqualTo(3);
    }
  }

  /**
   * One thread writes for the first joiner from 10 to 14 s, and for the second from 19 to 27 s. The
   * third joiner makes the server drop late tables, after the first one's deadline at 20 s.
   */
  @Test
  void deadlineOfAnEarlierExchangeDropsNoLaterTable() {
    String scenario =
        SERVERS.formatted(1, "costs: {status: 4s}", "", 1)
            + "  - {name: more, at: 19s, action: join, target: new, members: 2, gap: 2s}\n";
    try (Emulation run = Scenarios.start(scenario)) {
      run.advanceTo(Duration.ofSeconds(22));
      assertThat(ofServers(run, "gossip_exchanges_open")).isEqualTo(2);

      run.advanceTo(Duration.ofSeconds(32));
      assertThat(exchanges(run, "done")).isEqualTo(3);
      assertThat(exchanges(run, "failed")).isZero();
    }
  }

  /** The first joiner's exchange takes two seconds, and the second asks one second later. */
  @Test
  void aServerRefusesExchangesBeyondItsLimit() {
    String server = "entryCpu: 1s, maxExchanges: 1";
    try (Emulation run = Scenarios.start(SERVERS.formatted(1, server, "", 2))) {
      run.advanceTo(Duration.ofSeconds(20));

      assertThat(exchanges(run, "done")).isEqualTo(1);
      assertThat(exchanges(run, "failed")).isEqualTo(1);
    }
  }
}
