package dev.cascade.engine;

import dev.cascade.node.Env;
import java.time.Duration;
import java.util.List;

/**
 * Detects turns that do not end. A model that blocks its thread would silently hang the run, so
 * after a timeout it is reported, interrupted and thrown out of its loop. The timeout uses real
 * time, which no result depends on.
 */
public final class Watchdog implements AutoCloseable {
  /** Time limit for one turn; no model computes for half a minute. */
  public static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final int LOOKS = 30;

  private final List<Shard> shards;
  private final long[] seen;
  private final int[] still;
  private final long lookMillis;
  private final Thread thread;

  /**
   * Starts the watchdog thread.
   *
   * @param patience how long a turn may take
   */
  Watchdog(List<Shard> shards, Duration patience) {
    this.shards = shards;
    this.lookMillis = Math.max(1, patience.toMillis() / LOOKS);
    this.seen = new long[shards.size()];
    this.still = new int[shards.size()];
    this.thread = new Thread(this::watch, "cascade-watchdog");
    thread.setDaemon(true);
    thread.start();
  }

  /** Restarts the time limit of a process's turn, whose long work gets on; no API. */
  public static void noteProgress(Env<?> process) {
    ((ProcessEnv<?>) process).runtime().shard().noteProgress();
  }

  private void watch() {
    try {
      while (true) {
        Thread.sleep(lookMillis);
        for (int i = 0; i < seen.length; i++) {
          look(shards.get(i), i);
        }
      }
    } catch (InterruptedException e) {
      // closed
    }
  }

  private void look(Shard shard, int index) {
    long turns = shard.progress() + shard.eventCount();
    boolean busy = shard.current() != null || shard.currentHost() != null; // tasks have no actor
    still[index] = busy && turns == seen[index] ? still[index] + 1 : 0;
    seen[index] = turns;
    if (still[index] >= LOOKS) {
      shard.guard().stuck(shard.currentName());
      still[index] = LOOKS - (int) (PATIENCE.toMillis() / lookMillis); // its time to unwind
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
