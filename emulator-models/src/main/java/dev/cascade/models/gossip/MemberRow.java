package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Beliefs of all agents of a shard about one member, and what they are about to do about it. As
 * news about a member reach all agents within seconds, what the processor needs for them lies side
 * by side. The columns of places and suspicions are there only while an agent uses them.
 */
final class MemberRow extends AgentColumn<Belief> {
  private static final int[] NOWHERE = {};
  private static final Suspicion[] UNSUSPECTED = {};

  final Address member;

  /** The agents that remember it among their {@link FailedMembers} ones. */
  final BitSet failed = new BitSet(0);

  /** The agents that have it in their lists of failed ones, where it may stay for a while. */
  final BitSet listed = new BitSet(0);

  /** Statuses of the member from Serf's intents. */
  final AgentColumn<Status> statuses = new AgentColumn<>();

  private int[] places = NOWHERE; // in the agents' queues of broadcasts, from 1 on
  private int queues;
  private @Nullable Suspicion[] suspicions = UNSUSPECTED;
  private int suspects;

  MemberRow(Address member) {
    this.member = member;
  }

  /** The place of its news in an agent's queue of broadcasts; -1 if there are none. */
  int place(int agent) {
    return agent < places.length ? places[agent] - 1 : -1;
  }

  /** Keeps the place of its news in an agent's queue; -1 if they have left it. */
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

  /** Keeps an agent's suspicion, or null when it is over. */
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
