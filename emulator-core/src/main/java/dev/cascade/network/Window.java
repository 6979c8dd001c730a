package dev.cascade.network;

/**
 * The current latency range of a message, for schedule exploration.
 *
 * @param leastNanos the link's minimum latency
 * @param mostNanos the maximum latency, or the 99.99th percentile of an unbounded distribution
 */
public record Window(long leastNanos, long mostNanos) {}
