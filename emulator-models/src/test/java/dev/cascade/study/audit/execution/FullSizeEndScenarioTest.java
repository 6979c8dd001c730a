package dev.cascade.study.audit.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.run.batch.Runner;
import dev.cascade.study.audit.Company;
import dev.cascade.study.audit.execution.ExperimentRunner.Trial;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Timetable;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A run at full size skips the time in which a smaller system had no more harm (issue 68). */
@Slow
class FullSizeEndScenarioTest {
  private record Repeat(Effect effect, int runs) {}

  /** The only pod of web is evicted, and its successor needs longer than a usual run to start. */
  private static Repeat drain(int nodes, boolean isSmallerFirst) {
    String spec =
        """
        topology:
          - name: cluster
            model: kubernetes
            replicas: %d
            config:
              warmStart: true
              deployments:
                - {name: web, replicas: 1, nodePorts: [30080], readiness: {path: /}, server: {startTime: 90s, threads: 40, queue: {capacity: 100}, endpoints: [{path: /}]}}
        load:
          - {name: users, executor: constant-arrival-rate, target: cluster/web, path: /, rate: 15/s, timeout: 5s}
        """
            .formatted(nodes);
    AuditedSystem subject = AuditedSystem.of(Company.read(Company.file(spec)));
    Experiment drain =
        subject.experiments().only(List.of()).stream()
            .filter(one -> one.family() == Experiment.Family.DRAIN)
            .findFirst()
            .orElseThrow();
    try (Runner runner = Runner.onAllCores()) {
      ExperimentRunner experiments = new ExperimentRunner(runner, Timetable.of(subject), 1, 10, 0);
      experiments.reduce(subject);
      if (isSmallerFirst) {
        assertThat(Objects.requireNonNull(experiments.effect(subject, drain, 1)).isReduced())
            .isTrue();
      }
      int before = experiments.runs();
      Trial trial = new Trial(subject, drain, 1).atFullSize();
      Effect effect = Objects.requireNonNull(experiments.effects(List.of(trial)).get(trial));
      return new Repeat(effect, experiments.runs() - before);
    }
  }

  @Test
  void shortRunWithoutControlGivesTheSameResult() {
    Repeat whole = drain(2, false);
    Repeat brief = drain(2, true);

    assertThat(whole.runs()).isEqualTo(2);
    assertThat(brief.runs()).isEqualTo(1);
    assertThat(brief.effect().length()).isLessThan(whole.effect().length());
    assertThat(brief.effect().failures()).isPositive().isEqualTo(whole.effect().failures());
    assertThat(brief.effect())
        .usingRecursiveComparison()
        .ignoringFields("length", "observation")
        .isEqualTo(whole.effect());
  }

  /** Each node takes at least 10 s, so the drain outlasts the longest run. */
  @Test
  void unfinishedDrainGoesOn() {
    Effect effect = drain(40, true).effect();

    assertThat(effect.podEffects().isUnderWay()).isTrue();
    assertThat(effect.length()).isGreaterThan(Timetable.LONG_RECOVERY);
  }
}
