package dev.cascade.models;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.cascade.engine.Lag;
import dev.cascade.engine.RequestSpan;
import dev.cascade.run.Emulation;
import dev.cascade.run.Ending;
import dev.cascade.run.MetricVocabulary;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.ModelCatalog;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The same scenario has the same requests, to the nanosecond, in virtual and in real time.
 *
 * <p>The world has 24 groups of one server and two users. The server has one thread, so the users
 * wait for each other. Groups share nothing, and both runs share a seed. An event keeps its time
 * when a thread gets to it late, so a busy machine can change a group in one way only: by handing a
 * message to a thread that has already passed its arrival. The run counts these messages.
 */
@Tag("alone")
class RealTimeAgreesIT {
  private static final int GROUPS = 24;

  /** Latencies in milliseconds. All other times are multiples, so a longer one only slows it. */
  private static final List<Integer> LATENCIES = List.of(50, 200, 800, 3200);

  private static Scenario scenario(int latency) {
    StringBuilder text =
        new StringBuilder(
            """
            apiVersion: cascade/v1alpha1
            kind: Scenario
            metadata: {name: groups}
            spec:
              seed: 1
              duration: %dms
              network: {default: {latency: %dms}}
              topology:
            """
                .formatted(40 * latency, latency));
    for (int i = 1; i <= GROUPS; i++) {
      text.append(
          """
              - name: server%d
                model: service
                config:
                  threads: 1
                  queue: {capacity: 100}
                  endpoints: [{name: page, path: /, hold: {distribution: uniform, min: %dms, max: %dms}}]
          """
              .formatted(i, latency, 2 * latency));
    }
    text.append("  load:\n");
    for (int i = 1; i <= GROUPS; i++) {
      text.append(
          "    - {name: users%d, executor: constant-vus, vus: 2, target: server%d, path: /}\n"
              .formatted(i, i));
    }
    ModelCatalog models =
        ModelCatalog.load().withBuiltIns(MetricVocabulary.ENGINE_METRICS, List.of());
    return new ScenarioReader(models)
        .read(new ScenarioSource("groups.yaml", text.toString()), Overrides.NONE)
        .scenario();
  }

  /** Start, end and outcome of each request, by server. */
  private static Map<String, List<String>> requests(RunResult result) {
    assertThat(result.end().ending()).isEqualTo(Ending.COMPLETED);
    assertThat(result.recording().requests().leftOut()).isZero();
    return result.recording().requests().kept().stream()
        .collect(
            groupingBy(
                RequestSpan::callee,
                TreeMap::new,
                mapping(
                    one -> one.fromNanos() + " " + one.toNanos() + " " + one.outcome(), toList())));
  }

  /** Checks that each group that differs has a late message to account for it; returns the lag. */
  private static Lag compare(int latency) {
    Map<String, List<String>> virtual = requests(Emulation.of(scenario(latency)).run());
    RunResult inRealTime =
        Emulation.of(scenario(latency)).options(RunOptions.DEFAULT.realTime().shards(4)).run();
    Map<String, List<String>> real = requests(inRealTime);
    Lag lag = Objects.requireNonNull(inRealTime.recording().lag());

    // A request takes 2 latencies on the way, and at most 2 in the queue and 2 in the server.
    assertThat(virtual.values())
        .hasSize(GROUPS)
        .allSatisfy(group -> assertThat(group).hasSizeGreaterThanOrEqualTo(2 * (40 / 6)));
    assertThat(inRealTime.end().wallTime()).isGreaterThanOrEqualTo(inRealTime.end().virtualTime());
    assertThat(
            virtual.keySet().stream()
                .filter(key -> !virtual.get(key).equals(real.get(key)))
                .count())
        .as("groups that differ, with a latency of %d ms and %s", latency, lag)
        .isLessThanOrEqualTo(lag.lateMessages());
    return lag;
  }

  /**
   * With fewer late messages than half the groups, more than half are equal. A machine that is too
   * busy for that gets a slower world; an engine that is late by itself is late there, too.
   */
  @Test
  void requestsAgreeUnlessAMessageWasLate() {
    List<Lag> lags = new ArrayList<>();
    for (int latency : LATENCIES) {
      lags.add(compare(latency));
      if (lags.get(lags.size() - 1).lateMessages() < GROUPS / 2) {
        return;
      }
    }
    fail("Messages were late with each of the latencies %s ms: %s", LATENCIES, lags);
  }
}
