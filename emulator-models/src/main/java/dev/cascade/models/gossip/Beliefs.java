package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The member tables of all agents of a shard, stored together for compactness and cache locality:
 * about 100 MB instead of gigabytes for 2,000 agents that know 45,000 members each. An agent
 * accesses only its own beliefs, through its {@link View}, so sharding does not affect results and
 * a crashed agent loses its table.
 */
final class Beliefs {
  private final Map<Address, MemberRow> rows = new LinkedHashMap<>();
  private final BitSet agents = new BitSet();

  /** Allocates an index for a new agent. */
  int enter() {
    int agent = agents.nextClearBit(0);
    agents.set(agent);
    return agent;
  }

  /** Frees the index of a stopped agent, which has already cleared its beliefs. */
  void leave(int agent) {
    agents.clear(agent);
  }

  @Nullable MemberRow find(Address member) {
    return rows.get(member);
  }

  MemberRow findOrAdd(Address member) {
    return rows.computeIfAbsent(member, MemberRow::new);
  }
}
