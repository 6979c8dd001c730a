package com.example.orders;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
class StockController {
  private final JdbcClient sql;
  private final String lock;

  StockController(JdbcClient sql, @Value("${orders.locking}") boolean locks) {
    this.sql = sql;
    this.lock = locks ? " for update" : "";
  }

  @PostMapping("/reservations")
  @Transactional
  void reserve(@RequestParam String item) {
    int units = sql.sql("select units from stock where item = ?" + lock).param(item).query(Integer.class).single();
    if (units == 0) {
      throw new ResponseStatusException(HttpStatus.CONFLICT, "sold out");
    }
    sql.sql("update stock set units = ? where item = ?").params(units - 1, item).update();
  }
}
