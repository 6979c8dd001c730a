package dev.cascade.engine;

/**
 * The loss of a JVM during a run, and its cost. The remaining JVMs replayed the run up to that
 * point, so the result is the same.
 *
 * @param timeNanos virtual time that the run had reached
 * @param reason which JVM, and why
 * @param membersLeft number of remaining JVMs
 * @param repeatedNanos wall-clock time until the replay had caught up
 */
public record Loss(long timeNanos, String reason, int membersLeft, long repeatedNanos) {}
