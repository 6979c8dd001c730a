package dev.cascade.models.gossip;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One value for each agent of a shard, of which few differ at a time: a byte for each agent numbers
 * one of them. More than 255 different ones are kept aside.
 *
 * @param <T> immutable values that are equal when they say the same
 */
class AgentColumn<T> {
  private static final int UNKNOWN = 0;
  private static final int ASIDE = 255;

  private @Nullable Object[] values = new @Nullable Object[4];
  private byte[] agents = new byte[0];
  private final Map<Integer, T> aside = new LinkedHashMap<>(0);

  /** An agent's value; null if it has none. */
  @SuppressWarnings("unchecked") // set() puts in nothing else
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
    agents[agent] = UNKNOWN; // so that its old value may be free
    int number = value == null ? UNKNOWN : numberOf(value);
    agents[agent] = (byte) number;
    if (number == ASIDE && value != null) {
      aside.put(agent, value);
    }
  }

  /** Agents for which there is room. */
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

  /** Forgets what nobody has any more; the first free number, or ASIDE. */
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
