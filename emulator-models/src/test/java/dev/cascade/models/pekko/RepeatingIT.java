package dev.cascade.models.pekko;

import static dev.cascade.fault.FaultKind.clockSkew;
import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.delays;
import static dev.cascade.fault.FaultKind.duplicates;
import static dev.cascade.fault.FaultKind.joins;
import static dev.cascade.fault.FaultKind.kills;
import static dev.cascade.fault.FaultKind.loss;
import static dev.cascade.fault.FaultKind.partitions;
import static dev.cascade.fault.FaultKind.pauses;
import static dev.cascade.fault.FaultKind.rollingRestarts;
import static dev.cascade.models.pekko.TestCluster.nodes;
import static dev.cascade.models.pekko.TestCluster.run;
import static dev.cascade.models.pekko.TestCluster.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.fault.FaultSpace;
import dev.cascade.run.Emulation;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.DrawnSteps;
import dev.cascade.schedule.Schedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.event.Level;

/**
 * Runs with drawn faults have the same history and application's bytes in two JVMs with small
 * heaps.
 */
class RepeatingIT {
  private static final int SEEDS = Integer.getInteger("cascade.pekkoSeeds", 3);

  /** Prints the hashes of the seeds from the first argument to the second, in that order. */
  public static void main(String[] args) {
    int first = Integer.parseInt(args[0]);
    int last = Integer.parseInt(args[1]);
    FaultSpace faults =
        FaultSpace.of(
            pauses(),
            crashes(),
            kills(),
            partitions(),
            loss(),
            duplicates(),
            delays(),
            clockSkew(),
            rollingRestarts(),
            joins());
    // One JVM also formats all log lines, which must change nothing.
    String quick = "pekko.cluster.split-brain-resolver.stable-after = 5s";
    PekkoNodes nodes =
        nodes(3, quick, TestCluster::singletonAndEntities)
            .logging(first < last ? Level.INFO : Level.ERROR, line -> {});
    Emulation emulation =
        Emulation.of(
                DrawnSteps.drawing(Emulation.of(scenario(60, nodes)).scenario(), faults)
                    .schedule(Schedule.RANDOM))
            .options(RunOptions.DEFAULT.checked(true));
    for (int i = 0; i <= Math.abs(last - first); i++) {
      int seed = first < last ? first + i : first - i;
      RunResult run = emulation.withSeed(seed).run();
      System.out.printf(
          "seed %s: %s, %s, failure %s%n",
          seed,
          run.recording().traceHash(),
          run.findings().checks().contents(),
          run.end().failure());
    }
  }

  private static Process start(Path output, int first, int last) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx512m",
            "-XX:ReservedCodeCacheSize=240m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=" + (SEEDS < 100 ? 1 : 4),
            // These also reach the reference configuration, of the engine and of the nodes.
            "-Dpekko.actor.provider=cluster",
            "-Dpekko.cluster.seed-nodes.0=pekko://node@first:1",
            "-Dpekko.cluster.seed-nodes.1=pekko://node@second:1",
            "-cp",
            System.getProperty("java.class.path"),
            RepeatingIT.class.getName(),
            String.valueOf(first),
            String.valueOf(last))
        .redirectOutput(output.toFile())
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }

  @Test
  @Tag("long")
  void secondJvmGivesTheSameHashesInTheOppositeOrder(@TempDir Path folder) throws Exception {
    Process up = start(folder.resolve("up"), 1, SEEDS);
    Process down = start(folder.resolve("down"), SEEDS, 1);

    assertThat(List.of(up.waitFor(), down.waitFor())).containsOnly(0);
    assertThat(Files.readAllLines(folder.resolve("up")))
        .as(".ci/long pekko-seeds %s", SEEDS)
        .hasSize(SEEDS)
        .allMatch(line -> line.endsWith("failure null"))
        .containsExactlyInAnyOrderElementsOf(Files.readAllLines(folder.resolve("down")));
  }
}
