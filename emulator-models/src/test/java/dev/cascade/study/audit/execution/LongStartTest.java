package dev.cascade.study.audit.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Runner;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.audit.Company;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Timetable;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Slow
class LongStartTest {
  @ParameterizedTest
  @CsvSource({
    "ROLLOUT, 1s, initialDelay: 180s, 180s, DIRECT",
    "ROLLOUT, 1s, initialDelay: 600s, 600s, DIRECT",
    "ROLLOUT, 100s, period: 90s, 600s, DIRECT",
    "LATE_PROBE, 1s, initialDelay: 180s, 0s, DIRECT",
    "ROLLOUT, 50s, period: 10s, 0s, METASTABLE",
    "ROLLOUT, 400s, period: 10s, 180s, METASTABLE"
  })
  void startIsALoopOnlyIfItIsKilled(
      Experiment.Family family, String start, String readiness, String livenessDelay, Kind kind) {
    AuditedSystem subject = AuditedSystem.of(web(start, readiness, livenessDelay));
    Experiment trigger =
        subject.experiments().only(List.of("cluster/web")).stream()
            .filter(one -> one.family() == family)
            .findFirst()
            .orElseThrow();
    try (Runner runner = Runner.onAllCores()) {
      Effect effect =
          Objects.requireNonNull(
              new ExperimentRunner(runner, Timetable.of(subject), 1, 10, Long.MAX_VALUE)
                  .effect(subject, trigger, 1));

      assertThat(effect.outlasts()).isGreaterThan(Timetable.OUTLASTS);
      assertThat(effect.kind()).isEqualTo(kind);
    }
  }

  @Test
  void startBeyondTheRunGetsAWarning() {
    try (Runner runner = Runner.onAllCores()) {
      assertThat(
              Audit.of(web("1s", "initialDelay: 600s", "600s"))
                  .only(List.of("cluster/web"))
                  .remedies(0)
                  .run(runner)
                  .findings())
          .flatExtracting(one -> one.sentences())
          .anyMatch(one -> one.endsWith("or be a loop."));
    }
  }

  private static Emulation web(String start, String readiness, String livenessDelay) {
    String spec =
        """
        topology:
          - name: cluster
            model: kubernetes
            config:
              warmStart: true
              deployments:
                - name: web
                  replicas: 1
                  nodePorts: [30080]
                  rollingUpdate: {maxSurge: 0, maxUnavailable: 1}
                  server: {startTime: %s, threads: 4, queue: {capacity: 10}, endpoints: [{path: /}]}
                  readiness: {path: /, %s}
                  liveness: {path: /, initialDelay: %s}
        load:
          - {name: users, executor: constant-arrival-rate, target: cluster/web, path: /, rate: 2/s, timeout: 5s}
        """
            .formatted(start, readiness, livenessDelay);
    return Company.read(Company.file(spec));
  }
}
