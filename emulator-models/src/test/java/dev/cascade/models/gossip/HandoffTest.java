package dev.cascade.models.gossip;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Order and losses of received news, before and since memberlist's pull request 159. */
class HandoffTest {
  private static News news(int member, State state) {
    return new News(new Belief(Lan.member(member), state, 1, 0), Lan.member(0), 0);
  }

  private static List<Rumor> drain(Handoff queue) {
    List<Rumor> drained = new ArrayList<>();
    while (queue.size() > 0) {
      drained.add(requireNonNull(queue.poll()).rumor);
    }
    return drained;
  }

  @Test
  void aFullQueueDropsSuspicionsAndDeathsButNoNewsThatMembersLive() {
    Handoff queue = new Handoff(2, true, true);

    assertThat(queue.offer(Update.of(news(1, State.SUSPECT)))).isTrue();
    assertThat(queue.offer(Update.of(news(2, State.DEAD)))).isTrue();
    assertThat(queue.offer(Update.of(news(3, State.DEAD)))).isFalse();
    assertThat(queue.offer(Update.of(news(4, State.ALIVE)))).isTrue();
    assertThat(queue.offer(Update.of(news(5, State.ALIVE)))).isTrue();

    assertThat(drain(queue))
        .as("living members first, and the newest of each kind")
        .containsExactly(
            news(5, State.ALIVE),
            news(4, State.ALIVE),
            news(2, State.DEAD),
            news(1, State.SUSPECT));
  }

  @Test
  void withoutPriorityAFullQueueDropsNewsOfAnyKind() {
    Handoff queue = new Handoff(2, false, false);

    assertThat(queue.offer(Update.of(news(1, State.DEAD)))).isTrue();
    assertThat(queue.offer(Update.of(news(2, State.ALIVE)))).isTrue();
    assertThat(queue.offer(Update.of(news(3, State.ALIVE)))).isFalse();

    assertThat(drain(queue)).containsExactly(news(1, State.DEAD), news(2, State.ALIVE));
  }
}
