package dev.cascade.models.spartan;

/** A client's reaction when its instance holds an older version than the client. */
public enum OnOlder {
  /** Leaves the ring, clears its view, and rejoins. */
  EVICT,
  /** Keeps its view and resyncs later. */
  KEEP
}
