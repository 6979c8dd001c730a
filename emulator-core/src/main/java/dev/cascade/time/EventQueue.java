package dev.cascade.time;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A priority queue of events. Upcoming events lie unsorted in a ring of buckets, each covering a
 * short interval. A bucket is sorted when its time comes, so most events move only twice, whatever
 * the queue size. The bucket width adapts to the load.
 *
 * <p>A cancelled timer is removed at once; lazy deletion would fill the queue with dead entries (a
 * minute of time-outs at 100,000 a second is 6 million).
 */
public final class EventQueue {
  static final int ABSENT = -1;

  /** Events that a bucket is meant to hold: few are sorted quickly, many need fewer buckets. */
  private static final int FILLED = 32;

  private static final int BUCKETS_MIN = 64;
  private static final int BUCKETS_MAX = 1 << 20;

  /** Minimum number of events between two load checks. */
  private static final int LOOK_AFTER_MIN = 4096;

  private static final int SHIFT_AT_FIRST = 14; // buckets of 16 µs
  private static final int SHIFT_MAX = 40; // buckets of 18 minutes

  /** Time (146 years) from which one heap holds all events, so that no sum overflows. */
  private static final long RING_ENDS = Long.MAX_VALUE / 2;

  private static final Comparator<Event> ORDER =
      (a, b) -> a.precedes(b) ? -1 : b.precedes(a) ? 1 : 0;

  private @Nullable Event[] due = new Event[FILLED]; // sorted, between next and end
  private int next;
  private int end;
  private long dueUntil; // all earlier events are in the "due" array or the "early" heap
  private final EventHeap early = new EventHeap(); // came after their bucket was sorted
  private @Nullable Event[][] ring = new Event[BUCKETS_MIN][];
  private int[] filled = new int[BUCKETS_MIN];
  private int inRing;
  private long ringUntil;
  private final EventHeap late = new EventHeap(); // events beyond the ring
  private int shift = SHIFT_AT_FIRST;
  private int size;
  private long taken;
  private long lookAt = LOOK_AFTER_MIN;
  private long lastLook;
  private long lastLookNanos;

  public EventQueue() {
    begin(0);
  }

  /** How many events wait. */
  public int size() {
    return size;
  }

  /** When the first event happens, or {@link Long#MAX_VALUE} if there is none. */
  public long nextTimeNanos() {
    if (size == 0) {
      return Long.MAX_VALUE;
    }
    prepare();
    return next == end ? early.firstNanos() : Math.min(at(next).timeNanos(), early.firstNanos());
  }

  /** Whether there is an event that happens before this. */
  public boolean hasBefore(Moment moment) {
    if (size == 0) {
      return false;
    }
    Event first = peek();
    return new Moment(first.timeNanos(), first.tie(), first.origin(), first.sequence())
            .compareTo(moment)
        < 0;
  }

  /** Adds a keyed event. */
  public void add(Event event) {
    if (event.index != ABSENT) {
      throw new IllegalStateException("The event is queued already: " + event);
    }
    size++;
    place(event);
  }

  private void place(Event event) {
    long time = event.timeNanos();
    if (isPast(time)) {
      early.add(event);
    } else if (time < ringUntil) {
      putInRing(event);
    } else {
      late.add(event);
    }
  }

  /** The first event; the queue must not be empty. */
  public Event peek() {
    prepare();
    return isEarlyFirst() ? early.peek() : at(next);
  }

  /** Takes the first event out; the queue must not be empty. */
  public Event poll() {
    prepare();
    Event first;
    if (isEarlyFirst()) {
      first = early.poll();
    } else {
      first = at(next);
      first.index = ABSENT;
      due[next++] = null;
      skipRemoved();
    }
    size--;
    taken++;
    if (taken == lookAt) {
      look(first.timeNanos());
    }
    return first;
  }

