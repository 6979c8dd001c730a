package com.example;

import static dev.cascade.testkit.EmulationAssertions.assertThat;
import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.OrderClient.Protection;
import dev.cascade.models.code.Host;
import dev.cascade.models.code.JavaCode;
import dev.cascade.run.Emulation;
import dev.cascade.testkit.EmulationTest;
import dev.cascade.testkit.Seeds;
import java.net.URI;

/** Five copies of the real client, which order 25 times a second in all, meet a short outage. */
@EmulationTest("orders.yaml")
class VirtualTimeTest {
  private static final int COPIES = 5;
  private static final double MEAN_GAP_MICROS = 200_000;

  @Seeds("1..5")
  void retriesKeepTheServerDown(Emulation file) {
    Emulation emulation = withClients(file, Protection.RETRIES_ONLY);

    assertThat(emulation.run()).violates("recovers");
    assertThat(emulation.value("ratio('orders_failed_total', 'orders_total', '5s')")).isEqualTo(1);
    // Four attempts for each order are more than the server's 50 a second.
    assertThat(emulation.value("rate('http_client_requests_total', '5s')")).isGreaterThan(50);
  }

  @Seeds("1..5")
  void aBreakerLetsItRecover(Emulation file) {
    Emulation emulation = withClients(file, Protection.BREAKER);

    assertThat(emulation.run()).holds("recovers");
    // An open breaker sends nothing, so only the code's own counters show that it has closed.
    assertThat(emulation.value("ratio('orders_failed_total', 'orders_total', '5s')")).isZero();
  }

  private static Emulation withClients(Emulation emulation, Protection protection) {
    return emulation.with(
        JavaCode.of(host -> start(host, protection))
            .calling("api")
            .counting("orders_total", "orders_failed_total")
            .entry("users", COPIES));
  }

  private static void start(Host host, Protection protection) {
    URI api = URI.create("http://api/");
    orderSoon(
        host, new OrderClient(host.httpClient(), api, host.scheduler(), host.clock(), protection));
  }

  private static void orderSoon(Host host, OrderClient client) {
    long gap = (long) (host.random().nextExponential() * MEAN_GAP_MICROS);
    host.scheduler().schedule(() -> order(host, client), gap, MICROSECONDS);
  }

  private static void order(Host host, OrderClient client) {
    orderSoon(host, client);
    client
        .order(host.random().nextInt(1000))
        .whenComplete(
            (json, failure) -> {
              host.counter("orders_total").increment();
              host.counter("orders_failed_total").add(failure == null ? 0 : 1);
            });
  }
}
