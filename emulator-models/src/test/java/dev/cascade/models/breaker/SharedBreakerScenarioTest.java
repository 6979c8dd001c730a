package dev.cascade.models.breaker;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.models.Scenarios;
import dev.cascade.run.Emulation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls and routes have the same breakers, limits and fallbacks (issue 67). */
class SharedBreakerScenarioTest {
  private static final String ROUTES =
      "model: balancer, config: {routes: [{path: /orders, target: orders, %s}, {path: /news, target: news, %s}]}";
  private static final String CALLS =
      "model: service, config: {threads: 999, queue: {capacity: 9}, endpoints: [{path: /orders, calls: [{target: orders, path: /orders, %s}]}, {path: /news, calls: [{target: news, path: /news, %s}]}]}";

  private static Emulation start(String edge, String fault) {
    return Scenarios.start(
        """
        duration: 20s
        topology:
          - {name: edge, %s}
          - {name: orders, model: service, config: {threads: 999, queue: {capacity: 9}, endpoints: [{path: /orders, calls: [{target: stock}]}]}}
          - {name: stock, model: service, config: {threads: 999, queue: {capacity: 9}, endpoints: [{path: /}]}}
          - {name: news, model: service, config: {threads: 9, queue: {capacity: 9}, endpoints: [{path: /news}]}}
          - {name: quota, model: limit, config: {size: 5}}
        load:
          - &load {name: buyers, executor: constant-arrival-rate, arrivals: constant, target: edge, path: /orders, rate: 30/s, timeout: 9s}
          - {<<: *load, name: readers, path: /news, rate: 10/s}
        method: [{name: fault, at: 1s, duration: 3s, action: %s/server}]
        """
            .formatted(edge, fault.replace(" ", ", target: ")));
  }

  /** The readers' requests that fail in one second. */
  private static double failedNews(Emulation run, int second) {
    String failed = "http_client_requests_failed{path=\"/news\"}";
    double before = run.advanceTo(ofSeconds(second)).counter(failed);
    return run.advanceTo(ofSeconds(second + 1)).counter(failed) - before;
  }

  @Tag("incident")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # fault      | breaker                         | other keys                                   | during | after
          crash orders | ''                              | ''                                           | 0      | 0
          crash orders | name: a                         | ''                                           | 10     | 10
          crash orders | name: a                         | fallback: true                               | 0      | 0
          crash orders | name: a, failureStatuses: []    | ''                                           | 10     | 10
          crash stock  | name: a                         | ''                                           | 10     | 10
          crash stock  | name: a, failureStatuses: []    | ''                                           | 0      | 0
          crash stock  | name: a, failureStatuses: [503] | ''                                           | 10     | 10
          pause orders | name: a                         | timeout: 100ms                               | 10     | 10
          pause orders | name: a                         | takes: [{name: a, size: 5}]                  | 0      | 0
          pause orders | name: a                         | takes: [{name: a, size: 5, whenEmpty: fail}] | 10     | 0
          pause orders | name: a, countsLimited: true    | takes: [{name: a, size: 5, whenEmpty: fail}] | 10     | 10
          pause orders | name: a              | takes: [{name: quota, scope: shared, whenEmpty: fail}]  | 10     | 0
          """)
  void bystandersFailOnlyByWhatTheyShare(
      String fault, String breaker, String other, int during, int after) {
    String keys =
        "circuitBreaker: {slidingWindowSize: 8, minimumNumberOfCalls: 8, waitDurationInOpenState: 8s, %s}, %s"
            .formatted(breaker, other);
    for (String edge : new String[] {ROUTES, CALLS}) {
      try (Emulation run = start(edge.formatted(keys, keys), fault)) {
        assertThat(failedNews(run, 2)).as(edge).isEqualTo(during);
        assertThat(failedNews(run, 7)).as(edge).isEqualTo(after);
        assertThat(failedNews(run, 11)).as(edge).isZero();
      }
    }
  }

  @Test
  void routeHasItsOwnRetries() {
    try (Emulation run =
        start(ROUTES.formatted("retries: {max: 2, maxConcurrent: 99}", ""), "crash stock")) {
      String served = "http_server_requests_total{service=\"orders\"}";
      double before = run.advanceTo(ofSeconds(2)).counter(served);

      assertThat(run.advanceTo(ofSeconds(3)).counter(served) - before)
          .isCloseTo(3 * 30, within(3.0));
    }
  }

  @Test
  void sharedBreakerWithTwoSettingsIsRejected() {
    for (String edge : new String[] {ROUTES, CALLS}) {
      String unequal =
          edge.formatted(
              "circuitBreaker: {name: a}", "circuitBreaker: {name: a, slidingWindowSize: 200}");

      assertThatThrownBy(() -> start(unequal, "crash orders").close())
          .hasMessageContaining("The circuitBreaker (a) must have the same settings");
    }
  }

  @Test
  void totalTimeoutEndsTheRetriesOfARoute() {
    String edge =
        ROUTES
            .replace("{routes", "{preset: haproxy, routes")
            .formatted("timeout: 400ms, totalTimeout: 1s, retries: {max: 9, retryOn: [5xx]}", "");
    try (Emulation run = start(edge, "pause orders").advanceTo(ofSeconds(3))) {
      assertThat(run.counter("http_client_requests_failed")).isCloseTo(30, within(1.0));
    }
  }
}
