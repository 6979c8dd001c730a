package dev.cascade.models.call;

/** A user of a connection pool that may wait for a connection. */
interface Borrower {
  /** Grants a connection to this borrower; called from the actor that released it. */
  void granted();
}
