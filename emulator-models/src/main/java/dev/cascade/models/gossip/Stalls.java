package dev.cascade.models.gossip;

/**
 * An agent's stall schedule. A stalled agent neither sends nor receives, but its timers keep
 * running. The Lifeguard paper imitates CPU-starved members this way.
 *
 * @param startNanos start of the first stall
 * @param stallNanos length of each stall
 * @param freeNanos gap between stalls
 * @param endNanos time after which no stall begins
 */
record Stalls(long startNanos, long stallNanos, long freeNanos, long endNanos) {
  static final Stalls NONE = new Stalls(0, 0, 1, 0);

  boolean isOn(long nowNanos) {
    return stallNanos > 0 && nowNanos < overNanos(nowNanos);
  }

  /** Returns the end of the most recently started stall; now if none has started. */
  long overNanos(long nowNanos) {
    if (nowNanos < startNanos) {
      return nowNanos;
    }
    long last = Math.min(nowNanos, Math.max(startNanos, endNanos - 1));
    long round = (last - startNanos) / (stallNanos + freeNanos);
    return startNanos + round * (stallNanos + freeNanos) + stallNanos;
  }
}
