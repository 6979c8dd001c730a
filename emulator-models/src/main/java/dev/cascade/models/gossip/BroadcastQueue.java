package dev.cascade.models.gossip;

import static java.util.Objects.requireNonNull;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An agent's queue of pending broadcasts. The least transmitted entries go first, newest first
 * among equals; an entry is dropped at the retransmit limit. News are bounded to one entry per
 * member, because newer news replace older.
 *
 * <p>Thousands of agents scan their queues for every packet, so entries are slots in a few small
 * arrays and the stacks hold primitives.
 *
 * @param <T> the entry type
 */
final class BroadcastQueue<T> {
  private static final int PLACE_BITS = 24;
  private static final int PLACE = (1 << PLACE_BITS) - 1;
  private static final int MAX_BYTES = 1 << 20;

  private final int agent;

  // Entries by slot. For a free slot, numbers[] links to the next free slot.
  private @Nullable Object[] rumors = new @Nullable Object[8];
  private @Nullable MemberRow[] members = new @Nullable MemberRow[8];
  private long[] numbers = new long[8];
  private int[] bytes = new int[8];
  private int used;
  private int free = -1;
  private int size;

  /**
   * Stacks of entries, newest on top, each packed as sequence number and slot. Each transmission
   * count has one stack of large entries (alive, with metadata) and one of small ones. A replaced
   * entry stays on its stack, but its number no longer matches its slot's.
   */
  private long[][] stacks = new long[0][];

  private int[] heights = new int[0];

  long queued;
  long scanned;
  private int leastBytes = MAX_BYTES;
  private int taken;
  private int takenBytes;
  private long[] entries = new long[64]; // for the packet that is being filled
  private int[] origins = new int[64];

  /**
   * An empty queue.
   *
   * @param agent index of the owning agent
   */
  BroadcastQueue(int agent) {
    this.agent = agent;
  }

  /** Number of pending broadcasts. */
  int size() {
    return size;
  }

  /** Adds news, in place of any older about the same member. */
  void add(MemberRow member, T news, int size, boolean isLarge) {
    int before = member.place(agent);
    if (before >= 0) {
      release(before);
    }
    int place = put(news, size, isLarge);
    members[place] = member;
    member.place(agent, place);
  }

  /** Adds an entry without replacing any other. */
  void add(T rumor, int size) {
    put(rumor, size, false);
  }

  private int put(T rumor, int rumorBytes, boolean isLarge) {
    int place = free;
    if (place < 0) {
      place = used++;
      if (place == rumors.length) {
        grow();
      }
    } else {
      free = (int) -numbers[place] - 2;
    }
    scanned += size;
    size++;
    rumors[place] = rumor;
    numbers[place] = ++queued;
    bytes[place] = rumorBytes;
    leastBytes = Math.min(leastBytes, rumorBytes);
    push(isLarge ? 0 : 1, queued << PLACE_BITS | place);
    return place;
  }

  private void grow() {
    int length = 2 * rumors.length;
    rumors = Arrays.copyOf(rumors, length);
    members = Arrays.copyOf(members, length);
    numbers = Arrays.copyOf(numbers, length);
    bytes = Arrays.copyOf(bytes, length);
  }

  private void release(int place) {
    MemberRow member = members[place];
    if (member != null) {
      member.place(agent, -1);
      members[place] = null;
    }
    rumors[place] = null;
    numbers[place] = -free - 2L;
    free = place;
    size--;
  }

  private boolean holds(long entry) {
    return numbers[(int) entry & PLACE] == entry >>> PLACE_BITS;
  }

