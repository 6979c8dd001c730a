package dev.cascade.run.result;

import org.jspecify.annotations.Nullable;

/**
 * A call that failed, and whose callee had no failing call of its own.
 *
 * @param caller an entry, a workload or a load
 * @param path null if the call's metric names none
 * @param outcome the most frequent outcome of the failures, such as {@code refused}
 * @param failedShare share of these calls that failed, 0 to 1
 */
public record FailingCall(
    String caller, String target, @Nullable String path, String outcome, double failedShare) {}
