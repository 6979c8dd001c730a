package com.example.warehouse;

import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import java.util.stream.IntStream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** A service without a bug, of the size of a team's. The script generates its entities. */
@SpringBootApplication
@RestController
public class Warehouse {
  private final EntityManager entities;
  private final TransactionTemplate transaction;
  private final RestClient carrier = RestClient.create("http://carrier");

  @MappedSuperclass
  static class Row {
    @Id long id;
    int amount;
    String note;
  }

  Warehouse(EntityManager entities, TransactionTemplate transaction) {
    this.entities = entities;
    this.transaction = transaction;
  }

  public static void main(String[] arguments) {
    SpringApplication.run(Warehouse.class, arguments);
  }

  /** Moves a unit twice, and tells the carrier in between. */
  @PostMapping("/order")
  void order() {
    transaction.executeWithoutResult(
        _ -> {
          sumOf(5, 30);
          row(1).amount--;
          row(2).amount++;
        });
    carrier.post().uri("/parcels").retrieve().toBodilessEntity();
    transaction.executeWithoutResult(
        _ -> {
          row(3).amount--;
          row(4).amount++;
        });
  }

  /** Has 40 reads, and one commit. */
  @PostMapping("/quote")
  void quote() {
    transaction.executeWithoutResult(_ -> row(50).note = "" + sumOf(5, 43));
  }

  private int sumOf(int first, int last) {
    return IntStream.rangeClosed(first, last).map(n -> row(n).amount).sum();
  }

  private Row row(int table) {
    return (Row) entities.find(entities.getMetamodel().entity("Stock" + table).getJavaType(), 1L);
  }
}
