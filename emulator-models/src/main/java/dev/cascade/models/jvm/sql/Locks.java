package dev.cascade.models.jvm.sql;

import java.util.ArrayList;
import java.util.List;

/** Advisory locks, and the waits that H2 does not do itself. Sessions are known by their ids. */
final class Locks {
  /** A waiting statement starts anew this often, and then sees its timeouts. Less costs CPU. */
  private static final int SLICE_MILLIS = 100;

  /** Ends an attempt that must wait. It is an error because H2 ignores a listener's exceptions. */
  static final class Blocked extends Error {
    private static final long serialVersionUID = 1;
  }

  private record Hold(int session, String key, boolean endsWithTransaction, long number) {}

  private final List<Hold> holds = new ArrayList<>();
  private long taken;
  private long releases;

  synchronized boolean tryLock(int session, String key, boolean endsWithTransaction) {
    return holds.stream().noneMatch(hold -> hold.key().equals(key) && hold.session() != session)
        && holds.add(new Hold(session, key, endsWithTransaction, ++taken));
  }

  synchronized boolean unlock(int session, String key) {
    return holds.stream()
        .filter(
            hold ->
                hold.session() == session && hold.key().equals(key) && !hold.endsWithTransaction())
        .findFirst()
        .map(holds::remove)
        .orElse(false);
  }

  synchronized boolean isHolder(int session) {
    return holds.stream().anyMatch(hold -> hold.session() == session);
  }

  /** Returns a mark for {@link #release} and {@link #undo}; 0 lies before all locks. */
  synchronized long mark() {
    return taken;
  }

  /** Frees a transaction's locks since a mark, and wakes all who wait. */
  synchronized void release(int session, long mark) {
    holds.removeIf(
        hold -> hold.session() == session && hold.number() > mark && hold.endsWithTransaction());
    wake();
  }

  synchronized void wake() {
    releases++;
    notifyAll();
  }

  /** Frees all of a session's locks since a mark. */
  synchronized void undo(int session, long mark) {
    holds.removeIf(hold -> hold.session() == session && hold.number() > mark);
  }

  synchronized long releases() {
    return releases;
  }

  @SuppressWarnings("WaitNotInLoop") // the caller tries again
  synchronized void awaitRelease(long seen) {
    try {
      if (releases == seen) {
        wait(SLICE_MILLIS);
      }
    } catch (InterruptedException cancelled) {
      // The caller reports it. A set flag would close H2's file.

    }
  }
}
