package dev.cascade.models.service;

/**
 * Busy time of a server's threads since the host booted, as thread pool gauges report it. The
 * kernel accounts for CPU time separately.
 */
final class Usage {
  private final int threads;
  private final int cores;
  private int busy;
  private long sinceNanos; // time of the last update
  private long busyNanos;

  Usage(int threads, int cores) {
    this.threads = threads;
    this.cores = cores;
  }

  /** Resets the busy count when a new server process starts. */
  void started(long nowNanos) {
    count(nowNanos);
    busy = 0;
  }

  /** Records that a thread started a request. */
  void taken(long nowNanos) {
    count(nowNanos);
    busy++;
  }

  /** Records that a thread finished a request. */
  void answered(long nowNanos) {
    count(nowNanos);
    busy--;
  }

  private void count(long nowNanos) {
    busyNanos += busy * Math.max(0, nowNanos - sinceNanos); // a skewed clock may jump back
    sinceNanos = nowNanos;
  }

  /** Returns the current reading, including the host's CPU time. */
  UsageAgent.Reading read(long nowNanos, long cpuNanos) {
    count(nowNanos);
    return new UsageAgent.Reading(nowNanos, busyNanos, cpuNanos, threads, cores);
  }
}
