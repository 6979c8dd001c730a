package dev.cascade.models.sparta;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Restores the send order of a connection's items, as TCP does, because the network may reorder
 * datagrams.
 *
 * @param <T> the item type
 */
public final class InOrder<T> {
  /** Limit of buffered out-of-order items; beyond it, missing items are skipped as lost. */
  private static final int EARLY_MAX = 64;

  private final TreeMap<Long, T> early = new TreeMap<>();
  private long next;

  /** A connection whose first item has this number. */
  public InOrder(long first) {
    this.next = first;
  }

  /**
   * Accepts one item.
   *
   * @return the items now deliverable, in order; empty if earlier ones are missing
   */
  public List<T> take(long number, T item) {
    List<T> due = new ArrayList<>();
    if (number < next) {
      return due; // came twice
    }
    early.put(number, item);
    if (early.size() > EARLY_MAX) {
      next = early.firstKey();
    }
    for (T each = early.remove(next); each != null; each = early.remove(next)) {
      due.add(each);
      next++;
    }
    return due;
  }
}
