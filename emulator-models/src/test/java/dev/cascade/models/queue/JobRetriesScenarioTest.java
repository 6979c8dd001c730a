package dev.cascade.models.queue;

import static dev.cascade.models.world.Specs.gaugeAt;
import static dev.cascade.models.world.Specs.read;
import static dev.cascade.models.world.Specs.start;
import static dev.cascade.models.world.Specs.warnings;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.run.Emulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workers that acknowledge early, and that send failed jobs again. */
class JobRetriesScenarioTest {
  private static final String WORKERS = "topology.workers.";
  private static final String DONE = "worker_jobs_done_total";
  private static final String FAILED = "worker_jobs_failed_total";
  private static final String RETRIES =
      WORKERS
          + "jobRetries={max: 3, backoff: {base: 15s, max: 30d, growth: quartic, jitter: none}}";

  /** Twelve jobs at 1 s, for two threads. */
  private static final String SPEC =
      """
      duration: 10m
      topology:
        - {name: jobs, model: work-queue, config: {protocol: rabbitmq}}
        - {name: mail, model: service, config: {threads: 2, queue: {capacity: 2}, endpoints: [{path: /}]}}
        - {name: workers, model: worker, config: {queue: jobs, threads: 2, calls: [{target: mail}]}}
      load: [{name: shop, executor: constant-arrival-rate, target: jobs, path: /, rate: 0/s}]
      method:
        - {name: burst, at: 1s, action: send, target: shop, count: 12}
        - {name: fault, at: 500ms, duration: 5m, action: crash, target: mail/server}
      """;

  @ParameterizedTest
  @CsvSource({
    "early, workers/worker, 10, 2", // two threads, and four messages for each
    "early, workers-1, 10, 2",
    "late, workers/worker, 8, 0"
  })
  void killedWorkerLosesOnlyTheJobsThatItAcknowledged(
      String acknowledge, String target, int held, int lost) {
    try (Emulation run =
        start(
            SPEC,
            WORKERS + "acknowledge=" + acknowledge,
            WORKERS + "prefetchPerThread=4",
            WORKERS + "hold=5s",
            "method.fault={name: fault, at: 4s, duration: 2s, action: crash, target: %s}"
                .formatted(target))) {
      assertThat(gaugeAt(run, 3, "worker_messages_held")).isEqualTo(held);
      run.advanceTo(ofSeconds(100));
      assertThat(run.counter("queue_messages_lost_total")).isEqualTo(lost);
      assertThat(run.counter(DONE)).isEqualTo(12 - lost);
      assertThat(run.gauge("queue_messages_in_flight")).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"sqs", "rabbitmq"})
  void countsEachDroppedJobAlsoIfItsReportOvertakesTheAcknowledgement(String protocol) {
    try (Emulation run =
        start(
            SPEC,
            WORKERS + "acknowledge=early",
            "topology.jobs.protocol=" + protocol,
            "links=[{from: workers, to: jobs, latency: 50ms, jitter: 40ms}]")) {
      assertThat(run.advanceTo(ofSeconds(20)).counter(FAILED)).isEqualTo(12);
      assertThat(run.counter("queue_messages_dropped_total")).isEqualTo(12);
    }
  }

  /** The jobs fail at 1 s, and again after 15, 16 and 31 s. */
  @ParameterizedTest
  @CsvSource({"early, sqs", "early, rabbitmq", "early, celery-redis", "late, celery-redis"})
  void failedJobRunsAgainAfterEachBackoff(String acknowledge, String protocol) {
    try (Emulation run =
        start(
            SPEC,
            RETRIES,
            WORKERS + "acknowledge=" + acknowledge,
            "topology.jobs.protocol=" + protocol)) {
      assertThat(gaugeAt(run, 15, "queue_messages_delayed")).isEqualTo(12);
      assertThat(run.counter(FAILED)).isEqualTo(12);
      assertThat(run.advanceTo(ofSeconds(31)).counter(FAILED)).isEqualTo(24);
      assertThat(run.advanceTo(ofSeconds(62)).counter(FAILED)).isEqualTo(36);
      assertThat(run.advanceTo(ofSeconds(200)).counter(FAILED)).isEqualTo(48);
      assertThat(run.counter("queue_messages_retried_total")).isEqualTo(36);
      assertThat(run.counter("queue_messages_dropped_total")).isEqualTo(12);
      assertThat(run.counter("queue_messages_lost_total")).isZero();
    }
  }

  @Test
  void delayedJobsSurviveARestartOfTheQueue() {
    try (Emulation run =
        start(
            SPEC + "  - {name: restart, at: 5s, duration: 2s, action: crash, target: jobs/queue}\n",
            RETRIES,
            "method.fault.duration=10s")) {
      assertThat(run.advanceTo(ofSeconds(15)).counter(DONE)).isZero();
      assertThat(run.advanceTo(ofSeconds(17)).counter(DONE)).isEqualTo(12);
    }
  }

  @Test
  void retriesSurviveTheirSerializedForm() {
    Emulation plain = Emulation.of(read(SPEC, RETRIES, WORKERS + "acknowledge=early").scenario());
    try (Emulation run = plain.options(plain.options().checked(true)).start()) {
      assertThat(run.advanceTo(ofSeconds(200)).counter(FAILED)).isEqualTo(48);
    }
  }

  @Test
  void rejectsRetryOnForJobs() {
    assertThatThrownBy(() -> warnings(SPEC, WORKERS + "jobRetries={max: 1, retryOn: [timeout]}"))
        .hasMessageContaining("The retryOn has no effect in jobRetries");
  }
}
