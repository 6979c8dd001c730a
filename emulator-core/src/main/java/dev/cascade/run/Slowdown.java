package dev.cascade.run;

import dev.cascade.engine.parallel.ThreadTime;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An estimate that a run on several shards or JVMs is much slower than on one thread.
 *
 * <p>It comes from the number of events in a window, and their usual costs on a quiet machine.
 * Times taken in a run's first seconds would tell more about the JIT and other programs than about
 * the run; they only rule out that its events are unusually costly.
 *
 * @param sharing how the run is shared
 * @param factor its time as a multiple of one thread's, if it goes on as it began
 * @param eventsInWindow mean number of events between two synchronizations
 * @param observed the virtual time that the estimate rests on
 */
public record Slowdown(Sharing sharing, double factor, double eventsInWindow, Duration observed) {
  /** Time of an event in a warm JVM, as in healthcheck-storm: 3.7 million in some 10 s. */
  static final long EVENT_NANOS = 2_500;

  /** Time of a window for each further JVM, over Artery on one machine; measured by JvmsRatio. */
  static final long JVM_NANOS = 90_000;

  /** The same over the direct sockets of {@code --jvms}. */
  static final long DIRECT_NANOS = 35_000;

  /** Time of a window for shards that have a core each, and spin; measured by ShardsRatio. */
  static final long SPIN_NANOS = 2_000;

  /** Time of a window for each shard if they take turns on the cores: 20 µs for nine on two. */
  static final long YIELD_NANOS = 2_500;

  /** Smaller estimates are not told: events twice as costly as assumed would halve them. */
  static final double FACTOR_MIN = 3;

  /** The measured CPU time of the shards must be at least this multiple of that of their events. */
  static final double MEASURED_MIN = 1.5;

  /** Windows before an estimate: more than booting takes, and a few seconds in cold JVMs. */
  static final long WINDOWS_MIN = 1_000;

  /** Starting the run again takes about this long, so a smaller loss is not told. */
  static final long LOSS_MIN_NANOS = 3_000_000_000L;

  /**
   * The threads that share a run.
   *
   * @param shards number of shards of each JVM
   * @param cores number of cores of this machine
   */
  public record Sharing(int jvms, int shards, int cores) {
    long windowNanos(boolean isDirect) {
      long threads = shards == 1 ? 0 : shards <= cores ? SPIN_NANOS : shards * YIELD_NANOS;
      return threads + (jvms - 1) * (isDirect ? DIRECT_NANOS : JVM_NANOS);
    }
  }

  /**
   * Judges a run so far.
   *
   * @param isDirect whether the JVMs have sockets of their own for windows
   * @param nowNanos virtual time
   * @param endNanos virtual time at which the run ends
   * @return null unless sharing is known to cost much
   */
  static @Nullable Slowdown of(
      Sharing sharing,
      boolean isDirect,
      long events,
      ThreadTime time,
      long nowNanos,
      long endNanos) {
    if (time.windows() < WINDOWS_MIN
        || events == 0
        || time.totalNanos() < MEASURED_MIN * time.eventsNanos()) {
      return null;
    }
    double eventsInWindow = (double) events / time.windows();
    int threads = sharing.jvms() * Math.min(sharing.shards(), sharing.cores());
    double aloneNanos = eventsInWindow * EVENT_NANOS;
    double sharedNanos = aloneNanos / threads + sharing.windowNanos(isDirect);
    double windowsLeft = (double) time.windows() * (endNanos - nowNanos) / nowNanos;
    double factor = sharedNanos / aloneNanos;
    return factor < FACTOR_MIN || windowsLeft * (sharedNanos - aloneNanos) < LOSS_MIN_NANOS
        ? null
        : new Slowdown(sharing, factor, eventsInWindow, Duration.ofNanos(nowNanos));
  }
}
