package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.study.audit.Audit;
import dev.cascade.study.audit.result.Assumption;
import dev.cascade.study.audit.result.AuditReport;
import dev.cascade.study.audit.result.Finding;
import dev.cascade.study.audit.result.Remedy;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Audits find outages of several kinds, and propose the change that removes each one's cause. */
@Slow
class AuditRemediesScenarioTest {
  private static AuditReport audit(int remedies, String spec) {
    String text =
        "apiVersion: cascade/v1alpha1\nkind: Scenario\nmetadata: {name: small}\nspec:\n  duration: 2m\n"
            + spec.indent(2);
    Emulation emulation =
        Emulation.of(
            new ScenarioReader(ModelCatalog.load())
                .read(new ScenarioSource("test", text), Overrides.NONE),
            List.of(),
            1);
    try (Runner runner = Runner.onAllCores()) {
      return Audit.of(emulation).remedies(remedies).run(runner);
    }
  }

  /** The settings of the first finding's remedy. */
  private static Map<String, String> remedy(String id, String spec) {
    Finding first = audit(1, spec).findings().get(0);
    assertThat(first.id()).isEqualTo(id);
    assertThat(first.remedies()).as(first.remedyNote()).hasSize(1);
    Remedy remedy = first.remedies().get(0);
    return remedy.settings();
  }

  /** Two calls a second fill six threads in 3 s, and half of them in 1.5 s. */
  @Tag("long")
  @Test
  void addsTheMissingTimeoutAndNoBulkhead() {
    String spec =
        """
        topology:
          - {name: web, model: service, config: {threads: 6, queue: {capacity: 50}, endpoints: [{path: /}, {name: map, path: /map, calls: [{target: tiles, timeout: none}]}]}}
          - {name: tiles, model: service, config: {threads: 99, queue: {capacity: 50}, endpoints: [{path: /, hold: 20ms}]}}
        load: [{name: users, executor: constant-arrival-rate, target: web, rate: 4/s, timeout: 5s, paths: [{path: /}, {path: /map}]}]
        """;

    assertThat(remedy("spreads/web", spec))
        .containsExactly(entry("topology.web.endpoints.map.calls.tiles.timeout", "1s"));
  }

  @Tag("long")
  @Test
  void addsAStartupProbeAgainstACrashLoop() {
    String spec =
        """
        topology:
          - name: cluster
            model: kubernetes
            replicas: 1
            config:
              warmStart: true
              deployments:
                - name: search
                  replicas: 1
                  nodePorts: [30080]
                  liveness: {path: /live}
                  server: {startTime: 50s, threads: 8, queue: {capacity: 50}, endpoints: [{path: /}, {path: /live}]}
        load: [{name: users, executor: constant-arrival-rate, target: cluster/search, path: /, rate: 2/s, timeout: 2s}]
        """;

    assertThat(remedy("metastable/search", spec))
        .containsExactly(
            entry(
                "topology.cluster.deployments.search.startupProbe",
                "{failureThreshold: 30, path: /live}"));
  }

  /** All 200 clients come back at once, and their handshakes need the one core for 16 s. */
  @Tag("long")
  @Test
  void spreadsTheClientsThatComeBackAfterARestart() {
    String spec =
        """
        warmup: 50s
        topology:
          - name: push
            model: service
            config: {style: async, cores: 1, threads: 1, maxInFlight: 999, queue: {capacity: 500}, endpoints: [{path: /listen, cpu: 80ms, hold: 5h}, {path: /send, cpu: 2ms}]}
        load:
          - {name: phones, executor: ramping-vus, startVUs: 0, stages: [{target: 200, duration: 40s}], target: push, path: /listen, timeout: 6h, retries: {max: 50, backoff: {base: 4s, max: 1m, jitter: none}}}
          - {name: senders, executor: constant-arrival-rate, target: push, path: /send, rate: 5/s, timeout: 300ms}
        properties: [{name: sending-works, always: "success('/send') > 80%"}]
        """;

    assertThat(remedy("restart/push", spec))
        .hasEntrySatisfying(
            "load.phones.retries.backoff", value -> assertThat(value).contains("jitter: full"));
  }

  @Tag("long")
  @Test
  void publishesInTheBackgroundIfAFullQueueHoldsUpRequests() {
    String spec =
        """
        topology:
          - {name: api, model: service, config: {threads: 8, queue: {capacity: 20}, endpoints: [{name: buy, path: /, calls: [{name: log, target: events, timeout: none}]}]}}
          - {name: events, model: work-queue, config: {protocol: rabbitmq, maxReceives: 9999, diskSpace: {size: 53MB}, diskUse: {messageSize: 100kB}}}
          - {name: archiver, model: worker, config: {queue: events, threads: 2, calls: [{target: archive, path: /, timeout: 3s}]}}
          - {name: archive, model: service, config: {threads: 8, queue: {capacity: 20}, endpoints: [{path: /, hold: 10ms}]}}
        load: [{name: users, executor: constant-arrival-rate, target: api, path: /, rate: 3/s, timeout: 2s}]
        """;

    assertThat(remedy("spreads/events", spec))
        .containsExactly(entry("topology.api.endpoints.buy.calls.log.await", "false"));
  }

