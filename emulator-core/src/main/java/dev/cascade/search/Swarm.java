package dev.cascade.search;

import dev.cascade.fault.FaultKind;
import dev.cascade.fault.FaultSpace;
import dev.cascade.random.RandomStream;
import java.util.List;

/**
 * Leaves out some kinds, as one kind may hide the bugs of another (Groce et al., "Swarm testing",
 * 2012).
 */
record Swarm(List<FaultKind> kinds) implements FaultMix {
  static Swarm draw(RandomStream random, FaultSpace space) {
    return new Swarm(Draws.some(random, space.kinds()));
  }
}
