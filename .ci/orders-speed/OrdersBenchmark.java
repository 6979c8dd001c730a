package com.example.orders;

import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.time.Duration.ofSeconds;

import dev.cascade.models.jvm.JvmConfig;
import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.jvm.Kafka;
import dev.cascade.models.postgres.Postgres;
import dev.cascade.run.Emulation;
import dev.cascade.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;

/** Prints the CPU seconds of a search or of a warm run, as its last line. It compiles against 0.7. */
final class OrdersBenchmark {
  private static final int WARM_UPS = 3;
  private static final int WARM_RUNS = 5;

  private OrdersBenchmark() {}

  /** Takes search, plain or stalls. */
  public static void main(String[] arguments) {
    System.out.println(arguments[0].equals("search") ? search() : warmRun(arguments[0]));
    System.exit(0);
  }

  private static double search() {
    try {
      new LostOrderSearch().eachStoredOrderIsAnnounced();
    } catch (AssertionError found) {
      System.out.println(found.getMessage().lines().findFirst().orElseThrow());
      return cpuSeconds();
    }
    throw new IllegalStateException("The search has not found the bug.");
  }

  /** One stall is enough to give the service all the hooks that a search with stalls needs. */
  private static double warmRun(String kind) {
    List<String> steps = new ArrayList<>();
    steps.add("{at: 20s, action: crash, target: orders-1/orders, duration: 1s}");
    if (kind.equals("stalls")) {
      steps.add(
          "{at: 30s, action: thread-stall, target: orders, hold: 50ms,"
              + " place: com.zaxxer.hikari.pool.HikariPool.getConnection}");
    }
    double began = 0;
    for (int run = -WARM_UPS; run < WARM_RUNS; run++) {
      began = run == 0 ? cpuSeconds() : began;
      assertThat(orders()).under().progressWithin(ofSeconds(30))
          .holdsWith(run + WARM_UPS + 1, steps.toArray(String[]::new));
    }
    return (cpuSeconds() - began) / WARM_RUNS;
  }

  private static Emulation orders() {
    var kafka = Kafka.cluster(1);
    var db = Postgres.named("db");
    var orders = JvmProgram.of("orders", 2).main(OrdersApplication.class)
        .property("spring.kafka.bootstrap-servers", kafka.address())
        .property("spring.datasource.url", db.postgresUrl())
        .waitingForLine("partitions assigned");
    var customer = JvmProgram.of("customer", 1).main(Customer.class);
    var scenario = Scenario.named("orders").duration(ofSeconds(75)).entry(db.entry());
    for (JvmProgram program : List.of(kafka.program(), orders, customer)) {
      scenario = scenario.entry(program.classes(JvmConfig.Classes.SHARED).entry());
    }
    return Emulation.of(scenario);
  }

  private static double cpuSeconds() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
  }
}
