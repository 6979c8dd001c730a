package dev.cascade.search;

import dev.cascade.fault.FaultKind;
import dev.cascade.random.RandomStream;
import java.util.List;

/** A strategy for the kinds, hosts and lengths of a run's faults. The defaults prefer nothing. */
interface FaultMix {
  /** The far ends of a fault's links. */
  enum OtherSide {
    ALL,
    /** The hosts of the same entry, so that clients still reach both sides. */
    PEERS,
    ONE_PEER,
    SOME
  }

  /** A host that is back before its peers notice meets their old messages. */
  double SHORT_RESTART = 0.5;

  double SHORT_FAULT = 0.15;
  double SHORT_DELAY = 0.25;

  /** The kinds to pick from; one that is listed twice is twice as likely. */
  List<FaultKind> kinds();

  /** The entry that most faults hit; empty for any. */
  default String entry() {
    return "";
  }

  /** Whether a fault may hit several hosts. */
  default boolean hitsGroups() {
    return true;
  }

  /** Whether the start or end of a fault may lead to a further one. */
  default boolean hasFollowers() {
    return true;
  }

  default long length(RandomStream random, FaultKind kind, long mostNanos) {
    return Draws.time(random, mostNanos, FaultLimits.restarts(kind) ? SHORT_RESTART : SHORT_FAULT);
  }

  /** The latency that a fault adds to links. */
  default long delay(RandomStream random, long mostNanos) {
    return Draws.time(random, mostNanos, SHORT_DELAY);
  }

  default OtherSide otherSide(RandomStream random) {
    return random.pick(
        List.of(
            OtherSide.ALL,
            OtherSide.ALL,
            OtherSide.PEERS,
            OtherSide.PEERS,
            OtherSide.ONE_PEER,
            OtherSide.SOME));
  }
}
