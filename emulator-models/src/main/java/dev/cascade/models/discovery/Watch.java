package dev.cascade.models.discovery;

import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;

/**
 * Subscribes a client to an entry's current addresses and their changes.
 *
 * @param watcher the recipient of {@link Endpoints}
 */
public record Watch(Address watcher) implements WireMessage {
  /** Size of a discovery API call without its payload: a guess. */
  static final int BYTES = 500;

  @Override
  public int sizeBytes() {
    return BYTES;
  }
}
