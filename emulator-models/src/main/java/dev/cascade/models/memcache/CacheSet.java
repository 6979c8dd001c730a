package dev.cascade.models.memcache;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireRequest;

/**
 * Stores an item: memcached's {@code ms}.
 *
 * @param key item key
 * @param ttlNanos time to live; {@link #FOR_EVER} if it does not expire
 * @param valueBytes size of the value
 * @param replyTo the connection
 */
public record CacheSet(long key, long ttlNanos, int valueBytes, ReplyTo replyTo)
    implements WireRequest {
  /** TTL of an item that never expires. */
  public static final long FOR_EVER = Long.MAX_VALUE;

  @Override
  public int sizeBytes() {
    return CacheGet.COMMAND_BYTES + valueBytes;
  }
}
