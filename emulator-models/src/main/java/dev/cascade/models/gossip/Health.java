package dev.cascade.models.gossip;

/**
 * Lifeguard's local health multiplier: the slower an agent itself appears to be, the longer it
 * waits for answers.
 */
final class Health {
  private static final int WORST = 7; // AwarenessMaxMultiplier 8, exclusive (config.go)

  private int score;

  /** Returns the score, from 0 (healthy) to 7. */
  int score() {
    return score;
  }

  void better() {
    score = Math.max(0, score - 1);
  }

  void worse(int signs) {
    score = Math.min(WORST, score + signs);
  }
}
