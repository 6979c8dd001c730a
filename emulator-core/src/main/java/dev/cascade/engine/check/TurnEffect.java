package dev.cascade.engine.check;

import dev.cascade.fault.Fault;
import dev.cascade.fault.ProgramFault;
import dev.cascade.fault.Target;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A send, write or sync that a process is about to make; a fault can begin right before it. A
 * published state is none: it observes the effect before it, and no crash separates the two.
 *
 * @param label the type of a message, or the name of a file
 * @param shown the same for people; it says more of a program's bytes
 * @param receiver the host to which a message goes; null for the other kinds, and if there is none
 * @param request the request that a program handles as it uses its disk; empty if that is unknown
 * @param stream one direction of the TCP connection to which a program writes; else null
 * @param bytes those of a program's datagram or write to a file, one character for each; else empty
 * @param isLookUp whether it is a query to the host's own name server, or its answer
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
    String bytes,
    boolean isLookUp,
    boolean isObserved) {

  /**
   * One direction of a connection.
   *
   * @param id equal for all its writes
   * @param connection equal for both directions
   * @param bytes those of this write, one character for each
   * @param naming what a decoder has made of them
   * @param isPart whether later bytes complete their message
   * @param meaning what they do, or how a request has ended
   */
  public record Stream(
      Object id,
      Object connection,
      boolean isFromServer,
      String bytes,
      Naming naming,
      boolean isPart,
      Meaning meaning) {}

  /** The ways in which a program's bytes are named. */
  public enum Naming {
    NONE,
    /** As a heartbeat, a login or the like. */
    ROUTINE,
    MESSAGE
  }

  /** Whether it is a message that a fault of links can meet. */
  public boolean crossesLink() {
    return receiver != null && !receiver.name().equals(host.name());
  }

  /** Whether it is among those that the afterEffects of a fault's step count. */
  public boolean countsFor(Fault fault) {
    Target target = fault.targets().get(0);
    boolean isOwn = target.matches(host, Map.of());
    if (fault instanceof ProgramFault.OnConnection connection) {
      return stream != null
          && receiver != null
          && crossesLink()
          && ProgramFaults.fits(connection.moment(), stream.isFromServer())
          && (leads(connection, host, receiver) || leads(connection, receiver, host));
    }
    if (fault instanceof ProgramFault.Outage) {
      if (stream == null || receiver == null) {
        return false;
      }
      HostInfo server = stream.isFromServer() ? host : receiver;
      HostInfo client = stream.isFromServer() ? receiver : host;
      return target.matches(server, Map.of())
          && ProgramFaults.feelsOutage(client.name(), server.name());
    }
    if (fault instanceof Fault.OnLinks) {
      return crossesLink() && (isOwn || target.matches(Objects.requireNonNull(receiver), Map.of()));
    }
    return isOwn
        && (target.process() == null
            || (process.process() + "/").startsWith(target.process() + "/"));
  }

  private static boolean leads(ProgramFault.OnConnection fault, HostInfo from, HostInfo to) {
    Target against = fault.against();
    return fault.target().matches(from, Map.of())
        && (against == null || against.matches(to, Map.of()));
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
