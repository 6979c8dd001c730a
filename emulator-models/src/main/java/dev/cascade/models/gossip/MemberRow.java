package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The beliefs, pending broadcasts and suspicions of a shard's agents about one member. News about a
 * member reach all agents within seconds, so this layout gives cache locality. The columns of queue
 * slots and suspicions are allocated only while in use.
 */
final class MemberRow extends AgentColumn<Belief> {
  private static final int[] NOWHERE = {};
  private static final Suspicion[] UNSUSPECTED = {};

  final Address member;

  /** The agents that count this member among their {@link FailedMembers}. */
  final BitSet failed = new BitSet(0);

  /** The agents whose failed list still holds this member; removal is lazy. */
  final BitSet listed = new BitSet(0);

  /** Statuses of the member from Serf's intents. */
  final AgentColumn<Status> statuses = new AgentColumn<>();

  private int[] places = NOWHERE; // 1-based slots in the agents' broadcast queues
  private int queues;
  private @Nullable Suspicion[] suspicions = UNSUSPECTED;
  private int suspects;

  MemberRow(Address member) {
    this.member = member;
  }

  /** Returns the slot of this member's news in an agent's broadcast queue; -1 if none. */
  int place(int agent) {
    return agent < places.length ? places[agent] - 1 : -1;
  }

  /** Sets the slot of this member's news in an agent's broadcast queue; -1 clears it. */
  void place(int agent, int place) {
    if (agent >= places.length) {
      if (place < 0) {
        return;
      }
      places = Arrays.copyOf(places, Math.max(agent + 1, length()));
    }
    queues += (place < 0 ? 0 : 1) - (places[agent] == 0 ? 0 : 1);
    places[agent] = place + 1;
    if (queues == 0) {
      places = NOWHERE;
    }
  }

  /** An agent's running suspicion; null if there is none. */
  @Nullable Suspicion suspicion(int agent) {
    return agent < suspicions.length ? suspicions[agent] : null;
  }

  /** Sets an agent's suspicion; null clears it. */
  void suspect(int agent, @Nullable Suspicion suspicion) {
    if (agent >= suspicions.length) {
      if (suspicion == null) {
        return;
      }
      suspicions = Arrays.copyOf(suspicions, Math.max(agent + 1, length()));
    }
    suspects += (suspicion == null ? 0 : 1) - (suspicions[agent] == null ? 0 : 1);
    suspicions[agent] = suspicion;
    if (suspects == 0) {
      suspicions = UNSUSPECTED;
    }
  }
}