  /** Takes an event out before its time, if it is there. */
  public boolean remove(Event event) {
    int index = event.index;
    if (index == ABSENT) {
      return false;
    }
    size--;
    long time = event.timeNanos();
    if (index < ABSENT) {
      due[dueIndex(index)] = null;
      skipRemoved();
    } else if (isPast(time)) {
      early.remove(event);
    } else if (time < ringUntil) {
      removeFromRing(event);
    } else {
      late.remove(event);
    }
    event.index = ABSENT;
    return true;
  }

  /**
   * Copies the next events in order without removing them, except those added after their bucket
   * was sorted.
   *
   * @param events receives as many events as fit
   * @return the number of events copied
   */
  public int preview(@Nullable Event[] events) {
    int count = 0;
    for (int i = next; i < end && count < events.length; i++) {
      events[count] = due[i];
      count += due[i] == null ? 0 : 1;
    }
    return count;
  }

  /** Calls a visitor with every event, in no particular order. */
  public void forEach(Consumer<Event> visitor) {
    for (int i = next; i < end; i++) {
      Event event = due[i];
      if (event != null) {
        visitor.accept(event);
      }
    }
    for (int i = 0; i < ring.length; i++) {
      for (int j = 0; j < filled[i]; j++) {
        visitor.accept(inBucket(i, j));
      }
    }
    for (EventHeap heap : new EventHeap[] {early, late}) {
      for (int i = 0; i < heap.size(); i++) {
        visitor.accept(heap.at(i));
      }
    }
  }

  // ---- the sorted bucket

  private Event at(int place) {
    return Objects.requireNonNull(due[place]);
  }

  /** Maps a position in the sorted bucket to an index below {@link #ABSENT}, and back. */
  private static int dueIndex(int place) {
    return ABSENT - 1 - place;
  }

  /** Whether the bucket of a time has been sorted already. */
  private boolean isPast(long timeNanos) {
    return timeNanos < dueUntil || dueUntil == Long.MAX_VALUE;
  }

  private boolean isEarlyFirst() {
    return early.size() > 0 && (next == end || early.peek().precedes(at(next)));
  }

  private void skipRemoved() {
    while (next < end && due[next] == null) {
      next++;
    }
  }

  /**
   * Ensures that the first event is in {@code due} or {@code early}; the queue must not be empty.
   */
  private void prepare() {
    if (next == end && early.size() == 0) {
      takeNextBucket();
    }
  }

  private void takeNextBucket() {
    if (inRing == 0) {
      begin(late.firstNanos()); // nothing happens before
      if (inRing == 0) {
        return; // the ring has ended
      }
    }
    int bucket = bucketOf(dueUntil);
    while (filled[bucket] == 0) {
      bucket = (bucket + 1) & (ring.length - 1);
      moveOn();
    }
    @Nullable Event[] old = due;
    due = Objects.requireNonNull(ring[bucket]);
    ring[bucket] = old;
    next = 0;
    end = filled[bucket];
    filled[bucket] = 0;
    inRing -= end;
    sort();
    for (int i = 0; i < end; i++) {
      at(i).index = dueIndex(i);
    }
    moveOn();
  }

  /** Leaves the first bucket, which is empty, behind; it becomes the last one. */
  private void moveOn() {
    dueUntil += 1L << shift;
    ringUntil += 1L << shift;
    fillFromLate();
  }

  private void fillFromLate() {
    while (late.firstNanos() < ringUntil) {
      putInRing(late.poll());
    }
  }

  /** Sorts the current bucket, usually small; this also caches its events before they fire. */
  private void sort() {
    if (isSorted()) {
      return;
    }
    if (end > 2 * FILLED) {
      Arrays.sort(due, 0, end, ORDER);
      return;
    }
    for (int i = 1; i < end; i++) {
      Event event = at(i);
      int place = i;
      while (place > 0 && event.precedes(at(place - 1))) {
        due[place] = due[place - 1];
        place--;
      }
      due[place] = event;
    }
  }

