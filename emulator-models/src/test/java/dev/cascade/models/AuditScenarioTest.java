package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.cascade.models.world.Slow;
import dev.cascade.property.PropertySpec;
import dev.cascade.run.Emulation;
import dev.cascade.run.Verdict;
import dev.cascade.run.batch.Runner;
import dev.cascade.run.result.ChainLink;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.audit.execution.Harm;
import dev.cascade.study.audit.experiment.Kind;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.testkit.EmulationAssertions;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opentest4j.TestAbortedException;

/** Audits of systems whose weak spots are known. */
@Slow
class AuditScenarioTest {
  /** Ten requests a second hold 4 threads as soon as stock takes 0.4 s. */
  private static final String SHOP =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: shop}
      spec:
        duration: 1m
        configuration: {call: {name: stock, target: stock, timeout: 5s}}
        topology:
          - name: web
            model: service
            config:
              threads: 4
              queue: {capacity: 50}
              endpoints:
                - {name: home, path: /, hold: 2ms}
                - {name: cart, path: /cart, calls: ["$(call)"]}
          - name: stock
            model: service
            config: {threads: 8, queue: {capacity: 50}, endpoints: [{path: /, hold: 5ms}]}
        load:
          - {name: users, executor: constant-arrival-rate, target: web, rate: 10/s, timeout: 2s, paths: [{path: /}, {path: /cart}]}
      """;

  private static final ScenarioReader READER = new ScenarioReader(ModelCatalog.load());

  private static Emulation emulation(String text, String... values) {
    Overrides overrides =
        new Overrides(
            Stream.of(values).map(one -> new ScenarioSource("values", one)).toList(), List.of());
    return Emulation.of(READER.read(new ScenarioSource("test", text), overrides), List.of(), 1);
  }

  private static AuditReport run(Audit audit) {
    try (Runner runner = Runner.onAllCores()) {
      return audit.run(runner);
    }
  }

  @Tag("long")
  @Test
  void knowsWhoUsesRolesOfPodsAndSharedLimitsAndMeasuresStreams() {
    String chat =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: tiny}
        spec:
          duration: 1m
          warmup: 10s
          topology:
            - {name: quota, model: limit, config: {size: 5}}
            - name: cluster
              model: kubernetes
              replicas: 2
              config:
                deployments:
                  - name: db
                    kind: StatefulSet
                    replicas: 2
                    model: database
                    config: {queries: [{path: /put, write: true, cpu: 20ms}], replication: {failover: {}}}
            - name: chat
              model: service
              config:
                threads: 8
                queue: {capacity: 50}
                streams: {max: 30, memory: 1MB}
                endpoints:
                  - {path: /socket, cpu: 5ms}
                  - {path: /post, cpu: 5ms, takes: [{name: quota, scope: shared}], calls: [{target: cluster/db/writer, path: /put, timeout: 1s}]}
          load:
            - {name: sockets, executor: constant-vus, vus: 20, target: chat, path: /socket, timeout: 5s, stream: {reconnect: {base: 1s, max: 10s}}}
            - {name: users, executor: constant-arrival-rate, target: chat, path: /post, rate: 5/s, timeout: 2s}
        """;
    List<Harm> harms =
        run(Audit.of(emulation(chat)).budget(40).remedies(0)).experiments().stream()
            .flatMap(row -> row.harms().stream())
            .toList();

    assertThat(harms)
        .filteredOn(harm -> harm.flow().load().equals("users"))
        .isNotEmpty()
        .noneMatch(Harm::isBystander);
    assertThat(harms)
        .filteredOn(harm -> harm.flow().load().equals("sockets"))
        .isNotEmpty()
        .allMatch(harm -> harm.lostSeconds() > 0 && harm.lostSeconds() <= harm.untilSeconds());
  }

  @Tag("long")
  @Test
  void findsLostMessagesButOnlyListsABacklogThatClears() {
    String mails =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: mails}
        spec:
          duration: 1m
          topology:
            - {name: mails, model: work-queue, config: {visibilityTimeout: 5s, maxReceives: 2}}
            - {name: senders, model: worker, config: {queue: mails, threads: 4, calls: [{target: smtp, path: /, timeout: 1s}]}}
            - {name: smtp, model: service, config: {threads: 4, queue: {capacity: 10}, endpoints: [{path: /, hold: 10ms}]}}
          load: [{name: users, executor: constant-arrival-rate, target: mails, path: /, rate: 2/s, timeout: 2s}]
        """;
    AuditReport report = run(Audit.of(emulation(mails)));

    assertThat(report.findings())
        .filteredOn(one -> one.title().equals("Faults of smtp delay or lose messages"))
        .singleElement()
        .satisfies(
            one ->
                EmulationAssertions.assertThat(emulation(one.scenarioText()).start().runToEnd())
                    .violates("audit-unharmed"));
    assertThat(report.experiments())
        .anyMatch(
            row ->
                row.kind() == null
                    && row.harms().stream().anyMatch(harm -> harm.flow().hasMessages()));
  }

  /** The finding's own scenario shows it with a fresh seed, and no longer does with the remedy. */
  private static void assertRepeatsAndIsRemedied(Finding finding) {
    Emulation repeated = emulation(finding.scenarioText());
    String property =
        repeated.scenario().properties().stream()
            .map(PropertySpec::name)
            .filter(name -> name.startsWith("audit-"))
            .findFirst()
            .orElseThrow();
    assertThat(repeated.withSeed(777).run().verdict()).as(finding.title()).isEqualTo(Verdict.PASS);
    assertThat(finding.remedies()).as(finding.remedyNote()).hasSize(1);
    EmulationAssertions.assertThat(
            emulation(finding.scenarioText(), finding.remedies().get(0).valuesText())
                .withSeed(777)
                .run())
        .holds(property);
  }

  @Tag("long")
  @Test
  void findsSharedThreadsBeforeSinglePointsOfFailure() {
    AuditReport report = run(Audit.of(emulation(SHOP)).remedies(1));

    assertThat(report.findings())
        .extracting(Finding::kind, Finding::title)
        .containsExactly(
            tuple(Kind.SPREADS, "Faults of stock cascade through web"),
            tuple(Kind.DIRECT, "web is a single point of failure"),
            tuple(Kind.DIRECT, "stock is a single point of failure"));
    assertThat(report.findings().get(0).harms())
        .filteredOn(Harm::isBystander)
        .extracting(harm -> harm.flow().path())
        .containsExactly("/");
    ChainLink threads = report.findings().get(0).chain().get(0);
    assertThat(threads.holders().get(0).name()).isEqualTo("/cart");
    assertThat(threads.target()).isEqualTo("stock");
    assertThat(report.findings().get(0).sentences()).contains(threads.sentence());
    assertThat(report.timeouts())
        .containsExactly(
            "Calls from users to web time out after 2s, but calls from web to stock may take 5s.");
    assertRepeatsAndIsRemedied(report.findings().get(0));
  }

  /** No call has a time-out. The proxy sends 4/s to each service, and both call recs. */
  private static final String ROUTED =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: routed}
      spec:
        duration: 1m
        topology:
          - {name: edge, model: balancer, config: {preset: nginx, target: web, routes: [{host: admin.example, target: admin}, {prefix: /orders, target: orders, timeout: 1s}]}}
          - {name: web, model: service, config: {threads: 200, queue: {capacity: 50}, endpoints: [{path: /, calls: [{target: recs, timeout: none}]}]}}
          - {name: admin, model: service, config: {threads: 200, queue: {capacity: 50}, endpoints: [{path: /}]}}
          - name: orders
            model: service
            config:
              threads: 200
              queue: {capacity: 50}
              endpoints: [{path: /orders, calls: [{target: recs, timeout: none}, {target: db, path: /get, timeout: none, connectionPool: {maxConnections: 3}}]}]
          - {name: recs, model: service, config: {workers: 2, threads: 1, queue: {capacity: 999}, endpoints: [{path: /, hold: 20ms}]}}
          - {name: db, model: database, config: {queries: [{name: get, path: /get}]}}
        load:
          - {name: users, executor: constant-arrival-rate, target: edge, rate: 8/s, timeout: 2s, paths: [{path: /}, {path: /orders}]}
          - {name: clerks, executor: constant-arrival-rate, target: edge, rate: 2/s, timeout: 2s, path: /, headers: {Host: admin.example}}
      """;

  @Tag("long")
  @Test
  void killsProcessesAndSizesLongerWorkByTheTightestLimitBehindRoutes() {
    AuditReport report = run(Audit.of(emulation(ROUTED)).remedies(0).budget(70));

    // Twice 2 workers at 8/s, and twice 3 connections at 4/s; admin's 200 threads at 2/s abound.
    assertThat(report.experiments())
        .map(AuditReport.Row::words)
        .contains(
            "recs needs 500 ms more per request for 45 s",
            "db needs 1.5 s more per request for 45 s",
            "edge is killed for 45 s",
            "admin is killed for 45 s")
        .noneMatch(words -> words.startsWith("admin needs"));
    assertThat(report.experiments())
        .filteredOn(row -> row.words().equals("admin is killed for 45 s"))
        .flatMap(AuditReport.Row::harms)
        .extracting(harm -> harm.flow().load(), Harm::isFailure, Harm::isBystander)
        .containsExactly(tuple("clerks", true, false));
    assertThat(report.timeouts())
        .contains(
            "Calls from users to edge time out after 2s, but calls from edge to web may take 1m.",
            "Calls from edge to orders time out after 1s, but calls from orders to recs may take forever.");
  }

  /** While store stands still, 225 requests wait in web; recs then needs 22 s for them. */
  @Tag("long")
  @Test
  void namesThePartThatABacklogFloods() {
    String system =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: flood}
        spec:
          duration: 1m
          topology:
            - {name: store, model: service, config: {threads: 999, queue: {capacity: 9}, endpoints: [{path: /}]}}
            - {name: web, model: service, config: {threads: 999, queue: {capacity: 9}, endpoints: [{path: /, calls: [{target: store, timeout: none}, {target: recs, timeout: none}]}]}}
            - {name: recs, model: service, config: {threads: 2, queue: {capacity: 999}, endpoints: [{path: /, hold: 100ms}]}}
          load:
            - {name: users, executor: constant-arrival-rate, target: web, path: /, rate: 5/s, timeout: 2s}
            - {name: others, executor: constant-arrival-rate, target: recs, path: /, rate: 5/s, timeout: 2s}
        """;

    Finding first = run(Audit.of(emulation(system)).remedies(0).budget(45)).findings().get(0);

    assertThat(first.title()).contains("store").endsWith("cascade through recs");
  }

  /** Issue 47: at 5/s, 999 threads fill after 200 s, and two after 0.4 s. */
  @Test
  void listsThePartsWhoseLongerWorkItSkips() {
    String system =
        """
        apiVersion: cascade/v1alpha1
        kind: Scenario
        metadata: {name: roomy}
        spec:
          duration: 1m
          topology:
            - {name: front, model: balancer, config: {target: wide}}
            - {name: wide, model: service, config: {threads: 999, queue: {capacity: 9}, endpoints: [{path: /, calls: [{target: narrow}]}]}}
            - {name: narrow, model: service, config: {threads: 2, queue: {capacity: 9}, endpoints: [{path: /}]}}
          load: [{name: users, executor: constant-arrival-rate, target: front, path: /, rate: 5/s, timeout: 2s}]
        """;

    assertThat(run(Audit.of(emulation(system)).budget(10)).notTried())
        .filteredOn(sentence -> sentence.startsWith("Longer work"))
        .containsExactly(
            "Longer work in wide: at this load, it would fill no threads or pools in time.",
            "Longer work in front: the fault slow does not apply there.");
  }

  /** The findings take 34 runs, and a remedy is checked against 17 experiments. */
  @Tag("long")
  @Test
  void namesTheCandidatesIfTheBudgetEndsBeforeARemedyIsConfirmed() {
    Finding first = run(Audit.of(emulation(SHOP)).budget(56)).findings().get(0);

    assertThat(first.remedies()).isEmpty();
    assertThat(first.remedyNote())
        .containsSubsequence(
            "before the budget ran out",
            "Helped in the first runs: a bulkhead",
            "Still to test: ",
            "Tried without success: ",
            "double --budget");
  }

  @Test
  void staysWithinItsBudgetAndSaysWhatItLeftOut() {
    AuditReport report = run(Audit.of(emulation(SHOP)).budget(10));

    assertThat(report.runs()).isEqualTo(10);
    assertThat(report.notTried())
        .anyMatch(sentence -> sentence.contains("experiments: the budget ran out"));
    try (Runner serial = Runner.inCallingThread()) {
      assertThat(Audit.of(emulation(SHOP)).budget(10).run(serial)).isEqualTo(report);
    }
  }

  @Test
  void seesVirtualUsersWhoHang() {
    String users =
        SHOP.replace("executor: constant-arrival-rate", "executor: constant-vus")
            .replace("rate: 10/s, timeout: 2s", "vus: 2, thinkTime: 100ms")
            .replace("timeout: 5s", "timeout: none");

    AuditReport report = run(Audit.of(emulation(users)).remedies(0).budget(25));

    assertThat(report.experiments())
        .filteredOn(row -> row.words().equals("web hangs for 45 s"))
        .singleElement()
        .extracting(AuditReport.Row::kind)
        .isEqualTo(Kind.DIRECT);
    assertThat(emulation(report.findings().get(0).scenarioText()).withSeed(777).run().verdict())
        .isEqualTo(Verdict.PASS);
  }

  @Test
  void slowerSystemWithAnotherPathKeepsItsFindingsAndIsNotWorse() {
    String changed =
        SHOP.replace("path: /cart", "path: /basket")
            .replace("name: home, path: /, hold: 2ms", "name: home, path: /, hold: 150ms");

    AuditReport report = run(Audit.of(emulation(changed)).against(emulation(SHOP)));

    assertThat(report.findings())
        .extracting(Finding::kind)
        .containsExactly(Kind.SPREADS, Kind.DIRECT, Kind.DIRECT);
    assertThat(report.regressions()).isEmpty();
    assertThat(report.inconclusive()).isNull();
  }

  @Test
  void systemThatFailsByItselfIsNotAudited() {
    AuditReport report =
        run(Audit.of(emulation(SHOP, "topology.stock.endpoints.0.errorRate: 90%")));

    assertThat(report.inconclusive()).contains("fail without any fault");
    assertThat(report.findings()).isEmpty();
  }

  @Test
  void kitFailsOnlyForAWorseSystem() {
    Emulation guarded =
        emulation(
            SHOP,
            "topology.web.endpoints.cart.maxConcurrency: 2",
            "topology.web.queue.capacity: 1000");

    EmulationAssertions.assertThat(guarded).hasNoWorseFindingsThan(emulation(SHOP));
    assertThatThrownBy(
            () ->
                EmulationAssertions.assertThat(emulation(SHOP))
                    .inAtMost(70)
                    .hasNoWorseFindingsThan(guarded))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("Faults of stock cascade through web (cascading, new)");
    assertThatThrownBy(
            () ->
                EmulationAssertions.assertThat(guarded)
                    .inAtMost(10)
                    .hasNoWorseFindingsThan(emulation(SHOP)))
        .isInstanceOf(TestAbortedException.class);
  }

  @Test
  void rediscoversTheRetryStorm() {
    rediscoversBundledOutage("retry-storm", Kind.METASTABLE, "at server");
  }

  @EnabledIfSystemProperty(named = "cascade.audits", matches = "true")
  @ParameterizedTest
  @CsvSource({
    "three-services, SPREADS, through frontend",
    "cold-cache, METASTABLE, at database",
    "gray-replica, DIRECT, slow replica of shop",
    "deep-readiness, SPREADS, through web",
    "slow-call-in-transaction, SPREADS, bank cascade through shop"
  })
  void rediscoversBundledOutage(String name, Kind kind, String words) {
    Emulation bundled =
        Emulation.of(READER.read(Path.of("../config/scenarios", name + ".yaml")), List.of(), 1);

    List<Finding> findings =
        run(Audit.of(bundled).remedies(kind == Kind.DIRECT ? 3 : 1)).findings();

    List<Finding> first =
        findings.stream()
            .limit(3)
            .filter(finding -> finding.kind() == kind && finding.title().contains(words))
            .toList();
    assertThat(first).as("%s", findings.stream().map(Finding::title).toList()).hasSize(1);
    assertRepeatsAndIsRemedied(first.get(0));
  }
}
