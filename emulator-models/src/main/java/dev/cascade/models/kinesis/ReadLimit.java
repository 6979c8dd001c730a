package dev.cascade.models.kinesis;

/**
 * A shard's read throughput limit: a response of b bytes throttles calls for b / rate seconds, so
 * 10 MB block it for 5 s, as documented. Idle gaps shorter than a second are credited, because the
 * limit is in bytes per second.
 */
final class ReadLimit {
  private static final long FORGIVEN_NANOS = 1_000_000_000;

  private final double bytesPerSecond;
  private long openNanos = Long.MIN_VALUE / 2;

  ReadLimit(double bytesPerSecond) {
    this.bytesPerSecond = bytesPerSecond;
  }

  boolean isOpen(long nowNanos) {
    return nowNanos >= openNanos;
  }

  /** Charges a read against the limit. */
  void read(long bytes, long nowNanos) {
    long since = nowNanos - openNanos < FORGIVEN_NANOS ? openNanos : nowNanos;
    openNanos = since + Math.round(bytes * 1e9 / bytesPerSecond);
  }
}
