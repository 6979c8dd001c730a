package com.example.orders;

import static dev.cascade.fault.FaultKind.dnsFailures;
import static dev.cascade.fault.FaultKind.resets;
import static dev.cascade.fault.FaultKind.stalls;
import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.coupons.BargainHunter;
import com.example.coupons.BargainHunter.Redeemed;
import com.example.coupons.Coupons;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.jvm.Kafka;
import dev.cascade.models.postgres.Postgres;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import dev.cascade.testkit.Counterexample;
import dev.cascade.testkit.FaultSearchAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Stalls, resets and DNS faults. Run it with: mvn test -Dtest=RacesTest -Draces=50 */
@EnabledIfSystemProperty(named = "races", matches = "\\d+")
class RacesTest {
  private static final int RUNS = Integer.getInteger("races", 0);

  private static FaultSearchAssert coupons(boolean isAtomic) {
    var kafka = Kafka.cluster(1);
    var db = Postgres.named("db");
    var orders = JvmProgram.of("orders", 1).main(Coupons.class, "--coupons.atomic=" + isAtomic)
        .property("spring.kafka.bootstrap-servers", kafka.address())
        .property("spring.datasource.url", db.postgresUrl())
        .waitingForLine("partitions assigned");
    var scenario = Scenario.named("coupons").duration(ofSeconds(60))
        .entry(kafka.entry()).entry(db.entry()).entry(orders.entry())
        .entry(JvmProgram.of("hunter", 3).main(BargainHunter.class).entry());
    return assertThat(Emulation.of(scenario).withSeed(Long.getLong("seed", 1)))
        .under(stalls("orders"))
        .always("redeemed once", world -> world.unique(Redeemed.class, Redeemed::code));
  }

  @Test
  void findsACouponThatIsRedeemedTwice() {
    Counterexample found = coupons(false).shrinkingIn(20).failsIn(RUNS);

    System.out.println(found);
    assertTrue(found.faults().toString().contains("Coupons.redeem"));
    coupons(true).holdsIn(found.runs() + 2);
  }

  @Test
  void curedServiceChargesEachOrderOnce() {
    // The JDK keeps an address for 30 s, which is longer than most of these faults.
    var service = OrdersTest.CURED.property("sun.net.inetaddr.ttl", "1");
    OrdersTest.search(service, broker -> broker, stalls("orders"), resets(), dnsFailures("orders"))
        .perRun(24)
        .holdsIn(RUNS);
  }
}
