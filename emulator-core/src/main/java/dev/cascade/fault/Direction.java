package dev.cascade.fault;

/** Which messages a fault of links strikes, as seen from its target. */
public enum Direction {
  /** Messages from and to the target. */
  BOTH,
  /** Only what it is sent. */
  TO,
  /** Only what it sends. */
  FROM
}
