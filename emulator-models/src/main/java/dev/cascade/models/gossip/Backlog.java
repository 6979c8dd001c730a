package dev.cascade.models.gossip;

import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The work that an agent's worker has before it: rumors in the hand-off queue, and CPU time that it
 * owes. While the worker keeps up, a rumor takes effect as soon as it is read, and the worker pays
 * afterwards. Rumors queue once it owes too much or waits for the {@link MemberLock}.
 */
final class Backlog {
  /**
   * The CPU time that the worker may owe, as a share of the time for which packets wait. With less,
   * news that a real worker applied in time would miss their round; with more, a starved agent
   * would fall behind later than a real one.
   */
  private static final double CREDIT_RATIO = 0.1;

  /** The least CPU time that becomes a job. Smaller jobs need more engine events. */
  static final long JOB_NANOS = 2_000_000;

  /** Queued rumors that are applied between two looks at the credit and the lock. */
  private static final int RUMORS_AT_ONCE = 8;

  private final Env<?> socket;
  private final Agent agent;
  private final Handoff handoff;
  private final Consumer<Rumor> onDropped = this::dropped;
  private final long creditNanos;
  private long owedNanos;
  private boolean awaitsLock;
  private @Nullable Rumor lastDropped;

  /**
   * Creates an empty backlog.
   *
   * @param holdNanos the longest time for which packets wait in the {@link Socket}
   */
  Backlog(Env<?> socket, Agent agent, GossipConfig.HandoffConfig queue, long holdNanos) {
    this.creditNanos = Math.max(JOB_NANOS, (long) (CREDIT_RATIO * holdNanos));
    this.socket = socket;
    this.agent = agent;
    this.handoff = new Handoff(queue.capacity(), queue.priority(), queue.newestFirst());
  }

  /** Applies or queues a packet's rumors. Message accounting counts at most one drop a packet. */
  void add(Packet packet, long nowNanos) {
    if (handoff.size() == 0 && mayWork()) {
      agent.memberlist.hear(packet, nowNanos);
      charge();
      return;
    }
    if (handoff.offer(packet, onDropped) > 0 && lastDropped != null) {
      socket.dropped(lastDropped, "handoff full");
    }
    awaitLock();
  }

  private void dropped(Rumor rumor) {
    agent.meter.dropped(rumor);
    lastDropped = rumor;
  }

  private boolean mayWork() {
    return owedNanos < creditNanos && !agent.lock.isHeld();
  }

  /** Applies queued rumors, as far as credit and lock allow. */
  void work(long nowNanos) {
    while (handoff.size() > 0 && mayWork()) {
      agent.memberlist.hear(handoff, Math.min(RUMORS_AT_ONCE, handoff.size()), nowNanos);
      charge();
    }
    awaitLock();
  }

  private void awaitLock() {
    if (!awaitsLock && handoff.size() > 0 && agent.lock.isHeld()) {
      awaitsLock = true;
      agent.lock.await(
          () -> {
            awaitsLock = false;
            agent.wake();
          });
    }
  }

  /** Whether the worker has rumors to apply as soon as its thread is free. */
  boolean isDue() {
    return handoff.size() > 0 && !awaitsLock;
  }

  /** Adds the protocol's latest work to the worker's debt. */
  void charge() {
    owedNanos += agent.takeCpuNanos();
  }

  /** Runs the debt as one job on the worker's thread, unless it is too small yet. */
  void pay(Env<?> worker) {
    if (owedNanos >= JOB_NANOS) {
      worker.spend(new Cost(owedNanos, 0));
      owedNanos = 0;
    }
  }
}
