package dev.cascade.models.broker;

import dev.cascade.models.http.HttpRequest;
import dev.cascade.node.ReplyTo;
import dev.cascade.random.Hash64;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A producer's batches until they are acknowledged, and its choice of partitions: Kafka's
 * RecordAccumulator and BuiltInPartitioner (4.0). Times are those of the monotonic clock.
 */
final class Accumulator {
  /**
   * A record, and the caller that waits for its acknowledgement.
   *
   * @param stamp the record's timestamp, by the producer's wall clock
   */
  record Item(Label label, long stamp, long arrivedNanos, ReplyTo caller) {}

  /** Records for one partition. */
  static final class Batch {
    final long number;
    final int partition;
    final long createdNanos;
    final List<Item> items = new ArrayList<>();
    int attempts;
    int lastLeader;
    long retryNanos;

    private Batch(long number, int partition, long createdNanos) {
      this.number = number;
      this.partition = partition;
      this.createdNanos = createdNanos;
    }

    /** A new leader ends the back-off. */
    boolean backsOff(int leader, long now) {
      return attempts > 0 && leader == lastLeader && now < retryNanos;
    }
  }

  private final ProducerConfig config;
  private final RandomStream random;
  private final int batchRecords;
  private final long maxBatches;

  private final TreeMap<Long, Batch> incomplete = new TreeMap<>(); // unsent or sent, oldest first
  private final TreeMap<Integer, TreeMap<Long, Batch>> unsent = new TreeMap<>(); // none is empty
  private final TreeMap<Integer, TreeSet<Long>> open = new TreeMap<>(); // incomplete, by partition
  private long numbers;
  private int sticky;
  private int stickyRecords; // records without a key that the sticky partition still gets

  Accumulator(ProducerConfig config, int recordBytes, RandomStream random) {
    this.config = config;
    this.random = random;
    long batchBytes = Math.max(config.batchSize().bytes(), recordBytes);
    this.batchRecords = (int) Math.min(Integer.MAX_VALUE, batchBytes / recordBytes);
    this.maxBatches = config.bufferMemory().bytes() / batchBytes;
  }

  /** Adds a record to the last batch of its partition, or to a new one; false without memory. */
  boolean add(Item item, List<Integer> leaders, long now) {
    boolean hasKey = item.label().key() != HttpRequest.UNKNOWN;
    int partition =
        hasKey
            ? (int) Long.remainderUnsigned(Hash64.mix(item.label().key()), leaders.size())
            : sticky(leaders);
    TreeMap<Long, Batch> queue = unsent.get(partition);
    Batch batch = queue == null ? null : queue.lastEntry().getValue();
    if (batch == null || !isOpen(batch)) {
      if (incomplete.size() >= maxBatches) {
        return false;
      }
      batch = new Batch(numbers++, partition, now);
      incomplete.put(batch.number, batch);
      openBeside(batch).add(batch.number);
      enqueue(batch);
    }
    batch.items.add(item);
    stickyRecords -= hasKey ? 0 : 1;
    return true;
  }

  private boolean isOpen(Batch batch) {
    return batch.attempts == 0 && batch.items.size() < batchRecords;
  }

  /** Draws a partition with a leader for a batch's worth of records; short queues are likelier. */
  private int sticky(List<Integer> leaders) {
    if (stickyRecords > 0) {
      return sticky;
    }
    int[] led = IntStream.range(0, leaders.size()).filter(one -> leaders.get(one) >= 0).toArray();
    int[] partitions = led.length > 0 ? led : IntStream.range(0, leaders.size()).toArray();
    int longest = Arrays.stream(partitions).map(this::queued).max().orElse(0);
    double rest =
        random.nextDouble() * Arrays.stream(partitions).map(one -> longest + 1 - queued(one)).sum();
    for (int i = 0; i < partitions.length && rest >= 0; i++) {
      sticky = partitions[i];
      rest -= longest + 1 - queued(sticky);
    }
    stickyRecords = batchRecords;
    return sticky;
  }

  private int queued(int partition) {
    TreeMap<Long, Batch> queue = unsent.get(partition);
    return queue == null ? 0 : queue.size();
  }

  /** The first unsent batch of each partition that has one, oldest first. */
  List<Batch> heads() {
    TreeMap<Long, Batch> heads = new TreeMap<>();
    unsent.values().forEach(queue -> heads.put(queue.firstKey(), queue.firstEntry().getValue()));
    return List.copyOf(heads.values());
  }

  /** The time from which a batch is a reason for a request to its leader. */
  long dueNanos(Batch batch, int leader, long now) {
    if (batch.backsOff(leader, now)) {
      return batch.retryNanos;
    }
    return isOpen(batch) && incomplete.size() < maxBatches
        ? batch.createdNanos + config.linger().toNanos()
        : now;
  }

  /** Notes that a batch is on its way to a leader. */
  void sent(Batch batch, int leader) {
    dequeue(batch);
    batch.attempts++;
    batch.lastLeader = leader;
  }

  /** Puts a batch that failed back in its place; false if it has been removed meanwhile. */
  boolean retry(Batch batch, long now) {
    if (!incomplete.containsKey(batch.number)) {
      return false;
    }
    batch.retryNanos = now + ClientBackoff.RETRY.of(batch.attempts, random.nextDouble()).toNanos();
    enqueue(batch);
    return true;
  }

  /** Frees the memory of a batch; false if it has been removed before. */
  boolean remove(Batch batch) {
    dequeue(batch);
    openBeside(batch).remove(batch.number);
    return incomplete.remove(batch.number) != null;
  }

  /** Returns the identity of an incomplete batch. */
  ProducerStates.BatchId id(String producer, Batch batch) {
    return new ProducerStates.BatchId(producer, batch.number, openBeside(batch).first());
  }

  private NavigableSet<Long> openBeside(Batch batch) {
    return open.computeIfAbsent(batch.partition, none -> new TreeSet<>());
  }

  @Nullable Batch oldest() {
    return incomplete.isEmpty() ? null : incomplete.firstEntry().getValue();
  }

  private void enqueue(Batch batch) {
    unsent.computeIfAbsent(batch.partition, none -> new TreeMap<>()).put(batch.number, batch);
  }

  private void dequeue(Batch batch) {
    TreeMap<Long, Batch> queue = unsent.get(batch.partition);
    if (queue != null && queue.remove(batch.number) != null && queue.isEmpty()) {
      unsent.remove(batch.partition);
    }
  }
}
