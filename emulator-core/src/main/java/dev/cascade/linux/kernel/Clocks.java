package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.EINTR;
import static dev.cascade.os.Errno.EINVAL;

import dev.cascade.linux.ptrace.Call;
import dev.cascade.linux.ptrace.Register;
import dev.cascade.linux.ptrace.Struct;
import dev.cascade.linux.ptrace.Tracee;
import dev.cascade.linux.ptrace.Vdso;
import dev.cascade.os.Errno;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;

/** The calls that read the time, sleep, and set alarms. */
public final class Clocks {
  /** The units of the fractions in a timespec and a timeval. */
  public static final int NANOS = 1;

  public static final int MICROS = 1000;

  /** Linux's default timer slack, by which each sleep is longer. */
  public static final long SLACK_NANOS = 50_000;

  static final int REALTIME = 0;
  static final int MONOTONIC = 1;
  private static final int MONOTONIC_RAW = 4;
  private static final int REALTIME_COARSE = 5;
  private static final int MONOTONIC_COARSE = 6;

  private static final long SECOND = 1_000_000_000;

  /** The monotonic clock at the start of a run. Some programs take 0 for "never". */
  private static final long UPTIME_NANOS = 100 * SECOND;

  /** Longer times are cut, so that sums do not overflow. */
  private static final long SECONDS_MAX = 1L << 32;

  /** The unit of times(2) and of /proc. */
  public static final long TICK_NANOS = 10_000_000;

  /** After this many in a row, a thread counts as waiting for a tick; a guess. MySQL awaits ten. */
  private static final int TICK_READS_MAX = 200;

  /** CLOCK_REALTIME, CLOCK_REALTIME_COARSE and CLOCK_TAI. */
  private static final List<Integer> WALL = List.of(REALTIME, REALTIME_COARSE, 11);

  /** CLOCK_MONOTONIC, its raw and coarse forms, and CLOCK_BOOTTIME. */
  private static final List<Integer> STEADY =
      List.of(MONOTONIC, MONOTONIC_RAW, MONOTONIC_COARSE, 7);

  /** CLOCK_PROCESS_CPUTIME_ID and CLOCK_THREAD_CPUTIME_ID. */
  private static final List<Integer> CPU = List.of(2, 3);

  // The low bits of a negative clock, whose others name a process, a thread or a descriptor
  private static final int OF_SCHEDULER = 2;
  private static final int OF_DEVICE = 3;
  private static final int OF_THREAD = 4;

  private static final int RUSAGE_BYTES = 144;
  private static final int RDTSC = 0x310f;
  private static final int RDTSCP = 0xf9010f;

  /** Those that are set. */
  final Set<TimerFile> timers = new LinkedHashSet<>();

  private final Machine machine;

  Clocks(Machine machine) {
    this.machine = machine;
  }

  void register(Calls calls) {
    calls.onDone(
        Call.CLOCK_GETTIME,
        task -> task.memory.put(task.argument(1), bytesOf(read(task, task.intArgument(0)), NANOS)));
    calls.onDone(
        Call.GETTIMEOFDAY,
        task -> {
          task.memory.putIfWanted(task.argument(0), bytesOf(read(task, REALTIME), MICROS));
          task.memory.putIfWanted(task.argument(1), new byte[Long.BYTES]);
        });
    calls.on(
        Call.TIME,
        task -> {
          long seconds = read(task, REALTIME_COARSE) / SECOND;
          task.memory.putIfWanted(task.argument(0), Struct.ofLongs(seconds));
          return seconds;
        });
    calls.onDone(
        Call.CLOCK_GETRES,
        task -> {
          EINVAL.failIf(!exists(task, task.intArgument(0)));
          task.memory.putIfWanted(
              task.argument(1), bytesOf(resolutionOf(task.intArgument(0)), NANOS));
        });
    calls.onDone(
        Call.GETRUSAGE,
        task -> {
          int who = task.intArgument(0); // its children, the process, or the thread
          EINVAL.failIf(who < -1 || who > 1);
          task.memory.put(
              task.argument(1),
              usageOf(who < 0 ? task.process.childrenCpuNanos : task.process.cpuNanos));
        });
    calls.on(
        Call.TIMES,
        task -> {
          task.memory.putIfWanted(
              task.argument(0),
              Struct.ofLongs(
                  task.process.cpuNanos / TICK_NANOS,
                  0,
                  task.process.childrenCpuNanos / TICK_NANOS,
                  0));
          if (task.idleCalls > TICK_READS_MAX) {
            machine.idle(task);
          }
          return read(task, MONOTONIC) / TICK_NANOS;
        });
    calls.on(
        Call.NANOSLEEP,
        task -> sleep(task, after(nanosAt(task, task.argument(0), NANOS)), task.argument(1)));
    calls.on(Call.CLOCK_NANOSLEEP, this::sleepOnClock);
    calls.onDone(Call.GETITIMER, task -> swapAlarm(task, 0, task.argument(1)));
    calls.onDone(Call.SETITIMER, task -> swapAlarm(task, task.argument(1), task.argument(2)));
    calls.on(Call.ALARM, this::alarm);
    TimerFile.register(calls, machine);
    SignalTimers.register(calls, machine);
  }

