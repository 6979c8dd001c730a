package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** How an agent's probes change its view of other members and of its own health. */
class FailureDetectorTest {
  private static final long SECOND = 1_000_000_000L;

  private final List<Packet> sent = new ArrayList<>();
  private final List<Address> suspected = new ArrayList<>();

  private final class Port extends QuietPort {
    @Override
    public void send(Address to, Packet packet) {
      sent.add(packet);
    }

    @Override
    public void suspected(Address member) {
      suspected.add(member);
    }
  }

  /** An agent among others, with a probe under way for half a second. */
  private Memberlist agent(int members) {
    Memberlist agent = idleAgent(members);
    agent.due(SECOND);
    agent.due(3 * SECOND / 2);
    return agent;
  }

  /** An agent whose first probe is due after one second. */
  private Memberlist idleAgent(int members) {
    List<Address> pool = Lan.members(members);
    Memberlist agent =
        new Memberlist(
            pool.get(0),
            Lan.PROTOCOL,
            null,
            new Roster(Lan.PROTOCOL),
            RandomStream.of(1),
            new Port(),
            0);
    agent.start(pool, 0);
    return agent;
  }

  private void answer(Memberlist agent, Packet.Kind kind) {
    Packet ping = sent.get(0);
    agent.receive(
        new Packet(kind, ping.from(), ping.number(), null, new Update[0], 13, null),
        3 * SECOND / 2);
  }

  private long count(Packet.Kind kind) {
    return sent.stream().filter(packet -> packet.kind() == kind).count();
  }

  @Test
  void whoGetsNoAnswerFromAnybodyDoubtsItself() {
    Memberlist agent = agent(10);

    assertThat(count(Packet.Kind.INDIRECT_PING)).isEqualTo(3);
    agent.due(2 * SECOND);

    assertThat(suspected).hasSize(1);
    assertThat(agent.health().score()).isEqualTo(3);
  }

  @Test
  void nacksThatComeTwiceDoNotMakeAnAgentMoreThanWell() {
    Memberlist agent = agent(10);
    for (int i = 0; i < 6; i++) {
      answer(agent, Packet.Kind.NACK);
    }

    agent.due(2 * SECOND);

    assertThat(suspected).hasSize(1);
    assertThat(agent.health().score()).isZero();
  }

  @Test
  void whereNobodyCanHelpAFailedProbeCountsOnce() {
    Memberlist agent = agent(2);

    assertThat(count(Packet.Kind.INDIRECT_PING)).isZero();
    agent.due(2 * SECOND);

    assertThat(agent.health().score()).isEqualTo(1);
  }

  @Test
  void anAnswerInTimeEndsTheProbe() {
    Memberlist agent = agent(10);
    answer(agent, Packet.Kind.ACK);

    agent.due(2 * SECOND);

    assertThat(suspected).isEmpty();
  }

  @Test
  void aProbeThatOnlyWaitsForAnswersFailsDuringAStall() {
    Memberlist agent = agent(10);
    sent.clear();

    assertThat(agent.nextWithoutSendingNanos()).isEqualTo(2 * SECOND);
    agent.dueWithoutSending(2 * SECOND);

    assertThat(suspected).hasSize(1);
    assertThat(sent).isEmpty();
  }

  @Test
  void aPingThatAStallHeldBackGetsItsWholeTimeout() {
    Memberlist agent = idleAgent(10);
    agent.dueWithoutSending(SECOND);

    agent.due(14 * SECOND / 10);
    agent.due(18 * SECOND / 10);
    assertThat(count(Packet.Kind.PING)).isEqualTo(1);
    assertThat(count(Packet.Kind.INDIRECT_PING)).isZero();

    agent.due(19 * SECOND / 10);
    assertThat(count(Packet.Kind.INDIRECT_PING)).isEqualTo(3);
  }

  @Test
  void aProbeWhosePingIsHeldBackBeyondItsEndFailsWhenTheStallEnds() {
    Memberlist agent = idleAgent(10);
    agent.dueWithoutSending(SECOND);
    agent.dueWithoutSending(5 * SECOND);
    assertThat(suspected).isEmpty();

    agent.due(10 * SECOND);

    assertThat(suspected).hasSize(1);
    assertThat(count(Packet.Kind.INDIRECT_PING)).isEqualTo(3);
    assertThat(agent.health().score()).isEqualTo(3);
  }

  /** Agents that know of the death, or have forgotten the member, do not confirm the suspicion. */
  @Test
  void aMissedDeathIsNoticedByTheAgentsOwnProbeAndTakesTheLongestSuspicion() {
    LoneAgent agent = new LoneAgent(100);
    Address dead = Lan.member(50);
    agent.silence(dead);

    agent.runUntil(300 * SECOND);

    List<LoneAgent.Sent> packets = agent.takeSent();
    long probed = first(packets, packet -> packet.to().equals(dead));
    long suspected = first(packets, packet -> packet.tells(dead, State.SUSPECT));
    long declared = first(packets, packet -> packet.tells(dead, State.DEAD));
    long round = Lan.PROTOCOL.gossipIntervalNanos();
    assertThat(suspected - probed).isBetween(SECOND, SECOND + round);
    assertThat(declared - probed).isBetween(49 * SECOND, 49 * SECOND + round); // 6 · 4 · log₁₀(100)
  }

  private static long first(List<LoneAgent.Sent> packets, Predicate<LoneAgent.Sent> isWanted) {
    return packets.stream().filter(isWanted).findFirst().orElseThrow().atNanos();
  }
}
