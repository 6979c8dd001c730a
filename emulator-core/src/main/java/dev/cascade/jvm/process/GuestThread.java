package dev.cascade.jvm.process;

import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.engine.CannotEmulateException;
import dev.cascade.jvm.hook.Internals;
import dev.cascade.os.Errno;
import dev.cascade.os.Timers;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/**
 * An emulated thread. The program's Thread object is never really started; a {@link Carrier} runs
 * it.
 */
public final class GuestThread {
  /** The deadline of a wait without a limit. */
  public static final long NEVER = Long.MAX_VALUE;

  /** Rounds of a busy wait after which time passes; a guess at 100 µs of reading a clock. */
  private static final int SPINS = 2000;

  /** The first and the longest of these steps. They grow, so that long busy waits stay cheap. */
  private static final long SPIN_NANOS_MIN = 10_000;

  private static final long SPIN_NANOS_MAX = 1_000_000;

  /** Empty polls in a longest step; a guess. Each costs a whole round of an event loop. */
  private static final int EMPTY_POLLS = 10;

  /** A woken thread wins one of this many races for a lock; a guess. */
  private static final int RACES = 8;

  private static final long INTERRUPTED = UNSAFE.objectFieldOffset(Thread.class, "interrupted");
  private static final MethodHandle EXIT = Internals.method("java/lang/Thread", "exit");

  /** Unwinds the threads of a dead process; the program's handlers pass it on. */
  private static final class Death extends Error {
    Death() {
      super("The process has ended.", null, false, false);
    }
  }

  final HeldMonitors held = new HeldMonitors();
  @Nullable Carrier carrier;
  Costs.@Nullable Account account;
  Timers.@Nullable Timer nextTurn;
  long deadlineNanos = NEVER;
  boolean isWoken;
  boolean isDone;

  /** The monitor that must be free before it runs again. */
  @Nullable Object wanted;

  /** The place of its last input or output, until that is known to make system calls. */
  StallPlaces.@Nullable Place lastInputOrOutput;

  /** Until then no stall holds it, so that those of a loop do not add up. */
  long sparedUntilNanos;

  /** The first worker of a {@link ThreadPool} that it has unlocked; a pool's thread begins so. */
  @Nullable Object worker;

  long lastTurn;

  private final GuestJvm jvm;
  private final Thread thread;
  private final BegunOperations operations;
  private final long begunNanos;
  private @Nullable Descriptor polled;
  private long waitsSinceNanos;
  private Thread.State state = Thread.State.RUNNABLE;
  private boolean hasPermit;
  private boolean isParked;
  private int lostRaces;
  private int spins;
  private long spinNanos = SPIN_NANOS_MIN;

  GuestThread(GuestJvm jvm, Thread thread) {
    this.jvm = jvm;
    this.thread = thread;
    this.operations = new BegunOperations(jvm.nowNanos());
    this.begunNanos = jvm.nowNanos();
    this.waitsSinceNanos = begunNanos;
  }

  /** Returns the calling thread, also while it is {@link Outside}; null for a real one. */
  public static @Nullable GuestThread carried() {
    Carrier carrier = Carrier.current();
    return carrier == null ? null : carrier.guest;
  }

  public static GuestThread current() {
    GuestThread guest = carried();
    if (guest == null) {
      throw new IllegalStateException("This code must run in a thread of a JvmProgram.");
    }
    return guest;
  }

  public GuestJvm jvm() {
    return jvm;
  }

  /** The program's object for it. */
  public Thread thread() {
    return thread;
  }

  public String name() {
    return Threads.nameOf(thread);
  }

  public long begunNanos() {
    return begunNanos;
  }

  public BegunOperations operations() {
    return operations;
  }

  /** The number of its last turn, since which its stack has not changed. */
  public long lastTurn() {
    return lastTurn;
  }

  /** Whether it uses the CPU for a cost, or waits for its share of that. */
  public boolean isComputing() {
    return account != null && account.isComputing();
  }

  public void unlocks(Object poolWorker) {
    worker = worker == null ? poolWorker : worker;
  }

