package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import dev.cascade.run.Jvms;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.run.result.RunInfo;
import dev.cascade.scenario.Overrides;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/**
 * Measures two warm JVMs beside one on one core. The same JVMs repeat a run, and the last round
 * counts. It is no test of the build: docs/reference/run/distributed.md has the command.
 */
class WarmJvmsRatio {
  private static final int ROUNDS = Integer.getInteger("cascade.rounds", 3);

  @Test
  void mesh() throws IOException {
    compare(
        "gossip-poisoning",
        "gossip-poisoning-full",
        "duration=30s",
        "warmup=0s",
        "sampling=10s",
        "configuration.flapping=false",
        "configuration.longFlapping=false",
        "method.open-vault.at=29s");
  }

  @Test
  void fourDataCenters() throws IOException {
    compare("four-data-centers", "", "duration=1m", "method.congestion.duration=20s");
  }

  private record Round(double seconds, String hash) {}

  private static void compare(String scenario, String values, String... settings)
      throws IOException {
    List<String> run = new ArrayList<>(List.of(scenario, values));
    Collections.addAll(run, settings);
    String more = System.getProperty("cascade.set");
    if (more != null) {
      Collections.addAll(run, more.split(",", -1));
    }
    Round one = lastRound(1, run);
    Round two = lastRound(2, run);
    assertThat(two.hash()).isEqualTo(one.hash());
    System.out.printf(
        Locale.ROOT,
        "%s: one core %.1f s, two JVMs %.1f s, %.2f times as fast%n",
        scenario,
        one.seconds(),
        two.seconds(),
        one.seconds() / two.seconds());
  }

  private static Round lastRound(int jvms, List<String> run) throws IOException {
    List<String> command = new ArrayList<>(jvms == 1 ? SharingRatio.ONE_CORE : List.of());
    // Each JVM has one core's worth of time, so one thread collects its garbage.
    Collections.addAll(command, SharingRatio.tool("java"), "-XX:+UseSerialGC", "-Xms1400m");
    Collections.addAll(
        command,
        "-cp",
        System.getProperty("java.class.path"),
        Rounds.class.getName(),
        Integer.toString(jvms),
        Integer.toString(ROUNDS));
    command.addAll(run);
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    List<String> lines = process.inputReader().lines().toList();
    assertThat(lines).hasSize(2 * ROUNDS);
    return new Round(Double.parseDouble(lines.get(2 * ROUNDS - 2)), lines.get(2 * ROUNDS - 1));
  }

  /** Prints the seconds and the hash of each round, one a line, and details to stderr. */
  static final class Rounds {
    private Rounds() {}

    public static void main(String[] arguments) {
      Path folder = ShippedScenariosScenarioTest.FOLDER;
      List<ScenarioSource> values =
          arguments[3].isEmpty()
              ? List.of()
              : List.of(
                  ScenarioSource.file(
                      folder.resolveSibling("values").resolve(arguments[3] + ".yaml")));
      Overrides overrides = new Overrides(values, List.of(arguments).subList(4, arguments.length));
      Scenario scenario =
          ShippedScenariosScenarioTest.read(folder.resolve(arguments[2] + ".yaml"), overrides)
              .scenario();
      int count = Integer.parseInt(arguments[0]);
      try (Jvms jvms = count == 1 ? null : Jvms.start(count)) {
        for (int left = Integer.parseInt(arguments[1]); left > 0; left--) {
          Emulation emulation = Emulation.of(scenario).options(RunOptions.DEFAULT.shards(1));
          measure(jvms == null ? emulation : emulation.jvms(jvms), count);
        }
      }
    }

    private static void measure(Emulation emulation, int count) {
      long begunNanos = System.nanoTime();
      RunResult result = emulation.run();
      double seconds = (System.nanoTime() - begunNanos) / 1e9;
      List<RunInfo.Jvm> jvms = RunInfo.Jvm.of(result);
      assertThat(result.end().failure()).isNull();
      assertThat(jvms).hasSize(count == 1 ? 0 : count);
      System.err.printf(Locale.ROOT, "%6.1f s %s%n", seconds, count == 1 ? "one core" : jvms);
      System.out.println(seconds);
      System.out.println(result.recording().traceHash());
    }
  }
}
