package dev.cascade.node;

import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** A pool's listening socket: takes work from the network to the queue. */
final class PoolSocket<R> extends AbstractBehavior<R> {
  /**
   * Delay between two messages that arrive in the same instant, as a backlog does when a paused
   * program resumes. About one system call (a guess); messages that arrive singly cost nothing.
   */
  private static final Cost ACCEPT = new Cost(0, 1_000);

  private enum Started {
    INSTANCE
  }

  private final Env<R> env;
  private final ActorRef<PoolQueue.Command> line;
  private long lastNanos = -1;

  /** Returns the socket, which opens after the program's start time. */
  static <R> Behavior<R> create(Env<R> env, WorkerPool<R> pool, Duration startTime) {
    if (startTime.isZero()) {
      return new PoolSocket<>(env, pool);
    }
    @SuppressWarnings("unchecked") // no message is cast to the work's type here
    R started = (R) Started.INSTANCE;
    env.listen(false);
    env.alarm(started).ringAt(env.monotonicNanos() + startTime.toNanos());
    return Behaviors.receiveMessage(
        message -> {
          if (message instanceof Started) {
            env.listen(true);
            return new PoolSocket<>(env, pool);
          }
          if (message instanceof WorkerPool.Finish) {
            env.control().kill(env.self().process()); // it has no work to finish
          } else {
            env.dropped(message, "no-listener");
          }
          return Behaviors.same();
        });
  }

  private PoolSocket(Env<R> env, WorkerPool<R> pool) {
    super(env.context());
    this.env = env;
    ProcessSpec<PoolQueue.Command> queue =
        ProcessSpec.of(queueEnv -> new PoolQueue<>(queueEnv, pool, env));
    // All workers may report in one instant, as when a paused program resumes.
    int capacity = ProcessSpec.DEFAULT_CAPACITY + pool.workers();
    this.line = env.spawn("queue", queue.mailbox(capacity, Overflow.DROP_NEWEST));
    env.costs(work -> env.monotonicNanos() == lastNanos ? ACCEPT : Cost.FREE);
  }

  @Override
  public Receive<R> createReceive() {
    return newReceiveBuilder().onAnyMessage(this::onWork).build();
  }

  private Behavior<R> onWork(R work) {
    Object message = work;
    if (message instanceof WorkerPool.Finish) {
      line.tell(PoolQueue.Close.INSTANCE);
      return this;
    }
    lastNanos = env.monotonicNanos();
    line.tell(new PoolQueue.Arrived(work));
    return this;
  }
}
