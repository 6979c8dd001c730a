package dev.cascade.models.shipper;

import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;

/**
 * Asks a container daemon for the lines that a container has written, as {@code docker logs} does:
 * all since the last ones, in one stream.
 */
public record ReadLines(long lines, ReplyTo replyTo) implements WireRequest {
  /** Reply that the requested lines were read. */
  public record Read() implements WireMessage {}
}
