package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.EINVAL;

import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Struct;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The timers of timer_create(2) in one process. Neither a child nor an exec keeps them. */
public final class SignalTimers {
  // Kinds of notice in a struct sigevent
  private static final int TO_PROCESS = 0;
  private static final int TO_NOBODY = 1;
  private static final int TO_THREAD = 4;

  private static final int EVENT_BYTES = 20;
  static final int SI_TIMER = -2;

  /** The place of si_overrun in a siginfo. */
  private static final int OVERRUN = 20;

  /** Bounds the heap; a guess. */
  private static final int TIMERS_MAX = 10_000;

  private static final class Timer {
    final int clock;

    /** Its siginfo, whose signal is 0 if it sends none. */
    final byte[] info;

    final @Nullable Task thread;
    long dueNanos = Wait.NEVER;
    long intervalNanos;
    boolean hasWallTime;

    /** The siginfo that it has sent last. */
    byte[] sent;

    Timer(int clock, byte[] info, @Nullable Task thread) {
      this.clock = clock;
      this.info = info;
      this.thread = thread;
      this.sent = info.clone();
    }

    Map<Integer, byte[]> pendingIn(GuestProcess process) {
      return thread == null ? process.pending : thread.pending;
    }
  }

  private final Map<Integer, Timer> byId = new TreeMap<>();

  /** Those whose signal waits behind another with the same number. Linux never merges these. */
  private final Set<Timer> queued = new LinkedHashSet<>();

  private int nextId;

  static void register(Calls calls, Machine machine) {
    calls.onDone(Call.TIMER_CREATE, task -> task.process.timers.create(task));
    calls.onDone(Call.TIMER_SETTIME, task -> set(task, machine));
    calls.onDone(
        Call.TIMER_GETTIME,
        task -> task.memory.put(task.argument(1), timesOf(named(task), machine)));
    calls.on(Call.TIMER_GETOVERRUN, task -> Struct.of(named(task).sent).getInt(OVERRUN));
    calls.onDone(Call.TIMER_DELETE, task -> task.process.timers.delete(named(task)));
  }

  private void delete(Timer timer) {
    byId.values().remove(timer);
    queued.remove(timer);
  }

  private static Timer named(Task task) {
    Timer timer = task.process.timers.byId.get(task.intArgument(0));
    if (timer == null) {
      throw EINVAL.failure();
    }
    return timer;
  }

  private void create(Task task) {
    Clocks.requireTimers(task.intArgument(0));
    UnsupportedCall.refuseIf(byId.size() == TIMERS_MAX, "over " + TIMERS_MAX + " timers");
    ByteBuffer event =
        task.argument(1) == 0
            ? Struct.ofSize(EVENT_BYTES).putLong(0, nextId).putInt(8, Signals.SIGALRM)
            : task.memory.getStruct(task.argument(1), EVENT_BYTES);
    int kind = event.getInt(12);
    int signal = kind == TO_NOBODY ? 0 : event.getInt(8);
    Task thread =
        task.process.threads.stream()
            .filter(one -> kind == TO_THREAD && one.id == event.getInt(16))
            .findFirst()
            .orElse(null);
    EINVAL.failIf(
        kind != TO_NOBODY
            && (signal < 1 || signal > Signals.COUNT || (kind != TO_PROCESS && thread == null)));
    ByteBuffer info =
        Struct.of(Signals.info(signal, SI_TIMER, null, 0))
            .putInt(16, nextId)
            .putLong(24, event.getLong(0));
    task.memory.putInt(task.argument(2), nextId);
    byId.put(nextId++, new Timer(task.intArgument(0), Struct.bytesOf(info), thread));
  }

  private static void set(Task task, Machine machine) {
    Timer timer = named(task);
    EINVAL.failIf(task.argument(2) == 0);
    long interval = Clocks.nanosAt(task, task.argument(2), Clocks.NANOS);
    long first = Clocks.nanosAt(task, task.argument(2) + 2 * Long.BYTES, Clocks.NANOS);
    task.memory.putIfWanted(task.argument(3), timesOf(timer, machine));
    boolean isAbsolute = (task.intArgument(1) & 1) != 0;
    timer.dueNanos =
        first == 0
            ? Wait.NEVER
            : isAbsolute ? machine.clocks.deadlineOn(timer.clock, first) : machine.nowNanos + first;
    timer.intervalNanos = first == 0 ? 0 : interval;
    timer.hasWallTime = isAbsolute && Clocks.isWall(timer.clock);
  }

  void moveWallTimes(LongUnaryOperator moved) {
    for (Timer timer : byId.values()) {
      timer.dueNanos = timer.hasWallTime ? moved.applyAsLong(timer.dueNanos) : timer.dueNanos;
    }
  }

  /** Returns a struct itimerspec. */
  private static byte[] timesOf(Timer timer, Machine machine) {
    long left = timer.dueNanos == Wait.NEVER ? 0 : Math.max(1, timer.dueNanos - machine.nowNanos);
    return Struct.bytesOf(
        Struct.ofSize(4 * Long.BYTES)
            .put(Clocks.bytesOf(timer.intervalNanos, Clocks.NANOS))
            .put(Clocks.bytesOf(left, Clocks.NANOS)));
  }

  public void clear() {
    byId.clear();
    queued.clear();
  }

  /** Makes the queued signals pending whose places have become free. */
  void advanceQueue(GuestProcess process) {
    for (Timer timer : List.copyOf(queued)) {
      if (timer.pendingIn(process).putIfAbsent((int) timer.info[0], timer.sent) == null) {
        queued.remove(timer);
      }
    }
  }

  void dropQueued(int signal) {
    queued.removeIf(timer -> timer.info[0] == signal);
  }

  /** Sends the signals that are due, and returns the time of the next. */
  long ring(GuestProcess process, Machine machine) {
    long next = Wait.NEVER;
    for (Timer timer : byId.values()) {
      if (timer.dueNanos <= machine.nowNanos) {
        expire(timer, process, machine);
      }
      next = Math.min(next, timer.dueNanos);
    }
    return next;
  }

  /** While its signal is pending, it only counts its overruns in that. */
  private void expire(Timer timer, GuestProcess process, Machine machine) {
    long missed =
        timer.intervalNanos == 0 ? 0 : (machine.nowNanos - timer.dueNanos) / timer.intervalNanos;
    timer.dueNanos =
        timer.intervalNanos == 0 ? Wait.NEVER : timer.dueNanos + (missed + 1) * timer.intervalNanos;
    Map<Integer, byte[]> pending = timer.pendingIn(process);
    boolean isPending = pending.containsValue(timer.sent) || queued.contains(timer);
    timer.sent = isPending ? timer.sent : timer.info.clone();
    ByteBuffer info = Struct.of(timer.sent);
    info.putInt(
        OVERRUN,
        (int) Math.min(Integer.MAX_VALUE, info.getInt(OVERRUN) + missed + (isPending ? 1 : 0)));
    if (isPending) {
      return;
    }
    UnsupportedCall.refuseIf(timer.info[0] == Signals.SIGKILL, "a timer that sends SIGKILL");
    if (pending.containsKey((int) timer.info[0])) {
      process.signalCount++;
      queued.add(timer);
    } else if (timer.thread == null) {
      machine.signals.send(process, timer.sent);
    } else {
      machine.signals.send(timer.thread, timer.sent);
    }
  }
}
