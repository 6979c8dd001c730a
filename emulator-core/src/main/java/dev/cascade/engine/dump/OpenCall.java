package dev.cascade.engine.dump;

import dev.cascade.history.RecordedOperation;

/**
 * A thread's latest operation that has no outcome.
 *
 * @param isBlocking true if the thread waits in it; false if it may also have left it behind
 */
public record OpenCall(RecordedOperation operation, boolean isBlocking) {}
