package dev.cascade.time;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A 4-ary min-heap of events. Times and ties have their own arrays, so most comparisons touch no
 * event. Each event stores its index, so it can be removed early.
 */
final class EventHeap {
  private static final int INITIAL_CAPACITY = 64;

  private long[] times = new long[INITIAL_CAPACITY];
  private long[] ties = new long[INITIAL_CAPACITY];
  private @Nullable Event[] events = new Event[INITIAL_CAPACITY];
  private int size;

  int size() {
    return size;
  }

  /** When the first event happens, or {@link Long#MAX_VALUE} if there is none. */
  long firstNanos() {
    return size == 0 ? Long.MAX_VALUE : times[0];
  }

  /** Adds a keyed event. */
  void add(Event event) {
    if (size == times.length) {
      grow();
    }
    siftUp(size++, event, event.timeNanos(), event.tie());
  }

  /** The first event; the heap must not be empty. */
  Event peek() {
    return at(0);
  }

  /** Takes the first event out; the heap must not be empty. */
  Event poll() {
    Event first = at(0);
    removeAt(0);
    return first;
  }

  /** Takes out an event that is here. */
  void remove(Event event) {
    removeAt(event.index);
  }

  Event at(int index) {
    return Objects.requireNonNull(events[index]);
  }

  /** Removes all events, leaving their indexes stale. */
  void clear() {
    Arrays.fill(events, 0, size, null);
    size = 0;
  }

  private void removeAt(int index) {
    at(index).index = EventQueue.ABSENT;
    Event last = at(--size);
    events[size] = null;
    if (index == size) {
      return;
    }
    long time = times[size];
    long tie = ties[size];
    if (index > 0 && precedes(last, time, tie, (index - 1) >> 2)) {
      siftUp(index, last, time, tie);
    } else {
      siftDown(index, last, time, tie);
    }
  }

  private void siftUp(int start, Event event, long time, long tie) {
    int index = start;
    while (index > 0) {
      int parent = (index - 1) >> 2;
      if (!precedes(event, time, tie, parent)) {
        break;
      }
      put(index, at(parent), times[parent], ties[parent]);
      index = parent;
    }
    put(index, event, time, tie);
  }

  private void siftDown(int start, Event event, long time, long tie) {
    int index = start;
    while (true) {
      int first = (index << 2) + 1;
      if (first >= size) {
        break;
      }
      int least = first;
      int end = Math.min(first + 4, size);
      for (int child = first + 1; child < end; child++) {
        if (precedes(at(child), times[child], ties[child], least)) {
          least = child;
        }
      }
      if (precedes(event, time, tie, least)) {
        break;
      }
      put(index, at(least), times[least], ties[least]);
      index = least;
    }
    put(index, event, time, tie);
  }

  private boolean precedes(Event event, long time, long tie, int index) {
    if (time != times[index]) {
      return time < times[index];
    }
    if (tie != ties[index]) {
      return tie < ties[index];
    }
    return event.precedesAtTie(at(index));
  }

  private void put(int index, Event event, long time, long tie) {
    times[index] = time;
    ties[index] = tie;
    events[index] = event;
    event.index = index;
  }

  private void grow() {
    int capacity = times.length * 2;
    times = Arrays.copyOf(times, capacity);
    ties = Arrays.copyOf(ties, capacity);
    events = Arrays.copyOf(events, capacity);
  }
}
