package dev.cascade.jvm.process;

import static dev.cascade.jvm.hook.Internals.UNSAFE;

import dev.cascade.engine.Guard;
import dev.cascade.jvm.hook.Internals;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Keeps the stack of an emulated thread. It runs only while the engine's thread waits for it. */
@SuppressWarnings("ClassInitializationDeadlock") // the installation initializes it first, alone
abstract class Carrier implements Guard.Deputy, Thread.UncaughtExceptionHandler {
  /** Null under a debugger, where all carriers are platform threads. */
  private static final @Nullable Class<?> VIRTUAL =
      Hangs.IS_DEBUGGED ? null : Internals.type("java/lang/VirtualThread");

  private static final long SCHEDULER =
      VIRTUAL == null ? 0 : UNSAFE.objectFieldOffset(VIRTUAL, "scheduler");

  static {
    // Resolves what current() needs, as loading a class calls that.
    var unused =
        schedulerOf(VIRTUAL == null ? Thread.currentThread() : new VirtualCarrier().thread());
  }

  /** The thread that it carries. */
  @Nullable GuestThread guest;

  /** The same, but null while it is outside the emulation. */
  @Nullable GuestThread inside;

  /** The static fields of that thread, which shared classes use all the time. */
  @Nullable Statics statics;

  /** Is only written, to make an object escape. */
  @Nullable Object published;

  volatile boolean hasBaton;

  /** The thread that has last given it a turn; null if that has given it up. */
  volatile @Nullable Thread engine;

  private int outsideDepth = 1;
  private boolean waitsAtMonitor;
  private @Nullable Runnable inspection;

  /**
   * A virtual thread cannot wait inside a real static initializer, so it serves only shared
   * classes. Nor can it have a larger stack.
   */
  static Carrier of(GuestThread guest) {
    long stackBytes = ThreadStatus.stackBytes(guest.thread());
    Carrier carrier =
        VIRTUAL != null
                && guest.jvm().sharesAllClasses()
                && stackBytes <= PlatformCarrier.STACK_BYTES
            ? new VirtualCarrier()
            : PlatformCarrier.take(stackBytes);
    carrier.guest = guest;
    carrier.statics = guest.jvm().statics();
    if (Hangs.IS_DEBUGGED) {
      carrier.thread().setName(guest.jvm().hostName() + " " + guest.thread().getName());
    }
    return carrier;
  }

  /** Returns null for an ordinary thread. */
  static @Nullable Carrier current() {
    Thread real = Thread.currentThread();
    return real instanceof PlatformCarrier.Real own ? own.carrier : schedulerOf(real);
  }

  private static @Nullable Carrier schedulerOf(Thread real) {
    return real.getClass() == VIRTUAL
            && UNSAFE.getReference(real, SCHEDULER) instanceof VirtualCarrier own
        ? own
        : null;
  }

  /** The real thread. */
  abstract Thread thread();

  /**
   * Lets the real thread run until it gives the baton back.
   *
   * @param isAtMonitor whether only an interrupt wakes it
   * @return null, or why it hangs
   */
  abstract @Nullable String run(GuestJvm jvm, boolean isAtMonitor);

  /** Gives the baton back, and waits for it; returns false at once if that is impossible here. */
  abstract boolean pause(@Nullable Object monitor);

  /** Lets it run until it waits or ends; returns null, or why it can do neither. */
  final @Nullable String takeTurn() {
    engine = Thread.currentThread();
    String hang = run(Objects.requireNonNull(guest).jvm(), waitsAtMonitor);
    if (hang != null) {
      engine = null;
    }
    return hang;
  }

  /** Runs code on the stack of its waiting guest, which does not notice; returns as a turn does. */
  final @Nullable String inspect(Runnable code) {
    inspection = code;
    return takeTurn();
  }

  /** Whether it has given up a real monitor, which it needs back to run. */
  final boolean waitsAtMonitor() {
    return waitsAtMonitor;
  }

  /**
   * Waits for its next turn; returns false if it cannot.
   *
   * @param monitor a real one that it holds, and gives up meanwhile
   */
  final boolean suspend(@Nullable Object monitor) {
    beginOutside(true);
    waitsAtMonitor = monitor != null;
    boolean hasWaited = pause(monitor);
    while (inspection != null) {
      inspection.run();
      inspection = null;
      hasWaited = pause(monitor);
    }
    waitsAtMonitor = false;
    endOutside();
    return hasWaited;
  }

  /** A notify would need the monitor, and wake others too. */
  static void awaitInterrupt(@Nullable Object monitor) {
    try {
      while (monitor != null) {
        monitor.wait();
      }
    } catch (InterruptedException resumed) {
      // It has the baton again.
    }
  }

  /** Runs the guest from its start to its end. */
  final void carry() {
    try {
      endOutside();
      Objects.requireNonNull(guest).live();
    } finally {
      inside = null;
      outsideDepth = 1;
      guest = null;
      statics = null;
      published = null;
    }
  }

  final void beginOutside(boolean isWanted) {
    if (isWanted || outsideDepth > 0) {
      outsideDepth++;
      inside = null;
    }
  }

  final void endOutside() {
    if (outsideDepth > 0 && --outsideDepth == 0) {
      inside = guest;
    }
  }

  /** The engine finds the classes of messages by its thread's loader. */
  final <T extends @Nullable Object> T callEngine(Callable<T> call) throws Exception {
    Thread real = thread();
    ClassLoader own = real.getContextClassLoader();
    real.setContextClassLoader(Objects.requireNonNull(engine).getContextClassLoader());
    try {
      return call.call();
    } finally {
      real.setContextClassLoader(own);
    }
  }

  @Override
  public final boolean worksFor(Thread waiting) {
    return hasBaton && waiting.equals(engine);
  }

  /** A breakpoint may last for any time. */
  @Override
  public final boolean hasAdvanced() {
    return Hangs.IS_DEBUGGED;
  }

  /** The engine finds a thread's deputy as its handler. */
  @Override
  public final void uncaughtException(Thread real, Throwable thrown) {
    real.getThreadGroup().uncaughtException(real, thrown);
  }
}
