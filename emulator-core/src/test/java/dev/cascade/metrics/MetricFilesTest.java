package dev.cascade.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.MetricInfo;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramLogProcessor;
import org.HdrHistogram.HistogramLogReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetricFilesTest {
  private final MetricRegistry registry = new MetricRegistry();
  private final SeriesStore store = new SeriesStore();

  private void tickAtSeconds(double seconds) {
    store.tick((long) (seconds * 1e9), List.of(registry));
  }

  @Test
  void theTableHasARowForEachNumberThatChanged() {
    HostMetrics host = registry.forHost("a");
    host.counter("drops_total", "why", "full, or \"late\"").add(2);
    host.gauge("queue").set(1.5);
    host.gauge("queue").set(4);
    tickAtSeconds(0.5);
    host.histogram("wait_seconds").record(Duration.ofMillis(10));
    host.histogram("wait_seconds").record(Duration.ofNanos(100));
    tickAtSeconds(1);
    host.close();
    tickAtSeconds(1.5);

    StringBuilder csv = new StringBuilder();
    MetricsCsv.write(store, csv);

    assertThat(csv.toString())
        .isEqualTo(
            """
            time_seconds,name,labels,field,value
            0.5,drops_total,"why=full, or ""late""\",total,2
            0.5,queue,host=a,min,1.5
            0.5,queue,host=a,max,4
            0.5,queue,host=a,last,4
            1.5,queue,host=a,min,4
            1.5,queue,host=a,max,4
            1.5,queue,host=a,last,NaN
            1,wait_seconds,,count,2
            1,wait_seconds,,sum,0.0100001
            1,wait_seconds,,p50,0.0000001
            1,wait_seconds,,p95,0.010002431
            1,wait_seconds,,p99,0.010002431
            1,wait_seconds,,max,0.010002431
            """);
  }

  /** A long holds 9.2 billion seconds; these overflow it across series, across ticks, or in one. */
  @ParameterizedTest
  @ValueSource(ints = {3, 6, 40})
  void sumsAndMeansOfCenturiesDoNotOverflow(int count) {
    HostMetrics host = registry.forHost("a");
    for (int second = 1; second <= 2; second++) {
      for (int i = 0; i < 2 * count; i++) {
        host.histogram("age_seconds", "of", "s" + i % 2).record(Duration.ofSeconds(1L << 30));
      }
      tickAtSeconds(second);
    }
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    SeriesFile.write(store, List.of(), file);
    SeriesStore read = SeriesFile.read(new ByteArrayInputStream(file.toByteArray())).store();

    StringBuilder text = new StringBuilder();
    MetricsCsv.write(read, text);
    OpenMetrics.write(read, List.of(), Instant.EPOCH, text);

    long sum = 2 * count * (1L << 30);
    assertThat(text.toString())
        .contains("2,age_seconds,of=s0,sum," + sum + "\n", "_sum{of=\"s0\"} " + sum + " 2\n");
    assertThat(
            new Readings(read, 0).meanSeconds(Selector.parse("age_seconds"), 1, Readings.WHOLE_RUN))
        .isEqualTo(0x1p30);
  }

  @Test
  void openMetricsIsAsItsSpecificationHasIt() {
    HostMetrics host = registry.forHost("a");
    tickAtSeconds(1);
    host.gauge("queue_bytes").set(2.5);
    tickAtSeconds(2);
    host.counter("drops_total", "why", "a\"b\\c").add(3);
    tickAtSeconds(3);
    tickAtSeconds(10);
    tickAtSeconds(40);
    tickAtSeconds(71);
    host.counter("drops_total", "why", "a\"b\\c").add(1);
    tickAtSeconds(72);
    List<MetricInfo> infos =
        List.of(
            MetricInfo.counter("drops_total", "Lost\nfor \"good\".", "why"),
            MetricInfo.gauge("queue_bytes", "How much waits."));

    StringBuilder text = new StringBuilder();
    OpenMetrics.write(store, infos, Instant.ofEpochSecond(1_000), text);

    assertThat(text.toString())
        .isEqualTo(
            """
            # TYPE drops counter
            # HELP drops Lost\\nfor \\"good\\".
            drops_total{why="a\\"b\\\\c"} 0 1002
            drops_total{why="a\\"b\\\\c"} 3 1003
            drops_total{why="a\\"b\\\\c"} 3 1010
            drops_total{why="a\\"b\\\\c"} 3 1040
            drops_total{why="a\\"b\\\\c"} 3 1071
            drops_total{why="a\\"b\\\\c"} 4 1072
            # TYPE queue_bytes gauge
            # UNIT queue_bytes bytes
            # HELP queue_bytes How much waits.
            queue_bytes{host="a"} 2.5 1002
            queue_bytes{host="a"} 2.5 1072
            # EOF
            """);
  }

  /** Prometheus carries a gauge's last number on for five minutes; its host may be long gone. */
  @Test
  void openMetricsEndAGaugeOnce() {
    HostMetrics host = registry.forHost("a");
    host.gauge("queue").set(4);
    tickAtSeconds(1);
    host.close();
    tickAtSeconds(2);
    tickAtSeconds(300);

    StringBuilder text = new StringBuilder();
    OpenMetrics.write(store, List.of(), Instant.EPOCH, text);

    assertThat(text.toString().lines().filter(line -> line.startsWith("queue")))
        .containsExactly("queue{host=\"a\"} 4 1", "queue{host=\"a\"} NaN 2");
  }

  /** Samples every 10 s for an hour; pod 0 changes at 1000 s and 1010 s, and ends at 2000 s. */
  private void crowdedHour() {
    HostMetrics first = registry.forHost("a");
    for (int pod = 0; pod <= SeriesStore.CROWD; pod++) {
      HostMetrics metrics = pod == 0 ? first : registry.forHost("a");
      metrics.counter("drops_total", "pod", Integer.toString(pod)).increment();
      metrics.gauge("queue", "pod", Integer.toString(pod)).set(4);
    }
    for (int seconds = 10; seconds <= 3600; seconds += 10) {
      if (seconds == 1000) {
        first.counter("drops_total", "pod", "0").increment();
        first.gauge("queue", "pod", "0").set(6);
      } else if (seconds == 1010) {
        first.gauge("queue", "pod", "0").set(9);
        first.gauge("queue", "pod", "0").set(5);
      } else if (seconds == 2000) {
        first.close();
      }
      tickAtSeconds(seconds);
    }
  }

  private static String after(String prefix, StringBuilder text) {
    return text.toString()
        .lines()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .collect(Collectors.joining(","));
  }

  /**
   * Issue 34. No gap is longer than 240 s, and none than 30 s within 300 s of a counter's change.
   */
  @Test
  void openMetricsRepeatACrowdJustWithinTheLookBack() {
    crowdedHour();

    StringBuilder text = new StringBuilder();
    OpenMetrics.write(store, List.of(), Instant.EPOCH, text);

    assertThat(after("drops_total{pod=\"0\"} ", text))
        .startsWith("1 10,1 40,")
        .contains(",1 280,1 310,1 550,1 690,1 720,")
        .contains(",1 960,1 990,2 1000,2 1030,")
        .contains(",2 1270,2 1300,2 1540,2 1780,")
        .endsWith(",2 3570,2 3600");
    assertThat(after("queue{host=\"a\",pod=\"0\"} ", text))
        .isEqualTo(
            "4 10,4 250,4 490,4 730,4 970,6 1000,5 1010,5 1250,5 1490,5 1730,5 1970,NaN 2000");
    assertThat(after("queue{host=\"a\",pod=\"1\"} ", text)).endsWith(",4 3130,4 3370");
  }

  @Test
  void theTableOfACrowdHasOnlyExtremesThatAreNoLastValue() {
    crowdedHour();

    StringBuilder csv = new StringBuilder();
    MetricsCsv.write(store, csv);

    assertThat(csv.toString().lines().filter(row -> row.contains("queue,host=a;pod=0,")))
        .containsExactly(
            "10,queue,host=a;pod=0,last,4",
            "1000,queue,host=a;pod=0,last,6",
            "1010,queue,host=a;pod=0,max,9",
            "1010,queue,host=a;pod=0,last,5",
            "2000,queue,host=a;pod=0,last,NaN");
  }

  @Test
  void openMetricsHistogramsAreCumulativeInTimeAndInBuckets() {
    HostMetrics host = registry.forHost("a");
    host.histogram("wait_seconds", "path", "/").record(Duration.ofMillis(60));
    host.histogram("wait_seconds", "path", "/").record(Duration.ofSeconds(60));
    tickAtSeconds(1);
    host.histogram("wait_seconds", "path", "/").record(Duration.ofMillis(1));
    tickAtSeconds(2);

    StringBuilder text = new StringBuilder();
    OpenMetrics.write(store, List.of(), Instant.EPOCH, text);

    assertThat(text.toString().lines())
        .containsSubsequence(
            "# TYPE wait_seconds histogram",
            "# UNIT wait_seconds seconds",
            "wait_seconds_bucket{path=\"/\",le=\"0.05\"} 0 1",
            "wait_seconds_bucket{path=\"/\",le=\"0.075\"} 1 1",
            "wait_seconds_bucket{path=\"/\",le=\"1.0\"} 1 1",
            "wait_seconds_bucket{path=\"/\",le=\"10.0\"} 1 1",
            "wait_seconds_bucket{path=\"/\",le=\"+Inf\"} 2 1",
            "wait_seconds_count{path=\"/\"} 2 1",
            "wait_seconds_sum{path=\"/\"} 60.06 1",
            "wait_seconds_bucket{path=\"/\",le=\"0.0005\"} 0 2",
            "wait_seconds_bucket{path=\"/\",le=\"0.0025\"} 1 2",
            "wait_seconds_bucket{path=\"/\",le=\"0.075\"} 2 2",
            "wait_seconds_count{path=\"/\"} 3 2",
            "wait_seconds_sum{path=\"/\"} 60.061 2",
            "# EOF");
  }

  /** The library's own processor makes a plot of each series: it must see all of its values. */
  @Tag("incident")
  @Test
  void hdrHistogramsProcessorSeesEveryDuration(@TempDir Path folder) throws Exception {
    RandomRun run = new RandomRun(5, 700, 1);
    Path log = Files.write(folder.resolve("latency.hlog"), ShardMergeTest.log(run.store));
    TreeMap<String, Long> expected = new TreeMap<>();
    run.durations.forEach(
        tick ->
            tick.forEach(
                (path, durations) ->
                    expected.merge(path, (long) durations.size(), (a, b) -> a + b)));

    for (String path : expected.keySet()) {
      String tag = "request_duration_seconds{path=" + path + "}";
      Path plot = folder.resolve("plot");
      String[] arguments = {"-i", log.toString(), "-o", plot.toString(), "-tag", tag};
      Thread processor = new HistogramLogProcessor(arguments);
      processor.start();
      processor.join();

      assertThat(folder.resolve("plot.hgrm"))
          .content()
          .containsPattern("Total count += +" + expected.get(path) + "\\]");
    }
  }

  @Test
  void theLogReadsBackWithEveryDurationOnce() {
    RandomRun run = new RandomRun(5, 700, 1);
    TreeMap<String, Histogram> expected = new TreeMap<>();
    run.durations.forEach(
        tick ->
            tick.forEach(
                (path, durations) ->
                    durations.forEach(
                        nanos ->
                            expected
                                .computeIfAbsent(
                                    "request_duration_seconds{path=" + path + "}",
                                    tag -> new Histogram(3))
                                .recordValue(nanos))));

    TreeMap<String, Histogram> read = new TreeMap<>();
    HistogramLogReader reader =
        new HistogramLogReader(new ByteArrayInputStream(ShardMergeTest.log(run.store)));
    int intervals = 0;
    while (reader.hasNext()) {
      Histogram interval = (Histogram) reader.nextIntervalHistogram();
      intervals++;
      assertThat(interval.getEndTimeStamp() - interval.getStartTimeStamp()).isEqualTo(2_000);
      read.computeIfAbsent(interval.getTag(), tag -> new Histogram(3)).add(interval);
    }

    assertThat(read).isEqualTo(expected).hasSize(2);
    assertThat(intervals).as("350 s in 2 s, two series").isBetween(300, 2 * 175);
  }
}
