package dev.cascade.linux.file;

import static dev.cascade.os.Errno.EBADF;
import static dev.cascade.os.Errno.EDEADLK;
import static dev.cascade.os.Errno.EINVAL;

import dev.cascade.linux.kernel.Description;
import dev.cascade.linux.kernel.Machine;
import dev.cascade.linux.kernel.Task;
import dev.cascade.linux.kernel.UnsupportedCall;
import dev.cascade.linux.kernel.Wait;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.fs.Inode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The locks of fcntl(2) on ranges of files: those of processes, and those of open files. */
public final class RecordLocks {
  public static final int GET = 5;
  public static final int SET = 6;
  public static final int AWAIT = 7;
  public static final int GET_OF_FILE = 36;
  public static final int SET_OF_FILE = 37;
  public static final int AWAIT_OF_FILE = 38;

  // Types in a struct flock
  private static final short READ = 0;
  private static final short WRITE = 1;
  private static final short UNLOCK = 2;

  private static final int STRUCT_BYTES = 32;

  /** Bounds the heap and each search; a guess. */
  private static final int LOCKS_MAX = 10_000;

  /** Linux's MAX_DEADLK_ITERATIONS. */
  private static final int CHAIN_MAX = 10;

  /**
   * A range, with both its ends.
   *
   * @param owner a process's {@link Descriptors}, or a {@link DiskFile}
   * @param process -1 for the lock of an open file
   */
  private record Lock(Inode file, Object owner, int process, short type, long first, long last) {
    /** An installed file has an object for each of its names. */
    boolean isOn(Inode node) {
      return file.number == node.number;
    }

    boolean overlaps(Lock other, int gap) {
      return isOn(other.file) && first - gap <= other.last && other.first - gap <= last;
    }

    Lock over(long newFirst, long newLast) {
      return new Lock(file, owner, process, type, newFirst, newLast);
    }
  }

  private record Request(Wait during, Lock wanted) {}

  private final Machine machine;
  private final Disk disk;

  /** In the order of Linux, in which F_GETLK looks: by their owners' arrival, then by offset. */
  private final List<Lock> held = new ArrayList<>();

  private final Map<Task, Request> waiting = new LinkedHashMap<>();

  RecordLocks(Disk disk) {
    this.machine = disk.machine;
    this.disk = disk;
  }

  public long handle(Task task, Description open, int command) {
    if (!(open instanceof DiskFile file)) {
      throw new UnsupportedCall("a lock on something that is no file");
    }
    Lock wanted = read(task, file, command >= GET_OF_FILE);
    if (command == GET || command == GET_OF_FILE) {
      EINVAL.failIf(wanted.type == UNLOCK);
      report(task, obstacleTo(wanted));
      return 0;
    }
    EBADF.failIf(
        (wanted.type == READ && !open.mayRead()) || (wanted.type == WRITE && !open.mayWrite()));
    LongSupplier attempt =
        () -> {
          if (obstacleTo(wanted).isPresent()) {
            return Wait.GOES_ON;
          }
          put(wanted);
          return 0;
        };
    boolean waits = command == AWAIT || command == AWAIT_OF_FILE;
    waiting.entrySet().removeIf(one -> !one.getValue().during.equals(one.getKey().wait));
    EDEADLK.failIf(command == AWAIT && closesCycle(wanted));
    long result = machine.awaitDescriptor(task, attempt, waits ? Wait.NEVER : 0, () -> 0);
    if (command == AWAIT && task.wait != null) {
      waiting.put(task, new Request(task.wait, wanted));
    }
    return result;
  }

