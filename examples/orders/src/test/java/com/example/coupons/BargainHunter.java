package com.example.coupons;

import dev.cascade.models.jvm.Driver;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.boot.web.client.RestTemplateBuilder;
import org.springframework.web.client.RestClientException;

/** Asks for the coupon of the present second, now and then. */
public final class BargainHunter {
  public record Redeemed(long code) {}

  public static void main(String[] arguments) throws InterruptedException {
    var timeout = Duration.ofSeconds(2);
    var http = new RestTemplateBuilder().connectTimeout(timeout).readTimeout(timeout).build();
    while (!Driver.isEnding()) {
      long code = System.currentTimeMillis() / 1000;
      var call = Driver.invoke("redeem");
      try {
        String url = "http://orders-1:8080/coupons?code={code}&customer={customer}";
        if (http.postForObject(url, null, Boolean.class, code, Driver.host())) {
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
