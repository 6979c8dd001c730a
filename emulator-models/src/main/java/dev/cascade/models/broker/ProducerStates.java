package dev.cascade.models.broker;

import java.util.ArrayList;
import java.util.List;

/**
 * The batches in a log that idempotent producers may send again: Kafka's ProducerStateEntry.
 *
 * <p>Kafka keeps the last five of each producer, as its requests arrive in order. Here they can
 * overtake each other, so a batch is kept until a later one shows that its producer is done with
 * it. The producer's bufferMemory bounds their number.
 */
record ProducerStates(List<Entry> entries) {
  static final ProducerStates NONE = new ProducerStates(List.of());

  /**
   * The identity of a batch.
   *
   * @param producer differs after a restart
   * @param oldestOpen lowest number that the producer still awaits for this partition
   */
  record BatchId(String producer, long number, long oldestOpen) {
    boolean outdates(BatchId other) {
      return other.number < oldestOpen && producer.equals(other.producer);
    }

    boolean repeats(BatchId other) {
      return other.number == number && producer.equals(other.producer);
    }
  }

  /** A batch at the offsets from first, included, to end, excluded. */
  record Entry(BatchId id, long first, long end) {}

  ProducerStates {
    entries = List.copyOf(entries);
  }

  /** Whether the log has this batch, or its producer no longer awaits it. */
  boolean isDuplicate(BatchId id) {
    return entries.stream().anyMatch(one -> id.repeats(one.id) || one.id.outdates(id));
  }

  ProducerStates with(List<Entry> appended) {
    List<Entry> all = new ArrayList<>(entries);
    for (Entry next : appended) {
      all.removeIf(one -> next.id.outdates(one.id));
      all.add(next);
    }
    return new ProducerStates(all);
  }

  /** Returns the batches that begin in a range of offsets. */
  List<Entry> between(long first, long end) {
    return entries.stream().filter(one -> one.first >= first && one.first < end).toList();
  }

  ProducerStates truncate(long end) {
    return new ProducerStates(entries.stream().filter(one -> one.end <= end).toList());
  }

  /** Returns the offset or, if it is inside a batch, that batch's end. */
  long boundary(long offset) {
    return entries.stream()
        .filter(one -> one.first < offset)
        .mapToLong(Entry::end)
        .reduce(offset, Math::max);
  }
}
