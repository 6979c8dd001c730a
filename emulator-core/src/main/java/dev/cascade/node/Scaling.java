package dev.cascade.node;

/** The rules of {@link Scales}, for a load that is divided by a factor. */
public enum Scaling {
  /** Units that requests hold. They are divided, and bound the factor. */
  LIMIT,
  /** A number of keys: the same, but chance decides how few of them fill a cache. */
  KEYS,
  /** Room for waiting, or spare units: divided, down to one. */
  BUFFER,
  /** A number of calls that is looked back on: divided, down to a few. */
  WINDOW,
  /** A rate: divided. */
  RATE,
  /** Bytes for all requests: divided. */
  ROOM,
  /** Bytes for one request: multiplied. */
  BYTES,
  /** CPU time for one request: multiplied, as far as the cores cannot be divided. */
  COST,
  /** It does not depend on the load. */
  SAME,
  /** It depends on the load in a way that no factor keeps, so a system that uses it stays whole. */
  UNFIT
}