  /** Three pools of 10 and one job exceed 20. They may take nine tenths: 18 of 20, or 31 of 35. */
  @Tag("long")
  @Test
  void fitsPoolsAndTheConnectionsOfTheirDatabase() {
    String spec =
        """
        topology:
          - name: api
            model: service
            replicas: 3
            config: {threads: 50, queue: {capacity: 50}, endpoints: [{name: get, path: /, calls: [{name: db, target: db, path: /get, timeout: 20s, connectionPool: {name: db, maxConnections: 10}}]}]}
          - name: backup
            model: service
            config: {threads: 50, queue: {capacity: 5}, jobs: [{name: nightly, every: 1m, path: /}], endpoints: [{path: /, calls: [{target: db, path: /get, connectionPool: {name: db, maxConnections: 50}}]}]}
          - {name: db, model: database, config: {maxConnections: 20, queries: [{path: /get, hold: 2ms}]}}
        load: [{name: users, executor: constant-arrival-rate, target: api, path: /, rate: 3/s, timeout: 20s}]
        """;

    assertThat(audit(1, spec).findings())
        .filteredOn(finding -> finding.id().equals("full-pools/db"))
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.sentences())
                  .contains(
                      "api (3 × 10) and backup (1 × 1) may open 31 connections, and db allows 20.");
              assertThat(finding.remedies()).as(finding.remedyNote()).hasSize(1);
              assertThat(finding.remedies().get(0).changes())
                  .singleElement()
                  .isIn("pools of 5 and 1 connections in api and backup", "35 connections in db");
            });
  }

  /** The one core is 70 % busy, so it does not bear twice the work. */
  @Test
  void findsAReleaseThatCostsTooMuch() {
    String spec =
        """
        topology:
          - {name: api, model: service, config: {cores: 1, threads: 4, queue: {capacity: 20}, endpoints: [{path: /, cpu: 175ms}]}}
        load: [{name: users, executor: constant-arrival-rate, arrivals: constant, target: api, path: /, rate: 4/s, timeout: 2s}]
        """;

    assertThat(audit(0, spec).findings()).extracting(Finding::id).contains("release/api");
  }

  @Test
  void namesNoVictimsOfANeededPartIfTheLoadIsAGuess() {
    String spec =
        """
        configuration: {guessed-rate: 4/s, guessed-fallback: true, guessed-timeout: none}
        alternatives: {guessed-fallback: [false], guessed-timeout: [2s]}
        topology:
          - {name: web, model: service, config: {threads: 1, queue: {capacity: 50}, endpoints: [{path: /, calls: [{target: files, fallback: $(guessed-fallback), timeout: $(guessed-timeout)}]}]}}
          - {name: files, model: service, config: {threads: 99, queue: {capacity: 50}, endpoints: [{path: /}]}}
        load: [{name: users, executor: constant-arrival-rate, target: web, path: /, rate: $(guessed-rate), timeout: 5s}]
        """;

    assertThat(audit(0, spec).findings())
        .filteredOn(finding -> finding.id().equals("needed/files"))
        .singleElement()
        .satisfies(
            finding -> {
              assertThat(finding.title()).isEqualTo("Faults of files reach users");
              assertThat(finding.dependsOn()).as("2s still fill its one thread").isEmpty();
              assertThat(finding.sentences())
                  .noneMatch(sentence -> sentence.contains("%") || sentence.contains("also holds"));
            });
  }

  @Test
  void asksAboutAnOutageThatOnlyAnAlternativeHas() {
    String spec =
        """
        configuration: {guessed-timeout: 200ms}
        alternatives: {guessed-timeout: [none]}
        topology:
          - {name: web, model: service, config: {threads: 6, queue: {capacity: 50}, endpoints: [{path: /}, {name: map, path: /map, calls: [{name: tiles, target: tiles, timeout: $(guessed-timeout)}]}]}}
          - {name: tiles, model: service, config: {threads: 99, queue: {capacity: 50}, endpoints: [{path: /, hold: 20ms}]}}
        load: [{name: users, executor: constant-arrival-rate, target: web, rate: 4/s, timeout: 5s, paths: [{path: /}, {path: /map}]}]
        """;
    AuditReport report = audit(0, spec);

    assertThat(report.findings().get(0).id()).isEqualTo("spreads/web");
    assertThat(report.findings().get(0).dependsOn())
        .extracting(Assumption::value)
        .containsExactly("none");
    assertThat(report.questions().get(0).text())
        .startsWith("Does the call from web to tiles have a timeout? If not, faults of tiles");
  }
}
