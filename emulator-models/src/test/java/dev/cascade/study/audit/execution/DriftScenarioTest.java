package dev.cascade.study.audit.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.run.batch.Runner;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.audit.Company;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.finding.Headroom;
import dev.cascade.study.audit.result.AuditReport;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An audit blames no trigger for a backlog that comes without it (issue 54). */
@Slow
class DriftScenarioTest {
  private static final String CRASH_LOOP =
      "resources: {limits: {cpu: 10m}}, liveness: {type: exec, failureThreshold: 5}, config: {queue: mail, threads: 4}";

  private static Effect effect(String mailer, String part, Experiment.Family family) {
    String spec =
        """
        topology:
          - {name: mail, model: work-queue, config: {protocol: rabbitmq}}
          - name: cluster
            model: kubernetes
            config:
              warmStart: true
              deployments:
                - {name: mailer, replicas: 1, model: worker, %s}
                - name: web
                  replicas: 1
                  nodePorts: [30080]
                  readiness: {path: /}
                  liveness: {path: /}
                  server: {threads: 4, queue: {capacity: 10}, endpoints: [{path: /}]}
          - {name: lb, model: balancer, config: {target: cluster/web, preset: haproxy}}
        load:
          - {name: users, executor: constant-arrival-rate, target: lb, path: /, rate: 2/s, timeout: 5s}
          - {name: senders, executor: constant-arrival-rate, arrivals: constant, target: mail, path: /, rate: 2/s, timeout: 5s}
        properties:
          - name: fresh
            always: orElse(max(gauge('queue_oldest_message_age_seconds')), 0.0) < 30.0
        """
            .formatted(mailer);
    return effectIn(spec, part, family);
  }

