package dev.cascade.models.ingestion;

import dev.cascade.node.WireMessage;

/**
 * A batch of measurements sent over UDP, without a reply.
 *
 * @param path identifies the protocol, like a request's path
 * @param bytes payload size
 */
public record Datagram(String path, int bytes) implements WireMessage {
  private static final int HEADER_BYTES = 28; // IPv4 and UDP

  @Override
  public int sizeBytes() {
    return HEADER_BYTES + bytes;
  }

  @Override
  public String subject() {
    return path;
  }
}
