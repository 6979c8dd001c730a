package dev.cascade.models.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.cascade.models.jvm.JvmConfig.Classes;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Real programs repeat their history, and leave nothing behind. */
@OnLinux
class RealSystemsIT {
  /** The JDK's caches of reflection and handles still fill; a guess. */
  private static final long GROWTH_BYTES_MAX = 8 << 20;

  static final String OPTIONS = "-XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC -Xmn300m";

  /** Gives the JDK's constants other identity hashes than they have in this JVM. */
  private static final String OTHER_HASHES =
      " -Xshare:off -XX:+UnlockExperimentalVMOptions -XX:hashCode=0";

  static List<String> systems() {
    return Boolean.getBoolean("cascade.full") ? RealSystems.NAMES : List.of("grpc");
  }

  @ParameterizedTest
  @MethodSource("systems")
  void firstWarmAndFreshRunsAgreeBetweenJvms(String name) throws Exception {
    String fresh = RealSystems.run(name, 1, Classes.FRESH).toString();

    List<String> other = RealJvm.run(OPTIONS + OTHER_HASHES, RealSystems.class, name, "1", "1");

    other.forEach(System.out::println);
    assertThat(other).hasSize(2).allSatisfy(line -> assertThat(line).contains(fresh));
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({"zookeeper, 200", "kafka, 50"})
  void manyRunsLeaveNothingBehind(String name, int runs) throws Exception {
    List<Usage> samples = new ArrayList<>();
    for (int seed = 1; seed <= runs; seed++) {
      RealSystems.run(name, seed, Classes.SHARED);
      if (seed % (runs / 5) == 0) {
        samples.add(Usage.now());
        System.out.printf("%s after %d runs: %s%n", name, seed, samples.get(samples.size() - 1));
      }
    }

    Usage early = samples.get(1);
    Usage last = samples.get(samples.size() - 1);
    assertThat(last.heapBytes()).isLessThan(early.heapBytes() + GROWTH_BYTES_MAX);
    assertThat(last.threads()).isLessThanOrEqualTo(early.threads());
    assertThat(last.descriptors()).isLessThanOrEqualTo(early.descriptors());
    assertThat(last.temporaryFiles()).isLessThanOrEqualTo(early.temporaryFiles());
  }

  @Tag("long")
  @Test
  void printsCpuTimes() throws Exception {
    for (String name : System.getProperty("cascade.systems", "zookeeper").split(" ")) {
      List<String> lines = RealJvm.run(OPTIONS, RealSystems.class, name, "1", "2", "3", "4", "5");

      lines.forEach(System.out::println);
      assertThat(lines).hasSize(5);
    }
  }

  private record Usage(long heapBytes, int threads, int descriptors, int temporaryFiles) {
    static Usage now() {
      await()
          .atMost(Duration.ofMinutes(1))
          .pollInSameThread()
          .until(
              () ->
                  Thread.getAllStackTraces().keySet().stream()
                      .noneMatch(one -> one.getName().startsWith("cascade-")));
      return new Usage(
          liveBytes(),
          Thread.activeCount(),
          new File("/proc/self/fd").list().length,
          new File(System.getProperty("java.io.tmpdir")).list().length);
    }

    /**
     * A collection leaves what cleaners and finalizers hold, so it collects until little more goes.
     */
    private static long liveBytes() {
      AtomicLong last = new AtomicLong(Long.MAX_VALUE);
      return await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(500))
          .pollInSameThread()
          .until(Usage::collectAndCount, now -> last.getAndSet(now) - now < GROWTH_BYTES_MAX / 100);
    }

    /** The heap's usage would include the allocation buffers of threads. */
    private static long collectAndCount() throws JMException {
      String histogram =
          ((String)
                  ManagementFactory.getPlatformMBeanServer()
                      .invoke(
                          new ObjectName("com.sun.management:type=DiagnosticCommand"),
                          "gcClassHistogram",
                          new Object[] {new String[0]},
                          new String[] {String[].class.getName()}))
              .strip();
      return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1)); // its total
    }
  }
}
