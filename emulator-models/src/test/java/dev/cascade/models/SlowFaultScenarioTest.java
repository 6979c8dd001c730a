package dev.cascade.models;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.models.world.Specs;
import dev.cascade.run.Emulation;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fault {@code slow} holds what its target works with (issue 47). */
class SlowFaultScenarioTest {
  private static final String RECS =
      """
      duration: 20s
      topology:
        - {name: recs, model: service, config: {threads: 2, queue: {capacity: 2048}, endpoints: [{path: /, hold: 42ms}]}}
      load: [{name: users, executor: constant-arrival-rate, arrivals: constant, target: recs, path: /, rate: 14/s, timeout: 2s}]
      method: [{name: hit, at: 0s, target: recs, %s}]
      """;

  /**
   * Two threads of 342 ms serve 5.85/s, so request n ends n x (171 - 71.4) ms + about 300 ms after
   * its start: the first 17 or so are in time, of the 252 that have ended after 20 s.
   */
  @ParameterizedTest
  @CsvSource({"'action: slow, extra: 300ms', 235, 3", "'action: delay, latency: 300ms', 0, 0"})
  void longerWorkExhaustsThreadsAndADelayDoesNot(String step, double failed, double tolerance) {
    try (Emulation run = Scenarios.start(RECS.formatted(step)).advanceTo(ofSeconds(20))) {
      assertThat(Specs.failed(run, "users")).isCloseTo(failed, within(tolerance));
    }
  }

  private static final String SYSTEM =
      """
      duration: 12s
      topology:
        - {name: lb, model: balancer, config: {target: shop, healthCheck: {path: /health, interval: 1s}}}
        - name: shop
          model: service
          config:
            threads: 20
            queue: {capacity: 20}
            endpoints:
              - {path: /health}
              - {path: /page, cpu: 10ms, hold: 10ms, calls: [{target: db, path: /get, work: {hold: 10ms}}]}
              - {path: /list, calls: [{name: rows, target: db, path: /get, repeat: 2, work: {hold: 10ms}}]}
        - name: db
          model: database
          config:
            queries:
              - {name: get, path: /get, hold: 20ms}
              - {name: timed, path: /timed, cpu: 10ms, hold: 10ms, statementTimeout: 1s}
              - {name: put, path: /put, write: true, hold: 20ms, lock: {table: stock, keys: 1}}
        - {name: redis, model: cache, config: {threads: 1}}
      load: [{name: users, executor: constant-arrival-rate, arrivals: constant, rate: 2/s, timeout: 9s, target: %s, path: %s}]
      method: [%s]
      """;

  /** The median duration of the requests from 3 s to 12 s, in milliseconds. */
  private static double millis(String target, String path, String steps) {
    try (Emulation run = Scenarios.start(SYSTEM.formatted(target, path, steps), "warmup=3s")) {
      run.advanceTo(ofSeconds(12));
      return 1000
          * Objects.requireNonNull(
              run.value("quantile(0.5, 'http_client_request_duration_seconds', '9s')"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # asked | path | fault | milliseconds more
          lb | /page | target: shop, extra: 100ms | 100
          # 30 ms are its own, and 20 ms the database's
          lb | /page | target: shop/server, factor: 5 | 120
          lb | /list | target: shop, factor: 5 | 80
          lb | /page | target: shop, path: /list, extra: 100ms | 0
          lb | /page | target: db, factor: 5 | 80
          db | /timed | target: db, factor: 5 | 80
          db | /timed | target: db, extra: 100ms | 100
          db | /put | target: db, extra: 100ms | 100
          redis | /get | target: redis, extra: 100ms | 100
          """)
  void addsToTheTargetsOwnTime(String asked, String path, String fault, double more) {
    String step = "{name: hit, at: 1s, action: slow, %s}".formatted(fault);

    assertThat(millis(asked, path, step) - millis(asked, path, ""))
        .isCloseTo(more, within(2 + 0.04 * more)); // the histogram's buckets
  }

  /** One row that is held for 1 s serves half of 2 requests/s, though connections abound. */
  @Test
  void holdsTheRowLock() {
    String step = "{name: hit, at: 0s, action: slow, target: db, extra: 980ms}";
    try (Emulation run = Scenarios.start(SYSTEM.formatted("db", "/put", step))) {
      assertThat(run.advanceTo(ofSeconds(8)).counter("http_client_requests_total"))
          .isCloseTo(7, within(1.0));
    }
  }

  @Test
  void lastsOverARebootSparesHealthChecksAndEnds() {
    String steps =
        "{name: hit, at: 5s, duration: 4s, action: slow, target: shop, extra: 100ms},"
            + "{name: reboot, at: 5100ms, action: restart, target: shop}";
    try (Emulation run = Scenarios.start(SYSTEM.formatted("shop", "/page", steps))) {
      assertThat(run.advanceTo(ofSeconds(12)).counter("fault_requests_total{action=\"slow\"}"))
          .isCloseTo(4 * 2, within(1.0));
    }
  }

  private static final String PODS =
      """
      duration: 10s
      topology:
        - {name: jobs, model: work-queue}
        - name: cluster
          model: kubernetes
          replicas: 1
          config:
            warmStart: true
            deployments:
              - {name: mailer, replicas: 1, cores: 0.1, model: worker, config: {queue: jobs, threads: 1, hold: 1ms}}
              - {name: web, replicas: 1, cores: 0.1, nodePorts: [30080], server: {threads: 1, queue: {capacity: 99}, endpoints: [{path: /, hold: 1ms}]}}
              - {name: edge, replicas: 1, cores: 0.1, ingress: {routes: {/: web}}}
      load:
        - &load {name: users, executor: constant-arrival-rate, arrivals: constant, rate: 4/s, timeout: 20s, target: cluster/web, path: /}
        - {<<: *load, name: mails, target: jobs}
      method: [{name: hit, at: 0s, action: slow, extra: 1s, target: %s}]
      """;

  /** One thread then begins one request a second, and otherwise four. */
  @ParameterizedTest
  @CsvSource({"cluster/web, 10, 40", "cluster/mailer, 40, 10", "cluster, 10, 10"})
  void slowsOnlyThePodsOfItsTarget(String target, double requests, double jobs) {
    try (Emulation run = Scenarios.start(PODS.formatted(target)).advanceTo(ofSeconds(10))) {
      assertThat(run.counter("http_server_requests_total{service=\"web\"}"))
          .isCloseTo(requests, within(1.0));
      assertThat(run.counter("http_server_requests_total{service=\"mailer\"}"))
          .isCloseTo(jobs, within(1.0));
    }
  }

  @ParameterizedTest
  @CsvSource({"jobs", "cluster/edge", "users"})
  void rejectsATargetThatItCannotAffect(String target) {
    assertThatThrownBy(() -> Specs.read(PODS.formatted(target)))
        .hasMessageContaining("the fault (slow) would have no effect");
  }
}
