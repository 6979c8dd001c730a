package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.Address;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How an agent adapts to the size of its table, observed in the packets that it sends. The expected
 * values follow from the formulas of memberlist's util.go and suspicion.go.
 */
class TableSizeTest {
  private static final long SECOND = 1_000_000_000L;
  private static final long MILLI = 1_000_000L;
  private static final Address X = Lan.member(100);

  /** 4 ⌈log₁₀(n + 1)⌉ transmissions, at 15 packets a second and more. */
  @ParameterizedTest(name = "{0} members: {1} times")
  @CsvSource({"128, 12", "999, 12", "1000, 16", "5000, 16", "41000, 20"})
  void anAgentSendsEachPieceOfNewsUpToTheRetransmitLimit(int members, int limit) {
    LoneAgent agent = new LoneAgent(members);

    agent.hear(X, State.ALIVE, 2, X);
    agent.runUntil(10 * SECOND);

    assertThat(agent.takeSent()).filteredOn(sent -> sent.tells(X, State.ALIVE)).hasSize(limit);
  }

  /**
   * 4 log₁₀(n) probe intervals if two others confirm the suspicion, and six times as long if nobody
   * does. The next round of gossip announces the death.
   */
  @ParameterizedTest(name = "{0} members: {1} ms")
  @CsvSource({"128, 8428", "1000, 12000", "5000, 14792", "41000, 18448"})
  void aSuspicionLastsSixTimesAsLongIfNobodyConfirmsIt(int members, long shortestMillis) {
    long roundMillis = 200;

    assertThat(millisUntilDeath(members, 2))
        .isBetween(shortestMillis, shortestMillis + roundMillis);
    assertThat(millisUntilDeath(members, 0))
        .isBetween(6 * shortestMillis, 6 * shortestMillis + roundMillis);
  }

  private static long millisUntilDeath(int members, int confirmations) {
    LoneAgent agent = new LoneAgent(members);
    for (int accuser = 1; accuser <= 1 + confirmations; accuser++) {
      agent.hear(X, State.SUSPECT, 1, Lan.member(accuser));
    }
    agent.runUntil(150 * SECOND);
    return agent.takeSent().stream()
            .filter(sent -> sent.tells(X, State.DEAD))
            .findFirst()
            .orElseThrow()
            .atNanos()
        / MILLI;
  }

  /** 30 s, plus 30 s per doubling beyond 32 members, rounded up. */
  @ParameterizedTest(name = "{0} members: {1} s")
  @CsvSource({"32, 30", "128, 90", "1000, 180", "5000, 270", "41000, 360"})
  void anAgentExchangesTablesLessOftenInALargePool(int members, long periodSeconds) {
    LoneAgent agent = new LoneAgent(members);

    agent.runUntil(6 * periodSeconds * SECOND);

    List<Long> exchanges = agent.exchangesNanos();
    assertThat(exchanges).hasSize(5); // the first one after a random delay and a period
    assertThat(IntStream.range(1, 5).mapToObj(i -> exchanges.get(i) - exchanges.get(i - 1)))
        .containsOnly(periodSeconds * SECOND);
  }
}
