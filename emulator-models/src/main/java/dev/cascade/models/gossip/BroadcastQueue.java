package dev.cascade.models.gossip;

import java.util.function.Predicate;

/**
 * An agent's queue of pending broadcasts. The least transmitted entries go first, newest first
 * among equals; an entry is dropped at the retransmit limit. News are bounded to one entry per
 * member, because newer news replace older.
 *
 * <p>Entries keep their position, in the order of arrival, until the array is full and is rebuilt.
 * {@link Tiers} knows which are still queued, and how often each was sent.
 */
final class BroadcastQueue {
  private static final int BLOCK = 1 << Tiers.BITS;

  /** An array with this many times the positions that it needs is rebuilt, to free memory. */
  private static final int SPARSE = 2;

  /** Up to this, the positions of a short queue take two bytes in the cells. */
  private static final int BASE_MAX = Short.MAX_VALUE;

  private final Cells cells;
  private Update[] entries = {};
  private char[] bytes = {}; // of the entries, which a sender then need not read
  private Tiers tiers = new Tiers(1, 0);

  /** Added to the positions in the {@link Cells}; lower values there are outdated. */
  private int base = 1;

  private boolean hasNews;
  private int end;
  private int size;

  @SuppressWarnings("unused") // so that the compiler keeps the reads ahead
  private int touched;

  // Lower bounds of the entries' sizes. Alive messages are large, all others small.
  private int leastLargeBytes = Integer.MAX_VALUE;
  private int leastSmallBytes = Integer.MAX_VALUE;

  BroadcastQueue(Cells cells) {
    this.cells = cells;
  }

  /** Number of pending broadcasts. */
  int size() {
    return size;
  }

  /** Reads the newest entry and its masks; see {@link Memberlist#prefetch}. */
  long prefetch() {
    int last = end - 1;
    return size == 0
        ? 0
        : tiers.prefetch(last >> Tiers.BITS) + bytes[last] + (entries[last] == null ? 0 : 1);
  }

  /** Adds an update. News take the place of older news about the same member; intents do not. */
  void add(Update update) {
    if (!update.isIntent) {
      int before = cells.positions.get(update.member) - base;
      if (before >= 0) {
        drop(before, tiers.of(before));
      }
    }
    if (size == 0) {
      restart();
    }
    if (end == entries.length || isSparse()) {
      rebuild(tiers.count());
    }
    if (update.isAlive) {
      leastLargeBytes = Math.min(leastLargeBytes, update.bytes);
    } else {
      leastSmallBytes = Math.min(leastSmallBytes, update.bytes);
    }
    size++;
    append(update, 0);
  }

  private boolean isSparse() {
    return entries.length > SPARSE * (size + 2 * BLOCK);
  }

  /** Gives up all positions. */
  private void restart() {
    base += end;
    end = 0;
    if (base > BASE_MAX) {
      forgetPositions();
    }
  }

  /** A queue of intents shares the cells, and has no position in them. */
  private void forgetPositions() {
    if (hasNews) {
      cells.positions.clear();
    }
    base = 1;
  }

  private void append(Update update, int tier) {
    entries[end] = update;
    bytes[end] = (char) Math.min(update.bytes, Character.MAX_VALUE); // no packet is as large
    tiers.insert(tier, end, update.isAlive);
    if (!update.isIntent) {
      cells.positions.set(update.member, base + end);
      hasNews = true;
    }
    end++;
  }

  private void drop(int position, int tier) {
    if (tier != Tiers.NONE) {
      tiers.remove(tier, position >> Tiers.BITS, 1L << position);
      size--;
    }
  }

  /** Closes the gaps, and leaves room for a third more. */
  private void rebuild(int tierCount) {
    Update[] old = entries;
    Tiers oldTiers = tiers;
    int oldEnd = end;
    int blocks = (size + size / 3) / BLOCK + 2;
    entries = new Update[blocks * BLOCK];
    bytes = new char[blocks * BLOCK];
    tiers = new Tiers(tierCount, blocks);
    end = 0;
    forgetPositions();
    int[] tierOf = new int[BLOCK];
    for (int block = 0; block * BLOCK < oldEnd; block++) {
      long queued = 0;
      for (int tier = 0; tier < oldTiers.count(); tier++) {
        queued |= oldTiers.entries(tier, block);
        for (long bits = oldTiers.entries(tier, block); bits != 0; bits &= bits - 1) {
          tierOf[Long.numberOfTrailingZeros(bits)] = tier;
        }
      }
      for (long bits = queued; bits != 0; bits &= bits - 1) { // overlaps the cache misses
        touched += old[block * BLOCK + Long.numberOfTrailingZeros(bits)].member;
      }
      for (; queued != 0; queued &= queued - 1) {
        int bit = Long.numberOfTrailingZeros(queued);
        append(old[block * BLOCK + bit], tierOf[bit]);
      }
    }
  }

