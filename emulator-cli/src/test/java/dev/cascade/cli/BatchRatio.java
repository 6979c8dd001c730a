package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.OperatingSystemMXBean;
import dev.cascade.cli.process.Models;
import dev.cascade.random.DurationText;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.ScenarioReader;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures what a run of a batch costs, as a multiple of the bare emulation in the same warm JVM.
 * It is no test of the build: docs/evidence/performance.md has the command.
 */
class BatchRatio {
  private static final int SEEDS = 20;
  private static final int WARM_ROUNDS = 2;
  private static final int ROUNDS = 5;

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(strings = "three-services")
  void printCostOfARunInABatch(String name) {
    Path path = Path.of("..", "config", "scenarios", name + ".yaml");
    Emulation base = Emulation.of(new ScenarioReader(Models.catalog()).read(path), List.of(), 1);
    String duration = DurationText.format(base.scenario().timing().duration());
    String run = "run %s --seeds 1..%d".formatted(path, SEEDS);
    Map<String, String> commands = new LinkedHashMap<>();
    commands.put(
        "sweep",
        "sweep %s --seeds %d --set duration=%s..%3$s1s:1s --no-report"
            .formatted(path, SEEDS / 2, duration));
    commands.put("--no-run-folders", run + " --no-run-folders");
    commands.put("--no-report --no-metric-files", run + " --no-report --no-metric-files");

    Map<String, List<Double>> ratios = new LinkedHashMap<>();
    for (int round = -WARM_ROUNDS; round < ROUNDS; round++) {
      double bare =
          cpuNanos(
              () ->
                  LongStream.rangeClosed(1, SEEDS)
                      .parallel()
                      .forEach(seed -> base.withSeed(seed).run()));
      for (Map.Entry<String, String> command : commands.entrySet()) {
        double ratio = cpuNanos(() -> execute(command.getValue())) / bare;
        if (round >= 0) {
          ratios.computeIfAbsent(command.getKey(), key -> new ArrayList<>()).add(ratio);
        }
      }
    }
    ratios.forEach(
        (kind, all) -> {
          all.sort(null);
          System.out.printf(
              Locale.ROOT,
              "%s, %s: %.2f (%.2f to %.2f)%n",
              name,
              kind,
              all.get(ROUNDS / 2),
              all.get(0),
              all.get(ROUNDS - 1));
        });
  }

  private void execute(String command) {
    Cli.Said said = new Cli(folder).keeping((command + " -q").split(" "));
    assertThat(said.code()).as(said.err()).isZero();
  }

  private static long cpuNanos(Runnable work) {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    long before = system.getProcessCpuTime();
    work.run();
    return system.getProcessCpuTime() - before;
  }
}
