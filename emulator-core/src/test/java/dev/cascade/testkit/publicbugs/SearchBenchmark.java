package dev.cascade.testkit.publicbugs;

import dev.cascade.fault.FaultKind;
import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Runner;
import dev.cascade.testkit.EmulationAssertions;
import dev.cascade.testkit.FaultSearchAssert;
import dev.cascade.testkit.publicbugs.PublicBugsScenarioTest.PublicBug;
import java.util.List;
import java.util.Locale;

/** Prints runs and CPU time for each violation of the public bugs. It also compiles against 0.5. */
final class SearchBenchmark {
  /** Violations after which a bug's figure is good enough: its standard error is about a third. */
  private static final int VIOLATIONS = 10;

  /** The bugs that stop progress. In the others, a stall would end the search before the bug. */
  private static final List<String> STALLS = List.of("raftos 30", "etcd 8243");

  private SearchBenchmark() {}

  /** Takes the first seed, the most runs for each bug, and a pattern for their names. */
  public static void main(String[] arguments) {
    for (PublicBug bug : PublicBugsScenarioTest.bugs()) {
      if (bug.name().matches(".*(" + arguments[2] + ").*")) {
        measure(bug, Long.parseLong(arguments[0]), Integer.parseInt(arguments[1]));
      }
    }
    if ("cores".matches(arguments[2])) {
      compareCores();
    }
  }

  /** Each violation is followed by a new search, with other seeds and no memory. */
  private static void measure(PublicBug bug, long firstSeed, int mostRuns) {
    double began = cpuSeconds();
    int runs = 0;
    int violations = 0;
    while (runs < mostRuns && violations < VIOLATIONS) {
      FaultSearchAssert search = bug.search(true, firstSeed + runs, bug.claimed()).shrinkingIn(0);
      try {
        runs +=
            (STALLS.contains(bug.name()) ? search : search.withoutProgress())
                .failsIn(mostRuns - runs)
                .runs();
        violations++;
      } catch (AssertionError failed) {
        if (failed.getClass() != AssertionError.class
            || !failed.getMessage().startsWith("Expected a violation")) {
          throw failed;
        }
        runs = mostRuns;
      }
    }
    int each = Math.max(1, violations);
    System.out.printf(
        Locale.ROOT,
        "| %-18s | %2d violations | %s%d runs | %.1f CPU s |%n",
        bug,
        violations,
        violations == 0 ? "over " : "",
        runs / each,
        (cpuSeconds() - began) / each);
  }

  /** The first pair also warms the JVM up. */
  private static void compareCores() {
    for (int pair = 0; pair < 4; pair++) {
      double one = wallSeconds(Runner.inCallingThread());
      double all = wallSeconds(Runner.onAllCores());
      System.out.printf(
          Locale.ROOT,
          "| one thread %.1f s | all cores %.1f s | %.2f times as fast |%n",
          one,
          all,
          one / all);
    }
  }

  private static double wallSeconds(Runner runner) {
    PublicBug bug = PublicBugsScenarioTest.named("canonical/raft 220");
    long began = System.nanoTime();
    try (runner) {
      EmulationAssertions.assertThat(Emulation.of(bug.twin().apply(false)).withSeed(1))
          .on(runner)
          .under(bug.claimed().toArray(FaultKind[]::new))
          .always(
              "one entry an index",
              world -> world.agree(Cluster.Committed.class, Cluster.Committed::index))
          .holdsIn(600);
    }
    return (System.nanoTime() - began) / 1e9;
  }

  private static double cpuSeconds() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
  }
}
