package dev.cascade.models.pekko.jvm;

import dev.cascade.node.Alarm;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import dev.cascade.os.Step;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Lets busy threads compete for their host's CPU; each is a child of the node's process. */
public final class Cores {
  private record Work(Cost cost, Runnable then) {}

  private final Env<Object> env;
  private final Alarm alarm;

  // All are bounded by the threads of the dispatchers.
  private final Deque<ActorRef<Work>> idle = new ArrayDeque<>();
  private final Deque<Work> asked = new ArrayDeque<>();
  private final Deque<Work> done = new ArrayDeque<>();
  private int threads;

  public Cores(Env<Object> env) {
    this.env = env;
    this.alarm = env.alarm(new Step(() -> done.remove().then().run()));
  }

  /** Notes work, which begins with {@link #start}. */
  void spend(Cost cost, Runnable then) {
    asked.add(new Work(cost, then));
  }

  /** Call it outside a JVM's turn, since it uses the engine's own ActorSystem. */
  void start() {
    while (!asked.isEmpty()) {
      (idle.isEmpty() ? newThread() : idle.pop()).tell(asked.remove());
    }
  }

  private ActorRef<Work> newThread() {
    return env.spawn(
        "thread-" + ++threads,
        ProcessSpec.<Work>of(
                thread ->
                    Behaviors.receiveMessage(
                        work -> {
                          idle.push(thread.context().getSelf());
                          done.add(work);
                          alarm.ringAt(0);
                          return Behaviors.same();
                        }))
            .cost(Work::cost));
  }
}
