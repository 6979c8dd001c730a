package dev.cascade.node;

/**
 * A server's TCP keepalive probe, sent to a connection's client. The client's kernel replies if the
 * connection is open, and refuses if it is not; no process sees the probe. A JVM program also sends
 * one to its server, for the connection of its {@link Handshake}.
 *
 * @param replyTo the probe's own request
 * @param connection the connection that is probed
 */
public record KeepaliveProbe(ReplyTo replyTo, ReplyTo connection) implements WireRequest {}
