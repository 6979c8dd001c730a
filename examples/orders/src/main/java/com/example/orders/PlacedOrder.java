package com.example.orders;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

@Entity
@Table(name = "orders")
class PlacedOrder {
  @Id private String id;
  private String customer;

  protected PlacedOrder() {}

  PlacedOrder(String id, String customer) {
    this.id = id;
    this.customer = customer;
  }
}
