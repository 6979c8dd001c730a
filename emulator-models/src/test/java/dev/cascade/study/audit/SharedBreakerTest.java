package dev.cascade.study.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.scenario.graph.Key;
import dev.cascade.study.audit.change.CallChanges;
import dev.cascade.study.audit.experiment.AuditedSystem;
import dev.cascade.study.audit.finding.Guess;
import dev.cascade.study.audit.finding.GuessTopic;
import dev.cascade.study.audit.system.Outline;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An audit changes and varies what routes share without making it unequal (issue 67). */
@Tag("incident")
class SharedBreakerTest {
  private final AuditedSystem system =
      AuditedSystem.of(
          Company.read(
              """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: gateway}
      spec:
        duration: 1m
        configuration:
          guessed-size: 25
          breaker: {name: all, countsLimited: true}
          bulkhead: {name: all, size: $(guessed-size)}
        alternatives: {guessed-size: [1000]}
        topology:
          - name: edge
            model: balancer
            config:
              routes:
                - {path: /a, target: a, circuitBreaker: $(breaker), takes: [$(bulkhead)], timeout: 2s}
                - {path: /b, target: b, circuitBreaker: $(breaker), takes: [$(bulkhead)]}
          - {name: a, model: service, config: &server {threads: 9, queue: {capacity: 9}, endpoints: [{path: /a}, {path: /b}]}}
          - {name: b, model: service, config: *server}
        load: [{name: users, executor: constant-arrival-rate, target: edge, path: /a, rate: 1/s, timeout: 9s}]
      """));

  @Test
  void remedyGivesEachCalleeACopy() {
    Outline outline = system.outline;

    assertThat(
            CallChanges.ownBreakers(
                    outline, Objects.requireNonNull(outline.part("edge")), outline.calls)
                .values())
        .hasSize(4)
        .containsEntry(
            "topology.edge.routes.a.circuitBreaker", "{countsLimited: true, name: all-a}")
        .containsEntry("topology.edge.routes.b.takes", "[{name: all-b, size: 25}]");
  }

  @Test
  void guessedSizeIsVariedForAllRoutesAtOnce() {
    assertThat(Guess.of(system))
        .filteredOn(guess -> guess.topic() == GuessTopic.SLOTS)
        .extracting(guess -> guess.value().path())
        .containsExactly("configuration.bulkhead.size");
  }

  @Test
  void routesOwnSettingComesBeforeTheProxys() {
    assertThat(system.outline.calls)
        .filteredOn(site -> !site.isLoad())
        .extracting(site -> site.get(Key.TIMEOUT).path)
        .containsExactly("topology.edge.routes.a.timeout", "topology.edge.timeout");
  }
}
