package dev.cascade.models.balancer;

/** One host as outlier detection sees it. */
final class Ejection {
  /** Absorbs floating-point error, so that one of three hosts counts as exactly a third. */
  private static final double ROUNDING = 1e-9;

  private final OutlierDetection config;
  private int failures; // in a row
  private int multiplier;
  private boolean ejected;
  private long sinceNanos;
  private long unejectedNanos; // when the last ejection ended
  private int ended; // requests in this interval
  private int succeeded;
  private int requests; // in the previous interval
  private int successes;

  Ejection(OutlierDetection config) {
    this.config = config;
  }

  boolean isEjected() {
    return ejected;
  }

  /**
   * A request has ended.
   *
   * @return whether the host should be ejected for it
   */
  boolean ended(boolean failure) {
    ended++;
    succeeded += failure ? 0 : 1;
    if (ejected) {
      return false; // sent in panic mode or before the ejection: ignored
    }
    failures = failure ? failures + 1 : 0;
    if (failures < config.consecutive5xx()) {
      return false;
    }
    failures = 0;
    return true;
  }

  /** Ejects the host; repeated ejections last longer. */
  void eject(long nowNanos) {
    ejected = true;
    sinceNanos = nowNanos;
    long base = config.baseEjectionTime().toNanos();
    if (multiplier * base < config.maxEjectionTime().toNanos() + base) { // as in Envoy
      multiplier++;
    }
  }

  /** How long this ejection lasts. */
  long lengthNanos() {
    return Math.min(
        multiplier * config.baseEjectionTime().toNanos(), config.maxEjectionTime().toNanos());
  }

  /**
   * Closes the current interval.
   *
   * @return whether the host's ejection ends now
   */
  boolean swept(long nowNanos) {
    requests = ended;
    successes = succeeded;
    ended = 0;
    succeeded = 0;
    if (!ejected || nowNanos - sinceNanos < lengthNanos()) {
      return false;
    }
    uneject(nowNanos);
    return true;
  }

  /** Shortens the next ejection after an interval without one. */
  void rested(long nowNanos) {
    if (!ejected && multiplier > 0 && nowNanos - unejectedNanos >= config.interval().toNanos()) {
      multiplier--;
    }
  }

  /** Requests that ended here in the interval before the last sweep. */
  int requests() {
    return requests;
  }

  /** Returns the share of the previous interval's requests that succeeded. */
  double successRate() {
    return requests == 0 ? 1 : (double) successes / requests;
  }

  /** Ends the ejection. */
  void uneject(long nowNanos) {
    ejected = false;
    failures = 0;
    unejectedNanos = nowNanos;
  }

  /** Whether the ejection limit allows one more host to be ejected. */
  boolean mayEject(int ejectedNow, int hosts) {
    return (config.alwaysEjectOneHost() && ejectedNow == 0)
        || (ejectedNow + 1.0) / hosts <= config.maxEjectionPercent().value() + ROUNDING;
  }
}
