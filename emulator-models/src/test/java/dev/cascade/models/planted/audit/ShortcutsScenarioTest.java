package dev.cascade.models.planted.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.run.batch.Runner;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.audit.execution.Effect;
import dev.cascade.study.audit.execution.ExperimentRunner;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.finding.Confirmation;
import dev.cascade.study.audit.finding.OutageSearch;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Audits busy systems on smaller ones and at full size, and compares the findings. The system
 * property {@code cascade.busy} chooses the seeds; the reports are kept in {@code target/audits}.
 */
@Slow
class ShortcutsScenarioTest {
  private static final String SEEDS = "cascade.busy";

  /** A sample: only the planted part's faults. */
  @Tag("long")
  @Test
  void shortcutsGiveTheSameFindingsAtThePlantedPart() {
    BusySystem system = BusySystem.of(8); // shared threads, by a narrow margin
    String file = Audits.file(system.spec());
    List<String> part = List.of(system.planted().trigger().get(0).target());
    try (Runner runner = Runner.onAllCores()) {
      AuditReport quick =
          Audit.of(Audits.read(file)).only(part).remedies(0).largeFrom(0).run(runner);
      List<String> full = idsAtFullSize(file, part, quick, runner);

      assertThat(quick.isReduced()).isTrue();
      assertThat(AuditScore.of(system.planted(), quick).isAmongFirstThree()).isTrue();
      assertThat(firstThree(quick)).hasSameElementsAs(full.subList(0, 3));
      assertThat(quick.findings())
          .extracting(Finding::id)
          .containsExactlyInAnyOrderElementsOf(full);
      assertThat(quick.caveats())
          .anyMatch(one -> one.matches("Smaller systems can hide .*harm that returns late.*"));
    }
  }

  @Test
  @EnabledIfSystemProperty(named = SEEDS, matches = ".+")
  void shortcutsMissNoPlantedWeaknessExceptLoops() {
    List<Long> missedLoops = new ArrayList<>();
    List<Long> missed = new ArrayList<>();
    try (Runner runner = Runner.onAllCores()) {
      for (long seed : Sample.of(SEEDS, "").toArray()) {
        BusySystem system = BusySystem.of(seed);
        String file = Audits.file(system.spec());
        Audits.keep("busy-" + seed + ".yaml", file);
        AuditReport quick = Audit.of(Audits.read(file)).remedies(0).largeFrom(0).run(runner);
        AuditReport full =
            Audit.of(Audits.read(file)).remedies(0).largeFrom(Long.MAX_VALUE).run(runner);
        Audits.keep("busy-" + seed + "-quick.txt", Audits.describe(quick));
        Audits.keep("busy-" + seed + "-full.txt", Audits.describe(full));
        int rank = AuditScore.of(system.planted(), quick).rank();
        int fullRank = AuditScore.of(system.planted(), full).rank();
        System.out.printf(
            "seed %d, %s%s: rank %d, at full size %d; first three %s%n",
            seed,
            system.planted().mechanism(),
            quick.isReduced() ? "" : " (not reduced)",
            rank,
            fullRank,
            firstThree(quick).equals(firstThree(full))
                ? "the same"
                : firstThree(quick) + ", at full size " + firstThree(full));
        if (rank == 0 && fullRank > 0) {
          // docs/reference/audit/large-systems.md: a smaller system more often recovers by chance.
          boolean isLoop = full.findings().get(fullRank - 1).kind() == Kind.METASTABLE;
          (isLoop ? missedLoops : missed).add(seed);
        }
      }
    }

    System.out.printf("%d loops missed (aim: none): seeds %s%n", missedLoops.size(), missedLoops);
    assertThat(missed).as("-D%s= misses", SEEDS).isEmpty();
  }

  /** The ranked ids. To save runs, only faults without a quick finding get further seeds. */
  private static List<String> idsAtFullSize(
      String file, List<String> parts, AuditReport quick, Runner runner) {
    AuditedSystem system = AuditedSystem.of(Audits.read(file));
    long seed = system.scenario().timing().seed();
    ExperimentRunner runs =
        new ExperimentRunner(
            runner, Timetable.of(system), seed, Audit.DEFAULT_BUDGET, Long.MAX_VALUE);
    List<ExperimentRunner.Trial> trials =
        system.experiments().only(parts).stream()
            .map(one -> new ExperimentRunner.Trial(system, one, seed))
            .toList();
    List<Effect> effects = new ArrayList<>(runs.effects(trials).values());
    List<String> confirmed =
        quick.experiments().stream()
            .filter(row -> row.finding() != null)
            .map(AuditReport.Row::words)
            .toList();
    for (int i = 0; i <= ExperimentRunner.FURTHER_SEEDS; i++) {
      long next = seed + i;
      effects.removeIf(
          one ->
              !confirmed.contains(one.experiment().words())
                  && Objects.requireNonNull(runs.effect(system, one.experiment(), next)).kind()
                      == null);
    }
    return new Confirmation(runs, new OutageSearch(runs, system), effects, null, true, false)
        .unreportedIds();
  }

  private static List<String> firstThree(AuditReport report) {
    return report.findings().stream().limit(3).map(Finding::id).sorted().toList();
  }
}
