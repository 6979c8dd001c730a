package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * SWIM §4.3: an agent probes each member once in a round, in a new random order each time. So two
 * probes of one member are less than two rounds apart, at most 2n - 1 periods for a list of n
 * members. An agent in a pool of n has n - 1 others on its list.
 */
class RoundRobinTest {
  private static final long SECOND = 1_000_000_000L;

  /** Counts probes between two of the same member, or between its join and the first one. */
  private static final class Waits {
    private final Map<Address, Integer> since = new LinkedHashMap<>();
    private int probes;
    private int longest;

    void join(Address member) {
      since.put(member, probes);
    }

    void die(Address member) {
      since.remove(member);
    }

    void probe(List<LoneAgent.Sent> sent) {
      for (LoneAgent.Sent packet : sent) {
        if (packet.is(Packet.Kind.PING)) {
          probes++;
          Integer before = since.replace(packet.to(), probes);
          longest = Math.max(longest, before == null ? 0 : probes - before);
        }
      }
    }

    /** The longest wait, including those still in progress. */
    int longest() {
      return since.values().stream().mapToInt(before -> probes - before).reduce(longest, Math::max);
    }
  }

  private static int lessThanTwoRounds(int members) {
    return 2 * (members - 1) - 1;
  }

  @ParameterizedTest(name = "{0} members, {1} rounds")
  @CsvSource({"10, 2000", "100, 200", "1000, 50"})
  void twoProbesOfAMemberAreLessThanTwoRoundsApart(int members, int rounds) {
    LoneAgent agent = new LoneAgent(members);
    Waits waits = new Waits();
    Lan.members(members).stream().skip(1).forEach(waits::join);
    int periods = rounds * (members - 1);

    agent.runUntil(periods * SECOND);
    waits.probe(agent.takeSent());

    assertThat(waits.probes).as("one probe in each period").isEqualTo(periods);
    assertThat(waits.longest()).isBetween(members, lessThanTwoRounds(members));
  }

  /**
   * A new member gets a random place in the order, and the member from that place moves to the end,
   * so that none loses its turn. The bound then holds for the longest list that the agent had, dead
   * members included until they are forgotten. It counts probes: one that fails takes up to eight
   * periods, as an agent without answers lengthens its timeouts.
   */
  @ParameterizedTest(name = "{0} members")
  @ValueSource(ints = {10, 100, 1000})
  void whileMembersJoinAndDieTheSameHoldsForTheLongestList(int members) {
    int periodsPerChange = 10;
    int changes = 2000;
    LoneAgent agent = new LoneAgent(members);
    Waits waits = new Waits();
    List<Address> living = new ArrayList<>(Lan.members(members).subList(1, members));
    living.forEach(waits::join);
    RandomStream random = RandomStream.of(2);
    int longestList = members;

    for (int change = 1; change <= changes; change++) {
      Address joining = Lan.member(members + change);
      living.add(joining);
      waits.join(joining);
      agent.hear(joining, State.ALIVE, 1, joining);
      Address dying = living.remove(random.nextInt(living.size()));
      waits.die(dying);
      agent.silence(dying);
      longestList = Math.max(longestList, agent.view().size());

      agent.runUntil(change * periodsPerChange * SECOND);
      waits.probe(agent.takeSent());
    }

    assertThat(longestList).as("some of the dead are forgotten").isLessThan(members + changes);
    assertThat(waits.longest()).isBetween(members, lessThanTwoRounds(longestList));
  }
}