  private static Lock read(Task task, DiskFile file, boolean isOfFile) {
    ByteBuffer given = Struct.of(task.memory.get(task.argument(2), STRUCT_BYTES));
    short type = given.getShort(0);
    long origin =
        switch (given.getShort(2)) {
          case 0 -> 0;
          case 1 -> file.open.position();
          case 2 -> file.node().size();
          default -> throw EINVAL.failure();
        };
    long start = origin + given.getLong(8);
    long length = given.getLong(16);
    long first = length < 0 ? start + length : start;
    EINVAL.failIf(
        type < READ
            || type > UNLOCK
            || start < 0
            || first < 0
            || (isOfFile && given.getInt(24) != 0));
    UnsupportedCall.refuseIf(
        length > 0 && length - 1 > Long.MAX_VALUE - start, "a lock beyond the last offset");
    long last = length == 0 ? Long.MAX_VALUE : first + Math.abs(length) - 1;
    return isOfFile
        ? new Lock(file.node(), file, -1, type, first, last)
        : new Lock(file.node(), task.process.descriptors, task.process.id, type, first, last);
  }

  private static void report(Task task, Optional<Lock> obstacle) {
    ByteBuffer answer = Struct.of(task.memory.get(task.argument(2), STRUCT_BYTES));
    answer.putShort(0, UNLOCK);
    obstacle.ifPresent(
        lock ->
            answer
                .putShort(0, lock.type)
                .putShort(2, (short) 0)
                .putLong(8, lock.first)
                .putLong(16, lock.last == Long.MAX_VALUE ? 0 : lock.last - lock.first + 1)
                .putInt(24, lock.process));
    task.memory.put(task.argument(2), Struct.bytesOf(answer));
  }

  private Optional<Lock> obstacleTo(Lock wanted) {
    disk.unlockUnmapped(wanted.file);
    return held.stream()
        .filter(
            one ->
                wanted.type != UNLOCK && !one.owner.equals(wanted.owner) && one.overlaps(wanted, 0))
        .filter(one -> one.type == WRITE || wanted.type == WRITE)
        .findFirst();
  }

  private boolean closesCycle(Lock wanted) {
    Optional<Lock> obstacle = obstacleTo(wanted);
    for (int step = 0; step < CHAIN_MAX && obstacle.isPresent(); step++) {
      Object owner = obstacle.get().owner;
      if (owner.equals(wanted.owner)) {
        return true;
      }
      obstacle =
          waiting.values().stream()
              .map(Request::wanted)
              .filter(one -> one.owner.equals(owner))
              .findFirst()
              .flatMap(this::obstacleTo);
    }
    return false;
  }

  /** Replaces the owner's locks in its range, and joins it to neighbors of its type. */
  private void put(Lock wanted) {
    List<Lock> before =
        held.stream()
            .filter(one -> one.owner.equals(wanted.owner) && one.isOn(wanted.file))
            .toList();
    List<Lock> after = new ArrayList<>();
    Lock joined = wanted;
    for (Lock old : before) {
      if (!old.overlaps(wanted, old.type == wanted.type ? 1 : 0)) {
        after.add(old);
      } else if (old.type == wanted.type) {
        joined = joined.over(Math.min(old.first, joined.first), Math.max(old.last, joined.last));
      } else {
        if (old.first < wanted.first) {
          after.add(old.over(old.first, wanted.first - 1));
        }
        if (old.last > wanted.last) {
          after.add(old.over(wanted.last + 1, old.last));
        }
      }
    }
    if (wanted.type != UNLOCK) {
      after.add(joined);
    }
    after.sort(Comparator.comparingLong(Lock::first));
    int place = before.isEmpty() ? held.size() : held.indexOf(before.get(0));
    release(wanted.owner, wanted.file);
    held.addAll(place, after);
    UnsupportedCall.refuseIf(held.size() > LOCKS_MAX, "over " + LOCKS_MAX + " locks on ranges");
  }

  boolean hasOwner(DiskFile file) {
    return held.stream().anyMatch(one -> one.owner.equals(file));
  }

  /** A process loses its locks on a file when it closes any descriptor of that. */
  void release(Object owner, Inode file) {
    held.removeIf(one -> one.owner.equals(owner) && one.isOn(file));
  }
}
