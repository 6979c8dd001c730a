package dev.cascade.models.gossip;

/**
 * Packs a member's incarnation and state into an int. A higher rank is later in the member's life:
 * alive, suspect, dead, then alive with the next incarnation.
 */
final class Rank {
  /** The rank of a member that is not in the table. */
  static final int UNKNOWN = 0;

  static final int ALIVE = 1;
  static final int SUSPECT = 2;
  static final int DEAD = 3;

  /** A rank fits into this many bits. */
  static final int BITS = 28;

  private static final int STATE_BITS = 2;
  private static final int STATE = (1 << STATE_BITS) - 1;
  private static final int MAX_INCARNATION = (1 << (BITS - STATE_BITS)) - 1;
  private static final State[] STATES = {State.ALIVE, State.SUSPECT, State.DEAD};

  private Rank() {}

  static int of(Belief belief) {
    if (belief.incarnation() > MAX_INCARNATION) {
      throw new IllegalStateException(
          "The member (%s) has refuted or changed its metadata more than %d times. Maybe shorten the run?"
              .formatted(belief.member(), MAX_INCARNATION));
    }
    int state =
        switch (belief.state()) {
          case ALIVE -> ALIVE;
          case SUSPECT -> SUSPECT;
          case DEAD -> DEAD;
        };
    return (int) belief.incarnation() << STATE_BITS | state;
  }

  static int incarnation(int rank) {
    return rank >> STATE_BITS;
  }

  /** Whether a rank has this state: {@link #ALIVE}, {@link #SUSPECT} or {@link #DEAD}. */
  static boolean is(int rank, int state) {
    return (rank & STATE) == state;
  }

  /** Whether the member is known, and alive or only suspected. */
  static boolean isLiving(int rank) {
    return rank != UNKNOWN && !is(rank, DEAD);
  }

  /** The same incarnation in another state. */
  static int as(int rank, int state) {
    return (rank & ~STATE) | state;
  }

  static State state(int rank) {
    return STATES[(rank & STATE) - ALIVE];
  }
}
