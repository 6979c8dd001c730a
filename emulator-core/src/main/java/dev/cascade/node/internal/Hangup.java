package dev.cascade.node.internal;

import dev.cascade.node.Fin;
import dev.cascade.node.ReplyTo;

/**
 * A client's close before the answer, on the way to or from a JVM program. Among models its time is
 * known in advance. No process gets this message; see {@link ProgramEnv#onHangup}. No API.
 *
 * @param connection that of the request
 */
public record Hangup(ReplyTo connection) implements Fin {}
