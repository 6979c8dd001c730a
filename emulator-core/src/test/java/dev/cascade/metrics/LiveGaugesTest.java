package dev.cascade.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.random.RandomStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Gauges that begin, end and begin again are found as by a search among all series. */
class LiveGaugesTest {
  private static final int TICKS = 200;
  private static final int PODS = 30;
  private static final Selector SOME = Selector.parse("queue_length{pod!='7'}");

  private final RandomStream random = RandomStream.of(1);
  private final SeriesStore store = new SeriesStore();
  private final MetricRegistry registry = new MetricRegistry();
  private final TreeMap<Integer, HostMetrics> running = new TreeMap<>();

  /** Starts and stops some pods; one may do both within the tick. */
  private void churn(int tick) {
    for (int i = 0; i < 6; i++) {
      int pod = random.nextInt(PODS);
      HostMetrics stopped = running.remove(pod);
      if (stopped != null) {
        stopped.close();
      } else {
        HostMetrics started = registry.forHost("node");
        started.gauge("queue_length", "pod", Integer.toString(pod)).set(random.nextDouble());
        running.put(pod, started);
      }
    }
    store.tick(tick + 1, List.of(registry));
  }

  private void assertSumAt(Readings readings, int tick) {
    List<GaugeSeries> live =
        readings.matching(SOME).stream()
            .map(GaugeSeries.class::cast)
            .filter(gauge -> !Double.isNaN(gauge.minAt(tick)))
            .toList();
    double least = 0;
    double most = 0;
    for (GaugeSeries gauge : live) {
      least += gauge.minAt(tick);
      most += gauge.maxAt(tick);
    }
    double ofSurvivors =
        live.stream()
            .mapToDouble(gauge -> gauge.lastAt(tick))
            .filter(last -> !Double.isNaN(last))
            .reduce(Double::sum)
            .orElse(least);
    assertThat(readings.gauges(SOME, tick)).isEqualTo(live.size());
    assertThat(readings.gauge(SOME, tick, Aggregation.SUM))
        .isEqualTo(live.isEmpty() ? null : new Range(Math.min(least, ofSurvivors), most));
  }

  @Test
  void followsARunTickByTick() {
    Readings readings = new Readings(store, 0);
    for (int tick = 0; tick < TICKS; tick++) {
      churn(tick);
      assertSumAt(readings, tick);
    }
  }

  @Test
  void aGaugeHasValuesFromItsFirstTickToItsEndTick() {
    for (int tick = 0; tick < TICKS; tick++) {
      churn(tick);
    }
    for (Series series : store.series()) {
      GaugeSeries gauge = (GaugeSeries) series;
      assertThat(gauge.minAt(gauge.firstTick() - 1)).isNaN();
      assertThat(gauge.minAt(gauge.firstTick())).isNotNaN();
      if (running.containsKey(Integer.valueOf(gauge.key().labelValue(1)))) {
        assertThat(gauge.endTick()).isEqualTo(Integer.MAX_VALUE);
      } else {
        assertThat(gauge.minAt(gauge.endTick())).isNotNaN();
        assertThat(gauge.lastAt(gauge.endTick())).isNaN();
      }
    }
  }

  @Test
  void jumpsToAnyTickOfAFile() {
    for (int tick = 0; tick < TICKS; tick++) {
      churn(tick);
    }
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    SeriesFile.write(store, List.of(), file);
    Readings readings =
        new Readings(SeriesFile.read(new ByteArrayInputStream(file.toByteArray())).store(), 0);
    for (int question = 0; question < TICKS; question++) {
      assertSumAt(readings, random.nextInt(TICKS));
    }
  }
}
