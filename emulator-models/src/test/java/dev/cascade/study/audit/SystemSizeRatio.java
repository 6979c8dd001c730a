package dev.cascade.study.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.run.Emulation;
import dev.cascade.run.Ending;
import dev.cascade.run.RunResult;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Measures the cost of an event with 98 services, as a multiple of that with 10 at the same load.
 * It is no test of the build: docs/evidence/performance.md has the command.
 */
class SystemSizeRatio {
  private static final int WARM_ROUNDS = 3;
  private static final int ROUNDS = 5;

  @ParameterizedTest
  @CsvSource({"50, 2m", "2000, 10s"})
  void printCostOfAnEventBySize(int perSecond, String duration) {
    String small =
        new Company(1, 8, perSecond).text().replace("duration: 2m", "duration: " + duration);
    String large =
        new Company(12, 8, perSecond).text().replace("duration: 2m", "duration: " + duration);
    List<Double> ratios = new ArrayList<>();
    for (int round = -WARM_ROUNDS; round < ROUNDS; round++) {
      double ratio = nanosPerEvent(large) / nanosPerEvent(small);
      if (round >= 0) {
        ratios.add(ratio);
      }
    }
    ratios.sort(null);
    System.out.printf(
        Locale.ROOT,
        "%d requests a second: %.2f (%.2f to %.2f)%n",
        perSecond,
        ratios.get(ROUNDS / 2),
        ratios.get(0),
        ratios.get(ROUNDS - 1));
  }

  /** The CPU time of this thread for starting, running and closing. */
  private static double nanosPerEvent(String text) {
    Emulation emulation = Company.read(text);
    long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    RunResult result = emulation.run();
    long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before;
    assertThat(result.end().ending()).isEqualTo(Ending.COMPLETED);
    return (double) nanos / result.recording().events();
  }
}
