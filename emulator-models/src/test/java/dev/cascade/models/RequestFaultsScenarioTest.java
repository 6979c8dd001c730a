package dev.cascade.models;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.JournalEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fault {@code error} works for every model, in its protocol (issue 32). */
class RequestFaultsScenarioTest {
  private static final String SPEC =
      """
      duration: 21s
      warmup: 10s
      topology:
        - {name: lb, model: balancer, config: {target: shop, healthCheck: {path: /health, interval: 1s}}}
        - name: shop
          model: service
          replicas: 2
          config:
            threads: 20
            queue: {capacity: 20}
            keepAliveTimeout: 1m
            endpoints:
              - {path: /health}
              - {path: /page}
              - {path: /order, calls: [{target: db/writer, path: /put}]}
              - {path: /kept, calls: [{target: stock, path: /, connectionPool: {maxConnections: 5, idleTimeout: 30s}}]}
        - {name: stock, model: service, config: {threads: 5, queue: {capacity: 5}, keepAliveTimeout: 1m, endpoints: [{path: /}]}}
        - {name: db, model: database, replicas: 3, config: {replication: {failover: {}}, queries: [{name: put, path: /put, write: true}]}}
        - {name: redis, model: cache}
      load:
        - &load {name: pages, executor: constant-arrival-rate, arrivals: constant, target: lb, path: /page, rate: 10/s, timeout: 1s}
        - {<<: *load, name: orders, path: /order}
        - {<<: *load, name: kept, path: /kept}
        - {<<: *load, name: sessions, target: redis, path: /get}
      method:
        - {name: hit, at: 12s, duration: 5s, action: error, %s}
      """;

  @Slow
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "target: shop, path: /page | pages | 50",
        "target: shop-1, path: /page | pages | 25",
        "target: db | orders | 50",
        "target: db/writer | orders | 50",
        "target: stock, against: shop | kept | 50",
        "target: redis | sessions | 50",
      })
  void answersWithErrorsWhileItLasts(String step, String load, double errors) {
    try (Emulation run = Scenarios.start(SPEC.formatted(step)).advanceTo(ofSeconds(20))) {
      double answered =
          run.counter("http_client_requests_total{load=\"%s\",outcome=\"error\"}".formatted(load));

      assertThat(answered).isCloseTo(errors, within(errors == 50 ? 1.0 : 12.0)); // 3.5 sigma
      assertThat(run.counter("http_client_requests_failed")).isEqualTo(answered);
      assertThat(run.counter("fault_requests_total")).isEqualTo(answered);
      assertThat(run.runToEnd().findings().missedSteps()).isEmpty();
    }
  }

  @Test
  void findsThePrimaryThatAFailoverHasChosen() {
    String steps =
        """
        target: db/writer}
          - {name: first, at: 11s, action: crash, target: db/writer}
          - {name: second, at: 100s, action: pause, target: db/writer}
          - {name: third, at: 100s, action: crash, target: db/reader""";
    try (Emulation run = Scenarios.start(SPEC.formatted(steps), "duration=101s")) {
      assertThat(run.runToEnd().recording().journal())
          .filteredOn(entry -> entry.kind() == JournalEntry.Kind.STEP)
          .filteredOn(entry -> !entry.name().equals("hit"))
          .map(entry -> entry.fields().get("target"))
          .startsWith("db-1")
          .containsExactlyInAnyOrder("db-1", "db-2", "db-3");
    }
  }

  /** The shop reads through its cache, so that it then asks the origin and users notice nothing. */
  @Test
  void resetsConnectionsOfAProtocolWithoutStatuses() {
    String spec =
        SPEC.formatted("target: redis, against: shop")
            .replace(
                "{path: /page}",
                "{path: /page, calls: [{name: item, target: stock, path: /, cache: {target: redis, ttl: 1m}}]}");
    try (Emulation run = Scenarios.start(spec).advanceTo(ofSeconds(20))) {
      assertThat(run.counter("cache_client_gets_total{outcome=\"error\"}"))
          .isCloseTo(50, within(1.0));
      assertThat(run.counter("http_client_requests_failed")).isZero();
    }
  }

  @Test
  void sparesTheHealthChecksOfABalancer() {
    try (Emulation run = Scenarios.start(SPEC.formatted("target: shop")).advanceTo(ofSeconds(20))) {
      assertThat(run.counter("fault_requests_total")).isCloseTo(3 * 50, within(3.0));
      assertThat(run.counter("http_client_requests_failed"))
          .isEqualTo(run.counter("fault_requests_total"));
    }
  }
}
