package dev.cascade.models.gossip;

import java.util.Arrays;

/**
 * One agent's record of each member, by the member's number. Everything is 0 until it is set. A
 * member that is long dead takes four bytes or little more: its rank with the flags, and its
 * status.
 */
final class Cells {
  /** Flag: the member is among the {@link FailedMembers}. */
  static final int FAILED = 1;

  /** Flag: the list of the failed still holds the member; removal is lazy. */
  static final int LISTED = FAILED << 1;

  /** Flag: the member is among the {@link LeftMembers}. */
  static final int LEFT = FAILED << 2;

  /** Flag: the member is known to be dead for so long that it gets no gossip. */
  static final int LONG_DEAD = FAILED << 3;

  private static final int FLAG_BITS = Integer.SIZE - Rank.BITS;
  private static final int FLAGS = (1 << FLAG_BITS) - 1;
  private static final int[] EMPTY = {};

  /** The position of the latest news about the member in the {@link BroadcastQueue}. */
  final Column positions = new Column();

  /**
   * The slot of a suspect in {@link Suspicions}, or the stamp from {@link Moments} of a recent
   * death or of an intent about an unknown member.
   */
  final Column timers = new Column();

  /** The latest intent about the member; see {@link Intents}. */
  final Column statuses = new Column();

  private final Roster roster;
  private final SmallInts ranks = new SmallInts(); // above the flags
  private int[] metadata = EMPTY; // stays empty unless metadata changes

  Cells(Roster roster) {
    this.roster = roster;
  }

  private int flaggedRank(int member) {
    return member < ranks.length() ? ranks.get(member) : 0;
  }

  private void flaggedRank(int member, int value) {
    if (member >= ranks.length()) {
      ranks.resize(room());
    }
    ranks.set(member, value);
  }

  private int room() {
    return roster.size() + roster.size() / 8;
  }

  /** See {@link Memberlist#prefetch}. */
  int prefetch() {
    return ranks.length();
  }

  int rank(int member) {
    return flaggedRank(member) >>> FLAG_BITS;
  }

  void rank(int member, int rank) {
    flaggedRank(member, (flaggedRank(member) & FLAGS & ~LONG_DEAD) | rank << FLAG_BITS);
  }

  boolean has(int member, int flag) {
    return (flaggedRank(member) & flag) != 0;
  }

  void flag(int member, int flag, boolean isSet) {
    flaggedRank(member, isSet ? flaggedRank(member) | flag : flaggedRank(member) & ~flag);
  }

  boolean hasMetadata() {
    return metadata.length > 0;
  }

  int metadata(int member) {
    return member < metadata.length ? metadata[member] : 0;
  }

  void metadata(int member, int version) {
    if (version != metadata(member)) {
      if (member >= metadata.length) {
        metadata = Arrays.copyOf(metadata, room());
      }
      metadata[member] = version;
    }
  }

  /** Frees the memory. */
  void clear() {
    ranks.resize(0);
    metadata = EMPTY;
    positions.clear();
    timers.clear();
    statuses.clear();
  }
}
