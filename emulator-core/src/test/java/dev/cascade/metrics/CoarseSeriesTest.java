package dev.cascade.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Merged ticks beside the same run, sampled less often. */
class CoarseSeriesTest {
  private static final int SECONDS = 95;
  private static final Duration STEP = Duration.ofSeconds(10);

  private static SeriesStore sampledEvery(long seconds) {
    SeriesStore store = new SeriesStore();
    MetricRegistry registry = new MetricRegistry();
    HostMetrics host = registry.forHost("a");
    RandomStream random = RandomStream.of(1);
    for (int second = 1; second <= SECONDS; second++) {
      for (int left = random.nextInt(4); left > 0; left--) {
        String path = "/" + random.nextInt(8);
        host.counter("requests_total", "path", path).add(random.nextInt(5));
        host.histogram("duration_seconds", "path", path).recordNanos(random.nextInt(1_000_000_000));
        host.gauge("queue_length", "path", path).set(random.nextInt(100));
      }
      if (second % 33 == 0) {
        host.close();
      }
      if (second == 1 || second == SECONDS || second % seconds == 0) {
        store.tick(second * 1_000_000_000L, List.of(registry));
      }
    }
    return store;
  }

  private static String files(SeriesStore store, Duration step) {
    StringBuilder text = new StringBuilder();
    MetricsCsv.write(store, step, text);
    OpenMetrics.write(store, step, List.of(), Instant.EPOCH, text);
    return text.toString();
  }

  @Test
  void bothFilesEqualThoseOfARunThatWasSampledAtTheStep() {
    assertThat(files(sampledEvery(1), STEP))
        .contains("NaN", "p99")
        .isEqualTo(files(sampledEvery(STEP.toSeconds()), Duration.ZERO));
  }

  @Test
  void aGaugeThatLivesWithinOneStepIsInBothFiles() {
    SeriesStore store = new SeriesStore();
    MetricRegistry registry = new MetricRegistry();
    store.tick(1_000_000_000L, List.of(registry));
    try (HostMetrics host = registry.forHost("a")) {
      host.gauge("ready").set(7);
      store.tick(2_000_000_000L, List.of(registry));
    }
    store.tick(3_000_000_000L, List.of(registry));

    assertThat(files(store, STEP).lines())
        .contains("3,ready,host=a,max,7", "ready{host=\"a\"} 7 2", "ready{host=\"a\"} NaN 3");
  }
}
