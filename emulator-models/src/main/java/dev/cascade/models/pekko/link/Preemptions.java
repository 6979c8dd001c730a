package dev.cascade.models.pekko.link;

import dev.cascade.node.Env;
import dev.cascade.random.RandomStream;

/**
 * Draws how long a thread loses its core before an actor's message, so that other actors, timers
 * and packets can overtake that. All its numbers are guesses.
 */
final class Preemptions {
  private static final double RATIO = 0.5;
  private static final long SHORT_NANOS = 50_000;

  /** The share of those that last up to a time slice of Linux, longer than a packet needs. */
  private static final double LONG_RATIO = 1.0 / 16;

  private static final long LONG_NANOS = 3_000_000;

  /** A node has only so many in a window, or they would limit its throughput. */
  private static final int PER_WINDOW = 100;

  private static final long WINDOW_NANOS = 100_000_000;

  private final Env<?> env;
  private final RandomStream random;
  private long window;
  private int count;

  Preemptions(Env<?> env) {
    this.env = env;
    this.random = env.random("preemptions");
  }

  /** Returns 0 for none. */
  long nextNanos() {
    long now = env.monotonicNanos() / WINDOW_NANOS;
    count = now == window ? count : 0;
    window = now;
    if (count == PER_WINDOW || !random.chance(RATIO)) {
      return 0;
    }
    count++;
    return random.nextLong(1, random.chance(LONG_RATIO) ? LONG_NANOS : SHORT_NANOS);
  }
}
