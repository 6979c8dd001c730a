package dev.cascade.models.gossip;

/**
 * Sorts the positions of a {@link BroadcastQueue} into tiers by their number of transmissions. A
 * block of 64 positions has a bit mask for each tier, so sending moves bits and no entries. A group
 * of 64 blocks has two masks for each tier: the blocks with large entries, and those with small
 * ones.
 */
final class Tiers {
  /** Positions in a block, and blocks in a group, as a power of two. */
  static final int BITS = 6;

  static final int NONE = -1;

  private static final int LAST_BIT = Long.SIZE - 1;
  private static final int TIERS_PER_CACHE_LINE = 4; // of a group's masks

  private final int count;

  /** Bit masks of each block: one of its large entries, then one for each tier. */
  private final long[] blocks;

  /** Bit masks of each group and tier: blocks with large entries, then blocks with small ones. */
  private final long[] groups;

  // The tiers with large entries, and those with small ones. The last bit stands for all further
  // tiers, and stays set.
  private long tiersWithLarge;
  private long tiersWithSmall;

  Tiers(int count, int blockCount) {
    this.count = count;
    this.blocks = new long[blockCount * (count + 1)];
    this.groups = new long[((blockCount >> BITS) + 1) * count * 2];
  }

  /** Number of tiers. */
  int count() {
    return count;
  }

  long large(int block) {
    return blocks[block * (count + 1)];
  }

  long entries(int tier, int block) {
    return blocks[block * (count + 1) + 1 + tier];
  }

  long blocksWithLarge(int tier, int group) {
    return groups[2 * (group * count + tier)];
  }

  long blocksWithSmall(int tier, int group) {
    return groups[2 * (group * count + tier) + 1];
  }

  /** Reads the masks of a block and of its group; see {@link Memberlist#prefetch}. */
  long prefetch(int block) {
    long sum = large(block) + entries(count / 2, block) + entries(count - 1, block);
    for (int tier = 0; tier < count; tier += TIERS_PER_CACHE_LINE) {
      sum += blocksWithLarge(tier, block >> BITS);
    }
    return sum;
  }

  /** Puts a free position into a tier. */
  void insert(int tier, int position, boolean isLarge) {
    int block = position >> BITS;
    long bit = 1L << position;
    blocks[block * (count + 1)] = isLarge ? large(block) | bit : large(block) & ~bit;
    add(tier, block, bit);
  }

  void add(int tier, int block, long bits) {
    set(tier, block, entries(tier, block) | bits);
  }

  void remove(int tier, int block, long bits) {
    set(tier, block, entries(tier, block) & ~bits);
  }

  private void set(int tier, int block, long bits) {
    long large = large(block);
    blocks[block * (count + 1) + 1 + tier] = bits;
    int at = 2 * ((block >> BITS) * count + tier);
    long others = ~(1L << block);
    long withLarge = (groups[at] & others) | any(bits & large) << block;
    long withSmall = (groups[at + 1] & others) | any(bits & ~large) << block;
    groups[at] = withLarge;
    groups[at + 1] = withSmall;
    for (int other = 2 * tier;
        groups.length > 2 * count && other < groups.length;
        other += 2 * count) {
      withLarge |= groups[other];
      withSmall |= groups[other + 1];
    }
    int bit = Math.min(tier, LAST_BIT);
    long kept = tier < LAST_BIT ? ~(1L << tier) : -1;
    tiersWithLarge = (tiersWithLarge & kept) | any(withLarge) << bit;
    tiersWithSmall = (tiersWithSmall & kept) | any(withSmall) << bit;
  }

  /**
   * The first tier from this one on that may have a wanted entry; {@link #NONE} if there is none.
   */
  int next(int from, boolean wantsLarge, boolean wantsSmall) {
    long wanted = (wantsLarge ? tiersWithLarge : 0) | (wantsSmall ? tiersWithSmall : 0);
    long ahead = wanted >>> Math.min(from, LAST_BIT);
    return ahead == 0 || from == count ? NONE : from + Long.numberOfTrailingZeros(ahead);
  }

  /** 1 if a bit is set, else 0; a branch here would be mispredicted half of the time. */
  private static long any(long bits) {
    return (bits | -bits) >>> (Long.SIZE - 1);
  }

  /** The tier of a position; {@link #NONE} if it is free. */
  int of(int position) {
    for (int tier = 0; tier < count; tier++) {
      if ((entries(tier, position >> BITS) & 1L << position) != 0) {
        return tier;
      }
    }
    return NONE;
  }
}
