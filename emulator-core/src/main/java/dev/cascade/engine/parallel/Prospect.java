package dev.cascade.engine.parallel;

/**
 * How well a layout would share the work of a run so far.
 *
 * @param windowNanos the smallest latency between two shards
 * @param busiestRatio the busiest shard's part of all turns, 0 to 1
 */
public record Prospect(long windowNanos, double busiestRatio) {}
