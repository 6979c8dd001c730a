package dev.cascade.testkit;

import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.partitions;
import static dev.cascade.fault.FaultKind.pauses;
import static dev.cascade.testkit.EmulationAssertions.assertThat;

import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.run.Emulation;
import dev.cascade.run.batch.Runner;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioCopy;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.testkit.protocols.Election;
import dev.cascade.testkit.protocols.Election.Leader;
import dev.cascade.testkit.protocols.Lease;
import dev.cascade.testkit.protocols.PrimaryBackup;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * A benchmark, run only by name (docs/evidence/performance.md): the CPU time of a search, beside
 * that of as many ready scenarios with drawn steps, no invariants and no copies.
 */
class SearchRatio {
  private static final int RUNS = 200;
  private static final int WARM_UPS = 2;
  private static final int ROUNDS = 5;

  @Test
  void measure() {
    compare(Lease.of(true), search -> search, pauses(), partitions(), crashes("worker"));
    compare(
        Election.of(Election.Votes.SYNCED),
        search ->
            search.always("one leader a term", world -> world.agree(Leader.class, Leader::term)),
        pauses(),
        partitions(),
        crashes());
    compare(PrimaryBackup.of(false), search -> search, pauses(), partitions());
  }

  private static void compare(
      Emulation system, UnaryOperator<FaultSearchAssert> checks, FaultKind... kinds) {
    Emulation drawing = system.with(ScenarioPatch.EMPTY.set("survives", FaultSpace.of(kinds)));
    List<Scenario> bare =
        Runner.seeds(1, RUNS).stream()
            .map(
                seed ->
                    ScenarioCopy.of(drawing.withSeed(seed).run().scenario()).faults(null).build())
            .toList();
    List<Double> ratios = new ArrayList<>();
    double millis = 0;
    for (int round = 0; round < WARM_UPS + ROUNDS; round++) {
      millis = cpuMillis(() -> checks.apply(assertThat(system).under(kinds)).holdsIn(RUNS));
      ratios.add(millis / cpuMillis(() -> bare.forEach(scenario -> Emulation.of(scenario).run())));
    }
    List<Double> warm = ratios.stream().skip(WARM_UPS).sorted().toList();
    System.out.printf(
        Locale.ROOT,
        "ratio of %s: %.2f (%.2f to %.2f); %.1f ms a run%n",
        system.scenario().metadata().name(),
        warm.get(ROUNDS / 2),
        warm.get(0),
        warm.get(ROUNDS - 1),
        millis / RUNS);
  }

  private static double cpuMillis(Runnable work) {
    long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    work.run();
    return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before) / 1e6;
  }
}
