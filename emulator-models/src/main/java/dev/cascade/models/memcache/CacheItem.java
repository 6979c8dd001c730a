package dev.cascade.models.memcache;

import dev.cascade.node.WireMessage;

/**
 * The result of a cache lookup.
 *
 * @param found whether the reply contains the value
 * @param won whether this client won the exclusive right to compute the item (flag W)
 * @param beaten whether another client already won that right (flag Z)
 * @param valueBytes size of the value
 */
public record CacheItem(boolean found, boolean won, boolean beaten, int valueBytes)
    implements WireMessage {
  /** A miss without a lease. */
  public static final CacheItem MISS = new CacheItem(false, false, false, 0);

  @Override
  public int sizeBytes() {
    return CacheGet.COMMAND_BYTES + (found ? valueBytes : 0);
  }
}
