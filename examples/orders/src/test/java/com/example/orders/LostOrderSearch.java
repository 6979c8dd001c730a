package com.example.orders;

import static dev.cascade.fault.FaultKind.kills;
import static dev.cascade.models.jvm.MessageCheck.noneLost;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.time.Duration.ofSeconds;

import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.jvm.Kafka;
import dev.cascade.models.postgres.Postgres;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import org.junit.jupiter.api.Test;

/** This test finds the service's bug and fails. Run it with: mvn test -Dtest=LostOrderSearch */
class LostOrderSearch {
  @Test
  void eachStoredOrderIsAnnounced() {
    var kafka = Kafka.cluster(1);
    var db = Postgres.named("db");
    var orders = JvmProgram.of("orders", 2).main(OrdersApplication.class)
        .property("spring.kafka.bootstrap-servers", kafka.address())
        .property("spring.datasource.url", db.postgresUrl())
        .waitingForLine("partitions assigned");
    var customer = JvmProgram.of("customer", 1).main(Customer.class);
    var audit = JvmProgram.of("audit", 1).main(Audit.class, db.postgresUrl(), kafka.address());
    var scenario = Scenario.named("orders").duration(ofSeconds(75))
        .entry(kafka.entry()).entry(db.entry()).entry(orders.entry())
        .entry(customer.entry()).entry(audit.asLastCheck().entry());

    assertThat(Emulation.of(scenario))
        .under(kills("orders"))
        .checking(noneLost("stored", "announced"))
        .progressWithin(ofSeconds(30)).perRun(1).shrinkingIn(3)
        .holdsIn(50);
  }
}
