package dev.cascade.models.heartbeat;

import dev.cascade.node.Cost;
import dev.cascade.node.CostFunction;
import dev.cascade.node.Env;

/**
 * Makes heartbeats {@linkplain Env#lightWork light work}, so that a starved process misses them.
 */
public final class Heartbeats {
  /** CPU time to send or answer one: a guess, of the order of a small call to Consul 1.7.3. */
  private static final long WORK_NANOS = 100_000;

  /** Fitted to idle and starved Consul 1.7.3 and etcd 3.4.16 (docs/evidence/real-programs.md). */
  private static final long ROUND_NANOS = 1_000_000;

  private Heartbeats() {}

  /**
   * The cost of a timer or message of Raft, or of gossip's probes: waking up, sending, and the
   * program's other timers.
   */
  public static Cost round(Env<?> env) {
    return env.lightWork(ROUND_NANOS);
  }

  /** The cost of a heartbeat that an actor sends or answers now. */
  public static Cost cost(Env<?> env) {
    return env.lightWork(WORK_NANOS);
  }

  /**
   * Sets the costs of an actor that has no others.
   *
   * @param types the messages that cost a heartbeat; a timer counts by its key
   */
  public static void charge(Env<?> env, Class<?>... types) {
    CostFunction<Object> costs =
        message -> {
          for (Class<?> type : types) {
            if (type.isInstance(message)) {
              return cost(env);
            }
          }
          return Cost.FREE;
        };
    env.costs(costs);
  }
}
