package com.example.orders;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

@Component
class Billing {
  private final JdbcClient sql;
  private final boolean isIdempotent;

  Billing(JdbcClient sql, @Value("${orders.idempotent}") boolean isIdempotent) {
    this.sql = sql;
    this.isIdempotent = isIdempotent;
  }

  @KafkaListener(topics = OrdersApplication.TOPIC, groupId = "billing")
  @Transactional
  void charge(String id) {
    if (!isIdempotent || isNew(id)) {
      sql.sql("insert into charges (order_id) values (?)").param(id).update();
    }
  }

  private boolean isNew(String id) {
    return sql.sql("insert into handled values (?) on conflict do nothing").param(id).update() == 1;
  }
}
