package dev.cascade.models.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.cascade.models.world.Interval;
import dev.cascade.models.world.Sampled;
import dev.cascade.models.world.Slow;
import dev.cascade.run.Emulation;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.ScenarioFile;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares pools of agents with analytical predictions. */
@Slow
class GossipTheoryScenarioTest {
  private static final String POOL =
      """
      apiVersion: cascade/v1alpha1
      kind: Scenario
      metadata: {name: pool, title: A pool}
      spec:
        duration: 25s
        configuration: {members: 10, phases: random, gossipNodes: 3}
        topology:
          - name: agents
            model: gossip
            replicas: $(members)
            config: {phases: $(phases), gossipNodes: $(gossipNodes), pushPullInterval: 0s, log: logs}
          - {name: logs, model: gossip-log, config: {pool: [agents]}}
        method:
          - {name: news, at: 10s, action: change-metadata, target: {name: agents, mode: one}}
          - {name: kill, at: 15s, action: kill, target: {name: agents, mode: one}}
        measurements:
          suspicion: quantile(0.5, 'gossip_first_suspicion_seconds')
          half_know: "quantile(0.5, 'gossip_news_age_seconds{state=\\"alive\\"}')"
          pings: sum(total('gossip_packets_sent_total{kind="ping"}'))
          acks: sum(total('gossip_packets_sent_total{kind="ack"}'))
          packets: sum(total('gossip_packets_sent_total'))
      """;

  private static ScenarioFile pool(String... settings) {
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    return new ScenarioReader(models)
        .read(new ScenarioSource("pool.yaml", POOL), Overrides.set(settings));
  }

  /** A scenario with a single failure, just long enough to detect it. */
  private static ScenarioFile shortLived(String... settings) {
    return pool(
        Stream.concat(
                Stream.of(settings),
                Stream.of("duration=14s", "method.kill.at=2s", "method.news.enabled=false"))
            .toArray(String[]::new));
  }

  private static double measured(ScenarioFile file, long seed, String name) {
    try (Emulation emulation = Emulation.of(file, List.of(), seed)) {
      RunResult result = emulation.run();
      return Objects.requireNonNull(result.findings().measurements().get(name), name);
    }
  }

  private static double[] overSeeds(int seeds, ScenarioFile file, String name) {
    return LongStream.rangeClosed(1, seeds)
        .mapToDouble(seed -> measured(file, seed, name))
        .toArray();
  }

  /**
   * The share of agents that let a time pass without a probe of one member, which each of them
   * probes once in a round of all others, in a new random order each time.
   *
   * @param others members that each agent probes in a round
   * @param time in probe intervals
   * @param phase offset of the agent's ticks, 0 to 1
   */
  private static double silent(int others, double time, double phase) {
    double sum = 0;
    for (int done = 0; done < others; done++) { // probes completed in this round
      double end = done + phase + time;
      sum +=
          end < others
              ? 1 - (Math.floor(end) - done) / others
              : (double) done / others * Math.max(0, 2 * others - Math.floor(end)) / others;
    }
    return sum / others;
  }

  private static double integral(DoubleUnaryOperator function, double to, int steps) {
    double sum = 0;
    for (int i = 0; i < steps; i++) {
      sum += function.applyAsDouble((i + 0.5) * to / steps);
    }
    return sum * to / steps;
  }

  /** The first suspicion comes one interval after the first probe without an answer. */
  @Sampled
  @ParameterizedTest(name = "{0} members")
  @ValueSource(ints = {10, 50})
  void aDeadMemberIsProbedAboutOneIntervalAfterItsDeath(int members) {
    int others = members - 1;
    double expected =
        integral(
            time -> Math.pow(integral(phase -> silent(others, time, phase), 1, 40), others),
            12,
            600);

    double[] seconds = overSeeds(150, shortLived("configuration.members=" + members), "suspicion");

    Interval.of(seconds).assertHolds(1 + expected);
    assertThat(expected).isBetween(0.85, 1.05);
  }

  /** Members that were started together probe together, so that each probe comes on a tick. */
  @Tag("long")
  @Test
  void inLockstepADeadMemberIsProbedOnAWholeTick() {
    ScenarioFile file = shortLived("configuration.members=50", "configuration.phases=lockstep");

    double[] seconds = overSeeds(200, file, "suspicion");

    double ticks = 0;
    for (int tick = 0; tick < 20; tick++) {
      ticks += Math.pow(silent(49, tick, 0), 49);
    }
    // It dies on a tick, before the pings of this tick arrive, which is the first that counts.
    Interval.of(seconds).assertHolds(ticks);
    assertThat(ticks).isCloseTo(Math.E / (Math.E - 1), within(0.05));
  }

  /** Each member pings one other and answers one in each interval, whatever their number. */
  @ParameterizedTest(name = "{0} members")
  @ValueSource(ints = {10, 100})
  void anIdleMemberSendsTwoPacketsAnInterval(int members) {
    ScenarioFile file =
        pool(
            "configuration.members=" + members,
            "method.news.enabled=false",
            "method.kill.enabled=false");

    double pings = measured(file, 7, "pings");

    assertThat(pings / members).isBetween(24.0, 25.0);
    assertThat(measured(file, 7, "packets")).isBetween(2 * pings - members, 2 * pings);
  }

  /**
   * Serf's estimate, share = 1 / (1 + (n + 1) exp(-1.5 x)) after x rounds of gossip, is no estimate
   * but a bound: nobody waits for a round of all, and pings carry news too.
   */
  @ParameterizedTest(name = "{0} members")
  @CsvSource({"30, 20", "100, 20", "1000, 3"})
  void halfOfAllKnowBeforeSerfsFormulaSaysSo(int members, int seeds) {
    double bound = 0.2 * Math.log(members + 1) / 1.5;

    ScenarioFile file =
        pool("configuration.members=" + members, "method.kill.enabled=false", "duration=15s");

    double slowest = Arrays.stream(overSeeds(seeds, file, "half_know")).max().orElseThrow();

    assertThat(slowest).isLessThan(bound);
  }
}
