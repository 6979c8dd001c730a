import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs stories through JUnit, and prints their cost as its last line. It compiles against 0.7. */
final class StoryBenchmark implements TestExecutionListener {
  private static final Pattern LAST_TEST = Pattern.compile("all (\\d+) points");

  /** The unit of /proc/self/stat; see proc(5). */
  private static final double TICKS_PER_SECOND = 100;

  private int points;
  private int tried;
  private int failed;
  private double pointsFrom;
  private double pointsUntil;
  private double firstFailure;

  /** Takes CLASS or CLASS#METHOD. */
  public static void main(String[] arguments) {
    long beganNanos = System.nanoTime();
    StoryBenchmark cost = new StoryBenchmark();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(
                    arguments[0].contains("#")
                        ? selectMethod(arguments[0] + "(dev.cascade.testkit.Story)")
                        : selectClass(arguments[0]))
                .build(),
            cost);
    double ofUntried = (cost.pointsUntil - cost.pointsFrom) / cost.tried * (cost.points - cost.tried);
    System.out.printf(
        "%.0f CPU s, %.0f until a failure; %d s on the clock; %d of %d points tried, %d failed%n",
        cpuSeconds() + ofUntried,
        cost.firstFailure,
        (System.nanoTime() - beganNanos) / 1_000_000_000,
        cost.tried,
        cost.points,
        cost.failed);
    System.exit(cost.points == 0 ? 1 : 0);
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    if (test.isTest() && pointsFrom == 0) {
      pointsFrom = cpuSeconds();
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (result.getStatus() == TestExecutionResult.Status.FAILED) {
      System.err.println(result.getThrowable().orElseThrow());
      firstFailure = failed++ == 0 ? cpuSeconds() : firstFailure;
    }
    Matcher last = LAST_TEST.matcher(test.getDisplayName());
    if (last.matches()) {
      points += Integer.parseInt(last.group(1));
    } else if (test.isTest() && !test.getDisplayName().equals("without a fault")) {
      tried++;
      pointsUntil = cpuSeconds();
    }
  }

  /** Those of this process and of its children that have ended. */
  private static double cpuSeconds() {
    try {
      String stat = Files.readString(Path.of("/proc/self/stat"));
      return Stream.of(stat.substring(stat.lastIndexOf(')')).split(" "))
              .skip(12)
              .limit(4)
              .mapToLong(Long::parseLong)
              .sum()
          / TICKS_PER_SECOND;
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
