package dev.cascade.models.database;

import dev.cascade.models.database.LockQueue.Handover;
import dev.cascade.models.database.LockTable.Row;
import dev.cascade.models.database.RowLock.Mode;
import dev.cascade.node.Env;
import dev.cascade.node.Metrics;
import dev.cascade.node.Occupancy;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/** Owns a database host's locks: grants them, and ends waits that take too long. */
final class LockManager extends AbstractBehavior<LockManager.Command> {
  /** Hold time of a lock that its query keeps until {@link Release}. */
  static final long UNTIL_RELEASE = -1;

  sealed interface Command {}

  /** The ways in which a request for a lock ends. */
  enum Result {
    GRANTED,
    LOCK_TIMEOUT,
    DEADLINE
  }

  /** A request for a lock, and its state, which only the manager touches. */
  static final class Lock implements Command {
    private final Row row;
    private final Mode mode;
    private final long holdNanos;
    private final @Nullable Duration timeout;
    private final long deadlineNanos;
    private final Occupancy.@Nullable Hold connection;
    private final Consumer<Result> then;

    private long number;
    private long sinceNanos;
    private long timeoutAtNanos;
    private boolean waits;
    private boolean isRestarted; // since its timer was set

    /**
     * Creates a request.
     *
     * @param holdNanos time after which the lock is released and the query told; or {@link
     *     #UNTIL_RELEASE}, to tell it at once
     * @param timeout limit of one wait; null if there is none
     * @param deadlineNanos monotonic time at which the query stops waiting, or {@link
     *     Timeouts#NEVER}
     */
    Lock(
        Row row,
        Mode mode,
        long holdNanos,
        @Nullable Duration timeout,
        long deadlineNanos,
        Occupancy.@Nullable Hold connection,
        Consumer<Result> then) {
      this.connection = connection;
      this.row = row;
      this.mode = mode;
      this.holdNanos = holdNanos;
      this.timeout = timeout;
      this.deadlineNanos = deadlineNanos;
      this.then = then;
    }
  }

  /**
   * Releases the locks of a query.
   *
   * @param changed whether it has committed a change
   */
  record Release(List<Lock> locks, boolean changed) implements Command {}

  private record Over(Lock holder) implements Command {}

  private record TimedOut(Lock waiter) implements Command {}

  private final Env<Command> env;
  private final TimerScheduler<Command> timers;

  private final LockTable<Lock> table;
  private final Metrics.Gauge waiting;
  private final Metrics.Histogram waits;
  private final Metrics.Counter timeouts;
  private final LockHolders holders;
  private long requests;

  private LockManager(
      Env<Command> env, TimerScheduler<Command> timers, String database, @Nullable Preset preset) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.table = new LockTable<>(preset, env.random("scheduler"));
    this.waiting =
        env.metrics()
            .gauge(
                "database_locks_waiting", "database", database, "process", env.self().topProcess());
    this.waits = env.metrics().histogram("database_lock_wait_seconds", "database", database);
    this.timeouts = env.metrics().counter("database_lock_timeouts_total", "database", database);
    this.holders = new LockHolders(env.metrics(), database);
    waiting.set(0);
  }

  static ProcessSpec<Command> spec(String database, int connections, @Nullable Preset preset) {
    ProcessSpec<Command> spec =
        ProcessSpec.of(
            env -> Behaviors.withTimers(timers -> new LockManager(env, timers, database, preset)));
    // Each connection has one request, one timer for it, and the release of its last query.
    return spec.mailbox(3 * connections + 1, Overflow.DROP_NEWEST);
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Lock.class, this::onLock)
        .onMessage(Release.class, this::onRelease)
        .onMessage(Over.class, this::onOver)
        .onMessage(TimedOut.class, this::onTimedOut)
        .build();
  }

  private Behavior<Command> onLock(Lock lock) {
    lock.number = requests++;
    lock.sinceNanos = env.monotonicNanos();
    if (table.acquire(lock.row, lock, lock.mode)) {
      grant(lock);
    } else {
      lock.waits = true;
      holders.waits(lock.row, lock.connection);
      lock.timeoutAtNanos = Timeouts.after(lock.sinceNanos, lock.timeout);
      setTimer(lock);
      waiting.set(table.waiting());
    }
    return this;
  }

  private void setTimer(Lock waiter) {
    waiter.isRestarted = false;
    long due = Math.min(waiter.timeoutAtNanos, waiter.deadlineNanos);
    if (due != Timeouts.NEVER) {
      Duration left = Duration.ofNanos(Math.max(0, due - env.monotonicNanos()));
      timers.startSingleTimer("wait " + waiter.number, new TimedOut(waiter), left);
    }
  }

  private Behavior<Command> onRelease(Release release) {
    for (Lock lock : release.locks()) {
      holders.releases(lock.row, lock.connection);
      hand(table.release(lock.row, lock, release.changed()));
    }
    return this;
  }

  private Behavior<Command> onOver(Over over) {
    Lock holder = over.holder();
    holders.releases(holder.row, holder.connection);
    hand(table.release(holder.row, holder, false));
    holder.then.accept(Result.GRANTED);
    return this;
  }

  private Behavior<Command> onTimedOut(TimedOut timeout) {
    Lock waiter = timeout.waiter();
    if (waiter.waits && waiter.isRestarted) {
      setTimer(waiter);
    } else if (waiter.waits) { // else it was granted in the same instant
      waiter.waits = false;
      holders.resumes(waiter.row, waiter.connection);
      hand(table.leave(waiter.row, waiter));
      if (waiter.timeoutAtNanos < waiter.deadlineNanos) {
        timeouts.increment();
        waiter.then.accept(Result.LOCK_TIMEOUT);
      } else {
        waiter.then.accept(Result.DEADLINE);
      }
    }
    return this;
  }

  private void hand(Handover<Lock> handover) {
    handover.granted().forEach(this::grant);
    for (Lock waiter : handover.restarted()) {
      waiter.timeoutAtNanos = Timeouts.after(env.monotonicNanos(), waiter.timeout);
      waiter.isRestarted = true;
    }
    waiting.set(table.waiting());
  }

  private void grant(Lock lock) {
    if (lock.waits) {
      holders.resumes(lock.row, lock.connection);
    }
    holders.takes(lock.row, lock.connection);
    lock.waits = false;
    timers.cancel("wait " + lock.number);
    waits.recordNanos(env.monotonicNanos() - lock.sinceNanos);
    if (lock.holdNanos == UNTIL_RELEASE) {
      lock.then.accept(Result.GRANTED);
    } else {
      timers.startSingleTimer(
          "hold " + lock.number, new Over(lock), Duration.ofNanos(lock.holdNanos));
    }
  }
}
