package dev.cascade.linux.kernel;

import static dev.cascade.os.Errno.EAGAIN;
import static dev.cascade.os.Errno.EINTR;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.linux.ptrace.Footprint;
import dev.cascade.linux.ptrace.Register;
import dev.cascade.linux.ptrace.Tracee;
import dev.cascade.linux.ptrace.Tracer;
import dev.cascade.linux.ptrace.Vdso;
import dev.cascade.os.Errno;
import dev.cascade.os.net.NotEmulatedException;
import dev.cascade.random.RandomStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The processes of one start of a program. One thread runs at a time, and threads switch only at
 * system calls, as the seed decides. Call all methods on the tracer's thread.
 */
public final class Machine {
  /** At its end its host closes the sockets of the network, if it still has power. */
  public boolean isEnding;

  /** The emulated time of a system call, and of a reading of a clock; a guess. */
  static final long CALL_NANOS = Vdso.READING_NANOS;

  /** How far a host's clock may run ahead of the engine's. More would need fewer turns. */
  public static final long LEAD_NANOS = 200_000;

  public static final int MSG_DONTWAIT = 0x40;

  /** The calls after which another thread may run; a guess. */
  private static final int QUANTUM = 100;

  /** The idle calls after which each further one takes longer; a guess. */
  private static final int IDLE_CALLS = 20;

  /** The first wait of a spinning thread, and the doublings of it; guesses. */
  private static final long SPIN_NANOS = 500_000;

  private static final int SPIN_DOUBLINGS = 10;

  public final Host host;
  public final Tracer tracer;
  public final Command command;
  public final RandomStream random;
  public final List<Task> tasks = new ArrayList<>();
  public final Calls calls = new Calls();
  public final CallLog log = new CallLog(this);
  public final Clocks clocks;
  public final Signals signals;
  final Stops stops = new Stops(this);
  final Futexes futexes;
  public final Processes processes;

  /** The monotonic time of the run. */
  public long nowNanos;

  /** The CPU time of all its processes, also of those that are gone. */
  public long cpuNanos;

  /** What its processes have read from sockets of TCP and UDP, and written to them. */
  public long receivedBytes;

  public long sentBytes;

  /** The number of descriptions that it has made. */
  long descriptions;

  /** The thread whose call is handled. */
  public @Nullable Task caller;

  private final RandomStream order;
  private final RandomStream spinPlaces;
  private boolean isInTurn;
  private boolean hasChanged;

  public Machine(Host host, Tracer tracer, Command command, RandomStream seed) {
    this.host = host;
    this.tracer = tracer;
    this.command = command;
    this.random = seed.fork("bytes");
    this.order = seed.fork("order");
    this.spinPlaces = seed.fork("spins");
    this.nowNanos = host.monotonicNanos();
    this.clocks = new Clocks(this);
    this.signals = new Signals(this);
    this.futexes = new Futexes(this);
    this.processes = new Processes(this);
    clocks.register(calls);
    signals.register(calls);
    futexes.register(calls);
    processes.register(calls);
    new MachineCalls(this).register(calls);
    new Scheduling(this).register(calls);
  }

