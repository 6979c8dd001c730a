package dev.cascade.models.gossip;

import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.HostSpec.CpuDiscipline;
import dev.cascade.node.ProcessSpec;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * A thread that writes, reads and merges tables for one exchange at a time. Each of these takes its
 * CPU time, and then calls back.
 */
final class TableThread {
  /** CPU time, and the action after it. */
  private record Step(long nanos, Runnable next) {}

  private final Agent agent;
  private final Costs costs;
  private final long sliceNanos;
  private final ActorRef<Step> self;

  /** The table being written. It is null once it can no longer be sent. */
  private Wire.@Nullable Table unsent;

  private long sendByNanos;

  /** Starts the thread as a child of a process. */
  TableThread(Env<?> parent, String name, Agent agent) {
    GossipConfig config = agent.config;
    this.agent = agent;
    this.costs = agent.costs;
    // Threads that share cores need not yield them.
    this.sliceNanos =
        config.cpuDiscipline() == CpuDiscipline.PROCESSOR_SHARING
            ? Long.MAX_VALUE
            : config.timeSlice().toNanos();
    this.self =
        parent.spawn(
            name,
            ProcessSpec.<Step>of(env -> Behaviors.receiveMessage(this::onStep))
                .cost(step -> new Cost(Math.min(step.nanos(), sliceNanos), 0)));
  }

  private Behavior<Step> onStep(Step step) {

    if (step.nanos() > sliceNanos) {
      spend(step.nanos() - sliceNanos, step.next());
    } else {
      agent.afterStall(step.next());
    }
    return Behaviors.same();
  }

  /** Frees the table being written, if its deadline has passed. */
  void dropLateTable() {
    if (isLate()) {
      unsent = null;
    }
  }

  private boolean isLate() {
    return agent.nowNanos() > sendByNanos;
  }

  private void spend(long nanos, Runnable next) {
    self.tell(new Step(nanos, next));
  }

  /**
   * Copies the agent's table and encodes it, so that it is as old as that takes (sendLocalState,
   * net.go). Serf lists its statuses under its lock (LocalState, delegate.go). A table that misses
   * its deadline costs the same, but is not kept.
   */
  void write(long untilNanos, Consumer<Wire.Table> onWritten, Runnable onLate) {
    agent.catchUp();
    sendByNanos = untilNanos;
    unsent = isLate() ? null : agent.memberlist.table();
    long encodingNanos = costs.entries(agent.memberlist.view().size());
    agent.lock.take();
    spend(
        costs.statuses(agent.memberlist.intents().statuses()),
        () -> {
          agent.lock.release();
          spend(encodingNanos, () -> written(onWritten, onLate));
        });
  }

  private void written(Consumer<Wire.Table> onWritten, Runnable onLate) {
    Wire.Table table = unsent;
    unsent = null;
    if (table == null || isLate()) {
      onLate.run();
    } else {
      agent.meter.sent(table);
      onWritten.accept(table);
    }
  }

  /** Decodes the members of another agent's table. */
  void read(Wire.Table table, Runnable then) {
    spend(costs.entries(table.memberCount()), then);
  }

  /** Merges another agent's table, whenever Serf's lock is free. */
  void merge(Wire.Table table, Runnable then) {
    proceed(new Merge(agent.memberlist, costs, agent.config.snapshot(), table), then);
  }

  private void proceed(Merge merge, Runnable then) {
    Runnable again = () -> proceed(merge, then);
    if (agent.lock.isHeld()) {
      agent.lock.await(() -> spend(0, again));
    } else {
      long nanos = merge.step(agent.nowNanos());
      agent.wake();
      spend(nanos, merge.isDone() ? then : again);
    }
  }
}
