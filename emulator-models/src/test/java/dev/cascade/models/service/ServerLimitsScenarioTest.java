package dev.cascade.models.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rate limits, steady errors and memory of a server on a host. */
class ServerLimitsScenarioTest {
  private static final long MI = 1 << 20;
  private static final String MEMORY = "container_memory_working_set_bytes";
  private static final String KILLS = "container_oom_events_total";

  private static String front(String keys) {
    return "- {name: front, model: service, config: {threads: 2, queue: {capacity: 2000}, %s}}\n"
        .formatted(keys);
  }

  private static long answers(Bench bench, String path, int requests, int status) {
    int last = bench.send(path, requests);
    bench.run(1);
    return IntStream.range(0, requests).filter(i -> bench.status(last - i) == status).count();
  }

  @Test
  void admitsTheBurstAndThenTheRate() {
    try (Bench bench =
        new Bench(front("rateLimit: {rate: 5/s, burst: 20}, endpoints: [{path: /}]"))) {
      assertThat(answers(bench, "/", 50, 429)).isEqualTo(30);
      bench.world.runFor(Duration.ofMillis(1100));
      assertThat(answers(bench, "/", 50, 200)).isEqualTo(10); // 2.1 s × 5/s
      bench.run(60);
      assertThat(answers(bench, "/", 50, 200)).isEqualTo(20);
      assertThat(bench.world.count("service_rejected_total", "reason=\"rate\"")).isEqualTo(100);
    }
  }

  @Test
  void takesNoTokenOfTheServerForARequestThatItsEndpointRejects() {
    String keys =
        "rateLimit: {rate: 10/h, burst: 10}, endpoints: [{path: /}, {path: /scan, rateLimit: {rate: 1/h}}]";
    try (Bench bench = new Bench(front(keys))) {
      assertThat(answers(bench, "/scan", 50, 200)).isEqualTo(1);
      assertThat(answers(bench, "/", 50, 200)).isEqualTo(9);
    }
  }

  @ParameterizedTest
  @CsvSource({"'', 502 0s", "', retryAfter: 3s', 200 3s"})
  void makesARetryWaitOnlyWithRetryAfter(String key, String answer) {
    String topology =
        front("endpoints: [{path: /, calls: [{target: back, retries: {max: 1, retryOn: [429]}}]}]")
            + front("endpoints: [{path: /, rateLimit: {rate: 0.5/s" + key + "}}]")
                .replace("front", "back");
    try (Bench bench = new Bench(topology)) {
      assertThat(bench.ask("/")).isEqualTo("200 0s");
      assertThat(bench.ask("/")).isEqualTo(answer);
    }
  }

  @Test
  void failsCallsWhileAllItsPortsAreInTimeWait() {
    String topology =
        front("ports: {count: 10, timeWait: 30s}, endpoints: [{path: /, calls: [{target: back}]}]")
            + front("endpoints: [{path: /}]").replace("front", "back");
    try (Bench bench = new Bench(topology)) {
      assertThat(answers(bench, "/", 25, 200)).isEqualTo(10);
      bench.run(30);
      assertThat(bench.ask("/")).isEqualTo("200 0s");
    }
  }

  /** A scanner asks 200/s and customers 10/s, through a balancer, against a limit of 50/s. */
  @Tag("incident")
  @ParameterizedTest
  @CsvSource({"client, 1, 1", "all, 0.1, 0.5", "address, 0.1, 0.5"})
  void sparesOtherClientsOnlyWithABucketForEach(String by, double least, double most) {
    String topology =
        front("rateLimit: {rate: 50/s, by: " + by + "}, endpoints: [{path: /}]")
            + """
            - {name: proxy, model: balancer, config: {target: front}}
            - {name: scanner, model: load, config: {executor: constant-arrival-rate, target: proxy, path: /, rate: 200/s}}
            - {name: customers, model: load, config: {executor: constant-arrival-rate, target: proxy, path: /, rate: 10/s}}
            """;
    try (Bench bench = new Bench(topology)) {
      bench.run(20);

      String total = "http_client_requests_total";
      double served = bench.world.count(total, "\"customers\"", "\"success\"");
      assertThat(served / bench.world.count(total, "\"customers\"")).isBetween(least, most);
      assertThat(bench.world.count(total, "\"scanner\"", "\"success\"")).isBetween(700L, 50L * 21);
    }
  }

  /** Each of the customers' 5 requests a second takes the only bucket, and loses it again. */
  @ParameterizedTest
  @CsvSource({"1, 100", "2, 0"})
  void countsTheBucketsThatItForgets(int maxBuckets, long evictions) {
    String topology =
        front(
                "rateLimit: {rate: 1/h, by: client, maxBuckets: %d}, endpoints: [{path: /}]"
                    .formatted(maxBuckets))
            + """
            - {name: scanner, model: load, config: {executor: constant-arrival-rate, arrivals: constant, target: front, path: /, rate: 50/s}}
            - {name: customers, model: load, config: {executor: constant-arrival-rate, arrivals: constant, target: front, path: /, rate: 5/s}}
            """;
    try (Bench bench = new Bench(topology)) {
      bench.run(1);
      long before = bench.world.count("service_rate_limit_evictions_total");
      bench.run(10);

      assertThat(bench.world.count("service_rate_limit_evictions_total") - before)
          .isEqualTo(evictions);
    }
  }

