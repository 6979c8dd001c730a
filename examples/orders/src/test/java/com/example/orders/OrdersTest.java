package com.example.orders;

import static dev.cascade.models.jvm.MessageCheck.inOrder;
import static dev.cascade.models.jvm.MessageCheck.noneLost;
import static dev.cascade.models.jvm.MessageCheck.noneTwice;
import static dev.cascade.fault.FaultKind.kills;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.time.Duration.ofSeconds;

import dev.cascade.fault.FaultKind;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.jvm.Kafka;
import dev.cascade.models.postgres.Postgres;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.testkit.FaultSearchAssert;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class OrdersTest {
  static final JvmProgram CURED = JvmProgram.of("orders", 2)
      .main(OrdersApplication.class, "--orders.outbox=true", "--orders.idempotent=true");

  static FaultSearchAssert search(JvmProgram service, UnaryOperator<JvmProgram> broker) {
    return search(service, broker, kills("orders"));
  }

  static FaultSearchAssert search(
      JvmProgram service, UnaryOperator<JvmProgram> broker, FaultKind... kinds) {
    var kafka = Kafka.cluster(3);
    var db = Postgres.named("db");
    var orders = service
        .property("spring.kafka.bootstrap-servers", kafka.address())
        .property("spring.datasource.url", db.postgresUrl())
        .waitingForLine("partitions assigned");
    var customer = JvmProgram.of("customer", 1).main(Customer.class);
    var audit = JvmProgram.of("audit", 1).main(Audit.class, db.postgresUrl(), kafka.address());
    var scenario = Scenario.named("orders").duration(ofSeconds(75))
        .entry(broker.apply(kafka.program()).entry()).entry(db.entry()).entry(orders.entry())
        .entry(customer.entry()).entry(audit.asLastCheck().entry());
    return assertThat(Emulation.of(scenario).withSeed(Long.getLong("seed", 1)))
        .under(kinds)
        .perRun(6).progressWithin(ofSeconds(30)).shrinkingIn(3)
        .checking(noneLost("stored", "announced"), noneLost("charged"))
        .checking(noneTwice("charged"), inOrder("charged"));
  }

  @Test
  void eachOrderIsChargedOnce() {
    search(CURED, broker -> broker).holdsIn(Integer.getInteger("runs", 3));
  }
}
