package dev.cascade.models.sparta;

/**
 * The allocation state of one service's buckets.
 *
 * @param owned whether its buckets have an owner; requests for buckets without one are dropped
 * @param stage number of rebalancing stages completed since a move, from 0
 */
public record Share(boolean owned, int stage) {
  /** Buckets without an owner: a null allocation. */
  public static final Share NONE = new Share(false, 0);

  public Share {
    if (stage < 0) {
      throw new IllegalArgumentException("The stage (" + stage + ") cannot be negative.");
    }
  }

  /** Encodes the share as a number for the wire. */
  public int encoded() {
    return stage * 2 + (owned ? 1 : 0);
  }

  /** Decodes a share from its wire format. */
  public static Share decoded(int encoded) {
    return new Share((encoded & 1) == 1, encoded >> 1);
  }
}
