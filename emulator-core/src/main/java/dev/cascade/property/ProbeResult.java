package dev.cascade.property;

import org.jspecify.annotations.Nullable;

/**
 * The result of one steady-state probe.
 *
 * @param name the probe's name
 * @param result holds, violated or unknown
 * @param measured the measured number where it is compared with a constant; null otherwise
 * @param reason why it is unknown, where that is more than missing data; null otherwise
 */
public record ProbeResult(
    String name, Result result, @Nullable Double measured, @Nullable String reason) {}
