package dev.cascade.study.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.cascade.models.world.Slow;
import dev.cascade.run.Verdict;
import dev.cascade.run.batch.Runner;
import dev.cascade.study.StudyException;
import dev.cascade.study.audit.execution.AuditListener;
import dev.cascade.study.audit.execution.Cost;
import dev.cascade.study.audit.execution.Effect;
import dev.cascade.study.audit.execution.ExperimentRunner;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.experiment.Experiment;
import dev.cascade.study.audit.experiment.Pairs;
import dev.cascade.study.audit.experiment.Timetable;
import dev.cascade.study.audit.finding.ConfirmedOutage;
import dev.cascade.study.audit.finding.FullSize;
import dev.cascade.study.audit.finding.OutageSearch;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.Remedy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Audits of a system that is searched on smaller ones. */
@Slow
class LargeAuditScenarioTest {
  private static final Company COMPANY = new Company(3, 1, 240);

  private static AuditReport run(Audit audit) {
    try (Runner runner = Runner.onAllCores()) {
      return audit.run(runner);
    }
  }

  /** 80 requests a second that wait 4 s fill the gateway's 200 threads. */
  @Tag("long")
  @Test
  void findsASpreadOnASmallerSystemAndTellsItsTrueSize() {
    List<Cost> costs = new ArrayList<>();
    AuditListener listener =
        new AuditListener() {
          @Override
          public void onCost(Cost cost) {
            costs.add(cost);
          }
        };

    AuditReport report =
        run(Audit.of(COMPANY.emulation()).only(List.of("team2-1")).remedies(1).listener(listener));

    assertThat(report.isReduced()).isTrue();
    assertThat(report.experiments())
        .flatMap(AuditReport.Row::faults)
        .allMatch(fault -> fault.target().equals("cluster/team2-1"));
    assertThat(costs).singleElement().matches(cost -> cost.experimentsWork() > 0);
    Finding first = report.findings().get(0);
    assertThat(first.id()).isEqualTo("spreads/gateway");
    assertThat(first.isFullSize()).isTrue();
    assertThat(first.remedies()).as(first.remedyNote()).singleElement().matches(Remedy::isFullSize);
    assertThat(String.join(" ", first.sentences()))
        .contains("threads of cluster/gateway (100 each)", "from a run at full size");
    assertThat(Company.read(first.scenarioText()).run().verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void aFindingThatTheBudgetLeavesOnASmallerSystemSaysSo() {
    AuditedSystem subject = AuditedSystem.of(COMPANY.emulation());
    Experiment slow = subject.experiments().only(List.of("cluster/team2-1")).get(0);
    try (Runner runner = Runner.onAllCores()) {
      ExperimentRunner experiments = new ExperimentRunner(runner, Timetable.of(subject), 1, 100, 0);
      experiments.reduce(subject);
      Effect effect = Objects.requireNonNull(experiments.effect(subject, slow, 1));
      OutageSearch outageSearch = new OutageSearch(experiments, subject);
      OutageSearch.Mechanism mechanism = outageSearch.mechanism(effect);
      ConfirmedOutage outage =
          outageSearch.outage(
              mechanism.kind(), outageSearch.part(mechanism), List.of(effect), effect, List.of(1L));
      Findings findings =
          new Findings(
              experiments,
              subject,
              List.of(effect),
              new Findings.Options(false, 0, Map.of(), List.of()),
              new FullSize(experiments, null),
              stage -> {});
      List<Finding> found = new ArrayList<>();

      experiments.within(
          0, () -> found.addAll(findings.of(Map.of(outage, List.of(effect)), Map.of())));

      assertThat(outage.chain()).isNotEmpty();
      assertThat(found.get(0).isFullSize()).isFalse();
      assertThat(found.get(0).chain()).isEmpty();
      assertThat(String.join(" ", found.get(0).sentences())).contains("not run at full size");
    }
  }

  @Tag("long")
  @Test
  void besideABaselineRunsOnlyWhatMeetsTheChange() {
    String fewer =
        COMPANY.text().replace("name: team3-1, replicas: 2", "name: team3-1, replicas: 1");

    AuditReport report =
        run(
            Audit.of(Company.read(fewer))
                .against(COMPANY.emulation())
                .only(List.of("team1-1", "team3-1"))
                .remedies(0));

    assertThat(report.inconclusive()).isNull();
    assertThat(report.experiments())
        .flatMap(AuditReport.Row::faults)
        .allMatch(fault -> fault.target().equals("cluster/team3-1"));
    assertThat(report.regressions()).isNotEmpty().allMatch(Finding::isFullSize);
  }

  @Test
  void theDefaultBudgetReachesAllExperiments() {
    assertThat(AuditRun.budgetFor(50)).isEqualTo(Audit.DEFAULT_BUDGET);
    assertThat(AuditRun.budgetFor(1000)).isGreaterThan(1000 + Pairs.MAX_PAIRS);
  }

  @Test
  void rejectsAnUnknownPart() {
    assertThatThrownBy(() -> Audit.of(COMPANY.emulation()).only(List.of("gatway")))
        .isInstanceOf(StudyException.class)
        .hasMessageContaining("(gatway)")
        .hasMessageContaining("gateway");
  }
}
