package dev.cascade.models.consul;

import dev.cascade.node.Cause;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.Holder;
import dev.cascade.node.Metrics;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * The threads on which a server builds long answers, one for each core. The server's mailbox stands
 * for Go's queue of runnable goroutines, which has no priorities: a list goes to its end after each
 * time slice, and while all cores are busy the server takes no message, not even Raft's.
 */
final class ListThreads {
  private static final String WORK = "lists of the catalog";

  /**
   * The share of a host that lists can have.
   *
   * @param count lists that are built at a time
   * @param timeSlice CPU time after which a list yields
   */
  record Cores(int count, Duration timeSlice) {}

  /**
   * An answer that is sent once its CPU time is spent; to be given to {@link #run}.
   *
   * @param client null if the server itself gets the answer
   */
  record Job(@Nullable ReplyTo client, WireMessage answer, long workNanos) implements WireMessage {}

  private final Env<WireMessage> server;
  private final String service;
  private final int cores;
  private final long sliceNanos;
  private final ArrayDeque<ActorRef<Job>> idle = new ArrayDeque<>();
  private int threads;
  private int unfinished;
  private Metrics.@Nullable Counter begun;
  private Cause growth = Cause.NONE;
  private @Nullable Runnable releaseServer;

  ListThreads(Env<WireMessage> server, String service, Cores cores) {
    this.service = service;
    this.server = server;
    this.cores = cores.count();
    this.sliceNanos = cores.timeSlice().toNanos();
  }

  /** Keeps the growth that this turn has counted: a list takes as long as the catalog is large. */
  void catalogGrew() {
    growth = server.cause();
  }

  /** Whether lists are being built, or wait for a core. */
  boolean hasWork() {
    return unfinished > 0;
  }

  /** Counts a new list, and runs its first slice. */
  void begin(Job job) {
    if (begun == null) {
      begun = server.metrics().counter("consul_lists_total", "service", service, "work", WORK);
    }
    Cause asked = server.cause();
    server.resume(growth);
    begun.increment();
    server.resume(asked);
    unfinished++;
    run(job);
  }

  /** Runs a job's next slice. Call it in a turn of the server, which it may block. */
  void run(Job job) {
    if (isFull()) { // a new leader answers all its held calls in one turn
      server.context().getSelf().tell(job);
      return;
    }
    ActorRef<Job> thread = idle.isEmpty() ? spawn() : idle.pop();
    thread.tell(job);
    if (isFull()) {
      releaseServer = server.block();
    }
  }

  private boolean isFull() {
    return idle.isEmpty() && threads == cores;
  }

  private ActorRef<Job> spawn() {
    ActorRef<WireMessage> queue = server.context().getSelf();
    return server.spawn(
        "list-" + ++threads,
        ProcessSpec.<Job>of(
                env -> {
                  env.worksFor(new Holder(env.host().entry(), Holder.Kind.OTHER, WORK));
                  return Behaviors.receiveMessage(job -> afterSlice(env, job, queue));
                })
            .cost(job -> new Cost(Math.min(job.workNanos(), sliceNanos), 0)));
  }

  private Behavior<Job> afterSlice(Env<Job> thread, Job job, ActorRef<WireMessage> queue) {
    if (job.workNanos() > sliceNanos) {
      queue.tell(new Job(job.client(), job.answer(), job.workNanos() - sliceNanos));
    } else if (job.client() == null) {
      queue.tell(job.answer());
    } else {
      thread.reply(job.client(), job.answer());
    }
    unfinished -= job.workNanos() > sliceNanos ? 0 : 1;
    idle.push(thread.context().getSelf());
    if (releaseServer != null) {
      releaseServer.run();
      releaseServer = null;
    }
    return Behaviors.same();
  }
}
