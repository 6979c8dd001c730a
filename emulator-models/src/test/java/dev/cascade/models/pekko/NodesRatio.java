package dev.cascade.models.pekko;

import static dev.cascade.models.pekko.TestCluster.nodes;
import static dev.cascade.models.pekko.TestCluster.run;
import static dev.cascade.models.pekko.TestCluster.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.RunResult;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A benchmark: emulated time as a multiple of the JVM's CPU time (docs/evidence/performance.md).
 */
class NodesRatio {
  private static final int SECONDS = 120;

  private static double ratio(PekkoNodes nodes, int count, int seed) {
    Duration before = ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    RunResult run = run(scenario(SECONDS, nodes).seed(seed));
    Duration used = ProcessHandle.current().info().totalCpuDuration().orElseThrow().minus(before);
    assertThat(TestCluster.times(run, "member", "Up")).hasSize(count * count);
    return SECONDS * 1e9 / used.toNanos();
  }

  @ParameterizedTest
  @CsvSource({"3, 40, 9", "50, 1, 1"})
  void singletonAndEntities(int count, int warmUps, int rounds) {
    PekkoNodes nodes = nodes(count, "", TestCluster::singletonAndEntities);
    List<Double> all =
        IntStream.range(0, warmUps + rounds).mapToObj(seed -> ratio(nodes, count, seed)).toList();
    List<Double> warm = all.stream().skip(warmUps).sorted().toList();
    System.out.printf(
        "%s nodes: %.1f times real time (%.1f to %.1f); first run %.1f%n",
        count, warm.get(rounds / 2), warm.get(0), warm.get(rounds - 1), all.get(0));
  }
}
