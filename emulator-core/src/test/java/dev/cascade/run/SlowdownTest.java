package dev.cascade.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.engine.parallel.ThreadTime;
import dev.cascade.run.Slowdown.Sharing;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SlowdownTest {
  private static final long SECOND = 1_000_000_000;
  private static final Sharing THREE_JVMS = new Sharing(3, 1, 2);

  /** Shards that needed a third of their CPU time for events. */
  private static final ThreadTime SYNCHRONIZING = new ThreadTime(3 * SECOND, SECOND, 1_000);

  /** Judges the first second of twenty minutes. */
  private static @Nullable Slowdown of(Sharing sharing, long events, ThreadTime time) {
    return Slowdown.of(sharing, false, events, time, SECOND, 1_200 * SECOND);
  }

  @Test
  void estimatesFromTheEventsInAWindow() {
    Slowdown slowdown = Objects.requireNonNull(of(THREE_JVMS, 3_000, SYNCHRONIZING));

    assertThat(slowdown.eventsInWindow()).isEqualTo(3);
    assertThat(slowdown.factor())
        .isCloseTo(1 / 3.0 + 2.0 * Slowdown.JVM_NANOS / (3 * Slowdown.EVENT_NANOS), within(1e-9));
  }

  /** Ten events in a window, as in the large gossip mesh, which two JVMs slow by a quarter. */
  @Test
  void staysSilentIfDirectSocketsMakeWindowsCheap() {
    Sharing two = new Sharing(2, 1, 2);

    assertThat(of(two, 10_000, SYNCHRONIZING)).isNotNull();
    assertThat(Slowdown.of(two, true, 10_000, SYNCHRONIZING, SECOND, 1_200 * SECOND)).isNull();
  }

  /** Some 163,000 windows of two events, as in three-services, which two JVMs slow sevenfold. */
  @Test
  void warnsOfNearlyEmptyWindowsOverDirectSockets() {
    assertThat(Slowdown.of(new Sharing(2, 1, 2), true, 1_900, SYNCHRONIZING, SECOND, 163 * SECOND))
        .isNotNull();
  }

  @Test
  void warnsOfShardsOnlyIfTheyOutnumberTheCores() {
    assertThat(of(new Sharing(1, 16, 2), 2_000, SYNCHRONIZING)).isNotNull();
    assertThat(of(new Sharing(1, 16, 16), 2_000, SYNCHRONIZING)).isNull();
    assertThat(of(new Sharing(1, 1, 2), 1_000, new ThreadTime(0, 0, 1_000))).isNull();
  }

  @Test
  void staysSilentOnFullWindowsHoweverBusyTheMachineIs() {
    assertThat(of(THREE_JVMS, 500_000, new ThreadTime(100 * SECOND, SECOND, 1_000))).isNull();
  }

  @Test
  void staysSilentIfFewEventsTakeMostOfTheTime() {
    assertThat(of(THREE_JVMS, 3_000, new ThreadTime(4 * SECOND, 3 * SECOND, 1_000))).isNull();
  }

  @Test
  void waitsForEnoughWindows() {
    assertThat(of(THREE_JVMS, 3_000, new ThreadTime(3 * SECOND, SECOND, 999))).isNull();
  }

  @Test
  void staysSilentIfLittleOfTheRunIsLeft() {
    assertThat(Slowdown.of(THREE_JVMS, false, 3_000, SYNCHRONIZING, SECOND, 10 * SECOND)).isNull();
  }
}
