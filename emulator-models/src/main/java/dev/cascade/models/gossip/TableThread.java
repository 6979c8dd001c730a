package dev.cascade.models.gossip;

import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * A thread that reads and writes tables for one exchange at a time. After each time slice it lets
 * other threads of its host run, as Go's scheduler makes it do.
 */
final class TableThread extends AbstractBehavior<TableThread.Work> {
  private final Env<Work> env;
  private final long sliceNanos;
  private final ActorRef<WireMessage> exchanges;

  private TableThread(Env<Work> env, long sliceNanos, ActorRef<WireMessage> exchanges) {
    super(env.context());
    this.env = env;
    this.sliceNanos = sliceNanos;
    this.exchanges = exchanges;
  }

  /**
   * Work for an exchange.
   *
   * @param nanos CPU time that it takes
   * @param writeNanos the last part of that time, which no time-out shortens: memberlist encodes
   *     its whole table before it touches the connection again (sendLocalState, net.go, June 2018)
   * @param untilNanos when the connection ends, by the host's monotonic clock
   * @param message the message to handle afterwards
   */
  record Work(long nanos, long writeNanos, long untilNanos, WireMessage message) {}

  /** The thread is free again, and the message can be handled unless it took too long. */
  record Done(ActorRef<Work> thread, WireMessage message, boolean isInTime)
      implements WireMessage {}

  static ProcessSpec<Work> spec(Duration timeSlice, ActorRef<WireMessage> exchanges) {
    long sliceNanos = timeSlice.toNanos();
    return ProcessSpec.<Work>of(env -> new TableThread(env, sliceNanos, exchanges))
        .cost(work -> new Cost(Math.min(work.nanos(), sliceNanos), 0));
  }

  @Override
  public Receive<Work> createReceive() {
    return newReceiveBuilder().onMessage(Work.class, this::onWork).build();
  }

  private Behavior<Work> onWork(Work work) {
    ActorRef<Work> self = getContext().getSelf();
    long left = work.nanos() - sliceNanos;
    boolean isInTime = env.monotonicNanos() <= work.untilNanos();
    if (left > 0 && (isInTime || left <= work.writeNanos())) {
      self.tell(new Work(left, work.writeNanos(), work.untilNanos(), work.message()));
    } else {
      exchanges.tell(new Done(self, work.message(), isInTime));
    }
    return this;
  }
}
