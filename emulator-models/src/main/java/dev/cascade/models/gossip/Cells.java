package dev.cascade.models.gossip;

import java.util.Arrays;

/**
 * One agent's record of each member, by the member's number. Everything is 0 until it is set. Ranks
 * and flags take 4 bytes for each member of the roster. The columns take 12 more, in pages that are
 * made when the first rumor about one of their members arrives.
 */
final class Cells {
  /** Flag: the member is among the {@link FailedMembers}. */
  static final int FAILED = 1 << Rank.BITS;

  /** Flag: the list of the failed still holds the member; removal is lazy. */
  static final int LISTED = FAILED << 1;

  /** Flag: the member is among the {@link LeftMembers}. */
  static final int LEFT = FAILED << 2;

  /** Flag: the member is known to be dead for so long that it gets no gossip. */
  static final int LONG_DEAD = FAILED << 3;

  /** Column: the position of the latest news about the member in the {@link BroadcastQueue}. */
  static final int POSITION = 0;

  /**
   * Column: the slot of a suspect in {@link Suspicions}, or the stamp from {@link Moments} of a
   * death or of an intent about an unknown member.
   */
  static final int TIMER = 1;

  /** Column: the latest intent about the member; see {@link Intents}. */
  static final int STATUS = 2;

  private static final int COLUMNS = 3;
  private static final int PAGE_BITS = 8;
  private static final int PAGE = 1 << PAGE_BITS;
  private static final int RANK = FAILED - 1;
  private static final int[] EMPTY = {};

  private final Roster roster;
  private int[] ranks = EMPTY; // with the flags
  private int[] metadata = EMPTY; // stays empty unless metadata changes
  private int[][] pages = {};

  Cells(Roster roster) {
    this.roster = roster;
  }

  private int flaggedRank(int member) {
    return member < ranks.length ? ranks[member] : 0;
  }

  private void flaggedRank(int member, int value) {
    if (member >= ranks.length) {
      ranks = grown(ranks);
    }
    ranks[member] = value;
  }

  private int[] grown(int[] values) {
    return Arrays.copyOf(values, roster.size() + roster.size() / 8);
  }

  /** See {@link Memberlist#prefetch}. */
  int prefetch() {
    return ranks.length + pages.length;
  }

  int rank(int member) {
    return flaggedRank(member) & RANK;
  }

  void rank(int member, int rank) {
    flaggedRank(member, (flaggedRank(member) & ~(RANK | LONG_DEAD)) | rank);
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
        metadata = grown(metadata);
      }
      metadata[member] = version;
    }
  }

  int get(int member, int column) {
    int[] page = page(member);
    return page.length == 0 ? 0 : page[member % PAGE * COLUMNS + column];
  }

  void set(int member, int column, int value) {
    int[] page = page(member);
    (page.length == 0 ? newPage(member) : page)[member % PAGE * COLUMNS + column] = value;
  }

  private int[] page(int member) {
    int index = member >> PAGE_BITS;
    return index < pages.length ? pages[index] : EMPTY;
  }

  private int[] newPage(int member) {
    int index = member >> PAGE_BITS;
    int length = pages.length;
    if (index >= length) {
      pages = Arrays.copyOf(pages, (roster.size() >> PAGE_BITS) + 1);
      Arrays.fill(pages, length, pages.length, EMPTY);
    }
    pages[index] = new int[PAGE * COLUMNS];
    return pages[index];
  }

  /** Frees the memory. */
  void clear() {
    ranks = EMPTY;
    metadata = EMPTY;
    pages = new int[0][];
  }
}
