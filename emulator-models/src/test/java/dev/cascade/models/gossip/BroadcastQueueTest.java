package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The queue against the rule it follows (memberlist's queue.go), written as plainly as can be. */
class BroadcastQueueTest {
  private static final int METADATA_BYTES = 100;

  private record Entry(Update update, int number, int transmissions) {
    News news() {
      return update.news();
    }

    int bytes() {
      return update.bytes;
    }
  }

  private final Roster roster = new Roster(Lan.protocol(3, METADATA_BYTES));
  private final BroadcastQueue queue = new BroadcastQueue(new Cells(roster));
  private final RandomStream random = RandomStream.of(1);
  private final List<Entry> expected = new ArrayList<>();
  private int added;
  private int members = 40;
  private int limit = 5;

  private void add() {
    Address member = Address.of("m-" + random.nextInt(members), "agent");
    State state = random.pick(List.of(State.values()));
    News news = new News(new Belief(member, state, ++added, 0), member, 0);
    Update update = roster.updates.of(news);
    queue.add(update);
    expected.removeIf(entry -> entry.news().member().equals(member));
    expected.add(new Entry(update, added, 0));
  }

  private List<News> take(int room) {
    roster.cargo.open(room);
    queue.fill(roster.cargo, limit);
    return Stream.of(roster.cargo.updates()).map(Update::news).toList();
  }

  private List<News> takeAsExpected(int room) {
    List<Entry> taken = new ArrayList<>();
    int left = room;
    expected.sort(
        Comparator.comparingInt(Entry::transmissions)
            .thenComparing(Comparator.comparingInt(Entry::number).reversed()));
    for (int sent = 0; sent < limit; sent++) {
      for (boolean goesOn = true; goesOn; ) {
        goesOn = false;
        // The newest alive message, or the newest of the others: whatever fits and is newer.
        for (Entry entry : newestOfEachSize(sent, taken)) {
          if (!goesOn && entry.bytes() <= left) {
            taken.add(entry);
            left -= entry.bytes();
            goesOn = true;
          }
        }
      }
    }
    expected.removeAll(taken);
    for (Entry entry : taken) {
      if (entry.transmissions() + 1 < limit) {
        expected.add(new Entry(entry.update(), entry.number(), entry.transmissions() + 1));
      }
    }
    return taken.stream().map(Entry::news).toList();
  }

  private List<Entry> newestOfEachSize(int sent, List<Entry> taken) {
    List<Entry> tops = new ArrayList<>();
    for (boolean isAlive : new boolean[] {true, false}) {
      expected.stream()
          .filter(entry -> entry.transmissions() == sent && !taken.contains(entry))
          .filter(entry -> (entry.news().state() == State.ALIVE) == isAlive)
          .findFirst()
          .ifPresent(tops::add);
    }
    tops.sort(Comparator.comparingInt(Entry::number).reversed());
    return tops;
  }

  /**
   * The second queue has more than one group of blocks, the third more tiers than a mask has bits.
   */
  @Tag("incident")
  @ParameterizedTest(name = "{0} members, {1} news at the start, each sent {2} times")
  @CsvSource({"40, 0, 5, 3000", "20000, 5000, 2, 150", "15, 0, 70, 600"})
  void sendsTheLeastTransmittedFirstAndTheNewestAmongThem(
      int memberCount, int backlog, int transmissions, int rounds) {
    members = memberCount;
    limit = transmissions;
    for (int i = 0; i < backlog; i++) {
      add();
    }
    for (int round = 0; round < rounds; round++) {
      for (int i = round < rounds / 4 || limit < 64 ? random.nextInt(4) : 0; i > 0; i--) {
        add();
      }
      int room = 200 + random.nextInt(1200);
      assertThat(take(room)).isEqualTo(takeAsExpected(room));
      assertThat(queue.size()).isEqualTo(expected.size());
    }
  }
}
