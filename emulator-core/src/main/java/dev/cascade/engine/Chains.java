package dev.cascade.engine;

import java.util.Arrays;

/**
 * Measures causal chains among a host's turns within one instant. Ten thousand users starting
 * together are not a livelock; two processes that answer each other instantly are. Used only for
 * instants with unusually many turns.
 */
final class Chains {
  private final long firstTurn;
  private int[] lengths = new int[1024]; // by turn; 0 for the turns of dead processes

  /**
   * Starts tracking partway through an instant.
   *
   * @param firstTurn the first turn that will be added; earlier turns do not count as causes
   */
  Chains(long firstTurn) {
    this.firstTurn = firstTurn;
  }

  /**
   * Adds a turn.
   *
   * @param causeTurn the turn of this host that caused it; 0 if the cause is remote or absent
   * @return how many turns led to it, itself included
   */
  int add(long turn, long causeTurn) {
    int place = Math.toIntExact(turn - firstTurn);
    if (place >= lengths.length) {
      lengths = Arrays.copyOf(lengths, Math.max(place + 1, lengths.length * 2));
    }
    boolean isKnown = causeTurn >= firstTurn && causeTurn < turn;
    lengths[place] = 1 + (isKnown ? lengths[(int) (causeTurn - firstTurn)] : 0);
    return lengths[place];
  }
}
