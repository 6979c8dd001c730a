package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How many joins or deaths a second a pool can spread. Each agent sends each piece of news as often
 * as the retransmit limit says, and has 15 packets of gossip, a ping and an ack a second for it.
 */
class CapacityTest {
  private static final long SECOND = 1_000_000_000L;
  private static final int GOSSIP_PACKETS = 15; // per second: to 3 members every 200 ms
  private static final int PACKETS_AT_ONCE = 5; // a round of gossip, a ping and an ack

  /**
   * Gossip packets have room for 1,398 bytes of news, pings for 1,357 and acks for 1,242. A join
   * takes 197 bytes and a death 69. Without pings and acks, a pool of 41,000 could spread 5.25
   * joins or 15 deaths a second.
   */
  @Tag("incident")
  @ParameterizedTest(name = "{0} members, {1}: {2} in a packet, each sent {5} times")
  @CsvSource({
    "41000, ALIVE, 7, 6, 6, 20",
    "41000, DEAD, 20, 19, 18, 20",
    "5000, ALIVE, 7, 6, 6, 16",
    "5000, DEAD, 20, 19, 18, 16"
  })
  void theQueueStaysShortBelowTheCapacityAndGrowsWithoutEndAboveIt(
      int members, State state, int inPacket, int inPing, int inAck, int limit) {
    double capacity = (double) (GOSSIP_PACKETS * inPacket + inPing + inAck) / limit;
    // Below the capacity, the backlog shrinks while each packet is full: while at least as many
    // pieces wait as fit into one. So at most their transmissions are left, those of one more
    // piece,
    // and those of packets that are about to leave at the same time.
    int longest = limit * (inPacket + 1) + PACKETS_AT_ONCE * inPacket;
    // Time after which a surplus of a tenth of the capacity is a longer queue.
    double seconds = longest / (0.1 * capacity);

    Queue below = new Queue(members, state, 0.95 * capacity, seconds);
    Queue above = new Queue(members, state, 1.1 * capacity, seconds);

    assertThat(below.longest).isBetween(1, longest);
    assertThat(above.half).isGreaterThan(longest / 2);
    assertThat(above.end).isGreaterThan(longest);
  }

  /** Lengths of an agent's queue while news arrive at a steady rate. */
  private static final class Queue {
    int longest;
    int half;
    int end;

    Queue(int members, State state, double newsPerSecond, double seconds) {
      LoneAgent agent = new LoneAgent(members);
      int firstSubject = state == State.ALIVE ? members : 2; // new members join, known ones die
      int count = (int) (newsPerSecond * seconds);
      for (int i = 0; i < count; i++) {
        agent.hear(Lan.member(firstSubject + i), state, 1, Lan.member(1));
        longest = Math.max(longest, agent.queued());
        agent.runUntil((long) ((i + 1) / newsPerSecond * SECOND));
        half = i < count / 2 ? agent.queued() : half;
      }
      end = agent.queued();
    }
  }
}
