package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemoryWatchTest {
  private final MemoryWatch watch = new MemoryWatch();
  private long collected;

  @Test
  void memoryIsFullOnceTheCollectorHasHadNearlyAllOfAMinute() {
    assertThat(IntStream.range(0, 5).anyMatch(i -> looks(9_500))).isFalse();
    assertThat(looks(9_500)).isTrue();
  }

  @Test
  void collectionsThatGetSomewhereAreNoReasonToEnd() {
    assertThat(IntStream.range(0, 50).anyMatch(i -> looks(i % 5 == 0 ? 2_000 : 9_900))).isFalse();
  }

  /** Checks the watch after ten more seconds, with the given time spent in garbage collection. */
  private boolean looks(long collectorMillis) {
    collected += collectorMillis;
    return watch.isFull(10_000, collected);
  }
}
