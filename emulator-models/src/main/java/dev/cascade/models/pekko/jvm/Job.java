package dev.cascade.models.pekko.jvm;

import dev.cascade.models.pekko.adapter.Actors;
import dev.cascade.models.pekko.link.Preemptions;
import dev.cascade.node.internal.ProgramEnv;
import org.apache.pekko.dispatch.Envelope;
import org.apache.pekko.dispatch.Mailbox;
import org.jspecify.annotations.Nullable;

/** A task of a pool, or the mailbox of an actor, which runs in steps. */
final class Job {
  private final Jvm jvm;
  private final Pool pool;
  private final Runnable task;
  private final Actors.@Nullable State actor;
  private long submitted;
  private int handled;
  private @Nullable Envelope served;

  long priority;

  /** The carrier on which it must go on; null if any will do. */
  @Nullable Carrier carrier;

  /** Whether it has told its pool that it may wait, as by Scala's {@code blocking}. */
  boolean isManaged;

  /** Whether its pool was shut down at once before it began. */
  boolean isInterrupted;

  Job(Jvm jvm, Pool pool, Runnable task) {
    this.jvm = jvm;
    this.pool = pool;
    this.task = task;
    this.actor = task instanceof Mailbox mailbox ? jvm.actors().of(mailbox.actor()) : null;
    this.submitted = jvm.threads().stamp();
  }

  Pool pool() {
    return pool;
  }

  Runnable task() {
    return task;
  }

  String name() {
    return task instanceof Mailbox mailbox ? Actors.pathOf(mailbox.actor()) : "A future or thread";
  }

  boolean isUsersActor() {
    return task instanceof Mailbox mailbox && Actors.pathOf(mailbox.actor()).startsWith("/user");
  }

  boolean isActorOrNewerThan(long stamp) {
    return actor != null || submitted > stamp;
  }

  long touched() {
    return actor == null ? submitted : Math.max(submitted, actor.touched());
  }

  void step(boolean mayTakeTime) {
    if (actor == null) {
      jvm.runAsThread(task);
      pool.release();
    } else {
      step((Mailbox) task, actor, mayTakeTime);
    }
  }

  /** Mailbox.run, one message at a time; the mailbox stays scheduled between them. */
  private void step(Mailbox mailbox, Actors.State state, boolean mayTakeTime) {
    Envelope message = served;
    served = null;
    if (message == null && !mailbox.isClosed()) {

      mailbox.processAllSystemMessages();
      message = mailbox.shouldProcessMessage() ? mailbox.dequeue() : null;
      state.recount(mailbox, message == null ? 0 : 1);
      if (message != null && mayTakeTime && beginsDelay(state)) {
        served = message;
        return;
      }
    }
    if (message != null) {
      mailbox.actor().invoke(message);
      mailbox.processAllSystemMessages();
      if (++handled < mailbox.dispatcher().throughput()
          && mailbox.shouldProcessMessage()
          && mailbox.hasMessages()) {
        submitted = jvm.threads().stamp();
        jvm.threads().makeReady(this);
        return;
      }
    }
    pool.release();
    mailbox.setAsIdle();
    mailbox.dispatcher().registerForExecution(mailbox, false, false);
  }

  private boolean beginsDelay(Actors.State state) {
    Runnable then = () -> jvm.threads().makeReady(this);
    if (!state.cost().isFree()) {
      jvm.spend(state.cost(), then);
      return true;
    }
    // Pekko awaits its other actors under real locks, and plain runs keep their exact times.
    long nanos =
        state.isOfApplication() && ((ProgramEnv) jvm.env()).isSearch()
            ? jvm.local(Preemptions.class, () -> new Preemptions(jvm.env())).nextNanos()
            : 0;
    if (nanos > 0) {
      jvm.timers().after(nanos, then);
    }
    return nanos > 0;
  }
}
