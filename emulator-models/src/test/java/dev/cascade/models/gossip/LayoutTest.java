package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The limits and the memory of an agent's arrays, and the work that it counts. */
class LayoutTest {
  private static final Address X = Lan.member(1);
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private final Roster roster = new Roster(Lan.PROTOCOL);

  private Memberlist agent(List<Address> pool) {
    Memberlist agent =
        new Memberlist(
            pool.get(0), Lan.PROTOCOL, null, roster, RandomStream.of(1), new QuietPort(), 0);
    agent.start(pool, 0);
    return agent;
  }

  private static News alive(Address member, long incarnation) {
    return new News(new Belief(member, State.ALIVE, incarnation, 0), member, 0);
  }

  @Test
  void holdsMembersAndIncarnationsBeyond16Bits() {
    Memberlist agent = agent(Lan.members(70_000));
    News news = alive(Lan.member(69_999), 70_000);

    agent.members().hear(news, 0);

    assertThat(agent.view().size()).isEqualTo(70_000);
    assertThat(agent.view().of(news.member())).isEqualTo(news.about());
  }

  @Test
  void rejectsAnIncarnationThatDoesNotFit() {
    assertThatThrownBy(() -> agent(Lan.members(2)).members().hear(alive(X, 1 << 26), 0))
        .hasMessageContaining("(" + X + ") has refuted or changed its metadata more than 67108863");
  }

  /** 2,500 agents in 2 GB may take 800 kB each; this counts their garbage too. */
  @Test
  void aJoinerOfTheLargestIncidentTakesLessThan800Kilobytes() {
    List<Address> all = Lan.members(45_000);
    all.forEach(roster::number);
    Wire.Table table = agent(all.subList(42_000, 45_000)).table();

    assertThat(bytesOfJoiner(table)).isLessThan(800_000);
  }

  /** A page of cells has 3 kB, and the shortest queue 1 kB. */
  @Test
  void aJoinerOfASmallPoolTakesLessThanTenKilobytes() {
    assertThat(bytesOfJoiner(agent(Lan.members(10)).table())).isLessThan(10_000);
  }

  private long bytesOfJoiner(Wire.Table table) {
    List<Address> self = List.of(Lan.member(45_000));
    agent(self).merge(table, 0, table.entries(), 0); // makes what all joiners share
    long before = THREADS.getCurrentThreadAllocatedBytes();
    agent(self).merge(table, 0, table.entries(), 0);
    return THREADS.getCurrentThreadAllocatedBytes() - before;
  }

  @Test
  void countsRepeatedRumorsAsStaleAndEachInsertionWithTheQueuesLength() {
    Memberlist agent = agent(Lan.members(4));
    Update intent = Update.of(new Intent(X, false, 1));
    Update[] updates = {
      Update.of(alive(X, 2)), Update.of(alive(Lan.member(2), 2)), Update.of(alive(X, 3)), intent
    };
    Packet packet = new Packet(Packet.Kind.GOSSIP, X, 0, null, updates, 0, null);

    agent.hear(packet, 0);
    agent.hear(packet, 0);

    Effort done = agent.effort();
    assertThat(List.of(done.newNews, done.staleNews)).containsExactly(3L, 3L);
    assertThat(List.of(done.newIntents, done.staleIntents)).containsExactly(1L, 1L);
    assertThat(done.newsScanned).isEqualTo(0 + 1 + 2);
  }

  @Test
  void aConfiguredNameLengthSetsTheSizesOfMessages() {
    Sizes sizes = new Sizes(117, 40);
    int name = sizes.nameLength(X);

    assertThat(Sizes.accusation(name, name)).isEqualTo(27 + 2 * (40 + 2));
    assertThat(sizes.probe(Packet.Kind.PING, X)).isEqualTo(19 + 40 + 2);
  }
}
