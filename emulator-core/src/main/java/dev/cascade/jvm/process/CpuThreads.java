package dev.cascade.jvm.process;

import dev.cascade.engine.LowLevel;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.Metrics;
import dev.cascade.node.ProcessSpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the work of a process's JVMs on the host's CPU. A child actor stands for each busy thread,
 * so the engine's sharing, pauses and crashes apply.
 */
public final class CpuThreads {
  private record Work() {}

  private final Env<Object> env;
  private final Metrics.Counter usage;

  // Both are bounded by the living threads.
  private final List<Worker> all = new ArrayList<>();
  private final Deque<Worker> idle = new ArrayDeque<>();

  /** One child, and its present work. */
  final class Worker {
    private final ActorRef<Work> actor;
    private @Nullable LowLevel own;
    private Cost cost = Cost.FREE;
    private Runnable then = () -> {};
    private long earlierNanos;
    private long reportedNanos;

    private Worker() {
      actor =
          env.spawn(
              "thread-" + (all.size() + 1),
              ProcessSpec.<Work>of(
                      child -> {
                        own = (LowLevel) child;
                        return Behaviors.receiveMessage(
                            work -> {
                              finish();
                              return Behaviors.same();
                            });
                      })
                  .cost(work -> cost));
    }

    private void finish() {
      report();
      earlierNanos = totalNanos();
      idle.push(this);
      then.run();
    }

    private void report() {
      usage.add(Math.max(0, totalNanos() - reportedNanos));
      reportedNanos = Math.max(reportedNanos, totalNanos());
    }

    private long totalNanos() {
      return own == null ? 0 : own.ownCpuNanos();
    }

    /** The CPU time that its present work has had. */
    long usedNanos() {
      return totalNanos() - earlierNanos;
    }
  }

  /** Creates it with a counter for the CPU time, in nanoseconds. */
  public CpuThreads(Env<Object> env, Metrics.Counter usage) {
    this.env = env;
    this.usage = usage;
    env.metrics().onTick(() -> all.forEach(Worker::report));
  }

  /** Only the engine's thread calls it, in a turn of the process. */
  Worker start(long workNanos, Runnable then) {
    Worker worker = idle.poll();
    if (worker == null) {
      worker = new Worker();
      all.add(worker);
    }
    worker.cost = new Cost(workNanos, 0);
    worker.then = then;
    worker.actor.tell(new Work());
    return worker;
  }

  long totalNanos() {
    return all.stream().mapToLong(Worker::totalNanos).sum();
  }

  /** Frees the cores at the end of a JVM. */
  void cancelAll() {
    for (Worker worker : all) {
      worker.cost = Cost.FREE;
      worker.then = () -> {};
      if (worker.own != null) {
        worker.own.waiveCost();
      }
    }
  }
}