  public boolean hasWorker() {
    return worker != null;
  }

  /** When its present wait began. */
  public long waitsSinceNanos() {
    return waitsSinceNanos;
  }

  /** When its present wait times out, or {@link #NEVER}. */
  public long deadlineNanos() {
    return jvm.monitors().isEntering(this) ? NEVER : deadlineNanos;
  }

  /** The only socket or pipe at which it waits; null if there is none, or several. */
  public @Nullable Descriptor polled() {
    return polled;
  }

  public void polls(@Nullable Descriptor descriptor) {
    polled = descriptor;
    waitsSinceNanos = descriptor == null ? waitsSinceNanos : jvm.nowNanos();
  }

  public Thread.State state() {
    if (wanted != null
        && isWoken
        && (jvm.monitors().ownerOf(wanted) != null
            || (Outside.isEmulated() && current().held.contains(wanted)))) {
      return Thread.State.BLOCKED;
    }
    return isDone ? Thread.State.TERMINATED : state;
  }

  /** Runs on the carrier, from the thread's start to its end. */
  @SuppressWarnings("DoNotCall") // the carrier stands in for the thread
  void live() {
    try {
      try {
        Costs.noteStart();
        thread.run();
      } catch (Throwable thrown) {
        reportUncaught(thrown);
        thread.getUncaughtExceptionHandler().uncaughtException(thread, thrown);
      } finally {
        EXIT.invokeExact(thread);
        // HotSpot needs this monitor to end the thread and tell those that join it.
        jvm.monitors().enter(this, thread, Monitors.Kind.PROGRAM);
        jvm.monitors().exit(this);
      }
    } catch (Throwable ofHandler) {
      jvm.endIfOutOfMemory(ofHandler);
      if (!jvm.isDead()) {

        Outside.run(
            () ->
                jvm.observer()
                    .printed(
                        "Exception: %s thrown from the UncaughtExceptionHandler in thread \"%s\""
                            .formatted(ofHandler.getClass().getName(), thread.getName())));
      }
    }
    isDone = true;
  }

  /** Shows an exception to the process, before it goes to the handler of uncaught ones. */
  public void reportUncaught(Throwable thrown) {
    jvm.endIfOutOfMemory(thrown);
    leaveIfDead();
    Outside.run(() -> jvm.observer().uncaught(this, thrown));
  }

  /** Shows an error to the process, before a future keeps it. */
  public void reportSwallowed(Throwable error) {
    leaveIfDead();
    Outside.run(() -> jvm.observer().swallowed(error));
  }

  /** Tells the process that the program takes an error out of a future. */
  public void reportCollected(Throwable error) {
    leaveIfDead();
    Outside.run(() -> jvm.observer().collected(error));
  }

  /** Shows a failed assertion to the process, at the begin of an exception handler. */
  public void reportCaught(AssertionError error, boolean takesAnyError) {
    Outside.run(() -> jvm.observer().caught(error, takesAnyError));
  }

  public void leaveIfDead() {
    if (jvm.isDead()) {
      throw new Death();
    }
  }

  /** The monotonic time after a wait; {@link #NEVER} if that lies beyond any run. */
  public long deadlineAfter(long nanos) {
    // No wait may look too short by nanoTime; the wake-up covers a small lead of that clock.
    long start = Math.max(jvm.nowNanos(), jvm.shownNanos() - Threads.LATENCY_NANOS_MIN);
    return nanos > NEVER / 4 ? NEVER : start + nanos;
  }

