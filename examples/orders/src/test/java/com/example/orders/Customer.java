package com.example.orders;

import dev.cascade.models.jvm.Driver;
import java.time.Duration;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/** Places one order a second, at each instance in turn. */
final class Customer {
  public static void main(String[] arguments) throws InterruptedException {
    var requests = new JdkClientHttpRequestFactory();
    requests.setReadTimeout(Duration.ofSeconds(2)); // includes the time to connect
    var http = RestClient.builder().requestFactory(requests).build();
    for (int i = 1; !Driver.isEnding(); i++) {
      String url = "http://orders-" + (1 + i % 2) + ":8080/orders?id={id}&customer={customer}";
      String id = "order-" + System.currentTimeMillis(); // also unique after a restart
      String customer = "customer-" + i % 3;
      var order = Driver.send(customer, id);
      try {
        http.post().uri(url, id, customer).retrieve().toBodilessEntity();
        order.ok();
      } catch (RestClientException failed) {
        order.unknown();
      }
      Thread.sleep(1000);
    }
  }
}
