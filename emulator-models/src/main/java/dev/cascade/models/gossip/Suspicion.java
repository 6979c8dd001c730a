package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import org.jspecify.annotations.Nullable;

/** One agent's suspicion of a member, with the accusers that confirmed it. */
final class Suspicion {
  final MemberRow about;

  /** When the member is declared dead, unless a confirmation or refutation arrives. */
  long dueNanos;

  /** Its place in {@link Deadlines}. */
  int slot;

  private final long sinceNanos;
  private final long leastNanos;
  private final long mostNanos;
  private final @Nullable Address[] accusers; // the first, plus the expected confirmations
  private int known;

  /**
   * Starts a suspicion.
   *
   * @param expected number of confirmations that reduce the timeout to its minimum
   */
  Suspicion(
      MemberRow about,
      Address accuser,
      long sinceNanos,
      int expected,
      long leastNanos,
      long mostNanos) {
    this.about = about;
    this.sinceNanos = sinceNanos;
    this.leastNanos = leastNanos;
    this.mostNanos = mostNanos;
    this.accusers = new @Nullable Address[expected + 1];
    add(accuser);
  }

  private void add(Address accuser) {
    accusers[known++] = accuser;
    dueNanos =
        sinceNanos + Scaling.suspicionNanos(known - 1, accusers.length - 1, leastNanos, mostNanos);
  }

  /** Counts a confirmation; false if the accuser is a duplicate or there are enough already. */
  boolean confirm(Address accuser) {
    if (known == accusers.length) {
      return false;
    }
    for (int i = 0; i < known; i++) {
      if (accuser.equals(accusers[i])) {
        return false;
      }
    }
    add(accuser);
    return true;
  }
}
