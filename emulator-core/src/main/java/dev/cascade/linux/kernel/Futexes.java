package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.EAGAIN;
import static dev.cascade.os.Errno.EINTR;
import static dev.cascade.os.Errno.EINVAL;
import static dev.cascade.os.Errno.ETIMEDOUT;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.cascade.linux.ptrace.Call;
import dev.cascade.os.Errno;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The waits at words of memory, below all locks and semaphores; see futex(2). */
final class Futexes {
  private static final int WAIT = 0;
  private static final int WAKE = 1;
  private static final int REQUEUE = 3;
  private static final int COMPARE_AND_REQUEUE = 4;
  private static final int LOCK_INHERITING = 6;
  private static final int UNLOCK_INHERITING = 7;
  private static final int TRY_INHERITING = 8;
  private static final int WAIT_BITS = 9;
  private static final int WAKE_BITS = 10;
  private static final int OPERATION = 0x7f;
  private static final int ON_WALL_CLOCK = 0x100;
  private static final int ALL_BITS = -1;

  // The word of a robust lock, and ROBUST_LIST_LIMIT
  private static final int WAITERS = 0x80000000;
  private static final int OWNER_DIED = 0x40000000;
  private static final int OWNER = 0x3fffffff;
  private static final int ROBUST_MAX = 2048;

  private record Waiter(AddressSpace.Place place, int bits) {}

  private final Machine machine;

  /** The oldest comes first. */
  private final Map<Task, Waiter> waiters = new LinkedHashMap<>();

  Futexes(Machine machine) {
    this.machine = machine;
  }

  void register(Calls calls) {
    calls.on(Call.FUTEX, this::handle);
    calls.onDone(Call.SET_ROBUST_LIST, task -> task.robustList = task.argument(0));
  }

  private long handle(Task task) {
    AddressSpace.Place place = task.process.space.placeOf(task.argument(0));
    int operation = task.intArgument(1) & OPERATION;
    int value = task.intArgument(2);
    long timeout = task.argument(3);
    EINVAL.failIf(task.argument(0) % Integer.BYTES != 0);
    EINVAL.failIf((operation == WAIT_BITS || operation == WAKE_BITS) && task.intArgument(5) == 0);
    return switch (operation) {
      case WAIT ->
          await(
              task, new Waiter(place, ALL_BITS), machine.clocks.after(task, timeout, Clocks.NANOS));
      case WAIT_BITS -> awaitUntil(task, new Waiter(place, task.intArgument(5)));
      case WAKE -> wake(place, Math.max(1, value), ALL_BITS);
      case WAKE_BITS -> wake(place, Math.max(1, value), task.intArgument(5));
      case REQUEUE, COMPARE_AND_REQUEUE -> {
        EAGAIN.failIf(
            operation == COMPARE_AND_REQUEUE
                && task.memory.getInt(task.argument(0)) != task.intArgument(5));
        int woken = wake(place, value, ALL_BITS);
        List<Task> moved = waitersAt(place, (int) timeout, ALL_BITS);
        AddressSpace.Place target = task.process.space.placeOf(task.argument(4));
        waiters.replaceAll((one, old) -> moved.contains(one) ? new Waiter(target, old.bits) : old);
        yield woken + moved.size();
      }
      // As without CONFIG_FUTEX_PI. glibc asks before it makes such a mutex, and then makes none.
      case LOCK_INHERITING, UNLOCK_INHERITING, TRY_INHERITING -> -Errno.ENOSYS.number;
      default -> throw new UnsupportedCall("the operation " + operation);
    };
  }

  private long awaitUntil(Task task, Waiter waiter) {
    int clock = (task.intArgument(1) & ON_WALL_CLOCK) != 0 ? Clocks.REALTIME : Clocks.MONOTONIC;
    long deadlineNanos =
        task.argument(3) == 0
            ? Wait.NEVER
            : machine.clocks.deadlineOn(
                clock, Clocks.nanosAt(task, task.argument(3), Clocks.NANOS));
    long result = await(task, waiter, deadlineNanos);
    task.awaitsWallTime = result == Wait.GOES_ON && Clocks.isWall(clock);
    return result;
  }

  private long await(Task task, Waiter waiter, long deadlineNanos) {
    EAGAIN.failIf(task.memory.getInt(task.argument(0)) != task.intArgument(2));
    waiters.put(task, waiter);
    return machine.await(
        task,
        new Wait(
            () -> waiters.containsKey(task) ? Wait.GOES_ON : 0,
            deadlineNanos,
            () -> leave(task, -ETIMEDOUT.number),
            () ->
                leave(
                    task,
                    deadlineNanos == Wait.NEVER
                        ? machine.signals.interrupt(task)
                        : -EINTR.number)));
  }

  /** Ends the wait of a thread, if it has one, as a spurious wake-up does. */
  void leave(Task task) {
    waiters.remove(task);
  }

  private long leave(Task task, long result) {
    leave(task);
    return result;
  }

  private List<Task> waitersAt(AddressSpace.Place place, int most, int bits) {
    return waiters.entrySet().stream()
        .filter(one -> one.getValue().place.equals(place) && (one.getValue().bits & bits) != 0)
        .limit(Math.max(0, most))
        .map(Map.Entry::getKey)
        .toList();
  }

  @CanIgnoreReturnValue
  private int wake(AddressSpace.Place place, int most, int bits) {
    List<Task> woken = waitersAt(place, most, bits);
    woken.forEach(waiters::remove);
    return woken.size();
  }

  /** Frees the robust locks of a thread that ends, and wakes the one that joins it. */
  void release(Task task) {
    waiters.remove(task);
    try {
      if (task.robustList != 0) {
        releaseRobustLocks(task);
      }
      if (task.idAddress != 0) {
        store(task, task.idAddress, 0);
      }
    } catch (Errno.Failure unmapped) {
      // Linux ignores that too.
    }
  }

  private void releaseRobustLocks(Task task) {
    ByteBuffer head = task.memory.getStruct(task.robustList, 2 * Long.BYTES);
    long entry = head.getLong(0) & -2;
    for (int count = 0; entry != task.robustList && count < ROBUST_MAX; count++) {
      long at = entry + head.getLong(Long.BYTES);
      int word = task.memory.getInt(at);
      if ((word & OWNER) == task.id) {
        store(task, at, (word & WAITERS) | OWNER_DIED);
      }
      entry = task.memory.getLong(entry) & -2;
    }
  }

  private void store(Task task, long at, int word) {
    task.memory.putInt(at, word);
    wake(task.process.space.placeOf(at), 1, ALL_BITS);
  }
}
