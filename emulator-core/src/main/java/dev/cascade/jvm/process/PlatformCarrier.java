package dev.cascade.jvm.process;

import dev.cascade.engine.agent.StuckThreads;
import java.util.Deque;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A carrier with a thread of the operating system, which is used again for later guests. */
final class PlatformCarrier extends Carrier {
  /** How often the engine looks whether a running carrier has stopped at a real lock. */
  private static final long LOOK_NANOS = 500_000_000;

  /** An idle carrier ends after this real time. */
  private static final long IDLE_NANOS = 5_000_000_000L;

  /**
   * Beyond this many idle ones, a carrier ends with its guest; a guess above the threads of a large
   * test. Thousands that time out together stall the JVM, so that a later turn looks stuck.
   */
  private static final int IDLE_MAX = 2000;

  /** HotSpot's default on Linux, and its largest -Xss. */
  static final long STACK_BYTES = 1 << 20;

  private static final long STACK_BYTES_MAX = 1 << 30;

  /** The real stack over the program's, as hooks and the engine need frames too; a guess. */
  private static final int STACK_FACTOR = 2;

  private static final Deque<PlatformCarrier> IDLE = new LinkedBlockingDeque<>();

  private final Real real;
  private final boolean hasLargeStack;
  private boolean isRetired;

  /** Hooks recognize it by its class. */
  static final class Real extends Thread {
    final PlatformCarrier carrier;

    private Real(PlatformCarrier carrier, long stackBytes) {
      super(null, carrier::serve, "cascade-carrier", STACK_FACTOR * stackBytes, false);
      this.carrier = carrier;
    }
  }

  private PlatformCarrier(long stackBytes) {
    this.hasLargeStack = stackBytes > STACK_BYTES;
    this.real = new Real(this, hasLargeStack ? Math.min(stackBytes, STACK_BYTES_MAX) : STACK_BYTES);
  }

  /** One with a large stack serves a single guest, so that no other depends on its luck. */
  static PlatformCarrier take(long stackBytes) {
    PlatformCarrier carrier = stackBytes > STACK_BYTES ? null : IDLE.pollFirst();
    if (carrier == null) {
      carrier = new PlatformCarrier(stackBytes);
      carrier.real.setDaemon(true);
      carrier.real.setUncaughtExceptionHandler(carrier);
      carrier.real.setContextClassLoader(ClassLoader.getPlatformClassLoader());
      carrier.real.start();
    }
    return carrier;
  }

  @Override
  Thread thread() {
    return real;
  }

  private void serve() {
    while (!isRetired && awaitGuest()) {
      isRetired = true;
      try {
        carry();
        isRetired =
            hasLargeStack || IDLE.size() >= IDLE_MAX || StuckThreads.isStuck() || engine == null;
      } finally {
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

  @Override
  @Nullable String run(GuestJvm jvm, boolean isAtMonitor) {
    hasBaton = true;
    if (isAtMonitor) {
      real.interrupt();
    } else {
      LockSupport.unpark(real);
    }
    String hang = awaitBaton(jvm);
    if (hang == null && guest == null && !isRetired) {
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
      wasInterrupted |= Thread.interrupted();
      if (hasBaton && System.nanoTime() - lookAt > 0) {
        lookAt = System.nanoTime() + LOOK_NANOS;
        try {
          hangs = hangs == null ? new Hangs(this, jvm) : hangs;
          hang = hangs.look();
        } catch (OutOfMemoryError full) {
          // The engine must not go on beside the guest, which will meet that error too.
        }
      }
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
    return hang;
  }

  @Override
  boolean pause(@Nullable Object monitor) {
    giveBack();
    awaitInterrupt(monitor);
    while (!hasBaton) {
      LockSupport.park();
    }
    return true;
  }

  private void giveBack() {
    Thread waiting = engine;
    hasBaton = false;
    LockSupport.unpark(waiting);
  }
}
