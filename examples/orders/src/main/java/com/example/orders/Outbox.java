package com.example.orders;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Keeps each announcement in the database until Kafka has it. It may send one twice. */
@Component
@ConditionalOnProperty("orders.outbox")
class Outbox {
  record Row(long place, String orderId, String customer) {}

  private final JdbcClient sql;
  private final KafkaTemplate<String, String> kafka;

  Outbox(JdbcClient sql, KafkaTemplate<String, String> kafka) {
    this.sql = sql;
    this.kafka = kafka;
  }

  void add(String id, String customer) {
    sql.sql("insert into outbox (order_id, customer) values (?, ?)").params(id, customer).update();
  }

  @Scheduled(fixedDelay = 1000)
  void relay() {
    for (Row row : sql.sql("select * from outbox order by place").query(Row.class).list()) {
      kafka.send(OrdersApplication.TOPIC, row.customer(), row.orderId()).join();
      sql.sql("delete from outbox where place = ?").param(row.place()).update();
    }
  }
}
