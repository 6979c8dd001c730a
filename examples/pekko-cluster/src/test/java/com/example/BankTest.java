package com.example;

import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.partitions;
import static dev.cascade.fault.FaultKind.pauses;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.pekko.ClusterCheck;
import dev.cascade.models.pekko.PekkoNodes;
import dev.cascade.models.pekko.store.PekkoStore;
import dev.cascade.models.pekko.store.PekkoStoreConfig;
import dev.cascade.run.Checks;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.testkit.Counterexample;
import dev.cascade.testkit.FaultSearchAssert;
import org.junit.jupiter.api.Test;

/** The same search for faults, on a bank with a flaw and with its cure. */
class BankTest {
  /** Runs of the cured bank, and for shrinking the violation. Few, for a short build. */
  private static final int RUNS = Integer.getInteger("runs", 3);

  static FaultSearchAssert search(String deduplicate) {
    PekkoNodes bank =
        PekkoNodes.of(
                JvmProgram.of("bank", 3).main(Bank.class).property("bank.deduplicate", deduplicate))
            .store("db")
            .onStart(Customer.class)
            .checking(ClusterCheck.CONVERGES);
    // After a long pause an account lives on two nodes. The journal refuses the second write.
    PekkoStoreConfig journal = PekkoStoreConfig.defaults().toleratingTwoWriters();
    Emulation emulation =
        Emulation.of(
            Scenario.named("bank")
                .warmup(Customer.JOINING)
                .duration(ofSeconds(210))
                .entry(PekkoStore.entry("db", journal))
                .entry(bank.entry()));
    return assertThat(emulation)
        .under(crashes("bank"), pauses(), partitions())
        .perRun(4)
        .progressWithin(ofSeconds(90)) // twice the time in which the cluster replaces a node
        .shrinkingIn(RUNS);
  }

  @Test
  void aRetriedDepositIsCreditedTwice() {
    Counterexample found = search("off").failsIn(50);

    System.out.println(found);
    assertThat(found.violated()).isEqualTo(Checks.LINEARIZABLE);
  }

  @Test
  void anAccountThatRemembersDepositsCreditsEachOnce() {
    search("on").holdsIn(RUNS);
  }
}
