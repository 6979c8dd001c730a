package dev.cascade.models.logs;

import dev.cascade.models.records.Lines;
import dev.cascade.node.Address;
import dev.cascade.node.Disk;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The buffer between a process and its host's agent: a pipe or rotated files. It is immutable; the
 * disk stores the latest value. Consecutive lines of one kind within a second merge into one entry
 * with the oldest timestamp.
 *
 * @param capacityBytes maximum size
 * @param entries unread lines, oldest first
 * @param count number of unread lines
 * @param bytes size of the unread lines
 * @param waiting writer to notify when there is room again; null if none
 * @param inProcess lines that the process has not written yet; lost if it crashes
 */
@RecordBuilder
record LogFile(
    long capacityBytes,
    WhenFull whenFull,
    List<Lines> entries,
    long count,
    long bytes,
    @Nullable Address waiting,
    long inProcess) {
  /** Name prefix of all log files on a disk. */
  static final String PREFIX = "log/";

  private static final long MERGED_NANOS = 1_000_000_000;

  private static final int MERGED_LINES = 1 << 30;

  /** Returns an empty file. */
  static LogFile empty(LogConfig config) {
    return new LogFile(config.fileSize().bytes(), config.whenFull(), List.of(), 0, 0, null, 0);
  }

  /** Reads the named file, which must exist. */
  static LogFile of(Disk disk, String name) {
    return disk.read(name, LogFile.class)
        .orElseThrow(() -> new IllegalStateException("The file " + name + " is gone."));
  }

  /** How many of the lines there is room for; a rotation makes room for all. */
  int room(Lines some) {
    return whenFull == WhenFull.ROTATE
        ? some.count()
        : (int) Math.min(some.count(), (capacityBytes - bytes) / some.kind().bytes());
  }

  /** Returns a copy with the lines appended; they must fit. */
  LogFile with(Lines some) {
    List<Lines> all = new ArrayList<>(entries.size() + 1);
    all.addAll(entries);
    Lines last = all.isEmpty() ? null : all.get(all.size() - 1);
    if (last != null
        && last.kind().equals(some.kind())
        && some.writtenNanos() - last.writtenNanos() < MERGED_NANOS
        && last.count() < MERGED_LINES
        && some.count() < MERGED_LINES) {
      all.set(
          all.size() - 1, new Lines(last.kind(), last.count() + some.count(), last.writtenNanos()));
    } else {
      all.add(some);
    }
    return holding(all, count + some.count(), bytes + some.bytes());
  }

  /** Returns a copy trimmed to its capacity by dropping the oldest lines. */
  LogFile rotated() {
    LogFile left = this;
    while (left.bytes > capacityBytes) {
      Lines oldest = left.entries.get(0);
      int each = oldest.kind().bytes();
      long tooMany = (left.bytes - capacityBytes + each - 1) / each;
      left = left.without(oldest.of((int) Math.min(oldest.count(), tooMany)));
    }
    return left;
  }

  /** Returns up to {@code max} oldest lines of one kind; the file must not be empty. */
  Lines oldest(int max) {
    Lines first = entries.get(0);
    return first.count() > max ? first.of(max) : first;
  }

  /** Returns a copy without the given lines, which must be the oldest. */
  LogFile without(Lines oldest) {
    Lines first = entries.get(0);
    List<Lines> rest = new ArrayList<>(entries.subList(1, entries.size()));
    if (oldest.count() < first.count()) {
      rest.add(0, first.of(first.count() - oldest.count()));
    }
    return holding(rest, count - oldest.count(), bytes - oldest.bytes());
  }

  private LogFile holding(List<Lines> some, long newCount, long newBytes) {
    return LogFileCopy.of(this).entries(some).count(newCount).bytes(newBytes).build();
  }

  /** Returns a copy with the writer to notify when there is room; null for none. */
  LogFile waiting(@Nullable Address writer) {
    return LogFileCopy.of(this).waiting(writer).build();
  }

  /** Returns a copy with the given number of lines still unwritten in the process. */
  LogFile inProcess(long lines) {
    return LogFileCopy.of(this).inProcess(lines).build();
  }
}
