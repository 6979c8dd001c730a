package dev.cascade.study.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.analysis.AnswerSearch;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Verdict;
import dev.cascade.run.Version;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.result.Fact;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.result.Finding;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two weaknesses are two findings, and one weakness is one (issue 68). */
@Slow
class TwoWeaknessesScenarioTest {
  private static final String RETRIED = "timeout: 2s, retries: {max: 3}";

  /** Three requests a second keep stock and tax 45 % busy, so four attempts overload them. */
  private static List<Finding> audit(
      int threads, String buyCalls, String mapCalls, String... only) {
    String spec =
        """
        topology:
          - {name: web, model: service, config: {threads: %d, queue: {capacity: 40}, endpoints: [{path: /buy, calls: [%s]}, {path: /map, calls: [%s]}]}}
          - {name: stock, model: service, config: {threads: 1, queue: {capacity: 60}, endpoints: [{path: /, hold: 150ms}]}}
          - {name: tax, model: service, config: {threads: 1, queue: {capacity: 60}, endpoints: [{path: /, hold: 150ms}]}}
          - {name: tiles, model: service, config: {threads: 99, queue: {capacity: 99}, endpoints: [{path: /, hold: 10ms}]}}
          - {name: bank, model: service, config: {threads: 99, queue: {capacity: 99}, endpoints: [{path: /, hold: 10ms}]}}
        load:
          - {name: buyers, executor: constant-arrival-rate, arrivals: constant, target: web, path: /buy, rate: 3/s, timeout: 10s}
          - {name: walkers, executor: constant-arrival-rate, arrivals: constant, target: web, path: /map, rate: 3/s, timeout: 10s}
        """
            .formatted(threads, buyCalls, mapCalls);
    try (Runner runner = Runner.onAllCores()) {
      return Audit.of(Company.read(Company.file(spec)))
          .only(List.of(only))
          .remedies(0)
          .run(runner)
          .findings()
          .stream()
          .filter(finding -> finding.kind() != Kind.DIRECT)
          .toList();
    }
  }

  private static String call(String target, String settings) {
    return "{target: %s, path: /, %s}".formatted(target, settings);
  }

  @Test
  void cascadeThatStartsALoopIsAFindingOfItsOwn() {
    List<Finding> findings =
        audit(40, call("stock", RETRIED), call("tiles", "timeout: 50s"), "tiles");

    assertThat(findings).extracting(Finding::kind).containsExactly(Kind.METASTABLE, Kind.SPREADS);
    assertThat(findings.get(0).mechanism())
        .filteredOn(fact -> fact.kind() == Fact.Kind.LIMIT)
        .extracting(Fact::node)
        .contains("web", "stock");
    Finding cascade = findings.get(1);
    assertThat(cascade.id()).isEqualTo("spreads/web");
    assertThat(String.join(" ", cascade.sentences()))
        .contains("waiting for a call to tiles")
        .doesNotContain("stock");
    assertThat(cascade.scenarioText()).contains(Version.LABEL, Version.of());
    assertThat(Company.read(cascade.scenarioText()).run().verdict()).isEqualTo(Verdict.PASS);
  }

  /** One attempt a request holds 6 threads, and four attempts would hold 24. */
  @Test
  void cascadeThatOnlyTheRetriesCauseIsPartOfTheirLoop() {
    assertThat(audit(18, call("stock", RETRIED), "", "stock"))
        .extracting(Finding::kind)
        .containsExactly(Kind.METASTABLE);
  }

  @Test
  void mechanismFollowsBothHoldersOfTheThreads() {
    String spec =
        """
        configuration: {small: {threads: 2, queue: {capacity: 500}, endpoints: [{path: /, hold: 20ms}]}}
        topology:
          - {name: web, model: service, config: {threads: 20, queue: {capacity: 5, overflow: reject}, endpoints: [{path: /}, {path: /map, calls: [{target: tiles, path: /, timeout: 4s}]}, {path: /pay, calls: [{target: bank, path: /, timeout: 3s}]}]}}
          - {name: tiles, model: service, config: $(small)}
          - {name: bank, model: service, config: $(small)}
        load: [{name: users, executor: constant-arrival-rate, target: web, rate: 12/s, timeout: 9s, paths: [{path: /}, {path: /map}, {path: /pay}]}]
        method:
          - {name: slow-tiles, at: 30s, action: slow, target: tiles, extra: 2s, duration: 40s}
          - {name: slow-bank, at: 30s, action: slow, target: bank, extra: 2s, duration: 40s}
        """;

    assertThat(
            AnswerSearch.of(Company.read(Company.file(spec)).run()).episodes().get(0).mechanism())
        .filteredOn(fact -> fact.kind() == Fact.Kind.LIMIT)
        .extracting(Fact::node)
        .contains("web", "tiles", "bank");
  }

  @Tag("long")
  @Test
  void twoLoopsOnOnePathAreTwoFindings() {
    assertThat(audit(200, call("stock", RETRIED) + ", " + call("tax", RETRIED), "", "stock", "tax"))
        .extracting(finding -> finding.chain().get(finding.chain().size() - 1).node())
        .containsExactlyInAnyOrder("stock", "tax");
  }

  @Test
  void threadsThatTwoCalleesCanHoldAreOneFinding() {
    assertThat(
            audit(20, call("bank", "timeout: 50s"), call("tiles", "timeout: 50s"), "bank", "tiles"))
        .extracting(Finding::id)
        .containsExactly("spreads/web");
  }
}