  /**
   * Adds entries to a packet while they fit.
   *
   * @param limit transmissions after which an entry is dropped
   * @return the number of entries that memberlist then sorts: all that remain, if any was taken
   */
  int fill(Cargo cargo, int limit) {
    if (size == 0) {
      return 0;
    }
    if (limit > tiers.count() || isSparse()) {
      rebuild(Math.max(limit, tiers.count()));
    }
    int room = cargo.room;
    int tier = tiers.next(0, room >= leastLargeBytes, room >= leastSmallBytes);
    while (tier != Tiers.NONE) {
      fillFrom(tier, cargo);
      tier = tiers.next(tier + 1, cargo.room >= leastLargeBytes, cargo.room >= leastSmallBytes);
    }
    size -= cargo.promote(tiers, limit);
    return cargo.room < room ? size : 0;
  }

  /**
   * Takes a tier's entries, newest first. The first large one that does not fit ends the search for
   * large ones, and likewise for small ones.
   */
  private void fillFrom(int tier, Cargo cargo) {
    // All ones while entries of that size are wanted, else 0.
    long wantsLarge = cargo.room >= leastLargeBytes ? -1 : 0;
    long wantsSmall = cargo.room >= leastSmallBytes ? -1 : 0;
    for (int group = (end - 1) >> (2 * Tiers.BITS); group >= 0; group--) {
      long withLarge = tiers.blocksWithLarge(tier, group);
      long withSmall = tiers.blocksWithSmall(tier, group);
      long blocks = (withLarge & wantsLarge) | (withSmall & wantsSmall);
      while (blocks != 0) {
        int block = group * BLOCK + highest(blocks);
        long large = tiers.large(block);
        long open = tiers.entries(tier, block) & ((large & wantsLarge) | (~large & wantsSmall));
        long taken = 0;
        while (open != 0) {
          int bit = highest(open);
          int position = block * BLOCK + bit;
          if (bytes[position] <= cargo.room) {
            cargo.add(entries[position], bytes[position]);
            taken |= 1L << bit;
            open ^= 1L << bit;
          } else if ((large & 1L << bit) != 0) {
            wantsLarge = 0;
            open &= ~large;
          } else {
            wantsSmall = 0;
            open &= large;
          }
        }
        if (taken != 0) {
          tiers.remove(tier, block, taken);
          cargo.took(tier, block, taken);
        }
        blocks &= ~(1L << block) & ((withLarge & wantsLarge) | (withSmall & wantsSmall));
      }
    }
  }

  private static int highest(long bits) {
    return Long.SIZE - 1 - Long.numberOfLeadingZeros(bits);
  }

  /** Whether any entry matches the predicate. */
  boolean holds(Predicate<Update> isMeant) {
    for (int position = end - 1; position >= 0; position--) {
      if (isMeant.test(entries[position]) && tiers.of(position) != Tiers.NONE) {
        return true;
      }
    }
    return false;
  }

  /**
   * Drops the most transmitted entries, oldest first, until at most {@code most} remain; returns
   * the number dropped.
   */
  int prune(int most) {
    int before = size;
    for (int tier = tiers.count() - 1; tier >= 0 && size > most; tier--) {
      for (int position = 0; position < end && size > most; position++) {
        if ((tiers.entries(tier, position >> Tiers.BITS) & 1L << position) != 0) {
          drop(position, tier);
        }
      }
    }
    return before - size;
  }

  /** Drops everything, and frees the memory. */
  void clear() {
    entries = new Update[0];
    bytes = new char[0];
    tiers = new Tiers(1, 0);
    restart();
    size = 0;
  }
}
