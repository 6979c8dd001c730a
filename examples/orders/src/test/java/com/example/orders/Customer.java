package com.example.orders;

import dev.cascade.models.jvm.Driver;
import java.time.Duration;
import org.springframework.boot.web.client.RestTemplateBuilder;
import org.springframework.web.client.RestClientException;

/** Places one order a second, at each instance in turn. */
final class Customer {
  public static void main(String[] arguments) throws InterruptedException {
    var timeout = Duration.ofSeconds(2);
    var http = new RestTemplateBuilder().connectTimeout(timeout).readTimeout(timeout).build();
    for (int i = 1; !Driver.isEnding(); i++) {
      String url = "http://orders-" + (1 + i % 2) + ":8080/orders?id={id}&customer={customer}";
      String id = "order-" + System.currentTimeMillis(); // also unique after a restart
      String customer = "customer-" + i % 3;
      var order = Driver.send(customer, id);
      try {
        http.postForLocation(url, null, id, customer);
        order.ok();
      } catch (RestClientException failed) {
        order.unknown();
      }
      Thread.sleep(1000);
    }
  }
}
