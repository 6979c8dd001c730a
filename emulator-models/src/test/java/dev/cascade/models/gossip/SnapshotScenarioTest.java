package dev.cascade.models.gossip;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.models.Scenarios;
import dev.cascade.run.Emulation;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Agents that write Serf's snapshot file between member events. */
class SnapshotScenarioTest {
  private static final String ONE_WRITER =
      """
      duration: 2m
      topology:
        - {name: others, model: gossip, replicas: 19, config: {joins: [writer], intents: %s}}
        - {name: writer, model: gossip, config: {joins: [others], %s}}
      method:
        - {name: join, at: 10s, action: join, target: others, members: 10, gap: 500ms}
      """;

  private static final String PODS =
      """
      duration: 1m
      topology:
        - {name: consul, model: consul, replicas: 3}
        - name: cluster
          model: kubernetes
          replicas: %d
          config:
            deployments:
              - name: shop
                replicas: 4
                sidecars:
                  - consul: consul
                    gossip:
                      nameBytes: 73
                      snapshot: {inline: true, capacity: 1, limitBytes: 1, throughput: 200B/s}
                server: {threads: 2, queue: {capacity: 10}, endpoints: [{path: /, cpu: 5ms}]}
      """;

  /**
   * Twenty lines of 67 bytes fill the file, so that each of ten joins rewrites it, with 600 lines
   * and 21 to 30. Lines of 40 bytes all fit.
   */
  @ParameterizedTest(name = "names of {0} bytes")
  @CsvSource({"40, 6.255", "13, 0"})
  void eachEventRewritesAFileThatItsLiveMembersFill(int nameBytes, double cpuSeconds) {
    String writer = "nameBytes: %d, snapshot: {inline: true, limitBytes: 1340, lineCpu: 1ms}";
    try (Emulation run =
        Scenarios.start(ONE_WRITER.formatted(false, writer.formatted(nameBytes)))) {
      run.advanceTo(Duration.ofSeconds(60));

      double used = requireNonNull(run.cpuUse().get("writer-1")).usedNanos() / 1e9;
      assertThat(used).isCloseTo(cpuSeconds, within(0.1)); // the rest of the agent's work
    }
  }

  /** As above; each join's intent can advance the clock, and the next event then writes that. */
  @Test
  void theLinesOfTheLamportClockCauseRewritesToo() {
    String writer = "snapshot: {inline: true, limitBytes: 1, lineCpu: 1ms}";
    try (Emulation run = Scenarios.start(ONE_WRITER.formatted(true, writer))) {
      run.advanceTo(Duration.ofSeconds(60));

      double used = requireNonNull(run.cpuUse().get("writer-1")).usedNanos() / 1e9;
      assertThat(used).isBetween(6.255 + 0.62, 2 * 6.255);
    }
  }

  /**
   * A ping waits for one rewrite. The ping over a connection needs no lock, and saves the agent.
   */
  @ParameterizedTest(name = "a rewrite of {0}")
  @CsvSource({"5s, true", "200ms, false"})
  void aFullQueueDelaysAnswersToPings(String rewrite, boolean isLate) {
    String writer = "snapshot: {inline: true, capacity: 1, limitBytes: 1, rewrite: %s}";
    try (Emulation run = Scenarios.start(ONE_WRITER.formatted(false, writer.formatted(rewrite)))) {
      run.advanceTo(Duration.ofSeconds(60));

      Double indirect =
          run.value("sum(total('gossip_packets_sent_total{kind=\"indirect-ping\"}'))");
      assertThat(indirect != null && indirect > 0).isEqualTo(isLate);
      assertThat(run.value("orElse(sum(total('gossip_suspicions_total')), 0)")).isZero();
    }
  }

  /**
   * Each of four agents learns of six members, and rewrites 2 to 7 lines of 100 bytes for them:
   * 13.5 s on a disk of its own. One disk needs 54 s for all.
   */
  @ParameterizedTest(name = "{0} nodes")
  @CsvSource({"4, true", "1, false"})
  void agentsOnOneNodeShareItsDisk(int nodes, boolean isInTime) {
    try (Emulation run = Scenarios.start(PODS.formatted(nodes))) {
      run.advanceTo(Duration.ofSeconds(25));

      Double joins = run.value("sum(total('gossip_exchanges_total{entry=\"cluster\"}'))");
      assertThat(joins != null && joins >= 4 * 3).isEqualTo(isInTime);
    }
  }
}
