package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.EINVAL;

import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.os.net.IpSocket;
import org.jspecify.annotations.Nullable;

/** A timerfd. As on Linux, it has no slack, and counts its further expiries when it is read. */
final class TimerFile extends Description {
  /** TFD_TIMER_ABSTIME and TFD_TIMER_CANCEL_ON_SET. */
  private static final int ABSOLUTE = 1;

  private static final int CANCELS = 2;

  private static final int BOOTTIME = 7;
  private static final int TIMESPEC_BYTES = 2 * Long.BYTES;

  /** Its first expiry that nobody has read. */
  long dueNanos = Wait.NEVER;

  /** Whether it was set to a time on the wall clock. */
  boolean hasWallTime;

  private final int clock;
  private long intervalNanos;

  /** The number of times that it was set or read. */
  private long rounds;

  private TimerFile(Machine machine, int clock) {
    super(machine, READ_WRITE);
    this.clock = clock;
  }

  static void register(Calls calls, Machine machine) {
    calls.on(
        Call.TIMERFD_CREATE,
        task -> {
          int clock = task.intArgument(0);
          EINVAL.failIf((task.intArgument(1) & ~NEW_FLAGS) != 0 || clock < 0);
          UnsupportedCall.refuseIf(clock > BOOTTIME, "the clock " + clock);
          EINVAL.failIf(clock > Clocks.MONOTONIC && clock != BOOTTIME);
          return task.process.descriptors.add(new TimerFile(machine, clock), task.intArgument(1));
        });
    calls.onDone(Call.TIMERFD_SETTIME, task -> of(task).set(task));
    calls.onDone(
        Call.TIMERFD_GETTIME, task -> task.memory.put(task.argument(1), of(task).setting()));
  }

  private static TimerFile of(Task task) {
    return task.process.descriptors.get(task.intArgument(0), TimerFile.class, EINVAL);
  }

  private void set(Task task) {
    int options = task.intArgument(1);
    EINVAL.failIf((options & ~(ABSOLUTE | CANCELS)) != 0);
    UnsupportedCall.refuseIf(
        options == (ABSOLUTE | CANCELS) && clock == Clocks.REALTIME,
        "a timer that reports a step of the clock");
    long interval = Clocks.nanosAt(task, task.argument(2), Clocks.NANOS);
    long value = Clocks.nanosAt(task, task.argument(2) + TIMESPEC_BYTES, Clocks.NANOS);
    byte[] old = setting();
    intervalNanos = interval;
    hasWallTime = (options & ABSOLUTE) != 0 && Clocks.isWall(clock);
    if (value == 0) {
      moveTo(Wait.NEVER);
    } else if ((options & ABSOLUTE) != 0) {
      moveTo(machine.clocks.deadlineOn(clock, value) - Clocks.SLACK_NANOS);
    } else {
      moveTo(machine.nowNanos + value);
    }
    task.memory.putIfWanted(task.argument(3), old);
  }

  private void moveTo(long nanos) {
    dueNanos = nanos;
    rounds++;
    if (nanos == Wait.NEVER) {
      machine.clocks.timers.remove(this);
    } else {
      machine.clocks.timers.add(this);
    }
  }

  private long expiries() {
    if (dueNanos > machine.nowNanos) {
      return 0;
    }
    return intervalNanos == 0 ? 1 : 1 + (machine.nowNanos - dueNanos) / intervalNanos;
  }

  private long nextNanos() {
    return expiries() > 0 && intervalNanos == 0
        ? Wait.NEVER
        : dueNanos + expiries() * intervalNanos;
  }

  /** Returns a struct itimerspec. */
  private byte[] setting() {
    long left = nextNanos() == Wait.NEVER ? 0 : nextNanos() - machine.nowNanos;
    return Struct.ofSize(2 * TIMESPEC_BYTES)
        .put(Clocks.bytesOf(intervalNanos, Clocks.NANOS))
        .put(Clocks.bytesOf(left, Clocks.NANOS))
        .array();
  }

  @Override
  public String name() {
    return "anon_inode:[timerfd]";
  }

  @Override
  public int events(Task task) {
    return expiries() > 0 ? IpSocket.IN : 0;
  }

  @Override
  long changes(Task task) {
    return rounds;
  }

  @Override
  public byte @Nullable [] read(Task task, int length, boolean peeks) {
    EINVAL.failIf(length < Long.BYTES);
    long count = expiries();
    if (count == 0) {
      return null;
    }
    moveTo(nextNanos());
    return Struct.ofLongs(count);
  }

  @Override
  public void close() {
    moveTo(Wait.NEVER);
  }
}
