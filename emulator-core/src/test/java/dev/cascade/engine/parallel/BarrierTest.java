package dev.cascade.engine.parallel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BarrierTest {
  private static final int MEETINGS = 2_000;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 9}) // few parties spin; more than the cores sleep
  void nobodyLeavesAMeetingBeforeAllHaveCome(int parties) throws InterruptedException {
    Barrier barrier = new Barrier(parties);
    AtomicIntegerArray reached = new AtomicIntegerArray(parties);
    AtomicLong early = new AtomicLong();
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < parties; i++) {
      int index = i;
      Thread thread =
          new Thread(
              () -> {
                for (int meeting = 1; meeting <= MEETINGS; meeting++) {
                  reached.set(index, meeting);
                  barrier.await();
                  for (int other = 0; other < parties; other++) {
                    if (reached.get(other) < meeting) {
                      early.incrementAndGet();
                    }
                  }
                }
              });
      threads.add(thread);
      thread.start();
    }
    for (Thread thread : threads) {
      thread.join();
    }

    assertThat(early).hasValue(0);
    for (int i = 0; i < parties; i++) {
      assertThat(reached.get(i)).isEqualTo(MEETINGS);
    }
  }

  @Test
  void nobodyWaitsForAThreadThatHasEnded() throws InterruptedException {
    Barrier barrier = new Barrier(2);
    OutOfMemoryError reason = new OutOfMemoryError("full");
    Thread other = new Thread(() -> barrier.abandon(reason));
    other.start();

    assertThatThrownBy(barrier::await).hasRootCause(reason);
    assertThatThrownBy(barrier::await).as("nor later").hasRootCause(reason);
    other.join();
  }
}
