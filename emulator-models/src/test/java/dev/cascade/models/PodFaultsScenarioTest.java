package dev.cascade.models;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.fault.Fault;
import dev.cascade.fault.Target;
import dev.cascade.models.world.Slow;
import dev.cascade.node.Ratio;
import dev.cascade.run.Emulation;
import dev.cascade.run.JournalEntry;
import dev.cascade.run.Jvms;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults reach the deployments, pods and calls that they name, and no others (issue 32). */
class PodFaultsScenarioTest {
  /** Each load makes 20 requests a second; shop and admin call pay, and mail stands alone. */
  private static final String SPEC =
      """
      duration: 60s
      warmup: 5s
      topology:
        - name: cluster
          model: kubernetes
          replicas: 2
          zones: [a, b]
          config:
            node: {cores: 4, allocatableCores: 4, podStart: 100ms}
            deployments:
              - name: pay
                replicas: 4
                nodePorts: [30001]
                resources: {requests: {cpu: 400m}, limits: {cpu: 400m}}
                readiness: {path: /health, period: 1s, timeout: 5s, failureThreshold: 20}
                server:
                  threads: 100
                  queue: {capacity: 100}
                  endpoints: [{path: /charge, cpu: 2ms}, {path: /refund, cpu: 2ms}, {path: /health}]
              - &caller
                name: shop
                replicas: 2
                cores: 0.1
                nodePorts: [30002]
                server:
                  threads: 100
                  queue: {capacity: 100}
                  endpoints: [{path: /, calls: [{target: pay, path: /charge, timeout: 1s}]}]
              - {<<: *caller, name: admin, nodePorts: [30003]}
              - {name: mail, replicas: 2, cores: 0.1, nodePorts: [30004], server: {threads: 5, queue: {capacity: 5}, endpoints: [{path: /, cpu: 2ms}]}}
      load:
        - &load {name: buyers, executor: constant-arrival-rate, arrivals: constant, target: cluster/shop, path: /, rate: 20/s, timeout: 2s}
        - {<<: *load, name: clerks, target: cluster/admin}
        - {<<: *load, name: readers, target: cluster/mail}
        - {<<: *load, name: refunds, target: cluster/pay, path: /refund}
      method:
      """;

  private static final List<String> LOADS = List.of("buyers", "clerks", "refunds", "readers");

  /** Requests of each load in the window of 10 s. */
  private static final int REQUESTS = 200;

