package dev.cascade.models.database;

import dev.cascade.models.database.LockTable.Row;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Finds the reads of a replica that should have seen a write and did not. A replica learns that
 * only later: when it applies the change, which says when it was committed. So it remembers its
 * reads until then.
 */
final class StaleReads {
  /**
   * Maximum number of tracked reads; more push out the oldest, which then count as fresh. A guess.
   */
  private static final int MAX_READS = 100_000;

  private record Read(Row row, long nanos) {}

  private final ArrayDeque<Read> reads = new ArrayDeque<>(); // oldest first
  private final Map<Row, ArrayDeque<Read>> byRow = new LinkedHashMap<>();

  /** A row was read. */
  void read(Row row, long nowNanos) {
    if (reads.size() == MAX_READS) {
      forget();
    }
    Read read = new Read(row, nowNanos);
    reads.add(read);
    byRow.computeIfAbsent(row, any -> new ArrayDeque<>(1)).add(read);
  }

  /** A change was applied: returns how many reads since its commit missed it. */
  int applied(Change change) {
    while (!reads.isEmpty() && reads.element().nanos() < change.committedNanos()) {
      forget(); // all later changes were committed later
    }
    ArrayDeque<Read> missed = byRow.remove(change.row());
    return missed == null ? 0 : missed.size();
  }

  private void forget() {
    Read oldest = reads.remove();
    ArrayDeque<Read> ofRow = byRow.get(oldest.row());
    if (ofRow != null && oldest.equals(ofRow.peek())) { // else it was counted
      ofRow.remove();
      if (ofRow.isEmpty()) {
        byRow.remove(oldest.row());
      }
    }
  }
}
