package dev.cascade.models.files;

import dev.cascade.node.Address;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Advisory locks by path, granted as Linux does for flock(2) and fcntl(2). A request that conflicts
 * with no held lock is granted at once, so readers overtake a waiting writer (fs/locks.c compares a
 * request with held locks, never with waiting ones). A writer waits as long as any reader holds the
 * lock.
 */
final class FileLocks {
  /**
   * Maximum waiters per lock; more are refused. Each is a thread of one host, so the limit is
   * generous.
   */
  static final int MAX_WAITING = 1024;

  private static final class Line {
    private final List<FileCall.Lock> held = new ArrayList<>();
    private final ArrayDeque<FileCall.Lock> waiting = new ArrayDeque<>();

    private boolean admits(FileCall.Lock lock) {
      return held.isEmpty() || (!lock.exclusive() && !held.get(0).exclusive());
    }

    private List<FileCall.Lock> advance() {
      List<FileCall.Lock> granted = new ArrayList<>();
      for (Iterator<FileCall.Lock> all = waiting.iterator(); all.hasNext(); ) {
        FileCall.Lock next = all.next();
        if (admits(next)) {
          all.remove();
          held.add(next);
          granted.add(next);
        }
      }
      return granted;
    }
  }

  private final Map<String, Line> lines = new TreeMap<>();

  /** Whether the lock's wait queue has room for this request. */
  boolean admits(FileCall.Lock lock) {
    Line line = lines.get(lock.path());
    return line == null || line.waiting.size() < MAX_WAITING;
  }

  /** Requests a lock; returns the newly granted requests. */
  List<FileCall.Lock> lock(FileCall.Lock lock) {
    Line line = lines.computeIfAbsent(lock.path(), unused -> new Line());
    line.waiting.add(lock);
    return line.advance();
  }

  /** Releases one lock; returns the newly granted requests. */
  List<FileCall.Lock> unlock(String path, Address owner) {
    Line line = lines.get(path);
    if (line == null) {
      return List.of();
    }
    if (!removeFirst(line.held.iterator(), owner)) {
      removeFirst(line.waiting.iterator(), owner);
    }
    return advance(path, line);
  }

  private static boolean removeFirst(Iterator<FileCall.Lock> locks, Address owner) {
    while (locks.hasNext()) {
      if (locks.next().replyTo().client().equals(owner)) {
        locks.remove();
        return true;
      }
    }
    return false;
  }

  /** Releases all locks of dead processes; returns the newly granted requests. */
  List<FileCall.Lock> release(Predicate<Address> gone) {
    List<FileCall.Lock> granted = new ArrayList<>();
    for (String path : new ArrayList<>(lines.keySet())) {
      Line line = Objects.requireNonNull(lines.get(path));
      line.held.removeIf(lock -> gone.test(lock.replyTo().client()));
      line.waiting.removeIf(lock -> gone.test(lock.replyTo().client()));
      granted.addAll(advance(path, line));
    }
    return granted;
  }

  private List<FileCall.Lock> advance(String path, Line line) {
    List<FileCall.Lock> granted = line.advance();
    if (line.held.isEmpty()) {
      lines.remove(path);
    }
    return granted;
  }
}