  private static Effect effectIn(String spec, String part, Experiment.Family family) {
    AuditedSystem subject = AuditedSystem.of(Company.read(Company.file(spec)));
    Experiment trigger =
        subject.experiments().only(List.of(part)).stream()
            .filter(one -> one.family() == family && one.waitsForStarts())
            .findFirst()
            .orElseThrow();
    try (Runner runner = Runner.onAllCores()) {
      ExperimentRunner experiments =
          new ExperimentRunner(runner, Timetable.of(subject), 1, 10, Long.MAX_VALUE);
      return Objects.requireNonNull(experiments.effect(subject, trigger, 1));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {CRASH_LOOP, "config: {queue: mail, threads: 1, cpu: 600ms}"})
  void stuckRolloutIsNotBlamedForTheBacklogOfAnotherPart(String mailer) {
    Effect effect = effect(mailer, "cluster/web", Experiment.Family.SLOW_START);

    assertThat(effect.length()).isGreaterThan(Timetable.LONG_RECOVERY);
    assertThat(effect.podEffects().stuck()).containsExactly("web");
    assertThat(effect.harms()).isEmpty();
    assertThat(effect.violated()).isEmpty();
  }

  /** Each request leaves a job that takes 0.25 % of the core, so feed is full after 200 s. */
  @Test
  void crashLoopIsNotBlamedForRequestsThatDegradeLate() {
    String spec =
        """
        topology:
          - name: feed
            model: service
            config: {cores: 1, threads: 4, queue: {capacity: 10}, endpoints: [{path: /feed, cpu: 20ms, leakedJob: {name: poll, every: 20s, cpu: 50ms}}]}
          - name: cluster
            model: kubernetes
            config:
              warmStart: true
              deployments:
                - {name: web, replicas: 1, nodePorts: [30080], readiness: {path: /}, liveness: {path: /}, server: {startTime: 50s, threads: 4, queue: {capacity: 10}, endpoints: [{path: /}]}}
        load:
          - {name: users, executor: constant-arrival-rate, target: cluster/web, path: /, rate: 2/s, timeout: 5s}
          - {name: readers, executor: constant-arrival-rate, arrivals: constant, target: feed, path: /feed, rate: 2/s, timeout: 1s}
        """;

    Effect effect = effectIn(spec, "cluster/web", Experiment.Family.WHOLE);

    assertThat(effect.length()).isGreaterThan(Timetable.LONG_RECOVERY);
    assertThat(effect.harms()).extracting(harm -> harm.flow().path()).containsExactly("/");
  }

  /** Once in the run, a batch keeps the only thread of feed busy for 6 s. */
  @ParameterizedTest
  @CsvSource({"web, 1s, /", "web, 10s, /", "feed, 1s, /feed", "feed, 10s, /feed"})
  void burstOfTheUndisturbedRunIsNoHarmOfAFault(String part, String timeout, String harmed) {
    String spec =
        """
        topology:
          - {name: feed, model: service, config: {threads: 1, queue: {capacity: 100}, endpoints: [{path: /feed}, {path: /batch, hold: 6s}]}}
          - {name: web, model: service, config: {threads: 4, queue: {capacity: 10}, endpoints: [{path: /}]}}
        load:
          - {name: users, executor: constant-arrival-rate, target: web, path: /, rate: 5/s, timeout: 5s}
          - {name: readers, executor: constant-arrival-rate, target: feed, path: /feed, rate: 10/s, timeout: %s}
          - {name: batch, executor: constant-arrival-rate, arrivals: constant, target: feed, path: /batch, rate: 0.7/m, timeout: 10s}
        """
            .formatted(timeout);
    Effect effect = effectIn(spec, part, Experiment.Family.WHOLE);

    assertThat(effect.harms()).extracting(harm -> harm.flow().path()).containsExactly(harmed);
    assertThat(effect.kind()).isEqualTo(Kind.DIRECT);
  }

  /** With 2 % of spare capacity, the messages of 45 s take over half an hour to clear. */
  @Test
  void backlogThatOnlyTheTriggerLeavesIsStillMetastable() {
    Effect effect =
        effect(
            "config: {queue: mail, threads: 1, cpu: 490ms}",
            "cluster/mailer",
            Experiment.Family.WHOLE);

    assertThat(effect.kind()).isEqualTo(Kind.METASTABLE);
  }

  /** The hot item is cached while the load is low, and cannot be fetched again at its peak. */
  private static String cachedShop(String ttl) {
    String spec =
        """
        topology:
          - {name: db, model: database, config: {cores: 1, maxConnections: 50, queries: [{name: item, path: /item, cpu: 400ms}]}}
          - {name: items, model: cache, config: {maxMemory: 1Mi}}
          - name: shop
            model: service
            config: {threads: 99, queue: {capacity: 9}, endpoints: [{path: /item, calls: [{target: db, path: /item, timeout: 1s, cache: {target: items, ttl: %s}}]}]}
        load:
          - {name: users, executor: ramping-arrival-rate, arrivals: constant, target: shop, path: /item, startRate: 1/s, stages: [{target: 20/s, duration: 30s}], timeout: 2s, keys: {count: 1}}
        """
            .formatted(ttl);
    return Company.file(spec);
  }

  @ParameterizedTest
  @CsvSource({
    "150s, 0, It does not sustain its load for 6m30s.",
    "1h, 8, It sustains at least 8x its load for 40s."
  })
  void systemThatFailsLateHasNoHeadroom(String ttl, double factor, String words) {
    AuditedSystem subject = AuditedSystem.of(Company.read(cachedShop(ttl)));
    try (Runner runner = Runner.onAllCores()) {
      ExperimentRunner experiments =
          new ExperimentRunner(runner, Timetable.of(subject), 1, 10, Long.MAX_VALUE);

      AuditReport.Room room = new Headroom(experiments, subject).with(null).orElseThrow();

      assertThat(room.bears()).isEqualTo(factor);
      assertThat(room.words()).isEqualTo(words);
    }
  }

  @Test
  void loadThatEndsLateIsNoOutage() {
    String file =
        cachedShop("1h")
            .replace("30s}]", "30s}, {target: 20/s, duration: 2m}, {target: 0/s, duration: 30s}]");
    try (Runner runner = Runner.onAllCores()) {
      AuditReport report = Audit.of(Company.read(file)).remedies(0).run(runner);

      assertThat(report.headroom()).extracting(AuditReport.Room::bears).containsExactly(8.0);
      assertThat(report.caveats()).noneMatch(one -> one.contains("without any fault"));
    }
  }

  @ParameterizedTest
  @CsvSource({"150s, true", "1h, false"})
  void auditWarnsOfALateOutageThatHidesALoop(String ttl, boolean expires) {
    try (Runner runner = Runner.onAllCores()) {
      AuditReport report =
          Audit.of(Company.read(cachedShop(ttl))).only(List.of("items")).remedies(0).run(runner);

      assertThat(report.caveats())
          .filteredOn(one -> one.startsWith("A run of 6m30s harms /item without any fault"))
          .hasSize(expires ? 1 : 0);
      assertThat(report.findings().get(0).kind())
          .isEqualTo(expires ? Kind.DIRECT : Kind.METASTABLE);
    }
  }

  /** Every request takes longer than the impatient users wait. */
  @Test
  void auditSaysWhatItsSharesLeaveOut() {
    String spec =
        """
        topology:
          - {name: web, model: service, config: {threads: 9, queue: {capacity: 9}, endpoints: [{path: /, hold: 100ms}]}}
        load:
          - {name: users, executor: constant-arrival-rate, target: web, path: /, rate: 9/s, timeout: 5s}
          - {name: impatient, executor: constant-arrival-rate, target: web, path: /, rate: 1/s, timeout: 50ms}
        """;
    try (Runner runner = Runner.onAllCores()) {
      assertThat(
              Audit.of(Company.read(Company.file(spec)))
                  .budget(10)
                  .remedies(0)
                  .run(runner)
                  .caveats())
          .anyMatch(one -> one.startsWith("Without any fault, 100 % of a path's requests"));
    }
  }
}
