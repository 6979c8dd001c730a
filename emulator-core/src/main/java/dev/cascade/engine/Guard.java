package dev.cascade.engine;

import dev.cascade.engine.agent.AskStages;
import dev.cascade.engine.agent.Instrumenting;
import dev.cascade.engine.agent.Sentry;
import dev.cascade.engine.agent.StuckThreads;
import dev.cascade.engine.check.Usage;
import dev.cascade.time.Moment;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorInitializationException;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.internal.RestartSupervisor;
import org.jspecify.annotations.Nullable;

/**
 * Detects rule violations in a shard and keeps the first: contact that bypasses the network,
 * foreign threads, unexpected exceptions and endless turns.
 */
public final class Guard {
  private final Shard shard;
  private final Recent recent = new Recent();
  private List<Shard> all = List.of();
  private Thread owner = Thread.currentThread();
  private volatile boolean working = true; // construction counts as work
  private @Nullable Moment failedAt; // written before the failure itself
  private @Nullable PlainProcesses plain; // only in a search with such processes
  private volatile boolean isStuck;
  private boolean wasWarned;
  private boolean misplaced;
  private volatile @Nullable RunFailure failure; // polled by other threads

  Guard(Shard shard) {
    this.shard = shard;
  }

  /** The shards of the run, this one among them. */
  void beside(List<Shard> shards) {
    all = shards;
  }

  /** Makes the current thread the shard's owner; access from any other thread fails the run. */
  void own() {
    owner = Thread.currentThread();
    working = true;
    AskStages.use(shard::execute);
    if (plain != null) {
      Sentry.use(plain.sentry());
    }
  }

  /** Marks the owner thread as no longer working on this shard. */
  void leave() {
    working = false;
    AskStages.use(null);
    if (plain != null) {
      Sentry.use(null);
    }
    if (isStuck) {
      recover();
    }
  }

  /** The watchdog's measures were for the turn, which has ended. */
  private synchronized void recover() {
    isStuck = false;
    wasWarned = false;
    StuckThreads.release();
    Thread.interrupted();
  }

  /** Places a user's model, and from then on emulates or refuses real calls. */
  void watchRealCalls(Runnable placing) {
    if (plain == null) {
      plain = new PlainProcesses(shard);
    }
    Sentry.use(plain.sentry()); // sees the generators that the model seeds
    try {
      placing.run();
    } finally {
      Sentry.use(null);
    }
  }

  /** Allows a method's real calls on the current host. */
  void allow(String method) {
    if (plain != null) {
      plain.allow(method);
    }
  }

  List<Usage> realCalls() {
    return plain == null ? List.of() : plain.usage();
  }

  List<String> unwatchedCalls() {
    return plain == null ? List.of() : Instrumenting.warnings();
  }

  /** A thread that works while another one waits for it; no API. */
  public interface Deputy {
    /** Returns a thread's handler of exceptions, if that is one; else null. */
    static @Nullable Deputy of(Thread thread) {
      return thread.getUncaughtExceptionHandler() instanceof Deputy deputy ? deputy : null;
    }

    /** Whether a thread works for another one now. */
    static boolean isAtWork(Thread thread, Thread waiting) {
      Deputy deputy = of(thread);
      return deputy != null && deputy.worksFor(waiting);
    }

    boolean worksFor(Thread waiting);

    /** Whether it has got on since the last question, so that its long turn is not stuck. */
    default boolean hasAdvanced() {
      return false;
    }
  }

  private boolean isAtWork() {
    Thread current = Thread.currentThread();
    return working && (current == owner || Deputy.isAtWork(current, owner));
  }

  boolean hasFailed() {
    return failure != null;
  }

  public @Nullable RunFailure failure() {
    return failure;
  }

  /** Where in the order of events the failure came up, or null if there is none. */
  public @Nullable Moment failedAt() {
    return failure == null ? null : failedAt;
  }

  /** The failure with its place in the order of events, or null if there is none. */
  @Nullable OrderedFailure failed() {
    RunFailure seen = failure;
    return seen == null || failedAt == null ? null : new OrderedFailure(seen, failedAt, misplaced);
  }

  /** Remembers a turn, to be shown if its actor fails. */
  void turn(ProcessQueue process, MessageType type, Message message) {
    recent.add(shard.nowNanos(), process, type, message.from);
  }

