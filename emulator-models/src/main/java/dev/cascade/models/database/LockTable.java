package dev.cascade.models.database;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Exclusive row locks, each with one holder and a FIFO queue of waiters.
 *
 * @param <Q> the type of query that holds or awaits a lock
 */
final class LockTable<Q> {
  /**
   * A lockable row.
   *
   * @param key the row's number in its table
   */
  record Row(String table, long key) {}

  private final Map<Row, ArrayDeque<Q>> waiting = new LinkedHashMap<>();
  private int waitingInAll;

  /** Acquires a lock; false if it is held, in which case the query is queued. */
  boolean acquire(Row row, Q query) {
    ArrayDeque<Q> line = waiting.get(row);
    if (line == null) {
      waiting.put(row, new ArrayDeque<>(1));
      return true;
    }
    line.add(query);
    waitingInAll++;
    return false;
  }

  /** Releases a lock and returns its next holder; null if none is waiting. */
  @Nullable Q release(Row row) {
    ArrayDeque<Q> line = waiting.get(row);
    if (line == null) {
      throw new IllegalStateException("Nobody holds a lock on " + row + ".");
    }
    Q next = line.poll();
    if (next == null) {
      waiting.remove(row);
    } else {
      waitingInAll--;
    }
    return next;
  }

  /** Stops waiting. */
  void leave(Row row, Q query) {
    ArrayDeque<Q> line = waiting.get(row);
    if (line != null && line.remove(query)) {
      waitingInAll--;
    }
  }

  int waiting() {
    return waitingInAll;
  }
}
