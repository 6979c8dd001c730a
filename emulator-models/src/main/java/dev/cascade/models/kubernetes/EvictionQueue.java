package dev.cascade.models.kubernetes;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The lost nodes of one zone that wait for their eviction, behind a token bucket that holds one
 * token (rate_limited_queue.go).
 */
final class EvictionQueue {
  private final Set<String> nodes = new LinkedHashSet<>();
  private double perSecond;
  private long tokenNanos;

  /** An empty queue whose bucket is full. */
  EvictionQueue(double perSecond, long nowNanos) {
    this.perSecond = perSecond;
    this.tokenNanos = nowNanos;
  }

  void add(String node) {
    nodes.add(node);
  }

  void remove(String node) {
    nodes.remove(node);
  }

  /** Whether nodes are queued and the eviction rate is above zero. */
  boolean isMoving() {
    return !nodes.isEmpty() && perSecond > 0;
  }

  /**
   * Replaces the bucket by one of another rate. The new one is full only if the old one had a
   * token, so that leaving a disruption evicts nobody at once.
   */
  void setRate(double newPerSecond, long nowNanos) {
    if (newPerSecond != perSecond) {
      boolean hasToken = hasToken(nowNanos);
      perSecond = newPerSecond;
      tokenNanos = nowNanos + (hasToken || newPerSecond == 0 ? 0 : tokenInterval());
    }
  }

  /** Removes the next node to evict, if a token is available. */
  Optional<String> poll(long nowNanos) {
    if (nodes.isEmpty() || !hasToken(nowNanos)) {
      return Optional.empty();
    }
    tokenNanos = nowNanos + tokenInterval();
    Iterator<String> first = nodes.iterator();
    String node = first.next();
    first.remove();
    return Optional.of(node);
  }

  private boolean hasToken(long nowNanos) {
    return perSecond > 0 && nowNanos >= tokenNanos;
  }

  private long tokenInterval() {
    return Math.round(1e9 / perSecond);
  }
}