  /** The clocks for alarms are missing, as on a machine without a real-time clock. */
  private boolean exists(Task task, int clock) {
    if (clock >= 0) {
      return isWall(clock) || STEADY.contains(clock) || CPU.contains(clock);
    }
    int id = ~(clock >> 3);
    boolean hasOwner =
        (clock & OF_THREAD) != 0
            ? task.process.threads.stream().anyMatch(one -> one.id == id)
            : machine.processes.all().stream().anyMatch(one -> one.id == id);
    return (clock & OF_DEVICE) != OF_DEVICE && (id == 0 || hasOwner);
  }

  private static boolean isCoarse(int clock) {
    return clock == REALTIME_COARSE || clock == MONOTONIC_COARSE;
  }

  /** Of the negative clocks, only the scheduler's does not count ticks. */
  private static long resolutionOf(int clock) {
    return isCoarse(clock) || (clock < 0 && (clock & OF_DEVICE) != OF_SCHEDULER)
        ? Vdso.JIFFY_NANOS
        : 1;
  }

  public static byte[] bytesOf(long nanos, int unit) {
    return Struct.ofLongs(Math.floorDiv(nanos, SECOND), Math.floorMod(nanos, SECOND) / unit);
  }

  /** Returns a struct rusage. */
  static byte[] usageOf(long cpuNanos) {
    long residentKib = cpuNanos == 0 ? 0 : GuestProcess.RESIDENT_KIB;
    return Struct.ofSize(RUSAGE_BYTES)
        .put(bytesOf(cpuNanos, MICROS))
        .putLong(4 * Long.BYTES, residentKib)
        .array();
  }

  public static long nanosAt(Task task, long at, int unit) {
    ByteBuffer time = task.memory.getStruct(at, 2 * Long.BYTES);
    long seconds = time.getLong();
    long fraction = time.getLong();
    EINVAL.failIf(seconds < 0 || fraction < 0 || fraction >= SECOND / unit);
    return Math.min(seconds, SECONDS_MAX) * SECOND + fraction * unit;
  }

  /** The deadline of a relative time; none for a null pointer. */
  public long after(Task task, long at, int unit) {
    return at == 0 ? Wait.NEVER : after(nanosAt(task, at, unit));
  }

  /** The same for select(2), whose microseconds may exceed a second. */
  public long afterMicros(Task task, long at) {
    if (at == 0) {
      return Wait.NEVER;
    }
    long seconds = task.memory.getLong(at);
    long micros = task.memory.getLong(at + Long.BYTES);
    EINVAL.failIf(seconds < 0 || micros < 0);
    return after(
        Math.min(seconds, SECONDS_MAX) * SECOND + Math.min(micros, SECONDS_MAX * MICROS) * MICROS);
  }

  public long after(long nanos) {
    return machine.nowNanos + nanos + (nanos == 0 ? 0 : SLACK_NANOS);
  }

  /** The deadline of a time on a clock. */
  long deadlineOn(int clock, long nanos) {
    countIfWall(clock);
    return nanos - offsetOf(clock) + SLACK_NANOS;
  }

  static boolean isWall(int clock) {
    return WALL.contains(clock);
  }

  /** Moves the deadlines that are times on the wall clock, when that has gone ahead or back. */
  public void followStep(long stepNanos) {
    long now = Math.max(machine.nowNanos, machine.host.monotonicNanos());
    LongUnaryOperator moved =
        due -> {
          if (due == Wait.NEVER || due <= now) {
            return due;
          }
          machine.host.countClockReading();
          return due - stepNanos;
        };
    for (Task task : machine.tasks) {
      if (task.awaitsWallTime && task.wait != null) {
        task.wait = task.wait.endingAt(moved.applyAsLong(task.wait.deadlineNanos()));
      }
    }
    machine.processes.all().forEach(process -> process.timers.moveWallTimes(moved));
    for (TimerFile timer : timers) {
      timer.dueNanos = timer.hasWallTime ? moved.applyAsLong(timer.dueNanos) : timer.dueNanos;
    }
    machine.changed();
  }

  /** Checks the clock of a sleep or a timer. */
  static void requireTimers(int clock) {
    Errno.EOPNOTSUPP.failIf(isCoarse(clock) || clock == MONOTONIC_RAW);
    requireWallOrSteady(clock);
  }

  private static void requireWallOrSteady(int clock) {
    if (!isWall(clock) && !STEADY.contains(clock)) {
      throw new UnsupportedCall("the clock " + clock);
    }
  }

  private long offsetOf(int clock) {
    requireWallOrSteady(clock);
    return isWall(clock) ? machine.host.wallNanos() - machine.host.monotonicNanos() : UPTIME_NANOS;
  }

  private void countIfWall(int clock) {
    if (isWall(clock)) {
      machine.host.countClockReading();
    }
  }

