package dev.cascade.search;

import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Half of the faults take hosts away for a few timeouts, as a deep bug needs several changes of a
 * leader.
 *
 * @param timeoutNanos a guess at the system's timeout
 */
record Outages(List<FaultKind> kinds, long timeoutNanos) implements FaultMix {
  private static final double LASTS_FOR_TIMEOUTS = 0.7;

  static Outages draw(RandomStream random, FaultSpace space, long timeoutNanos) {
    List<FaultKind> kinds = new ArrayList<>(Swarm.draw(random, space).kinds());
    List<FaultKind> outages =
        space.kinds().stream()
            .filter(
                kind ->
                    kind.kind() == FaultKind.Type.CRASH || kind.kind() == FaultKind.Type.PARTITION)
            .toList();
    for (int i = kinds.size(); i > 0 && !outages.isEmpty(); i--) {
      kinds.add(random.pick(outages));
    }
    return new Outages(kinds, timeoutNanos);
  }

  @Override
  public long length(RandomStream random, FaultKind kind, long mostNanos) {
    return random.chance(LASTS_FOR_TIMEOUTS)
        ? Draws.twoDigits((long) (timeoutNanos * StrictMath.pow(5, random.nextDouble())))
        : FaultMix.super.length(random, kind, mostNanos);
  }
}