  /** Checks that the sender and receiver of a direct message are on the same host. */
  void checkContact(ProcessQueue target, Object payload) {
    HostRuntime here = shard.currentHost();
    if (isAtWork() && (here == null || target.host() == here)) {
      return;
    }
    Guard teller = teller("a message", payload, target);
    String name = teller.shard.currentName();
    teller.contact(
        name
            + " told "
            + target.description()
            + " directly ("
            + MessageType.nameOf(payload)
            + "). Hosts communicate only over the network: use env.send with the receiver's"
            + " Address.");
  }

  /** Fails the run if a message ends a back-off that Pekko has drawn from ThreadLocalRandom. */
  void checkRestart(ProcessQueue target, Object payload) {
    if (payload instanceof RestartSupervisor.ScheduledRestart restart
        && restart.owner().org$apache$pekko$actor$typed$internal$RestartSupervisor$$strategy
            instanceof SupervisorStrategy.Backoff backoff
        && backoff.randomFactor() != 0) {
      fail(
          RunFailure.Kind.MODEL,
          target.description(),
          ("%s is supervised by SupervisorStrategy.restartWithBackoff with a randomFactor (%s), for"
                  + " which Pekko's RestartSupervisor.calculateDelay calls ThreadLocalRandom: no two"
                  + " runs would be the same. Use the factor 0.0, and draw the minBackoff from"
                  + " env.random.")
              .formatted(target.description(), backoff.randomFactor()),
          null);
    }
  }

  /** Checks that a system message, such as watch or stop, does not cross hosts. */
  void checkSystemContact(ProcessQueue target, Object message) {
    HostRuntime here = shard.currentHost();
    HostRuntime there = target.host();
    if (isAtWork() && (here == null || there == null || there == here)) {
      return;
    }
    Guard teller = teller("a system message", message, target);
    String name = teller.shard.currentName();
    teller.contact(
        name
            + " reached "
            + target.description()
            + " without using the network ("
            + message.getClass().getSimpleName()
            + "). Watch and stop only actors of your own host.");
  }

  /** The guard of the shard that this thread works for. */
  private Guard teller(String what, Object object, ProcessQueue target) {
    for (Shard other : all) {
      if (other.guard().isAtWork()) {
        return other.guard();
      }
    }
    checkThread(what, object, target);
    return this;
  }

  /** Fails the run and throws in the sender, so that its message cannot reach another shard. */
  private void contact(String message) {
    IllegalStateException trace = new IllegalStateException(message);
    fail(RunFailure.Kind.CONTACT, shard.currentName(), message, trace);
    throw trace;
  }

  /**
   * Fails the run unless the shard's own thread is calling.
   *
   * @param what description of the submitted object
   * @param object the submitted object
   * @param target the receiver; null if unknown, in which case the current actor is blamed
   */
  void checkThread(String what, Object object, @Nullable ProcessQueue target) {
    if (isAtWork()) {
      return;
    }
    String name = target == null ? shard.currentName() : target.description();
    String message =
        "The thread ("
            + Thread.currentThread().getName()
            + "), which does not belong to the emulation, submitted "
            + what
            + " ("
            + object.getClass().getName()
            + ")"
            + (target == null ? "" : " to " + name)
            + ". Maybe a future was completed without the actor's execution context?";
    IllegalStateException trace = new IllegalStateException(message);
    fail(RunFailure.Kind.FOREIGN_THREAD, name, message, trace);
    throw trace;
  }

  /** Fails the run because a host had implausibly many turns in one instant. */
  void livelock(ProcessQueue process, String what) {
    fail(
        RunFailure.Kind.LIVELOCK,
        process.description(),
        what + ". Maybe two processes answer each other without a cost, or a timer has no delay?",
        null);
  }

  /** Fails the run because of an actor's exception that no supervisor handles. */
  void unplanned(@Nullable ProcessQueue process, Throwable cause) {
    releaseMemoryFor(cause);
    failedWith(
        cause,
        RunFailure.Kind.MODEL,
        process == null ? shard.currentName() : process.description());
  }

  /** Fails the run because an actor launched a host with a duplicate name. */
  void nameTaken(String asker, String host) {
    fail(
        RunFailure.Kind.MODEL,
        asker,
        asker
            + " launched a host named ("
            + host
            + "), but there is one already. Maybe use a unique name, or terminate the other"
            + " host first?",
        null);
  }

  /** Reports an exception that reached the shard's loop, from the current actor or the engine. */
  void escaped(Throwable cause) {
    releaseMemoryFor(cause);
    ProcessQueue process = shard.current();
    boolean ours = process == null || process.host() == null;
    failedWith(cause, ours ? RunFailure.Kind.INTERNAL : RunFailure.Kind.MODEL, shard.currentName());
  }