  /**
   * A read is no progress. Yet it takes no longer than other calls, as a thread that computes may
   * read the clock for each row, and would then meet timeouts.
   */
  long read(Task task, int clock) {
    task.idleCalls++;
    countIfWall(clock);
    if (CPU.contains(clock)) {
      return task.process.cpuNanos;
    } else if (clock < 0) {
      EINVAL.failIf(!exists(task, clock));
      return machine.processes.threadWith(~clock >> 3).orElse(task).process.cpuNanos;
    }
    long sinceTick = isCoarse(clock) ? uptimeNanos() % Vdso.JIFFY_NANOS : 0;
    return machine.nowNanos - sinceTick + offsetOf(clock);
  }

  public long uptimeNanos() {
    return machine.nowNanos + UPTIME_NANOS;
  }

  /** The wall clock's time at an uptime of 0. As on Linux, it moves when that clock is set. */
  public long bootSeconds() {
    countIfWall(REALTIME);
    return Math.floorDiv(offsetOf(REALTIME) - UPTIME_NANOS, SECOND);
  }

  /** Lets the next thread read its clocks some times without a stop. */
  void allowReadings(int count) {
    long now = machine.nowNanos;
    machine.tracer.vdso().allow(count, now + UPTIME_NANOS, now + offsetOf(REALTIME));
  }

  /** Gives these readings the effect that calls would have had, and returns their number. */
  int countReadings(Task task) {
    int count = machine.tracer.vdso().taken();
    machine.spend(task, count * Machine.CALL_NANOS);
    task.idleCalls += count;
    task.spins = count == 0 ? task.spins : 0;
    for (int left = machine.tracer.vdso().takenOfWallClock(); left > 0; left--) {
      machine.host.countClockReading();
    }
    return count;
  }

  private long sleepOnClock(Task task) {
    long nanos = nanosAt(task, task.argument(2), NANOS);
    requireTimers(task.intArgument(0));
    if ((task.intArgument(1) & 1) == 0) {
      return sleep(task, after(task, task.argument(2), NANOS), task.argument(3));
    }
    long result = sleep(task, deadlineOn(task.intArgument(0), nanos), 0);
    task.awaitsWallTime = result == Wait.GOES_ON && isWall(task.intArgument(0));
    return result;
  }

  private long sleep(Task task, long untilNanos, long restAt) {
    return machine.await(
        task,
        new Wait(
            () -> Wait.GOES_ON,
            untilNanos,
            () -> 0,
            () -> {
              task.memory.putIfWanted(restAt, bytesOf(untilNanos - machine.nowNanos, NANOS));
              return -EINTR.number;
            }));
  }

  private void swapAlarm(Task task, long newAt, long oldAt) {
    int which = task.intArgument(0);
    EINVAL.failIf(which < 0 || which >= IntervalTimer.SIGNALS.size());
    IntervalTimer timer = task.process.alarms.get(which);
    byte[] old = timer.times(machine);
    if (newAt != 0) {
      timer.set(
          machine, nanosAt(task, newAt + 2 * Long.BYTES, MICROS), nanosAt(task, newAt, MICROS));
    }
    task.memory.putIfWanted(oldAt, old);
  }

  private long alarm(Task task) {
    IntervalTimer timer = task.process.alarms.getFirst();
    long left = timer.leftNanos(machine);
    timer.set(machine, Integer.toUnsignedLong(task.intArgument(0)) * SECOND, 0);
    return left == 0 ? 0 : Math.max(1, (left + SECOND / 2) / SECOND);
  }

  /** Sends the alarms that are due, and returns the time of the next alarm or timer. */
  long ringAlarms() {
    long next = Wait.NEVER;
    for (Task task : machine.tasks) {
      GuestProcess process = task.process;
      for (IntervalTimer alarm : process.alarms) {
        next = Math.min(next, alarm.ring(machine));
      }
      next = Math.min(next, process.timers.ring(process, machine));
    }
    for (TimerFile timer : timers) {
      next = timer.dueNanos > machine.nowNanos ? Math.min(next, timer.dueNanos) : next;
    }
    return next;
  }

  /**
   * Answers a trapped instruction that reads the CPU's counter, at 1 GHz; false for other faults.
   */
  boolean answersCounter(Task task) {
    Tracee real = task.real;
    int code;
    try {
      code = task.memory.getInt(real.get(Register.RIP));
    } catch (Errno.Failure unmapped) {
      return false;
    }
    boolean readsCore = (code & 0xffffff) == RDTSCP;
    if (!readsCore && (code & 0xffff) != RDTSC) {
      return false;
    }
    long nanos = read(task, MONOTONIC);
    real.set(Register.RAX, nanos & 0xffffffffL);
    real.set(Register.RDX, nanos >>> Integer.SIZE);
    real.set(Register.RCX, readsCore ? 0 : real.get(Register.RCX));
    real.set(Register.RIP, real.get(Register.RIP) + (readsCore ? 3 : 2));
    return true;
  }
}
