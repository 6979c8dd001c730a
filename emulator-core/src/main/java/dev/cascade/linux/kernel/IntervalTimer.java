package dev.cascade.linux.kernel;

import dev.cascade.linux.ptrace.Struct;
import java.util.List;

/** A timer of setitimer(2). An exec keeps it, and a child does not. */
final class IntervalTimer {
  /** The signals of ITIMER_REAL, ITIMER_VIRTUAL and ITIMER_PROF. The last two count CPU time. */
  static final List<Integer> SIGNALS = List.of(Signals.SIGALRM, 26, 27);

  private final GuestProcess process;
  private final int signal;
  private long dueNanos = Wait.NEVER;
  private long intervalNanos;

  IntervalTimer(GuestProcess process, int signal) {
    this.process = process;
    this.signal = signal;
  }

  private long nowNanos(Machine machine) {
    return signal == Signals.SIGALRM ? machine.nowNanos : process.cpuNanos;
  }

  long leftNanos(Machine machine) {
    return dueNanos == Wait.NEVER ? 0 : Math.max(Clocks.MICROS, dueNanos - nowNanos(machine));
  }

  /** Returns a struct itimerval. */
  byte[] times(Machine machine) {
    return Struct.ofSize(4 * Long.BYTES)
        .put(Clocks.bytesOf(intervalNanos, Clocks.MICROS))
        .put(Clocks.bytesOf(leftNanos(machine), Clocks.MICROS))
        .array();
  }

  void set(Machine machine, long nanos, long newIntervalNanos) {
    dueNanos = nanos == 0 ? Wait.NEVER : nowNanos(machine) + nanos;
    intervalNanos = nanos == 0 ? 0 : newIntervalNanos;
  }

  /** Sends its signal if that is due. Returns the time of the next, unless that needs calls. */
  long ring(Machine machine) {
    long now = nowNanos(machine);
    if (dueNanos <= now) {
      dueNanos =
          intervalNanos == 0 ? Wait.NEVER : now + intervalNanos - (now - dueNanos) % intervalNanos;
      machine.signals.send(process, Signals.info(signal, Signals.SI_KERNEL, null, 0));
    }
    return signal == Signals.SIGALRM ? dueNanos : Wait.NEVER;
  }
}
