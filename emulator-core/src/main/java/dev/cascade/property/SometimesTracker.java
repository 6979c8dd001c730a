package dev.cascade.property;

/** Tracks a condition that must be true in at least one tick. */
final class SometimesTracker {
  private boolean reached;
  private boolean doubtful;
  private boolean judged;

  /** Records the condition's best value in the next tick. */
  void tick(Truth truth) {
    judged = true;
    reached |= truth == Truth.TRUE;
    doubtful |= truth == Truth.UNKNOWN;
  }

  MonitorState state() {
    if (reached) {
      return MonitorState.REACHED;
    }
    return judged ? MonitorState.PENDING : MonitorState.WARMING_UP;
  }

  Finding finish() {
    if (reached) {
      return Finding.holds();
    }
    if (!judged) {
      return Finding.unknown(
          "There was no tick to judge it at. Maybe the run is shorter than its warm-up and its longest window.");
    }
    return doubtful
        ? Finding.unknown("It was never true, but some ticks had no data.")
        : Finding.violated(null, 0);
  }
}