  @Slow
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // the step | failed share of buyers, clerks, refunds and readers
        "action: crash, target: cluster/pay, duration: 30s | 1 | 1 | 1 | 0",
        "action: crash, target: shop, duration: 30s | 1 | 0 | 0 | 0",
        "action: pause, target: cluster/pay | 1 | 1 | 1 | 0",
        "action: pause, target: {name: cluster/pay, mode: one} | 0.25 | 0.25 | 0.25 | 0",
        "action: partition, target: cluster/pay | 1 | 1 | 1 | 0",
        "action: partition, target: cluster/pay, against: cluster/shop | 1 | 0 | 0 | 0",
        "action: partition, target: cluster/shop, against: cluster/pay, cut: refuse | 1 | 0 | 0 | 0",
        "action: partition, target: cluster/pay, against: refunds | 0 | 0 | 1 | 0",
        "action: loss, target: cluster/admin, loss: 100% | 0 | 1 | 0 | 0",
        "action: error, target: cluster/pay | 1 | 1 | 1 | 0",
        "action: error, target: cluster/pay, share: 30% | 0.3 | 0.3 | 0.3 | 0",
        "action: error, target: cluster/pay, path: /refund | 0 | 0 | 1 | 0",
        "action: error, target: cluster/pay, against: cluster/admin | 0 | 1 | 0 | 0",
        "action: error, target: {name: cluster/pay, mode: percent, value: 50} | 0.5 | 0.5 | 0.5 | 0",
        "action: error, target: {name: cluster/pay, zones: [a]} | 0.5 | 0.5 | 0.5 | 0",
        "action: error, target: cluster/pod-pay-1 | 0.25 | 0.25 | 0.25 | 0",
        "action: delay, target: cluster/pay, against: cluster/shop, share: 50%, latency: 3s | 0.5 | 0 | 0 | 0",
      })
  void failsOnlyTheRequestsThatPassItsTarget(
      String step, double buyers, double clerks, double refunds, double readers) {
    try (Emulation run = start(step).advanceTo(ofSeconds(23))) {
      double[] shares = {buyers, clerks, refunds, readers};
      for (int i = 0; i < shares.length; i++) {
        double sigma = Math.sqrt(shares[i] * (1 - shares[i]) / REQUESTS);
        assertThat(failed(run, LOADS.get(i)))
            .as(LOADS.get(i))
            .isCloseTo(shares[i], within(3.5 * sigma));
      }
    }
  }

  /** The request and its answer are delayed once each, however many proxies they pass. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        // the step | seconds added for buyers, clerks, refunds and readers
        "action: latency, target: cluster/pay | 0.2 | 0.2 | 0.2 | 0",
        "action: latency, target: cluster/shop | 0.4 | 0 | 0 | 0",
        "action: latency, target: cluster/pay, against: cluster/shop | 0.2 | 0 | 0 | 0",
        "action: latency, target: cluster/shop, against: cluster/pay, direction: from | 0.1 | 0 | 0 | 0",
        "action: delay, target: cluster/pay, path: /charge | 0.1 | 0.1 | 0 | 0",
      })
  void addsItsLatencyOnceEachWay(
      String step, double buyers, double clerks, double refunds, double readers) {
    try (Emulation run = start(step + ", latency: 100ms").advanceTo(ofSeconds(23))) {
      double[] added = {buyers, clerks, refunds, readers};
      for (int i = 0; i < added.length; i++) {
        for (double quantile : List.of(0.01, 0.99)) {
          assertThat(seconds(run, LOADS.get(i), quantile))
              .as(LOADS.get(i))
              .isBetween(added[i], added[i] + 0.02); // 2 ms of work, and links of about 1 ms
        }
      }
    }
  }

  /** An answer has 2,300 bytes, which take 23 ms at 100 kB/s: less than the time to the next. */
  @ParameterizedTest
  @ValueSource(strings = {"links", "interface"})
  void narrowsOnlyItsOwnPods(String where) {
    String step = "action: bandwidth, target: cluster/mail, bandwidth: 800kbit/s, direction: from";
    try (Emulation run = start(step + ", where: " + where).advanceTo(ofSeconds(23))) {
      assertThat(seconds(run, "readers", 0.5)).isBetween(0.023, 0.023 + 0.01);
      assertThat(seconds(run, "refunds", 0.99)).isLessThan(0.02);
    }
  }

  /** At 1 kB/s each of the two pods needs 23 s to send the answers of one second. */
  @Test
  void countsTheSecondsInWhichMessagesWaitForBandwidth() {
    String step = "action: bandwidth, target: cluster/mail, bandwidth: 8kbit/s, direction: from";
    try (Emulation run = start(step).advanceTo(ofSeconds(20))) {
      assertThat(run.counter("host_network_saturated_seconds_total")).isBetween(2 * 8.0, 2 * 10.0);
    }
  }

  /**
   * One busy thread spends the quota of 40 ms early in each period, and requests wait for the next.
   */
  @Test
  void stressorUsesTheLimitOfItsPodAlone() {
    try (Emulation run = start("action: cpu, target: cluster/pay, cores: 1, duration: 15s")) {
      run.advanceTo(ofSeconds(23));
      assertThat(seconds(run, "refunds", 0.9)).isBetween(0.02, 0.11);
      assertThat(seconds(run, "readers", 0.99)).isLessThan(0.02);

      run.advanceTo(ofSeconds(37));
      assertThat(seconds(run, "refunds", 0.99)).isLessThan(0.02);
    }
  }

  @Test
  void errorSparesProbesAndRestartsNothing() {
    try (Emulation run = start("action: error, target: cluster/pay, status: 503, duration: 5s")) {
      run.advanceTo(ofSeconds(26));

      assertThat(run.counter("kubelet_probes_total{result=\"failed\"}")).isZero();
      assertThat(run.counter("kubelet_container_restarts_total")).isZero();
      assertThat(run.counter("fault_requests_total{step=\"hit\",action=\"error\"}"))
          .isCloseTo(3 * 20 * 5, within(3.0));
      assertThat(failed(run, "buyers")).isZero();
    }
  }

  @Test
  void errorFailsProbesOfThePathThatItNames() {
    try (Emulation run = start("action: error, target: cluster/pay, path: /health")) {
      run.advanceTo(ofSeconds(20));

      assertThat(run.counter("kubelet_probes_total{result=\"failed\"}"))
          .isCloseTo(4 * 10, within(4.0));
      assertThat(failed(run, "refunds")).isZero();
    }
  }

  /** The first restart comes at once and the second after 10 s; the third, 20 s later, lives. */
  @Test
  void crashWithADurationIsACrashLoop() {
    try (Emulation run = start("action: crash, target: cluster/mail, duration: 15s")) {
      run.advanceTo(ofSeconds(38));
      assertThat(failed(run, "readers")).isEqualTo(1);

      run.advanceTo(ofSeconds(58));
      assertThat(run.counter("kubelet_container_restarts_total")).isEqualTo(2 * 3);
      assertThat(failed(run, "readers")).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"crash", "restart"})
  void killsEachPodOnceWithoutADuration(String action) {
    try (Emulation run = start("action: %s, target: cluster/mail".formatted(action))) {
      run.advanceTo(ofSeconds(25));

      assertThat(run.counter("kubelet_container_restarts_total")).isEqualTo(2);
      assertThat(failed(run, "readers")).isZero();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"action: pause", "action: error", "action: partition"})
  void coversPodsThatStartWhileItLasts(String action) {
    try (Emulation run =
        start(
            action + ", target: cluster/mail, duration: 20s",
            "name: more, at: 11s, action: scale, target: cluster, deployment: mail, replicas: 6")) {
      run.advanceTo(ofSeconds(28));
      assertThat(failed(run, "readers")).isEqualTo(1);

      run.advanceTo(ofSeconds(44));
      assertThat(failed(run, "readers")).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "resume, cluster/mail, 0",
    "restart, cluster/mail, 0",
    "resume, cluster/pod-mail-1, 0.5",
    "resume, cluster/pay, 1"
  })
  void repairEndsThePauseOfThePodsThatItNames(String action, String target, double share) {
    try (Emulation run =
        start(
            "action: pause, target: cluster/mail",
            "name: repair, at: 12s, action: %s, target: %s".formatted(action, target))) {
      double sigma = Math.sqrt(share * (1 - share) / REQUESTS);

      assertThat(failed(run.advanceTo(ofSeconds(27)), "readers"))
          .isCloseTo(share, within(3.5 * sigma));
    }
  }

  @ParameterizedTest
  @CsvSource({"cluster/mail, cluster/pod-mail-1, 0.5", "cluster/pod-mail-1, cluster/mail, 1"})
  void overlappingPausesLastUntilTheLastEnds(String shorter, String longer, double share) {
    try (Emulation run =
        start(
            "action: pause, duration: 3s, target: " + shorter,
            "name: longer, at: 11s, action: pause, target: " + longer)) {
      double sigma = Math.sqrt(share * (1 - share) / REQUESTS);

      assertThat(failed(run.advanceTo(ofSeconds(27)), "readers"))
          .isCloseTo(share, within(3.5 * sigma));
    }
  }

  @Test
  void drawsAmongPodsAndJournalsThem() {
    try (Emulation run =
        start("action: pause, target: {name: cluster/pay, mode: fixed, value: 3}")) {
      assertThat(fields(run.runToEnd(), "hit").get("target"))
          .matches("(cluster-[12]/pod-pay-[1-4](, )?){3}");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "action: error, target: cluster/shop, against: cluster/pay | no request that it is aimed at",
        "action: delay, target: cluster/pay, path: /pay, latency: 1s | no request that it is aimed at",
        "action: partition, target: cluster/mail, against: cluster/pay | no message passed",
        "action: pause, target: cluster/pay.proxy | no running process matched",
        "action: drain, target: cluster-9 | no node or pod matches",
        "action: error, target: cluster/pay, share: 0% | its amount is zero",
      })
  void saysWhyItReachedNothing(String step, String reason) {
    try (Emulation run = Scenarios.start(spec(step), "duration=13s")) {
      RunResult result = run.runToEnd();

      assertThat(result.findings().missedSteps()).containsExactly("hit");
      assertThat(fields(result, "hit").get("note")).contains(reason);
    }
  }

  @Test
  void answerNamesNoFaultOfADeploymentThatTheHarmedLoadNeverReaches() {
    try (Emulation run =
        Scenarios.start(
            spec(
                "action: error, target: cluster/pay, path: /refund, duration: 10s",
                "name: decoy, at: 10s, action: latency, target: cluster/mail, latency: 1ms"),
            "duration=30s")) {
      assertThat(String.join(" ", AnswerSearch.of(run.runToEnd()).sentences()))
          .contains("`hit` failed the requests to cluster/pay for /refund")
          .doesNotContain("decoy");
    }
  }

  @Slow
  @Test
  void givesOneHistoryOnShardsAndJvms() {
    Scenario scenario;
    try (Emulation run =
        Scenarios.start(
            spec(
                "action: error, target: cluster/pay, share: 20%, duration: 4s",
                "name: b, at: 10s, action: delay, target: pay, share: 20%, latency: 9ms",
                "name: c, at: 11s, action: crash, target: {name: cluster/shop, mode: one}, duration: 2s",
                "name: d, at: 11s, action: loss, target: cluster/pay, against: admin, loss: 20%",
                "name: e, at: 12s, action: pause, target: cluster/mail",
                "name: f, at: 13s, action: resume, target: cluster/mail",
                "name: g, at: 13s, action: cpu, target: cluster/pay, percent: 50%",
                "name: h, at: 13s, action: bandwidth, target: mail, where: interface, bandwidth: 1Mbit/s",
                "name: i, at: 14s, action: partition, target: 'zone:b', duration: 1s"),
            "duration=17s")) {
      scenario = run.scenario();
    }
    RunResult alone = Emulation.of(scenario).run();
    RunResult sharded =
        Emulation.of(scenario).options(RunOptions.DEFAULT.shards(3).checked(true)).run();
    RunResult shared = Emulation.of(scenario).jvms(Jvms.threads(2)).run();

    assertThat(alone.end().failure()).isNull();
    assertThat(alone.findings().missedSteps()).isEmpty();
    for (RunResult other : List.of(sharded, shared)) {
      assertThat(other.recording().traceHash()).isEqualTo(alone.recording().traceHash());
      assertThat(other.recording().journal()).isEqualTo(alone.recording().journal());
    }
  }

  @Test
  void worksFromJava() {
    Scenario file;
    try (Emulation run = start("action: resume, target: cluster")) {
      file = run.scenario();
    }
    Fault errors =
        new Fault.Errors(
            Target.of("cluster/pay"),
            Target.of("cluster/shop"),
            null,
            new Ratio(1),
            500,
            null,
            null,
            Collections.emptyMap(),
            null);
    ScenarioBuilder builder = Scenario.named("java").at(ofSeconds(10), "hit", errors);
    file.topology().forEach(builder::entry);

    try (Emulation run = Emulation.of(builder).start().advanceTo(ofSeconds(23))) {
      assertThat(failed(run, "buyers")).isEqualTo(1);
      assertThat(failed(run, "clerks")).isZero();
    }
  }

  private static String spec(String step, String... others) {
    StringBuilder spec = new StringBuilder(SPEC + "  - {name: hit, at: 10s, " + step + "}\n");
    List.of(others).forEach(other -> spec.append("  - {").append(other).append("}\n"));
    return spec.toString();
  }

  private static Emulation start(String step, String... others) {
    return Scenarios.start(spec(step, others));
  }

  /** The share of a load's requests that failed in the last 10 s. */
  private static double failed(Emulation run, String load) {
    return value(
        run,
        "ratio('http_client_requests_failed{load=\"%s\"}', 'http_client_requests_total{load=\"%s\"}', '10s')"
            .formatted(load, load));
  }

  private static double seconds(Emulation run, String load, double quantile) {
    return value(
        run,
        "quantile(%s, 'http_client_request_duration_seconds{load=\"%s\"}', '10s')"
            .formatted(quantile, load));
  }

  private static double value(Emulation run, String expression) {
    return Objects.requireNonNull(run.value(expression), expression);
  }

  private static Map<String, String> fields(RunResult result, String step) {
    return result.recording().journal().stream()
        .filter(entry -> entry.kind() == JournalEntry.Kind.STEP && entry.name().equals(step))
        .findFirst()
        .orElseThrow()
        .fields();
  }
}
