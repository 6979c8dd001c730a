package com.example.coupons;

import dev.cascade.models.jvm.Driver;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/** Asks for the coupon of the present second, now and then. */
public final class BargainHunter {
  public record Redeemed(long code) {}

  public static void main(String[] arguments) throws InterruptedException {
    var requests = new JdkClientHttpRequestFactory();
    requests.setReadTimeout(Duration.ofSeconds(2)); // includes the time to connect
    var http = RestClient.builder().requestFactory(requests).build();
    while (!Driver.isEnding()) {
      long code = System.currentTimeMillis() / 1000;
      var call = Driver.invoke("redeem");
      try {
        String url = "http://orders-1:8080/coupons?code={code}&customer={customer}";
        if (http.post().uri(url, code, Driver.host()).retrieve().body(Boolean.class)) {
          Driver.publish(new Redeemed(code));
        }
        call.ok();
      } catch (RestClientException failed) {
        call.unknown();
      }
      Thread.sleep(ThreadLocalRandom.current().nextInt(1500));
    }
  }
}
