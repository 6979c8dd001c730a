package com.example;

import static dev.cascade.fault.FaultKind.crashes;
import static dev.cascade.fault.FaultKind.partitions;
import static dev.cascade.fault.FaultKind.pauses;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.time.Duration.ofSeconds;

import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.pekko.ClusterCheck;
import dev.cascade.models.pekko.PekkoNodes;
import dev.cascade.models.pekko.store.PekkoStore;
import dev.cascade.models.pekko.store.PekkoStoreConfig;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import org.junit.jupiter.api.Test;

/** This test finds the bank's bug and fails. Run it with: mvn test -Dtest=DoubleDepositSearch */
class DoubleDepositSearch {
  @Test
  void eachDepositIsCreditedOnce() {
    var program = JvmProgram.of("bank", 3).main(Bank.class).property("bank.deduplicate", "off");
    var bank = PekkoNodes.of(program)
        .store("db")
        .onStart(Customer.class)
        .checking(ClusterCheck.CONVERGES);
    var journal = PekkoStoreConfig.defaults().toleratingTwoWriters();
    var scenario = Scenario.named("bank").warmup(ofSeconds(15)).duration(ofSeconds(210))
        .entry(PekkoStore.entry("db", journal)).entry(bank.entry());

    assertThat(Emulation.of(scenario))
        .under(crashes("bank"), pauses(), partitions()).atOnce(1)
        .progressWithin(ofSeconds(90)).perRun(4).shrinkingIn(5)
        .holdsIn(50);
  }
}
