package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import dev.cascade.scenario.Settings;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The default costs give the times that were measured with the libraries of Consul 1.2.2. */
class CostsTest {
  private static final GossipConfig TODAY = Settings.defaults(GossipConfig.class);
  private static final GossipConfig OF_2018 =
      Settings.of(GossipConfig.class, "costs: {listQueue: {}}");

  /** The measurements are single ones, on a busy machine. */
  private static final double TOLERANCE_PERCENT = 10;

  private static Memberlist agent(Roster roster, Address self, List<Address> pool) {
    Memberlist agent =
        new Memberlist(self, Lan.PROTOCOL, null, roster, RandomStream.of(1), new QuietPort(), 0);
    agent.start(pool, 0);
    return agent;
  }

  private static double joinSeconds(GossipConfig config, int members) {
    Roster roster = new Roster(Lan.PROTOCOL);
    Memberlist server = agent(roster, Lan.member(0), Lan.members(members));
    Memberlist joiner = agent(roster, Lan.member(members), List.of());
    Merge merge = new Merge(joiner, new Costs(config), config.snapshot(), server.table());
    long nanos = 0;
    while (!merge.isDone()) {
      nanos += merge.step(nanos);
    }
    assertThat(joiner.view().alive()).isEqualTo(members + 1);
    return nanos / 1e9;
  }

  @ParameterizedTest
  @CsvSource({"2000, 0.18", "41000, 84"})
  void aJoinersMergeTakesTheMeasuredTime(int members, double seconds) {
    assertThat(joinSeconds(OF_2018, members))
        .isCloseTo(seconds, withinPercentage(TOLERANCE_PERCENT));
  }

  @Test
  void todaysQueueMakesThatMergeLinear() {
    assertThat(joinSeconds(TODAY, 10_000)).isEqualTo(10_000 * (16 + 38 + 2) / 1e6);
  }

  @ParameterizedTest
  @CsvSource({"2000, 0.76", "41000, 14"})
  void aJoinersPacketTakesTheMeasuredTime(int queued, double millis) {
    Effort packet = new Effort();
    packet.newsSorted = queued;

    assertThat(new Costs(OF_2018).take(packet, queued) / 1e6)
        .isCloseTo(millis, withinPercentage(TOLERANCE_PERCENT));
  }

  @Test
  void aTableWithMostNamesReapedTakesTheMeasuredTime() {
    Costs costs = new Costs(OF_2018);

    assertThat((costs.entries(2000) + costs.statuses(41_000)) / 1e6)
        .isCloseTo(111, withinPercentage(TOLERANCE_PERCENT));
  }

  @Test
  void staleAndNewNewsTakeTheMeasuredTimesOnce() {
    Costs costs = new Costs(TODAY);
    Effort done = new Effort();
    done.staleNews = 10;
    done.newNews = 1;

    assertThat(costs.take(done, 0)).isEqualTo(10 * 33_000 + 71_000);
    assertThat(costs.take(done, 0)).isZero();
  }

  @Test
  void rejectsNamesLongerThanADomainName() {
    assertThatThrownBy(() -> Settings.of(GossipConfig.class, "nameBytes: 254"))
        .hasMessageContaining("The nameBytes (254) can be 253 at most.");
  }
}
