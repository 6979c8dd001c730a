package dev.cascade.models.gossip;

import java.util.Arrays;

/** The rumors of the packet that is being filled, and where in their queue they came from. */
final class Cargo {
  private static final Update[] NOTHING = {};

  /** Bytes that are still free. */
  int room;

  private Update[] updates = new Update[8];
  private int count;

  // Each move is some entries of one tier and block of a queue.
  private int[] tiers = new int[8];
  private int[] blocks = new int[8];
  private long[] entries = new long[8];
  private int moves;

  /** Begins a packet. */
  void open(int roomBytes) {
    room = roomBytes;
    count = 0;
  }

  void add(Update update, int bytes) {
    if (count == updates.length) {
      grow();
    }
    updates[count++] = update;
    room -= bytes;
  }

  private void grow() {
    updates = Arrays.copyOf(updates, 2 * count);
    tiers = Arrays.copyOf(tiers, 2 * count);
    blocks = Arrays.copyOf(blocks, 2 * count);
    entries = Arrays.copyOf(entries, 2 * count);
  }

  /** Notes the origin of the updates that were added last. */
  void took(int tier, int block, long bits) {
    tiers[moves] = tier;
    blocks[moves] = block;
    entries[moves++] = bits;
  }

  /** Puts the noted entries into their next tier; returns how many reached the limit instead. */
  int promote(Tiers queue, int limit) {
    int finished = 0;
    for (int i = 0; i < moves; i++) {
      if (tiers[i] + 1 < limit) {
        queue.add(tiers[i] + 1, blocks[i], entries[i]);
      } else {
        finished += Long.bitCount(entries[i]);
      }
    }
    moves = 0;
    return finished;
  }

  Update[] updates() {
    return count == 0 ? NOTHING : Arrays.copyOf(updates, count);
  }
}
