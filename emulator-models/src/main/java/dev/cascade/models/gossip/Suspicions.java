package dev.cascade.models.gossip;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Suspicion timers of one agent. Each confirmation by a new accuser shortens the timeout, up to the
 * expected number (Lifeguard's local health aware suspicion). A timer is a slot of a few numbers in
 * arrays that grow and shrink; a member has one exactly as long as it is suspect.
 */
final class Suspicions {
  // The ints of a slot.
  private static final int MEMBER = 0; // in a free slot: the next free one
  private static final int MEMBERS = 1; // of the table at its start
  private static final int SEQUENCE = 2; // orders equal deadlines
  private static final int CONFIRMATIONS = 3;
  private static final int ACCUSERS = 4; // all but the last expected one

  private static final int NO_SLOT = -1;

  /** Fewer slots are not worth freeing. */
  private static final int SLOTS_MIN = 16;

  private final ProtocolSettings protocol;
  private final Cells cells;
  private final int width;
  private Deadlines deadlines = new Deadlines(1);
  private int[] slots = new int[0];
  private long[] sinceNanos = new long[0];
  private int used;
  private int running;
  private int free = NO_SLOT;
  private int planned;

  Suspicions(ProtocolSettings protocol, Cells cells) {
    this.protocol = protocol;
    this.cells = cells;
    this.width = ACCUSERS + Math.max(0, protocol.expectedConfirmations(Integer.MAX_VALUE));
  }

  /** Starts the timer of a member that was alive, in a table of this size. */
  void start(int member, int accuser, int members, long nowNanos) {
    int slot = takeFreeSlot();
    running++;
    cells.timers.set(member, slot);
    slots[slot * width + MEMBER] = member;
    slots[slot * width + MEMBERS] = members;
    sinceNanos[slot] = nowNanos;
    count(slot, 0, accuser);
  }

  private int takeFreeSlot() {
    int slot = free;
    if (slot != NO_SLOT) {
      free = slots[slot * width + MEMBER];
      return slot;
    }
    if (used == sinceNanos.length) {
      resize(Math.max(SLOTS_MIN, 2 * used));
    }
    return used++;
  }

  /** Moves the running timers to the first slots of new arrays. */
  private void resize(int capacity) {
    Deadlines oldDeadlines = deadlines;
    int[] old = slots;
    long[] oldSince = sinceNanos;
    deadlines = new Deadlines(capacity);
    slots = new int[capacity * width];
    sinceNanos = new long[capacity];
    int kept = 0;
    for (int slot = 0; slot < used; slot++) {
      if (oldDeadlines.get(slot) != Deadlines.NEVER) {
        System.arraycopy(old, slot * width, slots, kept * width, width);
        sinceNanos[kept] = oldSince[slot];
        deadlines.set(kept, oldDeadlines.get(slot));
        cells.timers.set(old[slot * width + MEMBER], kept++);
      }
    }
    used = kept;
    free = NO_SLOT;
  }

  /** Counts a confirmation; false if the accuser is a duplicate or there are enough already. */
  boolean confirm(int member, int accuser) {
    int slot = cells.timers.get(member);
    int at = slot * width;
    int confirmations = slots[at + CONFIRMATIONS];
    if (confirmations >= protocol.expectedConfirmations(slots[at + MEMBERS])) {
      return false;
    }
    for (int i = 0; i <= confirmations; i++) {
      if (slots[at + ACCUSERS + i] == accuser) {
        return false;
      }
    }
    count(slot, confirmations + 1, accuser);
    return true;
  }

  private void count(int slot, int confirmations, int accuser) {
    int at = slot * width;
    int members = slots[at + MEMBERS];
    int expected = protocol.expectedConfirmations(members);
    slots[at + CONFIRMATIONS] = confirmations;
    if (confirmations < expected) {
      slots[at + ACCUSERS + confirmations] = accuser;
    }
    long least =
        Scaling.suspicionNanos(protocol.suspicionMult(), members, protocol.probeIntervalNanos());
    long most = protocol.suspicionMaxMult() * least;
    long dueNanos = sinceNanos[slot] + Scaling.suspicionNanos(confirmations, expected, least, most);
    if (dueNanos < deadlines.get(slot)) {
      slots[at + SEQUENCE] = planned;
      planned = Math.incrementExact(planned);
      deadlines.set(slot, dueNanos);
    }
  }

  /** Ends the timer of a suspect. */
  void cancel(int member) {
    int slot = cells.timers.get(member);
    cells.timers.set(member, 0);
    deadlines.set(slot, Deadlines.NEVER);
    slots[slot * width + MEMBER] = free;
    free = slot;
    running--;
    if (sinceNanos.length > SLOTS_MIN && running < sinceNanos.length / 4) {
      resize(sinceNanos.length / 2);
    }
  }

  /** The number of slots that take memory. */
  int capacity() {
    return sinceNanos.length;
  }

  /** When the next timer ends; {@link Long#MAX_VALUE} if none runs. */
  long nextNanos() {
    return deadlines.firstNanos();
  }

  /** Returns the members whose timers have run out, the earliest first. */
  List<Integer> due(long nowNanos) {
    List<Integer> due = new ArrayList<>();
    deadlines.forEachDue(nowNanos, due::add);
    due.sort(
        Comparator.comparingLong(deadlines::get)
            .thenComparingInt(slot -> slots[slot * width + SEQUENCE]));
    due.replaceAll(slot -> slots[slot * width + MEMBER]);
    return due;
  }

  /** Ends all timers, and frees the memory. */
  void clear() {
    used = 0;
    running = 0;
    deadlines = new Deadlines(1);
    slots = new int[0];
    sinceNanos = new long[0];
    free = NO_SLOT;
  }
}
