package com.example.orders;

import static dev.cascade.models.jvm.JvmConfig.Classes.SHARED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.testkit.FaultSearchAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** The service with only one of its two cures. */
class BugsTest {
  private static final String NO_OUTBOX = "--orders.idempotent=true";
  private static final String NO_IDEMPOTENCE = "--orders.outbox=true";

  // Written steps, as the exact times of found ones hold for only one release of the JDK.
  private static final String CUT =
      "{at: 20s, action: partition, target: orders, against: kafka, duration: 4s}";
  private static final String POWER_CUT =
      "{at: 23s, action: crash, target: orders-1, duration: 1s}";

  private static JvmProgram service(String cure) {
    return JvmProgram.of("orders", 2).main(OrdersApplication.class, cure);
  }

  private static FaultSearchAssert search(String cure) {
    return OrdersTest.search(service(cure), broker -> broker);
  }

  private static String failureOf(FaultSearchAssert search, String... steps) {
    var failure = assertThrows(AssertionError.class, () -> search.holdsWith(1, steps));
    System.out.println(failure.getMessage());
    return failure.getMessage();
  }

  @Test
  void replaysAnOrderThatIsNeverAnnounced() {
    assertThat(failureOf(search(NO_OUTBOX), CUT, POWER_CUT))
        .containsIgnoringWhitespaces("is stored, but not announced");
  }

  @Test
  void replaysAnOrderThatIsChargedTwice() {
    // A replay loads each program's classes anew. Shared ones are quicker.
    var shared =
        OrdersTest.search(service(NO_IDEMPOTENCE).classes(SHARED), broker -> broker.classes(SHARED));

    assertThat(failureOf(shared, CUT)).containsIgnoringWhitespaces("is charged 2 times");
  }

  @Test
  @EnabledIfSystemProperty(named = "runs", matches = "\\d{3,}")
  void searchFindsBoth() {
    assertThat(search(NO_OUTBOX).failsIn(100).violated()).startsWith("all that is");
    assertThat(search(NO_IDEMPOTENCE).failsIn(100).violated())
        .isEqualTo("nothing is charged twice");
  }
}