  /** A message is faster than the layout allows; the run begins anew with another one. */
  void misplaced(Parcel parcel) {
    misplaced |= failure == null;
    fail(
        RunFailure.Kind.INTERNAL,
        shard.currentName(),
        "A parcel arrives too soon for its shard: " + parcel,
        null);
  }

  /** Fails the run with an internal engine error. */
  public void internal(Throwable cause) {
    failedWith(cause, RunFailure.Kind.INTERNAL, shard.currentName());
  }

  /**
   * Fails the run because a turn does not end; called by the watchdog's thread, and again if the
   * turn goes on.
   */
  synchronized void stuck(String actor) {
    StuckTurn turn = StuckTurn.of(owner);
    String message = turn.describe(actor);
    Deputy deputy = Deputy.of(turn.thread());
    if (!working || (!isStuck && deputy != null && deputy.hasAdvanced())) {
      return;
    }
    if (wasWarned) {
      StuckTurn.endJvm();
    }
    if (isStuck) {
      wasWarned = true;
      System.err.printf("error: With the seed %d, %s%n", shard.seed(), message);
      StuckTurn.warnOfEnd();
      return;
    }
    isStuck = true;
    if (!working) { // the owner has just left, and might never be released
      isStuck = false;
      return;
    }
    fail(RunFailure.Kind.STUCK, actor, message, turn.trace());
    StuckThreads.unwind(turn.thread());
    owner.interrupt();
  }

  /** Fails the run with an exception; running out of memory is not blamed on model or engine. */
  private void failedWith(Throwable cause, RunFailure.Kind otherwise, String actor) {
    AssertionError assertion = assertionIn(cause);
    if (assertion != null) {
      fail(
          RunFailure.Kind.VIOLATION,
          actor,
          Objects.requireNonNullElse(assertion.getMessage(), "An assertion failed.").strip(),
          assertion);
    } else if (cause instanceof OutOfMemoryError full && !shard.inspection().programs().isEmpty()) {
      ProcessQueue process = shard.current();
      HostRuntime host = process == null ? null : process.host();
      fail(
          RunFailure.Kind.MEMORY,
          actor,
          FullMemory.describe(
              full, host == null ? null : host.name(), shard.inspection().programs()),
          FullMemory.detached(full));
    } else if (cause instanceof OutOfMemoryError full) {
      fail(RunFailure.Kind.MEMORY, actor, RunFailure.fullMemory(full), cause);
    } else {
      fail(otherwise, actor, messageOf(cause), cause);
    }
  }

  private static String messageOf(Throwable cause) {
    Throwable inner = cause instanceof ActorInitializationException ? cause.getCause() : cause;
    if (inner instanceof LinkageError) {
      return LibraryClash.in(inner).orElseGet(cause::toString);
    }
    return String.valueOf(cause instanceof CannotEmulateException ? cause.getMessage() : cause);
  }

  private static void releaseMemoryFor(Throwable cause) {
    if (cause instanceof OutOfMemoryError) {
      FullMemory.release();
    }
  }

  /** The failed assertion behind an exception, unless it is one of Pekko's own. */
  private static @Nullable AssertionError assertionIn(Throwable thrown) {
    Throwable inner = thrown instanceof ActorInitializationException ? thrown.getCause() : thrown;
    return inner instanceof AssertionError assertion
            && Stream.of(assertion.getStackTrace())
                .map(StackTraceElement::getClassName)
                .dropWhile(name -> name.startsWith("scala."))
                .limit(1)
                .noneMatch(name -> name.startsWith("org.apache.pekko."))
        ? assertion
        : null;
  }

  /** Ends the run because the current turn has violated an invariant. */
  void violated(String message, @Nullable Throwable cause) {
    fail(RunFailure.Kind.VIOLATION, shard.currentName(), message, cause);
  }

  /** Fails the run because the current turn asks for what this kind of run cannot do. */
  void unsupported(String message) {
    fail(RunFailure.Kind.MODEL, shard.currentName(), message, null);
  }

  private synchronized void fail(
      RunFailure.Kind kind, String actor, String message, @Nullable Throwable cause) {
    if (failure == null) {
      List<String> last = recent.lastOf(actor);
      failedAt = shard.moment();
      failure = new RunFailure(kind, shard.nowNanos(), actor, message, last, cause);
    }
  }
}