  public byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }

  /** Notes that some wait may be over. */
  public void changed() {
    hasChanged = true;
    if (!isInTurn) {
      host.wake();
    }
  }

  /** Returns the result of a call that may block, or else lets its thread wait. */
  public long await(Task task, Wait wait) {
    long result = wait.attempt().getAsLong();
    if (result != Wait.GOES_ON) {
      return result;
    } else if (wait.deadlineNanos() <= nowNanos) {
      idle(task);
      return wait.onTimeout().getAsLong();
    }
    task.wait = wait;
    return Wait.GOES_ON;
  }

  /** Lets time pass as the CPU time of a thread. */
  void spend(Task task, long nanos) {
    nowNanos += nanos;
    cpuNanos += nanos;
    task.process.cpuNanos += nanos;
  }

  /** Counts a call without progress. Time passes ever faster for a thread that only polls. */
  void idle(Task task) {
    nowNanos += Math.min(LEAD_NANOS, Math.max(0, ++task.idleCalls - IDLE_CALLS) * CALL_NANOS);
  }

  /** Runs until all threads wait, or the lead is used up. Returns the time for the next turn. */
  public long turn(Runnable first) {
    nowNanos = Math.max(nowNanos, host.monotonicNanos());
    long limitNanos = host.monotonicNanos() + LEAD_NANOS;
    isInTurn = true;
    try {
      first.run();
      while (!processes.hasEnded() && !host.isHalted()) {
        if (nowNanos >= limitNanos || host.isFrozen()) {
          return Math.max(nowNanos, host.monotonicNanos() + CALL_NANOS);
        }
        host.deliverOwnPackets();
        hasChanged = false;
        long nextNanos = clocks.ringAlarms();
        Task chosen = choose();
        if (chosen != null) {
          run(chosen, limitNanos);
        } else if (!hasChanged) {
          for (Task task : tasks) {
            if (!task.process.isStopped) {
              nextNanos = Math.min(nextNanos, Objects.requireNonNull(task.wait).deadlineNanos());
            }
          }
          return nextNanos;
        }
      }
      return Wait.NEVER;
    } catch (UnsupportedCall unknown) {
      Task task = Objects.requireNonNull(caller);
      log.refused(task);
      throw refusal(
          "The program (%s) uses %s (%s), which is not emulated. Maybe a setting turns that off?"
              .formatted(task.name, unknown.getMessage(), task.real.call()));
    } catch (UncheckedIOException unreadable) {
      throw refusal(
          "A real file cannot be read: %s. Maybe check its rights?"
              .formatted(unreadable.getMessage()));
    } catch (NotEmulatedException unknown) {
      throw refusal(String.valueOf(unknown.getMessage()));
    } finally {
      isInTurn = false;
    }
  }

  public static CannotEmulateException refusal(String reason) {
    return new CannotEmulateException(new IllegalStateException(reason));
  }

  private @Nullable Task choose() {
    int first = order.nextInt(tasks.size());
    for (int i = 0; i < tasks.size(); i++) {
      Task task = tasks.get((first + i) % tasks.size());
      if (!task.process.isStopped && (task.wait == null || endsWait(task, task.wait))) {
        return task;
      }
    }
    return null;
  }

  private boolean endsWait(Task task, Wait wait) {
    caller = task;
    long result = resultOf(wait.attempt());
    if (result == Wait.GOES_ON && wait.deadlineNanos() <= nowNanos) {
      result = resultOf(wait.onTimeout());
    }
    LongSupplier onSignal = wait.onSignal();
    if (result == Wait.GOES_ON && onSignal != null && signals.next(task) != 0) {
      result = resultOf(onSignal);
    }
    if (result != Wait.GOES_ON) {
      task.endWait();
      finish(task, result);
    }
    return task.wait == null;
  }

  private static long resultOf(LongSupplier call) {
    try {
      return call.getAsLong();
    } catch (Errno.Failure failure) {
      return -failure.errno.number;
    }
  }

  private void finish(Task task, long result) {
    log.end(task, result);
    if (result == Wait.RESTARTS) {
      task.real.rewind();
    } else if (result != Wait.NO_RESULT) {
      task.real.set(Register.RAX, result);
    }
    if (result != -EINTR.number) {
      task.restoreMask();
    }
  }

  private void run(Task task, long limitNanos) {
    caller = task;
    if (task.idleCalls > QUANTUM) {
      // Without jitter, a loop of two readings might never see a millisecond begin between them.
      nowNanos += order.nextInt(2) * CALL_NANOS;
    }
    for (int count = 0; count < QUANTUM && nowNanos < limitNanos && !host.isHalted(); count++) {
      signals.deliver(task);
      if (task.isRunnable()) {
        // Readings count as calls, and the last one that fits is a stop.
        long fitting = Math.min(QUANTUM - count - 1, (limitNanos - nowNanos - 1) / CALL_NANOS);
        clocks.allowReadings((int) fitting);
        Tracee.Stop stop = task.real.resume(spinPlaces);
        count += clocks.countReadings(task);
        handle(task, stop);
      }
      if (!task.isRunnable() || host.isFrozen()) {
        return;
      }
    }
  }

  private void handle(Task task, Tracee.Stop stop) {
    spend(task, CALL_NANOS);
    switch (stop) {
      case CALL -> call(task);
      case FAULT -> {
        if (!clocks.answersCounter(task)) {
          signals.fault(task, task.real.faultInfo());
        }
      }
      case SPIN -> {
        LongSupplier unchanged = () -> Wait.NO_RESULT;
        long nanos = SPIN_NANOS << Math.min(task.spins++, SPIN_DOUBLINGS);
        task.wait = new Wait(() -> Wait.GOES_ON, nowNanos + nanos, unchanged, unchanged);
      }
      case OVERDUE ->
          throw refusal(
              "The program (%s) computes or spins for a long time without a system call, and so no time passes for it. Maybe give it less work, or use a release or setting without that loop?"
                  .formatted(task.name));
      case OVERSIZED ->
          throw refusal(
              "The program (%s) and its other processes take over %d MiB of real memory. Maybe give it less work, or raise the system property %s?"
                  .formatted(task.name, tracer.footprint.limitMiB, Footprint.PROPERTY));
    }
  }

  private void call(Task task) {
    int idleCalls = task.idleCalls;
    task.spins = 0;
    host.deliverOwnPackets();
    log.begin(task);
    long result = resultOf(() -> calls.handle(task));
    task.idleCalls = task.idleCalls == idleCalls ? 0 : task.idleCalls;
    if (result != Wait.GOES_ON) {
      finish(task, result);
    } else {
      log.waits(task);
    }
  }

  /** The deadline of a call on a description that may be non-blocking. */
  public long deadlineOf(Description description, int flags, long timeoutNanos) {
    if (description.has(Description.NON_BLOCKING) || (flags & MSG_DONTWAIT) != 0) {
      return 0;
    }
    return timeoutNanos == 0 ? Wait.NEVER : clocks.after(timeoutNanos);
  }

  /**
   * Waits on the descriptor in the first argument. A call that has moved some bytes returns their
   * number. One with a timeout never restarts.
   */
  public long awaitDescriptor(
      Task task, LongSupplier attempt, long deadlineNanos, LongSupplier done) {
    LongSupplier interrupt =
        () -> deadlineNanos == Wait.NEVER ? signals.interrupt(task) : -EINTR.number;
    long result =
        await(
            task,
            new Wait(
                attempt,
                deadlineNanos,
                () -> done.getAsLong() > 0 ? done.getAsLong() : -EAGAIN.number,
                () -> done.getAsLong() > 0 ? done.getAsLong() : interrupt.getAsLong()));
    if (result == Wait.GOES_ON) {
      task.holdDuringWait(task.process.descriptors.get(task.intArgument(0)));
    }
    return result;
  }

  /** Those of the thread whose call is handled. */
  public Credentials credentials() {
    return caller == null ? Credentials.ofOnlyUser(List.of()) : caller.credentials;
  }

  /** Whether its own program has caused what happens now. */
  public boolean isInTurn() {
    return isInTurn;
  }
}
