package dev.cascade.os.fs;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The writeback and the commits that time starts. Each covers the changes up to its start. */
final class Aging {
  /** Linux's dirty_expire_interval in mm/page-writeback.c. */
  private static final long EXPIRY_NANOS = 30_000_000_000L;

  /** Writes under way, and their end on a healthy disk. */
  private record Job(long endNanos, Runnable finish) {}

  private final Journal journal;

  /** The time of each file's first write since its last writeback; oldest first. */
  private final Map<RegularFile, Long> young = new LinkedHashMap<>();

  private final Deque<Job> writebacks = new ArrayDeque<>();
  private @Nullable Job commit;
  private long lastCommitNanos;
  private long latencyNanos;
  private long latencySinceNanos;
  private long skippedNanos = -1;

  Aging(Journal journal) {
    this.journal = journal;
  }

  void dirtied(RegularFile file, long nowNanos) {
    young.putIfAbsent(file, nowNanos);
  }

  void cleaned(RegularFile file) {
    young.remove(file);
  }

  void slow(long newLatencyNanos, long nowNanos) {
    latencyNanos = newLatencyNanos;
    latencySinceNanos = nowNanos;
  }

  /** Notes that changes were made safe at once, to bound the heap. */
  void skipWait(long nowNanos) {
    skippedNanos = latencyNanos > 0 ? nowNanos : -1;
  }

  /** Whether changes count as safe that the disk has had no time for. */
  boolean isAhead() {
    return skippedNanos >= 0;
  }

  /** Drops the writes under way. */
  void stop() {
    writebacks.clear();
    commit = null;
  }

  /** Catches up with a time without changes; returns whether a commit has ended. */
  boolean advance(long nowNanos, long lastNumber) {
    long reachedNanos = nowNanos - latencyNanos;
    skippedNanos = skippedNanos <= reachedNanos ? -1 : skippedNanos;
    boolean hasCommitted = false;
    while (commit != null || journal.dueNanos() <= nowNanos) {
      if (commit == null) {
        commit =
            new Job(
                Math.max(journal.dueNanos(), lastCommitNanos), () -> journal.commit(lastNumber));
      }
      if (commit.endNanos > reachedNanos) {
        break;
      }
      lastCommitNanos = Math.max(commit.endNanos + latencyNanos, latencySinceNanos);
      commit.finish.run();
      commit = null;
      hasCommitted = true;
    }
    startWritebacks(nowNanos, lastNumber);
    while (!writebacks.isEmpty() && writebacks.element().endNanos <= reachedNanos) {
      writebacks.remove().finish.run();
    }
    return hasCommitted;
  }

  /** Writeback forces no commit; the next one stores its sizes, and flushes the disk's cache. */
  private void startWritebacks(long nowNanos, long lastNumber) {
    while (!young.isEmpty()) {
      Map.Entry<RegularFile, Long> oldest = young.entrySet().iterator().next();
      RegularFile file = oldest.getKey();
      long expiryNanos = oldest.getValue() + EXPIRY_NANOS;
      long roundNanos = expiryNanos + Math.floorMod(-expiryNanos, Volume.WRITEBACK_NANOS);
      if (roundNanos > nowNanos) {
        return;
      }
      young.remove(file);
      writebacks.add(
          new Job(
              roundNanos + Journal.COMMIT_NANOS,
              () -> file.syncData(lastNumber, 0, Long.MAX_VALUE)));
    }
  }
}
