package dev.cascade.models.gossip;

import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Queues received news for the single thread that applies them. A full queue drops new arrivals.
 */
final class Handoff {
  private final int capacity;
  private final boolean hasPriority;
  private final boolean isNewestFirst;
  private final ArrayDeque<Update> urgent = new ArrayDeque<>();
  private final ArrayDeque<Update> others = new ArrayDeque<>();

  /**
   * An empty queue.
   *
   * @param capacity capacity of each queue
   * @param hasPriority whether alive messages have their own queue, which is served first
   * @param isNewestFirst whether each queue is LIFO; both options date from memberlist's pull
   *     request 159
   */
  Handoff(int capacity, boolean hasPriority, boolean isNewestFirst) {
    this.capacity = capacity;
    this.hasPriority = hasPriority;
    this.isNewestFirst = isNewestFirst;
  }

  /** Enqueues a packet's rumors, and returns how many it dropped for lack of room. */
  int offer(Packet packet, Consumer<Rumor> dropped) {
    int lost = 0;
    for (Update update : packet.updates()) {
      if (!offer(update)) {
        lost++;
        dropped.accept(update.rumor);
      }
    }
    return lost;
  }

  /** Enqueues a rumor; false if its queue is full. */
  boolean offer(Update update) {
    ArrayDeque<Update> line = hasPriority && update.isAlive ? urgent : others;
    return line.size() < capacity && line.offer(update);
  }

  int size() {
    return urgent.size() + others.size();
  }

  /** Removes the next rumor to apply; null if there is none. */
  @Nullable Update poll() {
    Update update = poll(urgent);
    return update == null ? poll(others) : update;
  }

  private @Nullable Update poll(ArrayDeque<Update> line) {
    return isNewestFirst ? line.pollLast() : line.pollFirst();
  }
}
