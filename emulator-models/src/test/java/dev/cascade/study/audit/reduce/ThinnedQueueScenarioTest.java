package dev.cascade.study.audit.reduce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.run.Emulation;
import dev.cascade.study.audit.Company;
import dev.cascade.study.audit.experiment.AuditedSystem;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Thinned workers fall behind as fast as the true ones (issue 68). */
@Tag("incident")
class ThinnedQueueScenarioTest {
  private static final String SPEC =
      """
      topology:
        - {name: jobs, model: work-queue, config: {%s}}
        - {name: workers, model: worker, config: {queue: jobs, %s}}
        - {name: db, model: database, config: {maxConnections: 100, queries: [{path: /, hold: 400ms}]}}
      load:
        - {name: users, executor: constant-arrival-rate, arrivals: constant, target: jobs, path: /, rate: 100/s, timeout: 5s}
      """;

  private static AuditedSystem subject(String queue, String worker) {
    return AuditedSystem.of(Company.read(Company.file(SPEC.formatted(queue, worker))));
  }

  /** The messages by which the backlog grows in the second ten seconds. */
  private static double growth(String text) {
    String visible = "max(gauge('queue_messages_visible'))";
    try (Emulation run = Company.read(text).start()) {
      double before = run.advanceTo(Duration.ofSeconds(10)).value(visible);
      return run.advanceTo(Duration.ofSeconds(20)).value(visible) - before;
    }
  }

  /** Each limit lets 50 of the 100 messages a second through; at most 40 are under way. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          protocol: rabbitmq             | threads: 20, prefetch: 40, hold: 400ms
          protocol: rabbitmq             | threads: 20, prefetchPerThread: 2, hold: 400ms
          protocol: rabbitmq             | threads: 20, prefetch: 20, cores: 1, cpu: 20ms
          protocol: sqs                  | threads: 40, calls: [{target: db, connectionPool: {maxConnections: 20}}]
          """)
  void backlogGrowsInProportion(String queue, String worker) {
    AuditedSystem whole = subject(queue, worker);
    Thinning thinning = new Thinning(whole);

    assertThat(thinning.factor(10)).isEqualTo(10);
    assertThat(growth(whole.document().text())).isCloseTo(500, within(40.0));
    assertThat(growth(whole.document().patched(thinning.by(10)).text())).isCloseTo(50, within(4.0));
  }

  @Test
  void leavesWholeWhatNoFactorKeeps() {
    assertThat(new Thinning(subject("protocol: sqs", "threads: 40, prefork: true")).factor(10))
        .isOne();
    assertThat(
            new Thinning(subject("protocol: rabbitmq, server: {threads: 1}", "threads: 40"))
                .factor(10))
        .isOne();
  }
}
