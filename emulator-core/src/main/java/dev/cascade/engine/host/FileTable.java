package dev.cascade.engine.host;

import dev.cascade.random.RandomStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The files of one lifetime, with an undo log of the changes that are not yet safe. */
public final class FileTable {
  /** Beyond this the oldest change is written back, as a kernel does with too many dirty pages. */
  static final int UNSYNCED_MAX = 1 << 16;

  /** The numbers of a file's unsynced changes that a crash has undone and kept. */
  public record LostWrites(String file, int lost, int kept) {}

  private record Change(long number, String file, @Nullable Object before) {}

  /** A log that shares its earlier records with its earlier versions. */
  private record Appended(@Nullable Object before, Object last, int count) {
    Appended(@Nullable Object before, Object last) {
      this(before, last, before instanceof Appended log ? log.count + 1 : 1);
    }
  }

  private final Map<String, Object> files = new TreeMap<>();
  private final Deque<Change> unsynced = new ArrayDeque<>(0);
  private long changes;
  private @Nullable List<String> names; // null after a file has come or gone

  /** Sets a file's content, which is safe at once; null deletes the file. */
  public void writeSafely(String file, @Nullable Object content) {
    set(file, content);
    if (!unsynced.isEmpty()) {
      unsynced.removeIf(change -> change.file().equals(file));
    }
  }

  /** Sets a file's content in the cache; null deletes the file. */
  public void write(String file, @Nullable Object content) {
    Object before = set(file, content);
    if (before != null || content != null) {
      unsynced.addLast(new Change(++changes, file, before));
    }
    if (unsynced.size() > UNSYNCED_MAX) {
      unsynced.removeFirst();
    }
  }

  private @Nullable Object set(String file, @Nullable Object content) {
    Object before = content == null ? files.remove(file) : files.put(file, content);
    if (before == null || content == null) {
      names = null;
    }
    return before;
  }

  public void append(String file, Object record) {
    write(file, new Appended(log(file), record));
  }

  /** Returns a file's content; null if it does not exist. */
  public @Nullable Object read(String file) {
    Object content = files.get(file);
    return content instanceof Appended ? records(file) : content;
  }

  /** Returns a value that differs after each change: the content, or a log's number of appends. */
  public @Nullable Object summary(String file) {
    Object content = files.get(file);
    return content instanceof Appended log ? (Object) log.count() : content;
  }

  public List<Object> records(String file) {
    List<Object> records = new ArrayList<>();
    Object rest = log(file);
    while (rest instanceof Appended appended) {
      records.add(appended.last());
      rest = appended.before();
    }
    Collections.reverse(records);
    if (rest instanceof List<?> written) {
      records.addAll(0, written);
    }
    return records;
  }

  private @Nullable Object log(String file) {
    Object content = files.get(file);
    if (content == null || content instanceof Appended || content instanceof List) {
      return content;
    }
    throw new IllegalArgumentException(
        "The file (%s) holds a %s, not a log. Maybe write a List to it, or use another file?"
            .formatted(file, content.getClass().getTypeName()));
  }

  public List<String> names() {
    if (names == null) {
      names = new ArrayList<>(files.keySet());
    }
    return new ArrayList<>(names);
  }

  /** The same contents, all safe. */
  FileTable copy() {
    FileTable copy = new FileTable();
    copy.files.putAll(files);
    return copy;
  }

  /** The number of the latest change. */
  public long changes() {
    return changes;
  }

  /** Makes the changes up to a number safe, and returns the names of their files. */
  public List<String> sync(long lastChange) {
    List<String> synced = new ArrayList<>();
    while (!unsynced.isEmpty() && unsynced.getFirst().number() <= lastChange) {
      synced.add(unsynced.removeFirst().file());
    }
    return synced.size() < 2 ? synced : synced.stream().distinct().toList();
  }

  /**
   * Cuts the power. Each file loses all its unsynced changes with a chance of one half, and else
   * keeps a prefix of any length. These chances serve to find bugs, and describe no real disk.
   */
  List<LostWrites> crash(RandomStream random) {
    Map<String, List<Change>> byFile = new TreeMap<>();
    for (Change change : unsynced) {
      byFile.computeIfAbsent(change.file(), file -> new ArrayList<>()).add(change);
    }
    unsynced.clear();
    List<LostWrites> losses = new ArrayList<>();
    byFile.forEach(
        (file, atRisk) -> {
          RandomStream own = random.fork(file);
          int kept = own.nextInt(2) == 0 ? 0 : own.nextInt(atRisk.size() + 1);
          if (kept < atRisk.size()) {
            set(file, atRisk.get(kept).before());
            losses.add(new LostWrites(file, atRisk.size() - kept, kept));
          }
        });
    return losses;
  }
}
