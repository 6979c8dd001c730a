package dev.cascade.study.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Runner;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.result.Acceptance;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Findings that share a cause or an id (issue 68). */
@Slow
class RelatedFindingsScenarioTest {
  private static final String HANGS = "timeout: 50s";
  private static final String POOLED =
      "timeout: 9s, connectionPool: {name: shared, maxConnections: 3, maxPendingRequests: 0}";

  private static Emulation shop(String stock, String tiles, String bank) {
    String spec =
        """
        topology:
          - name: web
            model: service
            config:
              threads: 20
              queue: {capacity: 40}
              endpoints:
                - {path: /buy, calls: [{target: stock, path: /, %s}]}
                - {path: /map, calls: [{target: tiles, path: /, %s}]}
                - {path: /pay, calls: [{target: bank, path: /, %s}]}
          - {name: stock, model: service, config: {threads: 1, queue: {capacity: 60}, endpoints: [{path: /, hold: 250ms}]}}
          - {name: tiles, model: service, config: {threads: 99, queue: {capacity: 99}, endpoints: [{path: /, hold: 10ms}]}}
          - {name: bank, model: service, config: {threads: 99, queue: {capacity: 99}, endpoints: [{path: /, hold: 10ms}]}}
        load:
          - {name: buyers, executor: constant-arrival-rate, arrivals: constant, target: web, path: /buy, rate: 3/s, timeout: 10s}
          - {name: walkers, executor: constant-arrival-rate, arrivals: constant, target: web, path: /map, rate: 3/s, timeout: 10s}
          - {name: payers, executor: constant-arrival-rate, arrivals: constant, target: web, path: /pay, rate: 1/s, timeout: 10s}
        """;
    return Company.read(Company.file(spec.formatted(stock, tiles, bank)));
  }

  private static AuditReport run(Audit audit) {
    try (Runner runner = Runner.onAllCores()) {
      return audit
          .only(List.of("stock", "tiles"))
          .accepting(Map.of("spreads/web", new Acceptance("Rare.", "2027-03-31")))
          .remedies(0)
          .run(runner);
    }
  }

  private static List<Finding> grave(AuditReport report) {
    return report.findings().stream().filter(one -> one.kind() != Kind.DIRECT).toList();
  }

  @Test
  void backlogBehindSharedThreadsIsNoSecondFinding() {
    AuditReport report = run(Audit.of(shop(HANGS, HANGS, HANGS)));

    assertThat(grave(report)).extracting(Finding::id).containsExactly("spreads/web");
    assertThat(report.caveats()).singleElement().asString().contains("an untried fault");
  }

  @Tag("long")
  @Test
  void laterFindingWithTheSameLimitNamesTheEarlier() {
    List<Finding> findings =
        grave(run(Audit.of(shop("timeout: 2s, retries: {max: 3}", "timeout: 50ms", HANGS))));

    assertThat(findings.get(0).sentences()).noneMatch(one -> one.contains("same cause"));
    assertThat(findings.get(1).sentences())
        .contains("It may have the same cause as " + findings.get(0).id() + ".");
  }

  @Test
  void acceptedIdOfTwoFindingsGetsAWarning() {
    AuditReport report = run(Audit.of(shop(HANGS, POOLED, POOLED)));

    assertThat(grave(report))
        .extracting(Finding::id)
        .containsExactly("spreads/web", "spreads/web/2");
    assertThat(grave(report).get(1).sentences()).noneMatch(one -> one.contains("same cause"));
    assertThat(report.caveats()).singleElement().asString().contains("spreads/web: several");
  }

  @Tag("long")
  @Test
  void gateWarnsIfANewFindingTakesTheIdOfAnUnlistedOne() {
    AuditReport report =
        run(
            Audit.of(shop(HANGS, POOLED, POOLED))
                .against(shop("timeout: 1s", POOLED, POOLED))
                .largeFrom(0));

    assertThat(grave(report)).extracting(Finding::id).containsExactly("spreads/web");
    assertThat(report.caveats()).anyMatch(one -> one.contains("spreads/web: several"));
  }
}
