package dev.cascade.os.fs;

import dev.cascade.engine.host.FileTable.LostWrites;
import dev.cascade.random.RandomStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes of names, sizes and attributes that are not yet safe. They become so in their order.
 */
final class Journal {
  /** ext4's default of the mount option commit. */
  static final long COMMIT_NANOS = 5_000_000_000L;

  /** A full transaction is committed early; a guess at its size. */
  private static final int ENTRIES_MAX = 1 << 14;

  private record Entry(
      long number, long nanos, @Nullable String path, Runnable onCommit, Runnable onLoss) {}

  private final Deque<Entry> entries = new ArrayDeque<>();
  private long committed;

  /**
   * Notes a change that is already visible.
   *
   * @param path null if its loss is not reported
   */
  void add(long number, long nowNanos, @Nullable String path, Runnable onCommit, Runnable onLoss) {
    entries.addLast(new Entry(number, nowNanos, path, onCommit, onLoss));
  }

  boolean isFull() {
    return entries.size() > ENTRIES_MAX;
  }

  boolean isCommitted(long number) {
    return number <= committed;
  }

  /** The time at which its age starts a commit. */
  long dueNanos() {
    return entries.isEmpty() ? Long.MAX_VALUE : entries.getFirst().nanos + COMMIT_NANOS;
  }

  void commit(long lastNumber) {
    committed = Math.max(committed, lastNumber);
    while (!entries.isEmpty() && entries.getFirst().number <= lastNumber) {
      entries.removeFirst().onCommit.run();
    }
  }

  /** Keeps none, all or the first few, with equal chances; returns the number of the first lost. */
  long crash(RandomStream random, List<LostWrites> report) {
    int kept = random.pick(List.of(0, entries.size(), random.nextInt(entries.size() + 1)));
    long firstLost = Long.MAX_VALUE;
    while (entries.size() > kept) {
      Entry lost = entries.removeLast();
      lost.onLoss.run();
      firstLost = lost.number;
      if (lost.path != null) {
        report.add(new LostWrites(lost.path, 1, 0));
      }
    }
    for (Entry entry : List.copyOf(entries)) {
      commit(entry.number);
      if (entry.path != null) {
        report.add(new LostWrites(entry.path, 0, 1));
      }
    }
    return firstLost;
  }
}
