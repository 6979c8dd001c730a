package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.models.world.Interval;
import dev.cascade.models.world.Sampled;
import dev.cascade.models.world.Slow;
import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * How fast news spread in pools of up to 10,000 agents (with -Pfull), against the formulas of SWIM
 * and Serf.
 *
 * <p>SWIM §4.1 (Das, Gupta, Motivala, DSN 2002) has x(t) = n / (1 + (n - 1) exp(-(2 - 1/n) t))
 * members that know after t periods, if news ride on pings and acks only. The mean time until a
 * member knows is then ln(n) / (2 - 1/n). Agents take longer, for two reasons:
 *
 * <ul>
 *   <li>Chance. The first few members that know may be slow to meet others, which delays all that
 *       follows: by γ/2 = 0.29 periods on average, for any n.
 *   <li>Periodic pings. A member that learns news from an ack has just pinged, and waits a whole
 *       period until it pings again. So the number of members that know grows at first as exp(1.63
 *       t) and not as exp(2 t): 1.63 solves (1 - 1/r)² = 1 / (r (exp(r) - 1)).
 * </ul>
 *
 * <p>Together they make 0.2 periods more than the formula's 1.7 for 30 members, and 0.9 more than
 * its 4.6 for 10,000. The retransmit limit adds nothing: most members know before the first ones
 * stop sending.
 */
@Slow
class DisseminationTest {
  private static final long SECOND = 1_000_000_000L;
  private static final long UNTIL_ALL_KNOW = 15 * SECOND;

  /** Filling the tables of ten thousand agents takes half a minute. */
  private static final int LARGEST = Boolean.getBoolean("cascade.full") ? 10_000 : 3000;

  private static final double EULER = 0.5772156649; // γ

  /**
   * Mean time in periods until a member learns news, in a pool without a protocol: a member
   * contacts another one at random, and both then know what either of them knew.
   *
   * @param isPeriodic whether each member makes one contact in each period; otherwise contacts come
   *     at random times, as many on average, which is what SWIM's formula assumes
   */
  private static double epidemic(int members, boolean isPeriodic, RandomStream random) {
    boolean[] knows = new boolean[members];
    knows[random.nextInt(members)] = true;
    List<Integer> turns = new ArrayList<>(IntStream.range(0, members).boxed().toList());
    random.shuffle(turns);
    int others = members - 1;
    double sum = 0;
    int learnt = 0;
    for (int contact = 0; learnt < others; contact++) {
      int from = isPeriodic ? turns.get(contact % members) : random.nextInt(members);
      int to = (from + 1 + random.nextInt(others)) % members;
      if (knows[from] != knows[to]) {
        knows[from] = true;
        knows[to] = true;
        learnt++;
        sum += (contact + 1.0) / members;
      }
    }
    return sum / others;
  }

  private static double epidemics(int members, boolean isPeriodic) {
    RandomStream random = RandomStream.of(1);
    return IntStream.range(0, 500)
        .mapToDouble(run -> epidemic(members, isPeriodic, random))
        .average()
        .orElseThrow();
  }

  /** Shows that {@link #epidemic} is a yardstick: SWIM's formula describes it. */
  @Sampled
  @ParameterizedTest(name = "{0} members")
  @ValueSource(ints = {30, 100, 1000, 10_000})
  void contactsAtRandomTimesSpreadNewsAsSwimsFormulaSaysButForChance(int members) {
    double formula = Math.log(members) / (2 - 1.0 / members);

    // Four standard errors, as single runs have a deviation of 0.65. With 30 members, it makes 0.06
    // whether the first one counts, whose time is 0.
    assertThat(epidemics(members, false)).isCloseTo(formula + EULER / 2, within(0.12));
  }

  /** Pool size, number of pools, and updates per pool. */
  private static Stream<Arguments> pools() {
    return Stream.of(
        Arguments.of(30, 200, 1),
        Arguments.of(100, 100, 1),
        Arguments.of(1000, 2, 40),
        Arguments.of(LARGEST, 1, 20));
  }

  @Sampled
  @ParameterizedTest(name = "{0} members")
  @MethodSource("pools")
  void newsOnPingsAndAcksSpreadAsByPeriodicContacts(int members, int pools, int news) {
    double[] means =
        IntStream.rangeClosed(1, pools)
            .mapToObj(seed -> new TestPool(members, Lan.protocol(0, 0), RandomStream.of(seed)))
            .flatMap(pool -> spread(pool, members, news).stream())
            .mapToDouble(ages -> ages.stream().mapToDouble(age -> age).average().orElseThrow())
            .toArray();

    Interval.of(means).assertHolds(epidemics(members, true));
  }

  /**
   * Serf's estimate is that a share of 1 / (1 + (n + 1) exp(-1.5 x)) knows after x rounds of
   * gossip. {@link GossipTheoryScenarioTest} runs smaller pools.
   */
  @Test
  void gossipReachesEachShareFromOneHalfOnBeforeSerfsFormulaSaysSo() {
    int members = LARGEST;
    double roundSeconds = 0.2;
    TestPool pool = new TestPool(members, Lan.protocol(3, 0), RandomStream.of(1));

    for (List<Double> ages : spread(pool, members, 5)) {
      for (int knowing = members / 2; knowing < members; knowing++) {
        double share = (double) knowing / members;
        double rounds = Math.log((members + 1) * share / (1 - share)) / 1.5;
        double age = ages.get(knowing - 2); // the source knew from the start
        assertThat(age).as("until %d know", knowing).isLessThan(rounds * roundSeconds);
      }
    }
  }

  /**
   * Ages at which others learn news, one list for each piece. A new piece comes each second, from
   * another member. An agent sends it for ten seconds at most, and 15 fit into an ack, so that they
   * do not delay each other.
   */
  private static List<List<Double>> spread(TestPool pool, int members, int news) {
    List<Address> sources = Lan.members(news);
    for (Address source : sources) {
      pool.changeMetadata(source);
      pool.run(SECOND);
    }
    pool.run(UNTIL_ALL_KNOW);
    List<List<Double>> ages = sources.stream().map(pool::ages).toList();
    assertThat(ages).allSatisfy(each -> assertThat(each).hasSize(members - 1));
    return ages;
  }
}
