package dev.cascade.models.gossip;

import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.RunOptions;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Packets that wait for their agent's next round save events, and change nothing else. */
class BatchingScenarioTest {
  /** Two members a second join, and die five seconds later. */
  private static final String CHURN =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: churn, title: A busy pool}
      spec:
        duration: 40s
        topology:
          - {name: a, model: gossip, replicas: 60, config: {joins: [b]}}
          - name: b
            model: gossip
            replicas: 1
            config: {joins: [a], cores: 1, socketPackets: 50, handoff: {capacity: 100}}
        method:
          - {name: churn, at: 1s, action: join, target: a, members: 80, gap: 500ms, lifetime: 5s}
          %s
      """;

  /**
   * An agent with a schedule of stalls takes packets one by one; this one is too short to matter.
   */
  private static final String ONE_BY_ONE =
      "- {name: single, at: 0s, action: stall, target: a, stall: 1us, gap: 1h, during: 1h}";

  private static final String PACKETS = "sum(total('gossip_packets_sent_total'))";
  private static final String FULL_SOCKETS =
      "sum(total('messages_dropped_total{type=\"Packet\",reason=\"full\"}'))";
  private static final String FULL_QUEUES = "sum(total('gossip_news_dropped_total'))";

  private static Emulation churn(String step, String... settings) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    ScenarioSource source = new ScenarioSource("churn.yaml", CHURN.formatted(step));
    return Emulation.of(
        new ScenarioReader(models).read(source, Overrides.set(settings)), List.of(), 1);
  }

  private static double value(Emulation run, String expression) {
    return requireNonNullElse(run.value(expression), 0.0);
  }

  @Test
  void newsSpreadAsFastAndCostAsMuchWithHalfTheEvents() {
    try (Emulation batched = churn("").start();
        Emulation single = churn(ONE_BY_ONE).start()) {
      long events = batched.runToEnd().recording().events();
      long singleEvents = single.runToEnd().recording().events();

      assertThat(events).isLessThan((long) value(batched, PACKETS)).isLessThan(singleEvents / 2);
      assertThat(value(batched, PACKETS)).isCloseTo(value(single, PACKETS), withinPercentage(3));
      // Stamping news with the time of the round would add half an interval, 0.1 s.
      String age = "quantile(0.5, 'gossip_news_age_seconds{entry=\"a\",state=\"alive\"}')";
      assertThat(value(batched, age)).isCloseTo(value(single, age), within(0.05));
      assertThat(cpuNanos(batched)).isCloseTo(cpuNanos(single), withinPercentage(5));
      assertThat(value(batched, FULL_SOCKETS) + value(batched, FULL_QUEUES)).isZero();
      assertThat(value(batched, "sum(total('gossip_refutations_total'))")).isZero();
    }
  }

  private static double cpuNanos(Emulation run) {
    return run.cpuUse().values().stream().mapToDouble(use -> use.usedNanos()).sum();
  }

  /** It gets 15 packets a second or so: 50 fit for two seconds, but not for eight. */
  @Test
  void theSocketOfAPausedAgentOverflows() {
    try (Emulation run = churn("- {name: stop, at: 10s, action: pause, target: b}").start()) {
      run.advanceTo(Duration.ofSeconds(12));
      assertThat(value(run, FULL_SOCKETS)).isZero();

      run.advanceTo(Duration.ofSeconds(18));
      assertThat(value(run, FULL_SOCKETS)).isPositive();
    }
  }

  /** Decoding 15 packets of 200 ms takes three cores. */
  @Test
  void theSocketOverflowsIfTheListenerIsTooSlow() {
    try (Emulation run = churn("", "topology.b.packetCpu=200ms", "duration=20s").start()) {
      run.runToEnd();

      assertThat(value(run, FULL_SOCKETS)).isPositive();
      assertThat(value(run, FULL_QUEUES)).isZero();
    }
  }

  /** About 100 rumors a second of 50 ms take five cores; the listener answers pings in time. */
  @Test
  void theHandoffQueueOverflowsIfTheWorkerIsTooSlow() {
    try (Emulation run = churn("", "topology.b.newsCpu=50ms", "duration=20s").start()) {
      run.runToEnd();

      assertThat(value(run, FULL_QUEUES)).isPositive();
      assertThat(value(run, FULL_SOCKETS)).isZero();
      assertThat(value(run, "sum(total('gossip_suspicions_total{about=\"b\"}'))")).isZero();
    }
  }

  @Tag("incident")
  @Test
  void theHistoryIsTheSameOnTwoShards() {
    try (Emulation one = churn("", "duration=15s");
        Emulation two = churn("", "duration=15s").options(RunOptions.DEFAULT.shards(2))) {
      assertThat(two.run().recording().traceHash()).isEqualTo(one.run().recording().traceHash());
    }
  }
}
