package dev.cascade.schedule;

/**
 * Scheduling statistics of an explored run.
 *
 * @param messages messages in scope that crossed the network or loopback
 * @param choices deliveries at which another message could have been delivered, too
 * @param order a hash of the order in which each host handled messages, whatever the times: two
 *     runs with the same one were the same schedule
 */
public record ScheduleCounts(long messages, long choices, long order) {}