  private void push(int stack, long entry) {
    if (stack >= stacks.length) {
      int first = stacks.length;
      stacks = Arrays.copyOf(stacks, (stack | 1) + 1);
      heights = Arrays.copyOf(heights, stacks.length);
      Arrays.fill(stacks, first, stacks.length, new long[0]);
    }
    long[] all = stacks[stack];
    if (heights[stack] == all.length) {
      drop(stack);
      if (heights[stack] >= all.length / 2) { // or it would be full again soon
        all = Arrays.copyOf(all, Math.max(4, 2 * all.length));
        stacks[stack] = all;
      }
    }
    int place = heights[stack]++;
    while (place > 0 && all[place - 1] > entry) {
      all[place] = all[place - 1];
      place--;
    }
    all[place] = entry;
  }

  /** Takes replaced entries out. */
  private void drop(int stack) {
    long[] all = stacks[stack];
    int kept = 0;
    for (int i = 0; i < heights[stack]; i++) {
      if (holds(all[i])) {
        all[kept++] = all[i];
      }
    }
    heights[stack] = kept;
  }

  /**
   * Fills a packet.
   *
   * @param room bytes in the packet
   * @param limit transmissions after which news are dropped
   */
  @SuppressWarnings("unchecked") // only T is stored
  List<T> take(int room, int limit) {
    takenBytes = 0;
    if (size == 0) {
      return List.of();
    }
    taken = 0;
    for (int stack = 0; stack < stacks.length; stack += 2) {
      if ((heights[stack] | heights[stack + 1]) != 0) {
        takeFrom(stack, room);
      }
    }
    Object[] packed = new Object[taken];
    for (int i = taken - 1; i >= 0; i--) { // oldest first, so that the newest ends up on top
      long entry = entries[i];
      int place = (int) entry & PLACE;
      packed[i] = requireNonNull(rumors[place]);
      int next = origins[i] + 2;
      if (next / 2 >= limit) {
        release(place);
      } else {
        push(next, entry);
      }
    }
    return (List<T>) List.of(packed);
  }

  /** Takes the newest entries with equally many transmissions, as long as they fit. */
  private void takeFrom(int stack, int room) {
    while (takenBytes + leastBytes + Sizes.PART <= room) {
      long large = fitting(stack, room);
      long small = fitting(stack + 1, room);
      long entry = Math.max(large, small);
      if (entry == 0) {
        return;
      }
      int origin = large > small ? stack : stack + 1;
      heights[origin]--;
      if (taken == entries.length) {
        entries = Arrays.copyOf(entries, 2 * taken);
        origins = Arrays.copyOf(origins, 2 * taken);
      }
      entries[taken] = entry;
      origins[taken++] = origin;
      takenBytes += bytes[(int) entry & PLACE] + Sizes.PART;
    }
  }

  /** The top of a stack; 0 if it is empty, or too large for the packet. */
  private long fitting(int stack, int room) {
    long[] all = stacks[stack];
    int height = heights[stack];
    while (height > 0 && !holds(all[height - 1])) {
      height--;
    }
    heights[stack] = height;
    if (height == 0) {
      return 0;
    }
    long top = all[height - 1];
    return takenBytes + bytes[(int) top & PLACE] + Sizes.PART <= room ? top : 0;
  }

  /** Size in bytes of the entries taken last, including their length prefixes. */
  int takenBytes() {
    return takenBytes;
  }

  /** Whether any entry matches the predicate. */
  @SuppressWarnings("unchecked") // only T is stored
  boolean holds(Predicate<T> isMeant) {
    for (int place = 0; place < used; place++) {
      if (rumors[place] != null && isMeant.test((T) rumors[place])) {
        return true;
      }
    }
    return false;
  }

  /**
   * Drops the most transmitted entries until at most {@code most} remain; returns the number
   * dropped.
   */
  int prune(int most) {
    int before = size;
    for (int stack = stacks.length - 1; stack >= 0 && size > most; stack--) {
      long[] all = stacks[stack];
      for (int i = 0; i < heights[stack] && size > most; i++) {
        if (holds(all[i])) {
          release((int) all[i] & PLACE);
        }
      }
    }
    return before - size;
  }

  /** Drops everything. */
  void clear() {
    prune(0);
  }
}
