package dev.cascade.node;

/**
 * The FIN of a server that waits for its client to close too (RFC 9112, section 9.6). The reply is
 * the client's FIN: it comes at once unless the client is frozen, and no process sees either.
 *
 * @param replyTo the server's wait
 */
public record LingeringClose(ReplyTo replyTo) implements WireRequest {}
