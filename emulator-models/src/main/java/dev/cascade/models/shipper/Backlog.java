package dev.cascade.models.shipper;

/**
 * Lines that a workload has written and its shipper has not delivered. Their number is computed
 * from elapsed time, so waiting lines cost nothing to emulate.
 */
final class Backlog {
  /** A backlog without a bound: lines stay in their file. */
  static final long UNBOUNDED = Long.MAX_VALUE;

  private static final double SECOND = 1e9;

  private final double linesPerSecond;
  private final long collectionNanos; // 0 if lines come one by one
  private final long limit;

  private Position position;
  private long underWay;

  /**
   * The delivered offset in the file, which survives a restart of the shipper.
   *
   * @param sinceNanos start of counting, on the host's monotonic clock
   * @param before lines waiting at that time
   * @param gone lines delivered or dropped since then
   */
  record Position(long sinceNanos, long before, long gone) {}

  /**
   * A backlog.
   *
   * @param collectionNanos interval at which lines come, all at once; 0 if they come one by one
   * @param limit maximum number of waiting lines
   */
  Backlog(double linesPerSecond, long collectionNanos, long limit, Position position) {
    this.linesPerSecond = linesPerSecond;
    this.collectionNanos = collectionNanos;
    this.limit = limit;
    this.position = position;
  }

  private long written(long now) {
    if (collectionNanos == 0) {
      return (long) ((now - position.sinceNanos()) / SECOND * linesPerSecond);
    }
    long collections = now / collectionNanos - position.sinceNanos() / collectionNanos;
    return collections * Math.round(collectionNanos / SECOND * linesPerSecond);
  }

  /** Lines that wait to be sent. */
  long waiting(long now) {
    return position.before() + written(now) - position.gone() - underWay;
  }

  /** Drops the oldest lines beyond the limit, and returns their number. */
  long trim(long now) {
    long dropped = Math.max(0, waiting(now) - limit);
    gone(dropped);
    return dropped;
  }

  /** Takes up to {@code most} lines for sending, and returns their number. */
  int take(int most, long now) {
    int taken = (int) Math.min(most, waiting(now));
    underWay += taken;
    return taken;
  }

  /** Lines taken before have arrived. */
  void delivered(int lines) {
    underWay -= lines;
    gone(lines);
  }

  /** Lines taken before have to be sent again. */
  void returned(int lines) {
    underWay -= lines;
  }

  private void gone(long lines) {
    position = new Position(position.sinceNanos(), position.before(), position.gone() + lines);
  }

  Position position() {
    return position;
  }

  /** The position for a host that boots now: nothing was written while it was down. */
  Position rebooted(long lastNanos, long now) {
    return new Position(now, Math.max(0, waiting(lastNanos)), 0);
  }
}
