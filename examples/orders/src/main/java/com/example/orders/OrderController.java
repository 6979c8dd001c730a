package com.example.orders;

import jakarta.persistence.EntityManager;
import java.util.Optional;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class OrderController {
  private final EntityManager entities;
  private final TransactionTemplate transaction;
  private final KafkaTemplate<String, String> kafka;
  private final Optional<Outbox> outbox;

  OrderController(
      EntityManager entities,
      TransactionTemplate transaction,
      KafkaTemplate<String, String> kafka,
      Optional<Outbox> outbox) {
    this.entities = entities;
    this.transaction = transaction;
    this.kafka = kafka;
    this.outbox = outbox;
  }

  @PostMapping("/orders")
  void place(@RequestParam String id, @RequestParam String customer) {
    transaction.executeWithoutResult(
        status -> {
          entities.persist(new PlacedOrder(id, customer));
          outbox.ifPresent(box -> box.add(id, customer));
        });
    if (outbox.isEmpty()) {
      kafka.send(OrdersApplication.TOPIC, customer, id);
    }
  }
}
