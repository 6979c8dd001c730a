package dev.cascade.models.planted.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.batch.Runner;
import dev.cascade.study.audit.execution.Effect;
import dev.cascade.study.audit.execution.ExperimentRunner;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.finding.Confirmation;
import dev.cascade.study.audit.finding.ConfirmedOutage;
import dev.cascade.study.audit.finding.OutageSearch;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A trigger that passes five seeds by luck does not hide that chance breaks a loop (issue 82). */
@Tag("long")
class ChanceLoopScenarioTest {
  /** Its liveness loop ends by itself after a crash with seed 7, and after a drain with seed 12. */
  private static final long SEED = 5;

  @Test
  void secondTriggerIsCountedWithNewSeeds() {
    AuditedSystem subject = AuditedSystem.of(Audits.read(Audits.file(WeakSystem.of(SEED).spec())));
    try (Runner cores = Runner.onAllCores()) {
      ExperimentRunner runner =
          new ExperimentRunner(cores, Timetable.of(subject), SEED, 400, Long.MAX_VALUE);
      List<Effect> effects =
          subject.experiments().only(List.of()).stream()
              .filter(one -> one.clauses().matches("sessions is down|the nodes are drained.*"))
              .map(one -> Objects.requireNonNull(runner.effect(subject, one, SEED)))
              .toList();
      Confirmation confirmation =
          new Confirmation(runner, new OutageSearch(runner, subject), effects, null, true, false);

      confirmation.until(1);

      ConfirmedOutage loop = confirmation.members().keySet().iterator().next();
      assertThat(loop.seeds()).doesNotContain(12L).hasSize(15 - loop.recoveries());
      assertThat(loop.recoveries()).isBetween(1, 7);
    }
  }
}
