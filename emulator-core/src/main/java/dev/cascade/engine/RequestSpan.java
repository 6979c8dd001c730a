package dev.cascade.engine;

import dev.cascade.node.Purpose;

/**
 * A request as its client saw it.
 *
 * @param fromNanos when it opened the connection
 * @param toNanos when it learned the outcome
 * @param host the client's host, which orders simultaneous spans
 * @param caller the client's address
 * @param callee the server's address
 * @param subject the request's subject
 * @param purpose the request's purpose
 * @param outcome reply, refused, reset or timed-out; gone if the client stopped
 * @param messages message count on the returned bill; -1 if none came back
 * @param cpuNanos CPU time on that bill, in nanoseconds; -1 if none came back
 */
public record RequestSpan(
    long fromNanos,
    long toNanos,
    String host,
    String caller,
    String callee,
    String subject,
    Purpose purpose,
    String outcome,
    long messages,
    long cpuNanos) {}
