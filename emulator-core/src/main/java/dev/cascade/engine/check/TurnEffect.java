package dev.cascade.engine.check;

import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import org.jspecify.annotations.Nullable;

/**
 * A send, write or sync that a process is about to make; a fault can begin right before it. A
 * published state is none: it observes the effect before it, and no crash separates the two.
 *
 * @param label the type of a message, or the name of a file
 * @param shown the same for people; it differs for bytes that no decoder has named
 * @param receiver the host to which a message goes; null for the other kinds, and if there is none
 * @param request the request that a program handles as it uses its disk; empty if that is unknown
 * @param stream one direction of the TCP connection to which a program writes; else null
 * @param isObserved whether a state, an event or an outcome was recorded since the last effect
 */
public record TurnEffect(
    Cues.Kind kind,
    String label,
    String shown,
    HostInfo host,
    Address process,
    @Nullable HostInfo receiver,
    String request,
    @Nullable Stream stream,
    boolean isObserved) {

  /**
   * One direction of a connection.
   *
   * @param id equal for all its writes
   */
  public record Stream(Object id, boolean isFromServer) {}

  /** Whether it is a message that a fault of links can meet. */
  public boolean crossesLink() {
    return receiver != null && !receiver.name().equals(host.name());
  }

  /** For people: {@code a-1 sends Commit to b-2}. */
  public String words() {
    return host.name()
        + switch (kind) {
          case SEND -> " sends " + shown + (receiver == null ? "" : " to " + receiver.name());
          case WRITE -> " writes " + label;
          default -> " syncs";
        }
        + (request.isEmpty() ? "" : " during " + request);
  }
}
