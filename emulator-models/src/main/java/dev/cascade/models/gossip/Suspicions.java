package dev.cascade.models.gossip;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Suspicion timers of one agent. Each confirmation by a new accuser shortens the timeout, up to the
 * expected number (Lifeguard's local health aware suspicion). A timer is a slot of a few longs in
 * one array; a member has one exactly as long as it is suspect.
 */
final class Suspicions {
  // The fields of a slot.
  private static final int MEMBER = 0; // in a free slot: the next free one
  private static final int SINCE_NANOS = 1;
  private static final int LEAST_NANOS = 2;
  private static final int SEQUENCE = 3; // orders equal deadlines
  private static final int EXPECTED = 4;
  private static final int CONFIRMATIONS = 5;
  private static final int ACCUSERS = 6; // all but the last expected one

  private static final int NO_SLOT = -1;

  private final ProtocolSettings protocol;
  private final Cells cells;
  private final int width;
  private Deadlines deadlines = new Deadlines();
  private long[] slots = new long[0];
  private int used;
  private int free = NO_SLOT;
  private long planned;

  Suspicions(ProtocolSettings protocol, Cells cells) {
    this.protocol = protocol;
    this.cells = cells;
    this.width = ACCUSERS + Math.max(0, protocol.expectedConfirmations(Integer.MAX_VALUE));
  }

  /** Starts the timer of a member that was alive, in a table of this size. */
  void start(int member, int accuser, int members, long nowNanos) {
    int slot = takeFreeSlot();
    cells.set(member, Cells.TIMER, slot);
    int at = slot * width;
    slots[at + MEMBER] = member;
    slots[at + SINCE_NANOS] = nowNanos;
    slots[at + LEAST_NANOS] =
        Scaling.suspicionNanos(protocol.suspicionMult(), members, protocol.probeIntervalNanos());
    slots[at + EXPECTED] = protocol.expectedConfirmations(members);
    count(slot, 0, accuser);
  }

  private int takeFreeSlot() {
    int slot = free;
    if (slot != NO_SLOT) {
      free = (int) slots[slot * width + MEMBER];
      return slot;
    }
    if (used * width == slots.length) {
      deadlines.doubleSlots();
      slots = Arrays.copyOf(slots, deadlines.slots() * width);
    }
    return used++;
  }

  /** Counts a confirmation; false if the accuser is a duplicate or there are enough already. */
  boolean confirm(int member, int accuser) {
    int slot = cells.get(member, Cells.TIMER);
    int at = slot * width;
    int confirmations = (int) slots[at + CONFIRMATIONS];
    if (confirmations >= slots[at + EXPECTED]) {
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
    int expected = (int) slots[at + EXPECTED];
    slots[at + CONFIRMATIONS] = confirmations;
    if (confirmations < expected) {
      slots[at + ACCUSERS + confirmations] = accuser;
    }
    long least = slots[at + LEAST_NANOS];
    long most = protocol.suspicionMaxMult() * least;
    long dueNanos =
        slots[at + SINCE_NANOS] + Scaling.suspicionNanos(confirmations, expected, least, most);
    if (dueNanos < deadlines.get(slot)) {
      slots[at + SEQUENCE] = planned++;
      deadlines.set(slot, dueNanos);
    }
  }

  /** Ends the timer of a suspect. */
  void cancel(int member) {
    int slot = cells.get(member, Cells.TIMER);
    deadlines.set(slot, Deadlines.NEVER);
    slots[slot * width + MEMBER] = free;
    free = slot;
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
            .thenComparingLong(slot -> slots[slot * width + SEQUENCE]));
    due.replaceAll(slot -> (int) slots[slot * width + MEMBER]);
    return due;
  }

  /** Ends all timers, and frees the memory. */
  void clear() {
    deadlines = new Deadlines();
    slots = new long[0];
    used = 0;
    free = NO_SLOT;
  }
}
