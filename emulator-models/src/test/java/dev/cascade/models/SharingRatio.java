package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import dev.cascade.run.Progress;
import dev.cascade.run.RunListener;
import dev.cascade.run.RunOptions;
import dev.cascade.run.RunResult;
import dev.cascade.scenario.Overrides;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Measures four-data-centers on one core, on one shard, on two, and in two JVMs. Each run has new
 * JVMs, so their start and compilation count. It is no test of the build:
 * docs/reference/run/distributed.md has the command.
 */
class SharingRatio {
  /** The collector and the JIT's thresholds, as the launcher sets them. */
  private static final List<String> JVM_OPTIONS =
      List.of(
          "-XX:+UseParallelGC",
          "-XX:Tier4InvocationThreshold=30000",
          "-XX:Tier4MinInvocationThreshold=3600",
          "-XX:Tier4CompileThreshold=90000",
          "-XX:Tier4BackEdgeThreshold=240000");

  /** Without this, the JIT and the collector of a single shard use the other cores. Needs Linux. */
  static final List<String> ONE_CORE = List.of("taskset", "-c", "0");

  /** Changes to the scenario, as for {@code --set}, separated by commas. */
  private static final String SETTINGS = System.getProperty("cascade.set", "seed=1");

  /**
   * A run, up to its last tick.
   *
   * @param seconds wall-clock time since its JVM started
   * @param threadSeconds CPU time of the first shard's thread, which other programs change less
   * @param heapBytes live heap of each JVM
   * @param outcome trace hash and verdict
   */
  private record Figures(
      double seconds, double threadSeconds, List<Long> heapBytes, String outcome) {}

  @Test
  void printGainOfTwoShardsAndTwoJvms() throws IOException {
    Figures one = measure(ONE_CORE, 1, 1);
    print("one core", one, one);
    print("one shard", measure(List.of(), 1, 1), one);
    print("two shards", measure(List.of(), 2, 1), one);
    print("two JVMs", measure(List.of(), 1, 2), one);
  }

  private static void print(String name, Figures run, Figures one) {
    System.out.printf(
        Locale.ROOT,
        "%-10s %5.1f s, %.2f times as fast; first thread %5.1f s; trace %s; heap",
        name,
        run.seconds(),
        one.seconds() / run.seconds(),
        run.threadSeconds(),
        run.outcome());
    for (long bytes : run.heapBytes()) {
      System.out.printf(" %d MB (%d %%)", bytes / 1_000_000, 100 * bytes / one.heapBytes().get(0));
    }
    System.out.println();
    assertThat(run.outcome()).isEqualTo(one.outcome());
  }

  private static Figures measure(List<String> prefix, int shards, int jvms) throws IOException {
    List<String> command = new ArrayList<>(prefix);
    command.add(tool("java"));
    command.addAll(JVM_OPTIONS);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Once.class.getName()));
    command.addAll(List.of(Integer.toString(shards), Integer.toString(jvms), SETTINGS));
    List<String> lines = output(command);
    int last = lines.size() - 1;
    return new Figures(
        Double.parseDouble(lines.get(0)),
        Double.parseDouble(lines.get(1)),
        lines.subList(2, last).stream().map(Long::valueOf).toList(),
        lines.get(last));
  }

  static String tool(String name) {
    return Path.of(System.getProperty("java.home"), "bin", name).toString();
  }

  private static List<String> output(List<String> command) throws IOException {
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    return process.inputReader().lines().toList();
  }

  /** Runs the scenario, and prints its {@link Figures}, one a line. */
  static final class Once implements RunListener {
    private Once() {}

    public static void main(String[] arguments) {
      Path file = ShippedScenariosScenarioTest.FOLDER.resolve("four-data-centers.yaml");
      Overrides settings = Overrides.set(arguments[2].split(",", -1));
      try (Emulation emulation =
          Emulation.of(ShippedScenariosScenarioTest.read(file, settings).scenario())
              .options(RunOptions.DEFAULT.shards(Integer.parseInt(arguments[0])))
              .jvms(Integer.parseInt(arguments[1]))
              .listener(new Once())) {
        RunResult result = emulation.run();
        System.out.println(result.recording().traceHash() + ", " + result.verdict().word());
      }
    }

    @Override
    public void onProgress(Progress progress) {
      if (progress.time().equals(progress.duration())) {
        System.out.println(ManagementFactory.getRuntimeMXBean().getUptime() / 1e3);
        System.out.println(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1e9);
        ProcessHandle self = ProcessHandle.current();
        List<ProcessHandle> jvms = Stream.concat(Stream.of(self), self.children()).toList();
        jvms.forEach(jvm -> System.out.println(liveBytes(jvm)));
      }
    }

    /** The histogram follows a full collection, and ends with "Total OBJECTS BYTES". */
    private static String liveBytes(ProcessHandle jvm) {
      try {
        List<String> lines =
            output(List.of(tool("jcmd"), Long.toString(jvm.pid()), "GC.class_histogram"));
        String total = lines.get(lines.size() - 1).strip();
        return total.substring(total.lastIndexOf(' ') + 1);
      } catch (IOException missing) {
        throw new UncheckedIOException(missing);
      }
    }
  }
}
