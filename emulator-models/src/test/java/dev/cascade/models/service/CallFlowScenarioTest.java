package dev.cascade.models.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.mesh.ValueMapper;
import dev.cascade.node.Demand;
import dev.cascade.node.Reference;
import dev.cascade.scenario.Settings;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Repeated, nested and unawaited calls to a target that takes one second. */
class CallFlowScenarioTest {
  private static final String BACK =
      """
      - name: back
        model: service
        config:
          threads: 400
          queue: {capacity: 10000}
          endpoints: [{path: /, hold: 1s}, {path: /bad, hold: 1s, errorRate: 100%}, {path: /fast}]
      """;

  /** The settings of a server; NAME> abbreviates the name and target of a call. */
  private static String server(String calls) {
    return "{threads: 50, queue: {capacity: 10000}, endpoints: [{path: /, calls: [%s]}]}"
        .formatted(calls.replaceAll("(\\w+)>", "name: $1, target: back"));
  }

  private static Bench bench(String calls) {
    return new Bench(BACK + "- {name: front, model: service, config: %s}".formatted(server(calls)));
  }

  private static ServerConfig config(String calls) {
    return Settings.of(ServerConfig.class, server(calls));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{a>, repeat: 9} | 9 | 9",
        "{a>, repeat: 9, concurrency: 9} | 1 | 9",
        "{a>, repeat: 9, concurrency: 4} | 3 | 9",
        "{a>, repeat: 200, concurrency: 200} | 1 | 200",
        "{a>, then: [{b>}, {c>}]}, {d>, parallel: true, then: [{e>}]}, {f>} | 4 | 6",
        "{a>, then: [{b>, parallel: true}, {c>}]} | 2 | 3",
        "{a>, repeat: 2, then: [{b>, repeat: 3, concurrency: 3}]} | 4 | 8",
        "{a>, work: {cpu: 2s, hold: 3s}}, {b>} | 7 | 2",
        "{a>, repeat: 2, work: {cpu: 1s}} | 4 | 2",
        "{a>, work: {hold: 2s}}, {b>, parallel: true, work: {hold: 2s}} | 3 | 2",
        "{a>, repeat: 3, concurrency: 3, work: {hold: 2s}} | 3 | 3",
        "{a>, await: false, repeat: 5, then: [{b>}]}, {c>} | 1 | 11",
        "{a>, await: false} | 0 | 1",
      })
  void takesTheTimeAndMakesTheCallsThatThePlanEstimates(String calls, int seconds, int requests) {
    try (Bench bench = bench(calls)) {
      assertThat(bench.ask("/")).isEqualTo("200 " + seconds + "s");
      bench.run(60);
      assertThat(bench.world.count("http_server_requests_total", "service=\"back\""))
          .isEqualTo(requests);
    }
    assertThat(config(calls).secondsToAnswer("/", (target, path) -> 1)).isEqualTo(seconds);
    assertThat(Demand.total(config(calls).demandsOnBehalf(new Demand("front", "/", 1, 1))))
        .isEqualTo(requests);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{a>, path: /bad, repeat: 9}, {b>} | 502 1s | 1 | 0",
        "{a>, path: /bad, repeat: 9, concurrency: 4}, {b>} | 502 1s | 4 | 0",
        "{a>, path: /bad, repeat: 3, fallback: true}, {b>} | 200 4s | 3 | 1",
        "{a>, path: /bad, then: [{b>}]} | 502 1s | 1 | 0",
        "{a>, path: /bad, fallback: true, work: {hold: 5s}, then: [{b>}]} | 200 2s | 1 | 1",
        "{a>, fallback: true, then: [{b>, path: /bad}]} | 502 2s | 1 | 1",
        "{a>, path: /bad, repeat: 2, fallback: true, fallbackCost: {hold: 1s}} | 200 4s | 2 | 0",
        "{a>, path: /bad, await: false}, {b>}, {c>} | 200 2s | 1 | 1",
      })
  void stopsAtAFailureWithoutAFallback(String calls, String answer, int first, int second) {
    try (Bench bench = bench(calls)) {
      assertThat(bench.ask("/")).isEqualTo(answer);
      bench.run(60);
      assertThat(bench.calls("a")).isEqualTo(first);
      assertThat(bench.calls("b")).isEqualTo(second);
    }
  }

  /** Both counts are binomial with a deviation of sqrt(1000 × 0.3 × 0.7) = 14.5. */
  @Test
  void skipsASequenceAsAWholeAndRepeatsByAFractionalMean() {
    String calls =
        "{a>, path: /fast, share: 30%, then: [{b>, path: /fast}]}, {c>, path: /fast, repeat: 2.3}";
    try (Bench bench = bench(calls)) {
      bench.send("/", 1000);
      bench.run(10);

      assertThat(bench.calls("a")).isCloseTo(300, within(58L)).isEqualTo(bench.calls("b"));
      assertThat(bench.calls("c")).isCloseTo(2300, within(58L));
    }
    assertThat(config(calls).demandsOnBehalf(new Demand("front", "/", 1000, 1000)))
        .map(demand -> Math.round(demand.perSecond()))
        .containsExactly(300L, 300L, 2300L);
  }

  @Test
  void dropsUnawaitedCallsAtTheLimit() {
    try (Bench bench = bench("{a>, await: false, maxUnawaited: 10, work: {hold: 5s}}")) {
      int last = bench.send("/", 25);
      bench.run(2);
      assertThat(bench.status(last)).isEqualTo(200);
      assertThat(bench.world.gauge("http_client_unawaited_calls")).isEqualTo(10);
      assertThat(bench.world.gauge("service_threads_busy", "service=\"front\"")).isZero();

      bench.run(10);
      assertThat(bench.calls("a")).isEqualTo(10);
      assertThat(bench.world.count("http_client_unawaited_calls_dropped_total")).isEqualTo(15);
      assertThat(bench.world.gauge("http_client_unawaited_calls")).isZero();
    }
  }

  /** Eight pieces of 1 s on the default four cores take 2 s. */
  @Test
  void workBetweenCallsCompetesForCores() {
    String calls = "{a>, repeat: 8, concurrency: 8, work: {cpu: 1s}}";
    try (Bench bench = bench(calls)) {
      assertThat(bench.ask("/")).isEqualTo("200 3s");
    }
    assertThat(config(calls).endpoints().get(0).cpuSeconds()).isEqualTo(8);
  }

  @Test
  void holdsTheConnectionOfATransactionThroughRepetitions() {
    String config =
        server("{a>, repeat: 3, connectionPool: {name: db, maxConnections: 1}}")
            .replace("calls:", "transaction: db, calls:");
    try (Bench bench =
        new Bench(BACK + "- {name: front, model: service, config: " + config + "}")) {
      bench.send("/", 1);
      bench.run(1);

      assertThat(bench.ask("/")).isEqualTo("200 5s");
    }
    assertThatThrownBy(
            () -> Settings.of(ServerConfig.class, config.replace("3,", "3, concurrency: 2,")))
        .hasMessageContaining("cannot be parallel");
    assertThatThrownBy(
            () -> Settings.of(ServerConfig.class, config.replace("3,", "3, await: false,")))
        .hasMessageContaining("must be awaited");
  }

  @Test
  void refersToNestedTargetsAndCrossesTheWire() throws IOException {
    ServiceConfig config =
        Settings.of(
            ServiceConfig.class,
            server("{a>, then: [{target: mail, repeat: 2, work: {cpu: {p50: 1ms, p99: 9ms}}}]}"));
    var mapper = ValueMapper.plain();

    assertThat(config.server().references()).map(Reference::entry).containsExactly("back", "mail");
    assertThat(mapper.readValue(mapper.writeValueAsBytes(config), ServiceConfig.class))
        .isEqualTo(config);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{a>, repeat: 0.5} | Maybe a share",
        "{a>, concurrency: 2} | must range from 1 to the repeat (1)",
        "{a>, repeat: 200, then: [{b>, repeat: 200}]} | must not exceed 10000",
        "{a>, repeat: 50, concurrency: 50, then: [{b>, repeat: 50, concurrency: 50}]} | 2500 times at once",
        "{a>, maxUnawaited: 5} | Maybe await: false?",
        "{a>, then: [{a>}]} | must differ in name",
        "{a>, cpu: 2ms} | Maybe work: {cpu: 2ms}",
      })
  void rejects(String calls, String message) {
    assertThatThrownBy(() -> config(calls)).hasMessageContaining(message);
  }
}
