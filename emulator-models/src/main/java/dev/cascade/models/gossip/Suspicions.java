package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import org.jspecify.annotations.Nullable;

/**
 * Suspicion timers of one agent. Each confirmation by a new accuser shortens the timeout, up to the
 * expected number (Lifeguard's local health aware suspicion).
 */
final class Suspicions {
  private final int agent;
  private final Deadlines deadlines = new Deadlines();

  Suspicions(int agent) {
    this.agent = agent;
  }

  /** Starts a timer. */
  void start(Suspicion suspicion) {
    cancel(suspicion.about);
    suspicion.about.suspect(agent, suspicion);
    deadlines.add(suspicion);
  }

  /**
   * Counts a confirmation; false if there is no suspicion, the accuser is a duplicate or there are
   * enough already.
   */
  boolean confirm(MemberRow member, Address accuser) {
    Suspicion suspicion = member.suspicion(agent);
    if (suspicion == null || !suspicion.confirm(accuser)) {
      return false;
    }
    deadlines.hasten(suspicion);
    return true;
  }

  void cancel(MemberRow member) {
    Suspicion suspicion = member.suspicion(agent);
    if (suspicion != null) {
      member.suspect(agent, null);
      deadlines.remove(suspicion);
    }
  }

  /** When the next timer ends; {@link Long#MAX_VALUE} if none runs. */
  long nextNanos() {
    return deadlines.firstNanos();
  }

  /** Removes an expired suspicion and returns its member; null if there is none. */
  @Nullable MemberRow takeDue(long nowNanos) {
    Suspicion first = deadlines.first();
    if (first == null || deadlines.firstNanos() > nowNanos) {
      return null;
    }
    cancel(first.about);
    return first.about;
  }

  /** Ends all timers. */
  void clear() {
    for (Suspicion first = deadlines.first(); first != null; first = deadlines.first()) {
      cancel(first.about);
    }
  }
}
