package dev.cascade.node;

import java.util.List;
import java.util.Optional;

/**
 * The place where a program starts, a host or a pod, and the names that it can resolve there. In a
 * pod, a name stands for a service of its cluster if there is one, and otherwise for an entry.
 */
public interface Site {

  /** The host; for a pod, its node. */
  HostInfo host();

  /** The addresses at which a name serves, ordered by host name; empty if it serves nowhere. */
  List<Address> addresses(String name);

  /** The process that tracks a name's addresses as they change, if there is one. */
  Optional<Address> registry(String name);

  /** The limit of the servers behind a name, if each connection to them holds a slot. */
  default Optional<SessionLimit> sessions(String name) {
    return Optional.empty();
  }

  /** Whether the program stands for one that was running, started and warm, when the run began. */
  default boolean ranBeforeTheRun() {
    return false;
  }
}
