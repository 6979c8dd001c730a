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
  private final ArrayDeque<Rumor> urgent = new ArrayDeque<>();
  private final ArrayDeque<Rumor> others = new ArrayDeque<>();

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
    int before = size();
    int news = packet.news().size();
    for (int i = 0; i < packet.rumors(); i++) {
      Rumor rumor = i < news ? packet.news().get(i) : packet.intents().get(i - news);
      if (!offer(rumor)) {
        dropped.accept(rumor);
      }
    }
    return before + packet.rumors() - size();
  }

  /** Enqueues a rumor; false if its queue is full. */
  boolean offer(Rumor rumor) {
    ArrayDeque<Rumor> line = hasPriority && rumor.isUrgent() ? urgent : others;
    return line.size() < capacity && line.offer(rumor);
  }

  int size() {
    return urgent.size() + others.size();
  }

  /** Removes the next rumor to apply; null if there is none. */
  @Nullable Rumor poll() {
    Rumor rumor = poll(urgent);
    return rumor == null ? poll(others) : rumor;
  }

  private @Nullable Rumor poll(ArrayDeque<Rumor> line) {
    return isNewestFirst ? line.pollLast() : line.pollFirst();
  }
}
