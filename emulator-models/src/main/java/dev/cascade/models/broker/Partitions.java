package dev.cascade.models.broker;

import dev.cascade.models.workload.Volume;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The partitions that one broker leads. */
final class Partitions {
  private final Env<?> env;
  private final BrokerConfig config;
  private final BrokerMeter meter;
  private final Disk disk;

  private final TreeMap<String, PartitionLog> logs = new TreeMap<>();
  private final TreeMap<String, Integer> recordBytes = new TreeMap<>();

  Partitions(Env<?> env, String broker, BrokerConfig config, int self, int brokers) {
    this.env = env;
    this.config = config;
    this.meter = new BrokerMeter(env.metrics(), broker);
    this.disk = Volume.of(env);
    for (Topic topic : config.topics()) {
      recordBytes.put(topic.name(), (int) topic.recordSize().bytes());
      for (int partition = 0; partition < topic.partitions(); partition++) {
        if (partition % brokers == self) {
          logs.put(key(topic.name(), partition), log(topic, partition));
        }
      }
    }
  }

  /** A log is a file that only this process writes, and finds again after a crash. */
  private PartitionLog log(Topic topic, int partition) {
    return disk.read(key(topic.name(), partition), PartitionLog.class)
        .map(stored -> stored.under(topic))
        .orElseGet(() -> PartitionLog.empty(topic));
  }

  /** Persists the log; the last write survives a crash. */
  private void write(String topic, int partition, PartitionLog log) {
    String file = key(topic, partition);
    DiskWrites.store(env, config, file, log);
    disk.write(file, log);
    logs.put(file, log);
  }

  private static String key(String topic, int partition) {
    return topic + "-" + partition;
  }

  /** Appends records; false if this broker does not lead the partition. */
  boolean append(String topic, int partition, int records, boolean isPoison) {
    return append(topic, partition, log -> log.append(Stamp.of(env.nowNanos(), isPoison), records));
  }

  /** Appends one record; false if this broker does not lead the partition. */
  boolean append(String topic, int partition, Label label) {
    return append(topic, partition, log -> log.append(env.nowNanos(), label, 1));
  }

  /** Appends a producer's batch; false if this broker does not lead the partition. */
  boolean append(String topic, Wire.Batch batch) {
    return append(topic, batch.partition(), log -> log.append(batch));
  }

  private boolean append(String topic, int partition, UnaryOperator<PartitionLog> change) {
    PartitionLog log = log(topic, partition);
    if (log == null) {
      return false;
    }
    PartitionLog longer = change.apply(log);
    write(topic, partition, longer);
    long deleted = longer.start() - log.start();
    meter.counter("broker_records_in_total", "topic", topic).add(longer.end() - log.end());
    meter.counter("broker_records_deleted_total", "topic", topic).add(deleted);
    note(topic, partition, longer);
    return true;
  }

  private @Nullable PartitionLog log(String topic, int partition) {
    return logs.get(key(topic, partition));
  }

  private void note(String topic, int partition, PartitionLog log) {
    meter
        .gauge(
            "broker_log_bytes",
            "topic",
            topic,
            "partition",
            Integer.toString(partition),
            "process",
            env.self().topProcess())
        .set((double) log.bytes());
  }

  /** The end of each partition of a topic that this broker leads. */
  List<Wire.Position> ends(String topic, int partitions) {
    List<Wire.Position> ends = new ArrayList<>();
    for (int partition = 0; partition < partitions; partition++) {
      PartitionLog log = log(topic, partition);
      if (log != null) {
        ends.add(new Wire.Position(partition, log.end()));
      }
    }
    return ends;
  }

  /** Whether any fetched partition has unread records or an invalid position. */
  boolean has(Wire.Fetch fetch) {
    for (Wire.Position position : fetch.positions()) {
      PartitionLog log = log(fetch.topic(), position.partition());
      if (log != null && log.end() != position.offset()) {
        return true;
      }
    }
    return false;
  }

  /** Records for a fetch. */
  Wire.Fetched read(Wire.Fetch fetch, long now) {
    List<Wire.Records> all = new ArrayList<>();
    for (Wire.Position position : fetch.positions()) {
      PartitionLog log = log(fetch.topic(), position.partition());
      if (log == null) {
        continue;
      }
      PartitionLog kept = log.retain(now);
      if (kept != log) {
        write(fetch.topic(), position.partition(), kept);
      }
      meter
          .counter("broker_records_deleted_total", "topic", fetch.topic())
          .add(kept.start() - log.start());
      Wire.Records records = kept.read(position, fetch.reset(), fetch.maxBytes());
      if (records != null) {
        meter.sent(fetch, records);
        all.add(records);
      }
    }
    return new Wire.Fetched(all, recordBytes.getOrDefault(fetch.topic(), 0));
  }
}
