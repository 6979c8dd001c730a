package dev.cascade.models.program;

import org.jspecify.annotations.Nullable;

/** Docker's restarts of a container that has exited (moby, restartmanager/restartmanager.go). */
final class RestartPolicy {
  private static final long FIRST_NANOS = 100_000_000;
  private static final long LONGEST_NANOS = 60_000_000_000L;

  /** A program that has run this long is restarted with the shortest delay again. */
  private static final long STEADY_NANOS = 10_000_000_000L;

  private final Lifecycle.@Nullable OfImage settings;
  private long startNanos;
  private long delayNanos;

  RestartPolicy(Lifecycle.@Nullable OfImage settings) {
    this.settings = settings;
  }

  boolean isGiven() {
    return settings != null && settings.restart() != null;
  }

  boolean restartsAfter(int status) {
    return settings != null
        && switch (settings.restart()) {
          case null -> false;
          case NEVER -> false;
          case ON_FAILURE -> status != 0;
          case ALWAYS -> status != 0 || !settings.isJob();
        };
  }

  void started(long nowNanos) {
    startNanos = nowNanos;
  }

  long nextDelayNanos(long nowNanos) {
    delayNanos = nowNanos - startNanos >= STEADY_NANOS ? 0 : delayNanos;
    delayNanos = Math.clamp(2 * delayNanos, FIRST_NANOS, LONGEST_NANOS);
    return delayNanos;
  }
}
