package dev.cascade.models.gossip;

import static java.util.Objects.requireNonNull;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An agent's suspicions ordered by deadline, ties in scheduling order. It is an indexed binary
 * heap, so updates and cancellations leave no stale entries. It uses plain arrays for memory
 * locality, because thousands of agents have one each.
 */
final class Deadlines {
  // By the suspicion's slot.
  private @Nullable Suspicion[] suspicions = new @Nullable Suspicion[8];
  private long[] times = new long[8];
  private long[] numbers = new long[8];
  private int[] places = new int[8]; // in the heap

  /** The slots in use as a heap, and behind them the free ones. */
  private int[] heap = {0, 1, 2, 3, 4, 5, 6, 7};

  private int size;
  private long planned;

  /** Adds a suspicion at its present deadline. */
  void add(Suspicion suspicion) {
    if (size == heap.length) {
      grow();
    }
    int slot = heap[size];
    suspicion.slot = slot;
    suspicions[slot] = suspicion;
    times[slot] = suspicion.dueNanos;
    numbers[slot] = planned++;
    siftUp(size++, slot);
  }

  private void grow() {
    int length = 2 * size;
    suspicions = Arrays.copyOf(suspicions, length);
    times = Arrays.copyOf(times, length);
    numbers = Arrays.copyOf(numbers, length);
    places = Arrays.copyOf(places, length);
    heap = Arrays.copyOf(heap, length);
    Arrays.setAll(heap, place -> place < size ? heap[place] : place);
  }

  /** Reorders a suspicion whose deadline has moved earlier. */
  void hasten(Suspicion suspicion) {
    int slot = suspicion.slot;
    if (suspicion.dueNanos < times[slot]) {
      times[slot] = suspicion.dueNanos;
      numbers[slot] = planned++;
      siftUp(places[slot], slot);
    }
  }

  /** The suspicion with the first deadline; null if there is none. */
  @Nullable Suspicion first() {
    return size == 0 ? null : requireNonNull(suspicions[heap[0]]);
  }

  /** The first deadline; {@link Long#MAX_VALUE} if there is none. */
  long firstNanos() {
    return size == 0 ? Long.MAX_VALUE : times[heap[0]];
  }

  /** Removes a suspicion that was added. */
  void remove(Suspicion suspicion) {
    int free = suspicion.slot;
    int place = places[free];
    int last = heap[--size];
    suspicions[free] = null;
    heap[size] = free;
    if (last != free) {
      siftUp(place, last);
      siftDown(places[last], last);
    }
  }

  private void siftUp(int from, int slot) {
    int place = from;
    while (place > 0 && isBefore(slot, heap[(place - 1) / 2])) {
      put(place, heap[(place - 1) / 2]);
      place = (place - 1) / 2;
    }
    put(place, slot);
  }

  private void siftDown(int from, int slot) {
    int place = from;
    int child = 2 * place + 1;
    while (child < size) {
      if (child + 1 < size && isBefore(heap[child + 1], heap[child])) {
        child++;
      }
      if (!isBefore(heap[child], slot)) {
        break;
      }
      put(place, heap[child]);
      place = child;
      child = 2 * place + 1;
    }
    put(place, slot);
  }

  private void put(int place, int slot) {
    heap[place] = slot;
    places[slot] = place;
  }

  private boolean isBefore(int slot, int other) {
    return times[slot] < times[other]
        || (times[slot] == times[other] && numbers[slot] < numbers[other]);
  }
}