  /**
   * Whether each event in the current bucket is later than the one before. With many hosts none of
   * them is in the caches; these reads do not depend on each other, so they overlap, while those of
   * a sort wait for each other.
   */
  private boolean isSorted() {
    long before = at(next).timeNanos();
    long inOrder = 1;
    for (int i = next + 1; i < end; i++) {
      long time = at(i).timeNanos();
      inOrder += (before - time) >>> 63; // 1 if later; avoids a mispredicted branch
      before = time;
    }
    return inOrder == end - next;
  }

  // ---- the ring

  private int bucketOf(long timeNanos) {
    return (int) (timeNanos >>> shift) & (ring.length - 1);
  }

  private Event inBucket(int bucket, int place) {
    return Objects.requireNonNull(Objects.requireNonNull(ring[bucket])[place]);
  }

  private void putInRing(Event event) {
    int bucket = bucketOf(event.timeNanos());
    int place = filled[bucket]++;
    @Nullable Event[] events = ring[bucket];
    if (events == null) {
      events = new Event[FILLED];
      ring[bucket] = events;
    } else if (place == events.length) {
      events = Arrays.copyOf(events, 2 * place);
      ring[bucket] = events;
    }
    events[place] = event;
    event.index = place;
    inRing++;
  }

  @SuppressWarnings("ReferenceEquality")
  private void removeFromRing(Event event) {
    int bucket = bucketOf(event.timeNanos());
    int last = --filled[bucket];
    @Nullable Event[] events = Objects.requireNonNull(ring[bucket]);
    Event moved = Objects.requireNonNull(events[last]);
    events[last] = null;
    if (moved != event) {
      events[event.index] = moved;
      moved.index = event.index;
    }
    inRing--;
  }

  /** Restarts the empty ring at the bucket of a time. */
  private void begin(long timeNanos) {
    if (timeNanos >= RING_ENDS) {
      dueUntil = Long.MAX_VALUE;
      ringUntil = Long.MAX_VALUE;
      while (late.size() > 0) {
        early.add(late.poll());
      }
      return;
    }
    dueUntil = timeNanos >>> shift << shift;
    ringUntil = dueUntil + ((long) ring.length << shift);
    fillFromLate();
  }

  // ---- the load

  /** Resizes the buckets if the event rate is far from the rate they were sized for. */
  private void look(long nowNanos) {
    double nanosOfBucket = (double) (nowNanos - lastLookNanos) * FILLED / (taken - lastLook);
    int newShift = Math.min(SHIFT_MAX, Math.max(0, Math.getExponent(nanosOfBucket)));
    // On average an event waits for size / rate: a ring of twice that length takes in most.
    int buckets = Integer.highestOneBit(Math.max(BUCKETS_MIN, size / (FILLED / 4)));
    int newBuckets = Math.min(BUCKETS_MAX, buckets);
    boolean isFar = Math.abs(newShift - shift) > 1;
    // After a long gap the sorted bucket may be far ahead, so new events pile up in "early".
    boolean isAhead = early.size() > Math.max(2 * FILLED, size / 2);
    if (isFar || isAhead || newBuckets > ring.length || newBuckets < ring.length / 4) {
      spread(newShift, newBuckets);
    }
    lastLook = taken;
    lastLookNanos = nowNanos;
    lookAt = taken + Math.max(LOOK_AFTER_MIN, size);
  }

  private void spread(int newShift, int buckets) {
    Event[] all = new Event[size];
    int[] count = {0};
    forEach(event -> all[count[0]++] = event);
    long first = nextTimeNanos();
    early.clear();
    late.clear();
    due = new Event[FILLED];
    next = 0;
    end = 0;
    ring = new Event[buckets][];
    filled = new int[buckets];
    inRing = 0;
    shift = newShift;
    begin(size == 0 ? dueUntil : first);
    for (Event event : all) {
      place(event);
    }
  }
}
