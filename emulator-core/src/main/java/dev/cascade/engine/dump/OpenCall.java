package dev.cascade.engine.dump;

import dev.cascade.history.RecordedOperation;
import java.util.List;

/**
 * An operation without an outcome, which a thread has begun or holds.
 *
 * @param isBlocking true if the thread waits in it; false if it may also have left it behind
 * @param peers the servers to which its process wrote right after its begin, each with its port
 */
public record OpenCall(RecordedOperation operation, boolean isBlocking, List<String> peers) {}