  /**
   * Lets others run until {@link #wake} or a deadline. That is the only way to wait. It may end
   * early, as for an interrupt, so call it in a loop.
   *
   * @param shown RUNNABLE for input and output; WAITING becomes TIMED_WAITING with a deadline
   * @return false, at once, if the deadline has passed
   */
  public boolean await(long untilNanos, Thread.State shown) {
    leaveIfDead();
    if (jvm.nowNanos() >= untilNanos) {
      return false;
    }
    deadlineNanos = untilNanos;
    waitsSinceNanos =
        polled == null ? jvm.nowNanos() : waitsSinceNanos; // a poll ignores interrupts
    if (shown == Thread.State.WAITING) {
      operations.countWait();
    }
    state =
        shown == Thread.State.WAITING && untilNanos != NEVER ? Thread.State.TIMED_WAITING : shown;
    spins = 0;
    spinNanos = SPIN_NANOS_MIN;
    if (!Objects.requireNonNull(carrier).suspend(held.realOneToRelease(wanted))) {
      Outside.run(() -> jvm.abort(GuestJvm.refusal(VirtualCarrier.CANNOT_WAIT, List.of(this))));
    }
    state = Thread.State.RUNNABLE;
    leaveIfDead();
    operations.endWait(jvm.nowNanos());
    return true;
  }

  /** Waits until the process is dead; never returns. */
  public Error stop() {
    while (true) {
      await(NEVER, Thread.State.RUNNABLE);
    }
  }

  /** Ends its present wait soon. Any thread of the process may call it, and the engine. */
  public void wake() {
    jvm.threads().wake(this);
  }

  /**
   * Calls the engine. If a crash falls there, it does not return; after a pause it returns late.
   */
  public <T extends @Nullable Object> T systemCall(Callable<T> call) {
    leaveIfDead();
    if (lastInputOrOutput != null) {
      Objects.requireNonNull(jvm.stallPlaces()).list(lastInputOrOutput);
    }
    try {
      return Outside.get(() -> Objects.requireNonNull(carrier).callEngine(call));
    } catch (RuntimeException thrown) {
      if (thrown instanceof Errno.Failure) {
        throw thrown;
      }
      jvm.fail(new CannotEmulateException(thrown));
      throw stop();
    } finally {
      if (jvm.isHalted()) {
        var unused = stop();
      } else if (jvm.isFrozen()) {
        jvm.threads().freeze(this);
      }
    }
  }

  /** The same without a result. */
  public void systemRun(Runnable call) {
    var unused = systemCall(Executors.callable(call, true));
  }

  /** Counts a round of what may be a busy wait. */
  public void spin() {
    leaveIfDead();
    if (++spins > SPINS) {
      giveWay();
    }
  }

  /** Counts a poll that found nothing. Deep in a busy wait, it stands for many rounds. */
  public void polledInVain() {
    if (spinNanos == SPIN_NANOS_MAX) {
      spins += SPINS / EMPTY_POLLS;
    }
  }

  /** Lets a little time pass. */
  public void giveWay() {
    long nanos = spinNanos;
    await(deadlineAfter(nanos), Thread.State.RUNNABLE);
    spinNanos = Math.min(2 * nanos, SPIN_NANOS_MAX);
  }

  /**
   * Counts that it is woken for an unfair lock, and returns whether the releasing thread should let
   * it win. That one is never preempted, and else would always take the lock again first.
   */
  public boolean winsRace() {
    return ++lostRaces % RACES == 0;
  }

  /** Waits until each woken thread has had its turn. */
  public void standBack() {
    await(deadlineAfter(Threads.LATENCY_NANOS_MAX), Thread.State.RUNNABLE);
  }

  public void park(long untilNanos) {
    isParked = true;
    if (hasPermit || isInterrupted() || !await(untilNanos, Thread.State.WAITING)) {
      spin();
    }
    isParked = false;
    hasPermit = false;
  }

  public void unpark() {
    hasPermit = true;
    if (isParked) {
      wake();
    }
  }

  public boolean isInterrupted() {
    return UNSAFE.getBoolean(thread, INTERRUPTED);
  }

  public void throwIfInterrupted(@Nullable String message) throws InterruptedException {
    if (isInterrupted()) {
      UNSAFE.putBoolean(thread, INTERRUPTED, false);
      throw new InterruptedException(message);
    }
  }

  /** Its frames, without those of the emulation. */
  public List<StackTraceElement> stack() {
    Carrier real = carrier;
    return real == null
        ? List.of()
        : Outside.get(() -> Stacks.ofProgram(real.thread().getStackTrace()));
  }
}