  /** The count is binomial with a deviation of sqrt(2000 × 0.05 × 0.95) = 9.7. */
  @Test
  void failsASteadyShareOfOneEndpoint() {
    try (Bench bench = new Bench(front("endpoints: [{path: /}, {path: /pay, errorRate: 5%}]"))) {
      assertThat(answers(bench, "/pay", 2000, 500)).isCloseTo(100, within(39L));
      assertThat(answers(bench, "/", 200, 200)).isEqualTo(200);
    }
  }

  @Test
  void answersTheGrpcHealthCheckWhenAThreadIsFree() {
    try (Bench bench = new Bench(front("endpoints: [{path: /, hold: 4s}]"))) {
      assertThat(bench.ask(Server.GRPC_HEALTH)).isEqualTo("200 0s");
      bench.send("/", 2);
      bench.run(1);
      assertThat(bench.ask(Server.GRPC_HEALTH)).isEqualTo("200 3s");
    }
  }

  @Test
  void usesMemoryForOpenAndQueuedRequestsAndLeaksTheRest() {
    String keys =
        "memory: {base: 100Mi, perRequest: 2Mi, leakPerRequest: 1Mi}, resources: {}, endpoints: [{path: /, hold: 5s, extraMemory: 10Mi}]";
    try (Bench bench = new Bench(front(keys))) {
      bench.send("/", 7);
      bench.run(2);
      assertThat(bench.world.gauge(MEMORY)).isEqualTo((100 + 7 * 2 + 2 * 10) * MI);

      bench.run(30);
      assertThat(bench.world.gauge(MEMORY)).isEqualTo((100 + 7) * MI);
    }
  }

  @ParameterizedTest
  @CsvSource({"10, 0", "11, 1"})
  void isKilledWhenItsQueueExceedsTheLimit(int requests, int kills) {
    String keys =
        "memory: {base: 100Mi, perRequest: 10Mi}, resources: {limits: {memory: 200Mi}}, endpoints: [{path: /, hold: 1s}]";
    try (Bench bench = new Bench(front(keys))) {
      bench.send("/", requests);
      bench.run(60);

      assertThat(bench.world.count(KILLS)).isEqualTo(kills);
      assertThat(bench.ask("/")).isEqualTo("200 1s");
    }
  }

  @Test
  void isKilledWhenItsLeakReachesTheLimit() {
    String keys =
        "memory: {base: 100Mi, leakPerMinute: 50Mi}, resources: {limits: {memory: 200Mi}}, endpoints: [{path: /}]";
    try (Bench bench = new Bench(front(keys))) {
      bench.run(119);
      assertThat(bench.world.count(KILLS)).isZero();
      bench.run(2);
      assertThat(bench.world.count(KILLS)).isEqualTo(1);
    }
  }

  @Test
  void chargesEachRunOfAJobWhileItLasts() {
    String keys =
        "resources: {}, endpoints: [{path: /}], jobs: [{name: report, every: 1m, inStep: true, hold: 10s, extraMemory: 50Mi}]";
    try (Bench bench = new Bench(front(keys))) {
      bench.run(65);
      assertThat(bench.world.gauge(MEMORY)).isEqualTo(50 * MI);
      bench.run(10);
      assertThat(bench.world.gauge(MEMORY)).isZero();
    }
  }

  @Test
  void chargesUnawaitedCallsLikeRequests() {
    String topology =
        front(
                "memory: {perRequest: 1Mi}, resources: {}, endpoints: [{path: /, calls: [{target: back, await: false}]}]")
            + front("endpoints: [{path: /, hold: 1h}]").replace("front", "back");
    try (Bench bench = new Bench(topology)) {
      bench.send("/", 30);
      bench.run(5);
      assertThat(bench.world.gauge(MEMORY)).isEqualTo(30 * MI);
      bench.run(15); // the default timeout
      assertThat(bench.world.gauge(MEMORY)).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "memory: 1Gi | Maybe {base: 1Gi} for the program's use, or resources: {limits: {memory: 1Gi}}",
        "memoryLimit: 1Gi | Maybe resources: {limits: {memory: 256Mi}}?",
        "limits: {cpu: 1} | Maybe resources: {limits:",
        "cores: 0.4 | Maybe resources: {limits: {cpu: 0.4}}?",
        "jobs: [{name: j, every: 1s, memory: 1Gi}] | Maybe extraMemory",
        "concurrencyLimit: {memory: 1Gi} | stands in its settings",
        "memory: {base: 2Ti} | must not exceed 1Ti",
        "rateLimit: {rate: 0/s} | must be more than 0",
        "rateLimit: {rate: 1/s, burst: 0} | must be at least 1",
        "rateLimit: {rate: 1/s, maxBuckets: 5} | has no effect",
        "rateLimit: 100/s | Maybe {rate: 100/s}?",
        "ports: {} | no endpoint has calls",
        "maxConnectionAge: 0s | maxConnectionAge",
      })
  void rejects(String keys, String message) {
    assertThatThrownBy(() -> new Bench(front(keys + ", endpoints: [{path: /}]")))
        .hasMessageContaining(message);
  }
}
