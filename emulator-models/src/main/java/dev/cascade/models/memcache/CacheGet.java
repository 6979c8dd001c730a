package dev.cascade.models.memcache;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;

/**
 * Requests an item: memcached's {@code mg}.
 *
 * @param key item key
 * @param vivifyNanos duration of the lease that the first client to miss gets to compute the item
 *     (flag N); 0 for no leases
 * @param recacheNanos remaining TTL within which the first client is asked to refresh the item
 *     (flag R); 0 to disable
 * @param replyTo the connection
 */
public record CacheGet(long key, long vivifyNanos, long recacheNanos, ReplyTo replyTo)
    implements WireRequest {
  /** A command line with a key of some 40 bytes, and TCP's headers: a guess. */
  static final int COMMAND_BYTES = 100;

  @Override
  public int sizeBytes() {
    return COMMAND_BYTES;
  }
}
