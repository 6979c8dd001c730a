package dev.cascade.engine.check;

/**
 * The first moment of a run at which it has a pattern; not API.
 *
 * @param pattern a hash that is equal in all runs with this pattern
 * @param host the host whose turn has led to it
 */
public record Sighting(long pattern, long timeNanos, String host) {}
