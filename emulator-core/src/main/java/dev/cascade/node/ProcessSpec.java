package dev.cascade.node;

import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;

/**
 * The specification of a process: its behavior, mailbox and message costs.
 *
 * @param <C> the process's message type
 * @param behavior makes the actor; called again after a crash, so state lives in what it returns
 * @param capacity messages the mailbox holds, the one in service included
 * @param overflow the policy for a message that arrives at a full mailbox
 * @param cost the cost of a message, if it depends on the message alone; {@link Env#costs} replaces
 *     it
 * @param lane the lane of a message: lower lanes are served first, first in first out within one
 * @param cpuLimitCores cores that the process and its children can use at any instant, as with so
 *     many event loops; infinite if unlimited. A container's CPU limit is a quota instead.
 * @param container the container that the process and its children form; null for none
 * @param onExit called when the process has ended; null if nobody waits for that
 */
public record ProcessSpec<C>(
    Function<Env<C>, Behavior<C>> behavior,
    int capacity,
    Overflow overflow,
    CostFunction<? super C> cost,
    ToIntFunction<? super C> lane,
    double cpuLimitCores,
    @Nullable Container container,
    @Nullable Consumer<Exit> onExit) {

  /** Default mailbox capacity in messages: a guess, large enough not to be reached by accident. */
  public static final int DEFAULT_CAPACITY = 10_000;

  /** Lanes are numbered 0 to 7. */
  public static final int LANES = 8;

  /** No message costs anything. */
  public static final CostFunction<Object> FREE = message -> Cost.FREE;

  /** Every message waits in the same lane. */
  public static final ToIntFunction<Object> ONE_LANE = message -> 0;

  public ProcessSpec {
    if (capacity < 1) {
      throw new IllegalArgumentException(
          "The capacity (" + capacity + ") must be at least 1: the message in service counts.");
    }
    if (!(cpuLimitCores > 0)) {
      throw new IllegalArgumentException(
          "The CPU limit (" + cpuLimitCores + " cores) must be positive.");
    }
  }

  /** A process whose messages cost nothing, with the default mailbox. */
  public static <C> ProcessSpec<C> of(Function<Env<C>, Behavior<C>> behavior) {
    return new ProcessSpec<>(
        behavior,
        DEFAULT_CAPACITY,
        Overflow.DROP_NEWEST,
        FREE,
        ONE_LANE,
        Double.POSITIVE_INFINITY,
        null,
        null);
  }

  /** Returns a copy with another mailbox. */
  public ProcessSpec<C> mailbox(int newCapacity, Overflow newOverflow) {
    return new ProcessSpec<>(
        behavior, newCapacity, newOverflow, cost, lane, cpuLimitCores, container, onExit);
  }

  /** Returns a copy that runs a step at each start, before its behavior is made. */
  public ProcessSpec<C> preparedBy(Consumer<Env<C>> step) {
    return new ProcessSpec<>(
        env -> {
          step.accept(env);
          return behavior.apply(env);
        },
        capacity,
        overflow,
        cost,
        lane,
        cpuLimitCores,
        container,
        onExit);
  }

  /** Returns a copy with other costs. */
  public ProcessSpec<C> cost(CostFunction<? super C> newCost) {
    return new ProcessSpec<>(
        behavior, capacity, overflow, newCost, lane, cpuLimitCores, container, onExit);
  }

  /** Returns a copy with priority lanes. */
  public ProcessSpec<C> lanes(ToIntFunction<? super C> newLane) {
    return new ProcessSpec<>(
        behavior, capacity, overflow, cost, newLane, cpuLimitCores, container, onExit);
  }

  /** Returns a copy that uses at most this many cores at any instant. */
  public ProcessSpec<C> cpuLimit(double cores) {
    return new ProcessSpec<>(behavior, capacity, overflow, cost, lane, cores, container, onExit);
  }

  /**
   * Returns a copy that runs as a container, with its children.
   *
   * @param name the label of its metrics, the same for all replicas
   */
  public ProcessSpec<C> container(String name, Resources resources) {
    return container(new Container(name, resources, 0));
  }

  /** Returns a copy that runs as this container, with its children. */
  public ProcessSpec<C> container(Container newContainer) {
    return new ProcessSpec<>(
        behavior, capacity, overflow, cost, lane, cpuLimitCores, newContainer, onExit);
  }

  /**
   * Returns a copy whose end is reported in the same instant, unless its starter has ended too. The
   * listener runs outside any turn and should only tell the starter: {@code exit -> self.tell(new
   * Ended(exit))}. The process's name is free again by then.
   *
   * <p>A process without a listener that its host's boot has started is restarted by the host, with
   * back-off, after {@link Exit#CRASHED} and {@link Exit#OUT_OF_MEMORY}.
   */
  public ProcessSpec<C> onExit(Consumer<Exit> listener) {
    return new ProcessSpec<>(
        behavior, capacity, overflow, cost, lane, cpuLimitCores, container, listener);
  }
}
