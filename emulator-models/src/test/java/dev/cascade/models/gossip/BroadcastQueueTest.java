package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.Address;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The queue against the rule it follows (memberlist's queue.go), written as plainly as can be. */
class BroadcastQueueTest {
  private static final int METADATA_BYTES = 100;
  private static final int LIMIT = 5;

  private record Entry(Update update, int number, int transmissions) {
    News news() {
      return update.news();
    }

    int bytes() {
      return update.bytes;
    }
  }

  private final Beliefs beliefs = new Beliefs(Lan.protocol(3, METADATA_BYTES));
  private final BroadcastQueue queue = new BroadcastQueue(new Cells(beliefs));
  private final RandomStream random = RandomStream.of(1);
  private final List<Entry> expected = new ArrayList<>();
  private int added;

  private void add() {
    Address member = Address.of("m-" + random.nextInt(40), "agent");
    State state = random.pick(List.of(State.values()));
    News news = new News(new Belief(member, state, ++added, 0), member, 0);
    Update update = beliefs.updates.of(news);
    queue.add(update);
    expected.removeIf(entry -> entry.news().member().equals(member));
    expected.add(new Entry(update, added, 0));
  }

  private List<News> take(int room) {
    beliefs.cargo.open(room);
    queue.fill(beliefs.cargo, LIMIT);
    return Stream.of(beliefs.cargo.updates()).map(Update::news).toList();
  }

  private List<News> takeAsExpected(int room) {
    List<Entry> taken = new ArrayList<>();
    int left = room;
    expected.sort(
        Comparator.comparingInt(Entry::transmissions)
            .thenComparing(Comparator.comparingInt(Entry::number).reversed()));
    for (int sent = 0; sent < LIMIT; sent++) {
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
      if (entry.transmissions() + 1 < LIMIT) {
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

  @Test
  void whatWasSentLeastOftenLeavesFirstAndTheNewestOfItBeforeOlder() {
    for (int round = 0; round < 3000; round++) {
      for (int i = random.nextInt(4); i > 0; i--) {
        add();
      }
      int room = 200 + random.nextInt(1200);
      assertThat(take(room)).isEqualTo(takeAsExpected(room));
      assertThat(queue.size()).isEqualTo(expected.size());
    }
  }
}
