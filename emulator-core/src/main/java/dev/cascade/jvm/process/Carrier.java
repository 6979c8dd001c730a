package dev.cascade.jvm.process;

import dev.cascade.engine.Guard;
import dev.cascade.engine.agent.StuckThreads;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A real thread that keeps the stack of an emulated one. It runs only while the engine's thread
 * waits for it.
 */
final class Carrier extends Thread implements Guard.Deputy {
  /** How often the engine looks whether a running carrier has stopped at a real lock. */
  private static final long LOOK_NANOS = 500_000_000;

  /** An idle carrier ends after this real time. */
  private static final long IDLE_NANOS = 5_000_000_000L;

  /** Twice HotSpot's default on Linux, as hooks and the engine need frames too. */
  private static final long STACK_BYTES = 2 << 20;

  private static final Deque<Carrier> IDLE = new ConcurrentLinkedDeque<>();

  /** The thread that it carries. */
  @Nullable GuestThread guest;

  /** The same, but null while it is outside the emulation. */
  @Nullable GuestThread inside;

  private int outsideDepth = 1;
  private volatile boolean hasBaton;
  private volatile @Nullable Thread engine;
  private boolean waitsAtMonitor;
  private boolean isRetired;
  private int classesSeen;

  private Carrier() {
    super(null, null, "cascade-carrier", STACK_BYTES, false);
  }

  static Carrier of(GuestThread guest) {
    Carrier carrier = IDLE.pollFirst();
    if (carrier == null) {
      carrier = new Carrier();
      carrier.setDaemon(true);
      carrier.setContextClassLoader(ClassLoader.getPlatformClassLoader());
      carrier.start();
    }
    carrier.guest = guest;
    if (Hangs.IS_DEBUGGED) {
      carrier.setName(guest.jvm().env().host().name() + " " + guest.thread().getName());
    }
    return carrier;
  }

  @Override
  public void run() {
    while (!isRetired && awaitGuest()) {
      try {
        endOutside();
        Objects.requireNonNull(guest).live();
      } finally {
        inside = null;
        outsideDepth = 1;
        guest = null;
        isRetired = StuckThreads.isStuck();
        giveBack();
      }
    }
    StuckThreads.release();
  }

  private boolean awaitGuest() {
    long end = System.nanoTime() + IDLE_NANOS;
    while (!hasBaton) {
      if (System.nanoTime() - end > 0 && IDLE.removeLastOccurrence(this)) {
        return false;
      }
      LockSupport.parkNanos(IDLE_NANOS);
    }
    return true;
  }

  void beginOutside(boolean isWanted) {
    if (isWanted || outsideDepth > 0) {
      outsideDepth++;
      inside = null;
    }
  }

  void endOutside() {
    if (outsideDepth > 0 && --outsideDepth == 0) {
      inside = guest;
    }
  }

  /** Lets it run until it waits or ends; returns null, or why it can do neither. */
  @Nullable String takeTurn() {
    GuestThread resumed = Objects.requireNonNull(guest);
    boolean needsInterrupt = waitsAtMonitor;
    engine = currentThread();
    hasBaton = true;
    if (needsInterrupt) {
      interrupt();
    } else {
      LockSupport.unpark(this);
    }
    String hang = awaitBaton(resumed.jvm());
    if (hang != null) {
      engine = null;
    } else if (guest == null && !isRetired) {
      IDLE.addFirst(this);
    }
    return hang;
  }

  private @Nullable String awaitBaton(GuestJvm jvm) {
    boolean wasInterrupted = false;
    Hangs hangs = null;
    String hang = null;
    long lookAt = System.nanoTime() + LOOK_NANOS;
    while (hasBaton && hang == null) {
      LockSupport.parkNanos(LOOK_NANOS);
      wasInterrupted |= interrupted();
      if (hasBaton && System.nanoTime() - lookAt > 0) {
        lookAt = System.nanoTime() + LOOK_NANOS;
        hangs = hangs == null ? new Hangs(this, jvm) : hangs;
        hang = hangs.look();
      }
    }
    if (wasInterrupted) {
      currentThread().interrupt();
    }
    return hang;
  }

  /**
   * Waits for the next {@link #takeTurn}.
   *
   * @param monitor a real one that it holds, and gives up meanwhile
   */
  void suspend(@Nullable Object monitor) {
    beginOutside(true);
    waitsAtMonitor = monitor != null;
    giveBack();
    try {
      while (monitor != null) {
        monitor.wait(); // a notify would need the monitor, and wake others too
      }
    } catch (InterruptedException resumed) {
      waitsAtMonitor = false;
    }
    while (!hasBaton) {
      LockSupport.park();
    }
    endOutside();
  }

  /** The engine finds the classes of messages by its thread's loader. */
  static <T extends @Nullable Object> T callEngine(Callable<T> call) throws Exception {
    Thread real = currentThread();
    Thread waiting = real instanceof Carrier carrier ? carrier.engine : null;
    ClassLoader own = real.getContextClassLoader();
    real.setContextClassLoader(waiting == null ? own : waiting.getContextClassLoader());
    try {
      return call.call();
    } finally {
      real.setContextClassLoader(own);
    }
  }

  private void giveBack() {
    Thread waiting = engine;
    isRetired |= waiting == null;
    hasBaton = false;
    LockSupport.unpark(waiting);
  }

  boolean isSuspendedBeside(Carrier running) {
    return !hasBaton && Objects.equals(engine, running.engine);
  }

  @Override
  public boolean worksFor(Thread waiting) {
    return hasBaton && waiting.equals(engine);
  }

  /** The start of a large program is one turn, and a breakpoint may last for any time. */
  @Override
  public boolean hasAdvanced() {
    GuestThread running = guest;
    int before = classesSeen;
    classesSeen = running == null ? before : running.classesLoaded;
    return Hangs.IS_DEBUGGED || classesSeen != before;
  }
}
