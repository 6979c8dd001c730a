package dev.cascade.models.logs;

import dev.cascade.models.records.Level;
import dev.cascade.models.records.Lines;
import java.util.ArrayDeque;

/**
 * The queue of an AsyncAppender, in lines. The appender's thread takes all of them at once, writes
 * them, and comes back (Logback since 1.3.2 and 1.4.2: AsyncAppenderBase's worker drains the
 * queue), so that a process holds up to twice the capacity. Writers that find the queue full block
 * in FIFO order; the blocked lines are bounded by what each thread of the process writes in one
 * turn.
 */
final class AppenderQueue {
  /**
   * Counts of offered lines that were not enqueued.
   *
   * @param discarded lines dropped at the discarding threshold
   * @param refused lines dropped because the queue was full and neverBlock is set
   * @param waiting lines whose writer must block
   */
  record Offered(int discarded, int refused, int waiting) {
    static final Offered ALL_IN = new Offered(0, 0, 0);
  }

  /** Blocked lines, and the callback to run once they are enqueued. */
  private static final class Put {
    private Lines lines;
    private final Runnable whenIn;

    private Put(Lines lines, Runnable whenIn) {
      this.lines = lines;
      this.whenIn = whenIn;
    }
  }

  private final int capacity;
  private final int discardBelow;
  private final boolean neverBlock;

  private final ArrayDeque<Lines> inside = new ArrayDeque<>();
  private int size;
  private final ArrayDeque<Lines> taken = new ArrayDeque<>(); // by the appender's thread
  private int sizeTaken;
  private final ArrayDeque<Put> outside = new ArrayDeque<>();
  private long linesOutside;

  /**
   * Creates an empty queue.
   *
   * @param capacity capacity in lines
   * @param discardBelow free capacity below which only WARN and ERROR lines are accepted
   */
  AppenderQueue(int capacity, int discardBelow, boolean neverBlock) {
    this.capacity = capacity;
    this.discardBelow = discardBelow;
    this.neverBlock = neverBlock;
  }

  /** Returns the number of queued lines. */
  int size() {
    return size;
  }

  /** Returns the number of unwritten lines: queued, blocked or taken by the appender. */
  long held() {
    return size + linesOutside + sizeTaken;
  }

  /** Enqueues as many lines as allowed. The caller must pass waiting lines to {@code await}. */
  Offered offer(Lines lines) {
    int room = capacity - size;
    if (lines.kind().level().compareTo(Level.WARN) < 0) {
      int in = Math.max(0, Math.min(lines.count(), room - Math.max(0, discardBelow - 1)));
      add(lines.of(in));
      return in == lines.count() ? Offered.ALL_IN : new Offered(lines.count() - in, 0, 0);
    }
    int in = outside.isEmpty() ? Math.min(lines.count(), room) : 0;
    add(lines.of(in));
    int rest = lines.count() - in;
    if (rest == 0) {
      return Offered.ALL_IN;
    }
    return neverBlock ? new Offered(0, rest, 0) : new Offered(0, 0, rest);
  }

  /** Holds offered lines until the queue has room, then runs the callback. */
  void await(Lines rest, Runnable whenIn) {
    outside.add(new Put(rest, whenIn));
    linesOutside += rest.count();
  }

  private void add(Lines lines) {
    if (lines.count() > 0) {
      inside.add(lines);
      size += lines.count();
    }
  }

  /**
   * Drains the queue and admits blocked lines, unless previously taken lines are still unwritten.
   * Returns whether there are lines to write.
   */
  boolean take() {
    if (taken.isEmpty()) {
      taken.addAll(inside);
      sizeTaken = size;
      inside.clear();
      size = 0;
      admit();
    }
    return !taken.isEmpty();
  }

  /** Peeks at up to {@code max} oldest taken lines of one kind and time; some must exist. */
  Lines oldest(int max) {
    Lines first = taken.element();
    return first.count() <= max ? first : first.of(max);
  }

  /** Marks the {@code count} oldest taken lines, all of one kind and time, as written. */
  void written(int count) {
    Lines first = taken.remove();
    if (count < first.count()) {
      taken.addFirst(first.of(first.count() - count));
    }
    sizeTaken -= count;
  }

  private void admit() {
    while (!outside.isEmpty() && size < capacity) {
      Put put = outside.element();
      int in = Math.min(put.lines.count(), capacity - size);
      add(put.lines.of(in));
      linesOutside -= in;
      if (in < put.lines.count()) {
        put.lines = put.lines.of(put.lines.count() - in);
      } else {
        outside.remove();
        put.whenIn.run();
      }
    }
  }
}
