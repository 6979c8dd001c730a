package dev.cascade.models.gossip;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Stores one value per agent of a shard. Few values differ at a time, so each agent has a one-byte
 * index into a table of distinct values. Values beyond the table's 254 go to an overflow map.
 *
 * @param <T> an immutable type with value equality
 */
class AgentColumn<T> {
  private static final int UNKNOWN = 0;
  private static final int ASIDE = 255;

  private @Nullable Object[] values = new @Nullable Object[4];
  private byte[] agents = new byte[0];
  private final Map<Integer, T> aside = new LinkedHashMap<>(0);

  /** An agent's value; null if it has none. */
  @SuppressWarnings("unchecked") // set() stores only T
  final @Nullable T get(int agent) {
    int number = agent < agents.length ? agents[agent] & 0xff : UNKNOWN;
    return number == ASIDE ? aside.get(agent) : (T) values[number];
  }

  /** Replaces an agent's value; null removes it. */
  final void set(int agent, @Nullable T value) {
    if (agent >= agents.length) {
      if (value == null) {
        return;
      }
      agents = Arrays.copyOf(agents, Math.max(agent + 1, agents.length * 3 / 2));
    }
    if (!aside.isEmpty()) {
      aside.remove(agent);
    }
    agents[agent] = UNKNOWN; // so that the old value's index can be reused
    int number = value == null ? UNKNOWN : numberOf(value);
    agents[agent] = (byte) number;
    if (number == ASIDE && value != null) {
      aside.put(agent, value);
    }
  }

  /** Current capacity, in agents. */
  final int length() {
    return agents.length;
  }

  private int numberOf(T value) {
    int free = ASIDE;
    for (int number = 1; number < values.length; number++) {
      Object known = values[number];
      if (known == null) {
        free = Math.min(free, number);
      } else if (known.equals(value)) {
        return number;
      }
    }
    if (free == ASIDE) {
      free = makeRoom();
    }
    if (free < ASIDE) {
      values[free] = value;
    }
    return free;
  }

  /** Frees unused values; returns the first free index, or ASIDE if there is none. */
  private int makeRoom() {
    boolean[] used = new boolean[ASIDE + 1];
    for (byte agent : agents) {
      used[agent & 0xff] = true;
    }
    int free = ASIDE;
    for (int number = values.length - 1; number > 0; number--) {
      if (!used[number]) {
        values[number] = null;
        free = number;
      }
    }
    if (free == ASIDE && values.length < ASIDE) {
      free = values.length;
      values = Arrays.copyOf(values, Math.min(ASIDE, 2 * values.length));
    }
    return free;
  }
}
