package dev.cascade.models.vault;

/** Shares of the master key that people have entered at one server. */
final class KeyShares {
  private final int threshold;
  private int entered;

  KeyShares(int threshold) {
    this.threshold = threshold;
  }

  /** Adds shares and returns whether the threshold is reached, which resets the count. */
  boolean enter(int shares) {
    entered += shares;
    boolean isEnough = entered >= threshold;
    if (isEnough) {
      entered = 0;
    }
    return isEnough;
  }
}
