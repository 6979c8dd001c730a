package dev.cascade.models.docker;

import dev.cascade.node.WireMessage;

/** A registry's response. */
sealed interface RegistryReply extends WireMessage {
  /**
   * The image's list of layers.
   *
   * @param layers number of layers
   */
  record Manifest(int layers) implements RegistryReply {
    private static final int BYTES = 2_000; // JSON with a digest for each layer: a guess

    @Override
    public int sizeBytes() {
      return BYTES;
    }
  }

  /** The contents of a layer; the transfer time is charged as the request's cost. */
  record Layer() implements RegistryReply {}
}
