package dev.cascade.models.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The eviction rate of a zone's lost nodes. */
class EvictionQueueTest {
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  private final EvictionQueue queue = new EvictionQueue(0.1, 0);

  @Test
  void theFirstNodeGoesAtOnceAndTheOthersTenSecondsApart() {
    queue.add("a");
    queue.add("b");
    queue.add("a");

    assertThat(queue.poll(5 * SECOND)).contains("a");
    assertThat(queue.poll(14 * SECOND)).isEmpty();
    assertThat(queue.poll(15 * SECOND)).contains("b");
    assertThat(queue.poll(60 * SECOND)).isEmpty();
  }

  @Test
  void tokensAreNotSaved() {
    queue.add("a");
    queue.add("b");

    assertThat(queue.poll(3600 * SECOND)).contains("a");
    assertThat(queue.poll(3601 * SECOND)).isEmpty();
  }

  @Test
  void aNodeThatLeftTheQueueTakesNoTurn() {
    queue.add("a");
    queue.add("b");
    queue.remove("a");

    assertThat(queue.poll(SECOND)).contains("b");
  }

  /** SwapLimiter drains the new bucket if the old one was empty. */
  @Test
  void nobodyGoesAtOnceWhenAStopEnds() {
    queue.setRate(0, SECOND);
    queue.add("a");
    assertThat(queue.poll(3600 * SECOND)).isEmpty();
    assertThat(queue.isMoving()).isFalse();

    queue.setRate(0.1, 3600 * SECOND);
    assertThat(queue.isMoving()).isTrue();
    assertThat(queue.poll(3609 * SECOND)).isEmpty();
    assertThat(queue.poll(3610 * SECOND)).contains("a");
  }
}
