package dev.cascade.engine.host;

/**
 * The use of one host's cores at a moment.
 *
 * @param cores number of its cores
 * @param usedNanos CPU time of its processes since it booted
 * @param otherCores cores that a fault, or programs that send no messages, take now
 */
public record CpuUse(double cores, double usedNanos, double otherCores) {}
