package com.example.coupons;

import com.example.orders.OrdersApplication;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The service with one more controller, which has a race unless {@code coupons.atomic} is set. */
@RestController
public class Coupons {
  private final Map<String, String> owners = new ConcurrentHashMap<>();
  private final boolean isAtomic;

  Coupons(@Value("${coupons.atomic:false}") boolean isAtomic) {
    this.isAtomic = isAtomic;
  }

  public static void main(String[] arguments) {
    SpringApplication.run(new Class<?>[] {OrdersApplication.class, Coupons.class}, arguments);
  }

  @PostMapping("/coupons")
  boolean redeem(@RequestParam String code, @RequestParam String customer) {
    if (isAtomic) {
      return owners.putIfAbsent(code, customer) == null;
    }
    if (owners.containsKey(code)) {
      return false;
    }
    owners.put(code, customer);
    return true;
  }
}
