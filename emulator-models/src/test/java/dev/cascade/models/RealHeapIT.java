package dev.cascade.models;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.node.ResourceMetrics;
import dev.cascade.run.Emulation;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A real JVM and an emulated one get the same garbage near their heap's limit
 * (docs/evidence/real-programs.md).
 */
@EnabledIfSystemProperty(named = "cascade.realHeap", matches = "true")
@Tag("alone")
class RealHeapIT {
  private static final int MIB = 1 << 20;
  private static final int HEAP_MIB = 160;
  private static final int REQUESTS = 200;

  /** Keeps a percentage of its heap alive, makes garbage, and prints its full collections. */
  static final class Program {
    /** Such an array takes 128 bytes, and its reference 4. */
    private static final int LENGTH = 112;

    private static final int CHUNK = 1024;

    static volatile byte[] sink = new byte[0];

    private Program() {}

    public static void main(String[] args) {
      GarbageCollectorMXBean full =
          ManagementFactory.getGarbageCollectorMXBeans().stream()
              .filter(one -> one.getName().matches("MarkSweepCompact|G1 Old.*"))
              .findFirst()
              .orElseThrow();
      System.gc();
      long lacking =
          (long) HEAP_MIB * MIB * Integer.parseInt(args[0]) / 100
              - ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
      byte[][][] live = new byte[(int) (lacking / 132 / CHUNK)][CHUNK][LENGTH];
      Random random = new Random(1);
      System.gc();
      long count = full.getCollectionCount();
      long millis = cpuMillis();
      for (int i = 0; i < REQUESTS * (MIB / 128); i++) {
        sink = new byte[LENGTH];
        if (i % 100 == 0) { // as in a cache
          live[random.nextInt(live.length)][random.nextInt(CHUNK)] = sink;
        }
      }
      System.out.print((full.getCollectionCount() - count) + " " + (cpuMillis() - millis));
    }

    private static long cpuMillis() {
      return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
    }
  }

  /** The aim for counts is a factor of two, and one collection; times depend on the machine. */
  @ParameterizedTest
  @CsvSource({
    "Serial, 55",
    "Serial, 75",
    "Serial, 90",
    "Serial, 99",
    "G1, 75",
    "G1, 90",
    "G1, 95",
    "G1, 97",
    "G1, 99"
  })
  void printsFullCollectionsAndTheEnd(String collector, int percent) throws Exception {
    Process real =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms" + HEAP_MIB + "m",
                "-Xmx" + HEAP_MIB + "m",
                "-XX:+Use" + collector + "GC",
                "-XX:+ExitOnOutOfMemoryError",
                "-cp",
                Path.of(Program.class.getProtectionDomain().getCodeSource().getLocation().toURI())
                    .toString(),
                Program.class.getName(),
                String.valueOf(percent))
            .redirectErrorStream(true)
            .start();
    String output =
        new String(real.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    try (Emulation run =
        LevelsScenarioTest.afterRequests(
            collector.toLowerCase(Locale.ROOT), HEAP_MIB, percent, "1%", REQUESTS)) {
      if (output.contains("OutOfMemoryError")) {
        System.out.printf(
            "%s at %s %%: out of memory; emulated kills: %s (aim: at least 1)%n",
            collector, percent, run.counter(ResourceMetrics.OOM_KILLS));
        return;
      }
      assertThat(real.waitFor()).as(output).isZero();
      double emulated = run.counter(ResourceMetrics.PAUSES + "{reason=\"full-gc\"}");
      System.out.printf(
          "%s at %s %%: full collections and CPU ms: real %s, emulated %.0f %.0f%n",
          collector, percent, output, emulated, run.counter(ResourceMetrics.CPU_USAGE) / 1e6);
      double counted = Double.parseDouble(output.split(" ", -1)[0]);
      System.out.printf(
          "  aim: %.1f to %.1f collections%n", Math.max(0, counted / 2 - 1), counted * 2 + 1);
    }
  }
}
