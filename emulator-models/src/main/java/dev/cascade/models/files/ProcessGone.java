package dev.cascade.models.files;

import dev.cascade.node.Address;
import dev.cascade.node.WireMessage;

/**
 * Reports a dead process, so that the kernel closes its files and releases its locks. Sent by the
 * process that killed it.
 *
 * @param process the dead process, including its children
 */
public record ProcessGone(Address process) implements WireMessage {
  /** Whether the owner of a file or lock is this process or one of its children. */
  boolean owned(Address owner) {
    return owner.equals(process) || owner.toString().startsWith(process + "/");
  }
}
