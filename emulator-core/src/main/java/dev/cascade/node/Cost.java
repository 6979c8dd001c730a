package dev.cascade.node;

import java.time.Duration;

/**
 * The cost of handling one message: first CPU, for which the message competes on its host, then
 * time in which its thread is occupied without CPU (I/O, a remote call, sleep). The handler runs
 * when both are over.
 *
 * @param workNanos CPU time on a core that runs at full speed, in nanoseconds
 * @param holdNanos time the thread is held after that, in nanoseconds
 * @param diskNanos further time it is held for a slow disk, at the present {@link Env#diskLatency};
 *     it changes in proportion to that latency, and so ends with the fault at the latest
 */
public record Cost(long workNanos, long holdNanos, long diskNanos) {
  /** Takes no time: the handler runs as soon as the process is free. */
  public static final Cost FREE = new Cost(0, 0);

  public Cost {
    if (workNanos < 0 || holdNanos < 0 || diskNanos < 0) {
      throw new IllegalArgumentException(
          "A cost cannot be negative: work %d ns, hold %d ns, disk %d ns."
              .formatted(workNanos, holdNanos, diskNanos));
    }
  }

  /** A cost without a wait for a slow disk. */
  public Cost(long workNanos, long holdNanos) {
    this(workNanos, holdNanos, 0);
  }

  /** CPU time alone. */
  public static Cost work(Duration work) {
    return new Cost(work.toNanos(), 0);
  }

  /** Waiting alone. */
  public static Cost hold(Duration hold) {
    return new Cost(0, hold.toNanos());
  }

  /** CPU time, then waiting. */
  public static Cost of(Duration work, Duration hold) {
    return new Cost(work.toNanos(), hold.toNanos());
  }

  /** Returns a copy that also waits for a slow disk; see {@link #diskNanos}. */
  public Cost plusDisk(Duration wait) {
    return new Cost(workNanos, holdNanos, diskNanos + wait.toNanos());
  }

  /** Returns the sum of two costs. */
  public Cost plus(Cost other) {
    return new Cost(
        workNanos + other.workNanos, holdNanos + other.holdNanos, diskNanos + other.diskNanos);
  }

  /** Whether handling takes no time at all. */
  public boolean isFree() {
    return workNanos == 0 && holdNanos == 0 && diskNanos == 0;
  }
}
