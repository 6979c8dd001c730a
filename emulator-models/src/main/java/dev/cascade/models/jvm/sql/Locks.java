package dev.cascade.models.jvm.sql;

import dev.cascade.models.jvm.sql.Lock.Kind;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** One session's locks, and all its waits. Callers hold the database's monitor; a wait frees it. */
final class Locks {
  /** PostgreSQL's default deadlock_timeout. */
  private static final long DEADLOCK_MILLIS = 1000;

  /** A lock whose holder only H2 knows is tried this often; a guess. Less costs CPU. */
  private static final long POLL_MILLIS = 100;

  /** Ends an attempt that must wait. It is an error because H2 ignores a listener's exceptions. */
  static final class Blocked extends Error {
    private static final long serialVersionUID = 1;

    /** Null if only H2 knows it. */
    final transient @Nullable Lock lock;

    Blocked(@Nullable Lock lock) {
      super(null, null, false, false);
      this.lock = lock;
    }

    boolean isForWholeRow() {
      return lock != null && lock.equals(Kind.ROW.exclusive(lock.name()));
    }
  }

  /** The advisory locks that outlast a transaction, each as often as it was taken. */
  final List<Lock> lasting = new ArrayList<>();

  /** The locks of the transactions that have committed while this statement waited. */
  final Set<Lock> committedMeanwhile = new LinkedHashSet<>();

  private final Set<Lock> held = new LinkedHashSet<>();
  private final Database database;
  private final SessionSettings settings;
  private long statementMillis;
  private long waits;
  private boolean isCancelled;

  Locks(Database database, SessionSettings settings) {
    this.database = database;
    this.settings = settings;
  }

  void beginStatement() {
    statementMillis = nowMillis();
    isCancelled = false;
  }

  private static long nowMillis() {
    return System.nanoTime() / 1_000_000;
  }

  long waits() {
    return waits;
  }

  void cancel() {
    isCancelled = true;
    database.notifyAll();
  }

  /** Takes a lock for the transaction without a check. */
  void add(Lock lock) {
    held.add(lock);
  }

  void take(Lock lock) throws SQLException {
    await(lock);
    add(lock);
  }

  /** Returns the names of the shared locks of a kind. */
  List<String> names(Kind kind) {
    return held.stream()
        .filter(lock -> lock.kind() == kind && lock.mode() == Lock.Mode.SHARED)
        .map(Lock::name)
        .toList();
  }

  /** Returns a mark for {@link #release}; 0 lies before all locks. */
  int mark() {
    return held.size();
  }

  void release(int mark) {
    held.stream().skip(mark).toList().forEach(held::remove);
    database.notifyAll();
  }

  void reportCommit() {
    database.waiters.keySet().forEach(waiter -> waiter.committedMeanwhile.addAll(held));
  }

  boolean isFree(Lock lock) {
    return held.contains(lock) || blockers(lock).isEmpty();
  }

  private List<Locks> holders(Lock lock) {
    List<Locks> holders = new ArrayList<>();
    for (Lock conflict : lock.conflicting()) {
      for (Session other : database.sessions.values()) {
        if (!equals(other.locks)
            && (other.locks.held.contains(conflict) || other.locks.lasting.contains(conflict))) {
          holders.add(other.locks);
        }
      }
    }
    return holders;
  }

  /** Tables and advisory locks have a queue, in which a session passes those who wait for it. */
  private List<Locks> blockers(Lock lock) {
    List<Locks> blockers = holders(lock);
    if (lock.kind() == Kind.TABLE || lock.kind() == Kind.ADVISORY) {
      database.waiters.keySet().stream()
          .takeWhile(waiter -> !equals(waiter))
          .filter(
              waiter ->
                  lock.conflicting().contains(database.waiters.get(waiter))
                      && !waiter.waitsFor(this, Locks::holders))
          .forEach(blockers::add);
    }
    return blockers;
  }

  private boolean waitsFor(Locks target, BiFunction<Locks, Lock, List<Locks>> edges) {
    Set<Locks> reached = new LinkedHashSet<>();
    Deque<Locks> open = new ArrayDeque<>(List.of(this));
    while (!open.isEmpty()) {
      Locks next = open.pop();
      Lock wanted = database.waiters.get(next);
      if (wanted != null) {
        edges.apply(next, wanted).stream().filter(reached::add).forEach(open::add);
      }
    }
    return reached.contains(target);
  }

  /**
   * Waits until a lock is free. As in PostgreSQL, a wait looks once for a deadlock, and fails
   * itself.
   */
  void await(Lock lock) throws SQLException {
    if (isFree(lock)) {
      return;
    }
    long startMillis = nowMillis();
    waits++;
    database.waiters.put(this, lock);
    try {
      while (!isFree(lock) && nowMillis() < startMillis + DEADLOCK_MILLIS) {
        pause(startMillis, startMillis + DEADLOCK_MILLIS);
      }
      if (waitsFor(this, Locks::holders)) {
        throw new SQLException("deadlock detected", "40P01");
      } else if (waitsFor(this, Locks::blockers)) {
        throw new UnsupportedSqlException(
            "Waits form a cycle through queues of locks, which PostgreSQL would reorder. Maybe migrate before the load?");
      }
      while (!isFree(lock)) {
        pause(startMillis, Long.MAX_VALUE);
      }
    } finally {
      database.waiters.remove(this);
      database.notifyAll();
    }
  }

  /** Waits until another attempt is worthwhile. */
  void await(Blocked blocked) throws SQLException {
    if (blocked.lock != null) {
      await(blocked.lock);
    } else if (database.waiters.keySet().stream()
        .anyMatch(waiter -> waiter.waitsFor(this, Locks::holders))) {
      throw new UnsupportedSqlException(
          "A transaction that others wait for needs one of H2's own locks, which could hide a deadlock. Maybe use only postgresUrl(), and migrate before the load?");
    } else {
      pause(statementMillis, nowMillis() + POLL_MILLIS);
    }
  }

  @SuppressWarnings("WaitNotInLoop") // the callers loop
  private void pause(long startMillis, long untilMillis) throws SQLException {
    long now = nowMillis();
    long statementEnd = endOf("statement_timeout", statementMillis);
    long waitEnd = endOf("lock_timeout", startMillis);
    if (isCancelled || now >= statementEnd) {
      throw new SQLException("the statement was cancelled or timed out", "57014");
    } else if (now >= waitEnd) {
      throw new SQLException("the wait for a lock timed out", "55P03");
    }
    long end = Math.min(untilMillis, Math.min(statementEnd, waitEnd));
    try {
      database.wait(end == Long.MAX_VALUE ? 0 : Math.max(1, end - now));
    } catch (InterruptedException unexpected) {
      throw new IllegalStateException(unexpected);
    }
    Session.current().forbidWaitsInH2();
  }

  private long endOf(String timeout, long startMillis) {
    int millis = settings.millis(timeout);
    return millis == 0 ? Long.MAX_VALUE : startMillis + millis;
  }
}
