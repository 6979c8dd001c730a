package dev.cascade.models.broker;

import dev.cascade.models.workload.Volume;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The partition replicas on one broker, and the partition leaders known to it. */
final class PartitionReplicas {
  /** A leader's reason not to take a record; Kafka's error codes. */
  enum Refusal {
    NOT_LEADER_OR_FOLLOWER,
    NOT_ENOUGH_REPLICAS,
    REQUEST_TIMED_OUT
  }

  /** Published for invariants when a broker writes to its replica of a partition. */
  record Offsets(String partition, int broker, long end, long highWatermark) {}

  private final Env<?> env;
  private final BrokerConfig config;
  private final int self;
  private final Disk disk;
  private final BrokerMeter meter;
  private final TreeMap<String, Topic> topics = new TreeMap<>();

  private final TreeMap<String, PartitionState> states = new TreeMap<>(); // all partitions, by key
  private final TreeMap<String, ReplicaLog> logs = new TreeMap<>();
  private final TreeMap<String, Followers> led = new TreeMap<>();
  private long version;

  PartitionReplicas(Env<?> env, String broker, BrokerConfig config, List<Topic> topics, int self) {
    this.env = env;
    this.config = config;
    this.self = self;
    this.disk = Volume.of(env);
    this.meter = new BrokerMeter(env.metrics(), broker);
    topics.forEach(topic -> this.topics.put(topic.name(), topic));
  }

  BrokerMeter meter() {
    return meter;
  }

  @Nullable Topic topic(String name) {
    return topics.get(name);
  }

  // ---- leaders

  /** Applies metadata from the controller. */
  void learn(ReplicaWire.Metadata metadata) {
    long now = env.monotonicNanos();
    version = metadata.version();
    for (PartitionState state : metadata.partitions()) {
      String key = state.key();
      states.put(key, state);
      if (state.leader() != self) {
        led.remove(key);
        continue;
      }
      Followers followers = led.get(key);
      if (followers == null || followers.state().leaderEpoch() != state.leaderEpoch()) {
        ReplicaLog log = log(state).lead(state.leaderEpoch());
        write(key, log);
        followers = new Followers(state, log.end(), now);
        led.put(key, followers);
      }
      followers.decided(state);
    }
  }

  /** The leader of a partition, or {@link PartitionState#NO_LEADER}. */
  int leader(String topic, int partition) {
    PartitionState state = states.get(PartitionState.key(topic, partition));
    return state == null ? PartitionState.NO_LEADER : state.leader();
  }

  /** The leader of each partition of a topic; empty if there is no such topic. */
  List<Integer> leaders(String name) {
    Topic topic = topics.get(name);
    return IntStream.range(0, topic == null ? 0 : topic.partitions())
        .mapToObj(partition -> leader(name, partition))
        .toList();
  }

  /** Describes a topic to a client. Brokers count as alive if they are in sync with any leader. */
  Wire.Cluster cluster(String name) {
    List<Integer> alive =
        states.values().stream()
            .filter(state -> state.leader() != PartitionState.NO_LEADER)
            .flatMap(state -> state.isr().stream())
            .distinct()
            .sorted()
            .toList();
    Topic topic = Objects.requireNonNull(topics.get(name), name);
    return new Wire.Cluster(
        version, alive, leaders(name), recordBytes(name), !topic.acks().equals(Acks.NONE));
  }

  boolean leads(String key) {
    return led.containsKey(key);
  }

  /** The partitions of a topic that this broker leads. */
  List<Integer> led(String topic) {
    return led.values().stream()
        .map(Followers::state)
        .filter(state -> state.topic().equals(topic))
        .map(PartitionState::partition)
        .sorted()
        .toList();
  }

  /** All partitions that this broker leads. */
  List<String> led() {
    return List.copyOf(led.keySet());
  }

  // ---- logs

  /** Returns a replica's log, stored in a file that survives a process crash. */
  private ReplicaLog log(PartitionState state) {
    String key = state.key();
    ReplicaLog log = logs.get(key);
    if (log == null) {
      Topic topic = topics.get(state.topic());
      if (topic == null) {
        throw new IllegalStateException("The topic (" + state.topic() + ") is unknown.");
      }
      log =
          disk.read(key, ReplicaLog.class)
              .map(stored -> stored.under(topic))
              .orElseGet(() -> ReplicaLog.empty(topic));
      logs.put(key, log);
    }
    return log;
  }

  private void write(String key, ReplicaLog log) {
    DiskWrites.store(env, config, key, log.log());
    disk.write(key, log);
    logs.put(key, log);
    env.publish(new Offsets(key, self, log.end(), log.highWatermark()));
  }

  private void replace(PartitionState state, ReplicaLog before, ReplicaLog after) {
    write(state.key(), after);
    if (led.containsKey(state.key())) { // once for all copies
      meter
          .counter("broker_records_deleted_total", "topic", state.topic())
          .add(Math.max(0, after.log().start() - before.log().start()));
    }
    meter
        .gauge(
            "broker_log_bytes",
            "topic",
            state.topic(),
            "partition",
            Integer.toString(state.partition()),
            "process",
            env.self().topProcess())
        .set((double) after.log().bytes());
  }

  // ---- producers

  /** Reason to refuse a record; null if this broker takes it. */
  @Nullable Refusal refusal(String topic, int partition, Acks acks) {
    Followers followers = led.get(PartitionState.key(topic, partition));
    if (followers == null) {
      return Refusal.NOT_LEADER_OR_FOLLOWER;
    }
    return acks.equals(Acks.ALL) && !hasEnoughReplicas(followers.state())
        ? Refusal.NOT_ENOUGH_REPLICAS
        : null;
  }

  private boolean hasEnoughReplicas(PartitionState state) {
    Topic topic = topics.get(state.topic());
    return topic == null || state.isr().size() >= topic.minInsyncReplicas();
  }

  /** Whether a partition that this broker leads has enough in-sync replicas for acks=all. */
  boolean hasEnoughReplicas(String key) {
    Followers followers = led.get(key);
    return followers != null && hasEnoughReplicas(followers.state());
  }

  /** Appends records of producers to a partition that this broker leads; returns its new end. */
  long append(String topic, int partition, UnaryOperator<ReplicaLog> change) {
    PartitionState state = state(topic, partition);
    ReplicaLog before = log(state);
    ReplicaLog after = change.apply(before);
    replace(state, before, after);
    if (!topic.equals(GroupRecord.TOPIC)) {
      meter.counter("broker_records_in_total", "topic", topic).add(after.end() - before.end());
    }
    return after.end();
  }

  /** Groups' records in a partition of {@code __consumer_offsets}. */
  List<GroupRecord> groups(int partition) {
    ReplicaLog log = logs.get(PartitionState.key(GroupRecord.TOPIC, partition));
    return log == null ? List.of() : log.groups();
  }

  private PartitionState state(String topic, int partition) {
    PartitionState state = states.get(PartitionState.key(topic, partition));
    if (state == null) {
      throw new IllegalStateException("There is no " + topic + "-" + partition + ".");
    }
    return state;
  }

  /** Marks the records before the offset as acknowledged to producers. */
  void acknowledged(String key, long offset) {
    ReplicaLog log = logs.get(key);
    if (log != null) {
      write(key, log.acknowledge(offset));
    }
  }

  /**
   * Recomputes and returns the high watermark. It stands still while too few replicas are in sync,
   * whatever the producers' acks (Partition.maybeIncrementLeaderHW, since Kafka 3.7).
   */
  long advance(String key) {
    ReplicaLog log = logs.get(key);
    Followers followers = led.get(key);
    if (log == null || followers == null) {
      return 0;
    }
    if (!hasEnoughReplicas(followers.state())) {
      return log.highWatermark();
    }
    long mark = followers.highWatermark(log.highWatermark(), log.end());
    if (mark > log.highWatermark()) {
      write(key, log.highWatermark(mark));
    }
    return mark;
  }

  // ---- consumers

  /** Whether this broker leads all partitions of a fetch. */
  boolean leads(Wire.Fetch fetch) {
    return fetch.positions().stream()
        .allMatch(place -> leads(PartitionState.key(fetch.topic(), place.partition())));
  }

  /** Reads records for a consumer, up to the high watermark. */
  Wire.Fetched read(Wire.Fetch fetch) {
    List<Wire.Records> all = new ArrayList<>();
    for (Wire.Position position : fetch.positions()) {
      PartitionState state = state(fetch.topic(), position.partition());
      ReplicaLog log = log(state);
      ReplicaLog kept = log.retain(env.nowNanos());
      if (kept.log() != log.log()) {
        replace(state, log, kept);
      }
      Wire.Records records =
          kept.log().read(position, fetch.reset(), fetch.maxBytes(), kept.highWatermark());
      if (records != null) {
        meter.sent(fetch, records);
        all.add(records);
      }
    }
    return new Wire.Fetched(all, recordBytes(fetch.topic()));
  }

  private int recordBytes(String topic) {
    Topic known = topics.get(topic);
    return known == null ? 0 : (int) known.recordSize().bytes();
  }

  /** Returns the high watermark of each of a topic's partitions that this broker leads. */
  List<Wire.Position> ends(String topic) {
    return led(topic).stream()
        .map(
            partition -> new Wire.Position(partition, log(state(topic, partition)).highWatermark()))
        .toList();
  }

  // ---- followers

  /** Records a follower's progress. */
  void fetched(ReplicaWire.FetchCopy fetch) {
    for (ReplicaWire.CopyEnd end : fetch.ends()) {
      Followers followers = led.get(end.key());
      ReplicaLog log = logs.get(end.key());
      if (followers != null
          && log != null
          && followers.state().leaderEpoch() == end.leaderEpoch()
          && log.covers(end.lastEpoch(), end.offset())) {
        followers.fetched(fetch.follower(), end.offset(), log.end(), env.monotonicNanos());
      }
    }
  }

  /** Records that a follower does not have yet, and its errors; null if there are none. */
  ReplicaWire.@Nullable Copied missing(ReplicaWire.FetchCopy fetch) {
    List<ReplicaWire.Batch> batches = new ArrayList<>();
    List<String> failed = new ArrayList<>();
    long bytes = 0;
    for (ReplicaWire.CopyEnd end : fetch.ends()) {
      Followers followers = led.get(end.key());
      ReplicaLog log = logs.get(end.key());
      if (followers == null
          || log == null
          || followers.state().leaderEpoch() != end.leaderEpoch()) {
        failed.add(end.key());
        continue;
      }
      ReplicaWire.Batch batch = batch(end, log);
      if (batch != null) {
        batches.add(batch);
        bytes += bytes(batch);
      }
    }
    return batches.isEmpty() && failed.isEmpty()
        ? null
        : new ReplicaWire.Copied(batches, failed, (int) Math.min(Integer.MAX_VALUE, bytes));
  }

  long bytes(ReplicaWire.Batch batch) {
    return (long) batch.appendedNanos().count() * recordBytes(batch.topic());
  }

  /** Whether this broker leads a partition, and the follower is not in sync there. */
  boolean isOutOfSync(String key, int follower) {
    Followers followers = led.get(key);
    return followers != null && !followers.state().isr().contains(follower);
  }

  private ReplicaWire.@Nullable Batch batch(ReplicaWire.CopyEnd end, ReplicaLog log) {
    long common = log.commonEnd(end.lastEpoch(), end.offset());
    boolean departs = !log.covers(end.lastEpoch(), end.offset());
    long first = departs ? common : Math.max(end.offset(), log.log().start());
    if (!departs && first >= log.end()) {
      return null;
    }
    Stamps records =
        departs
            ? Stamps.of()
            : log.log().wholeBatches(first, config.replication().replicaFetchMaxBytes().bytes());
    long last = first + records.count();
    return new ReplicaWire.Batch(
        end.topic(),
        end.partition(),
        end.leaderEpoch(),
        departs ? common : ReplicaWire.Batch.COPY,
        first,
        records,
        log.epochs(),
        log.highWatermark(),
        log.groups().stream()
            .filter(record -> record.offset() >= first && record.offset() < last)
            .toList(),
        log.log().producers().between(first, last));
  }

  /** Returns the in-sync replica changes to request for the partitions that this broker leads. */
  List<PartitionState> otherInSync(boolean laggardsToo) {
    List<PartitionState> wanted = new ArrayList<>();
    long now = env.monotonicNanos();
    led.forEach(
        (key, followers) -> {
          ReplicaLog log = logs.get(key);
          if (log == null || followers.isAsking()) {
            return;
          }
          List<Integer> isr =
              laggardsToo
                  ? followers.withoutLaggards(
                      log.end(), now, config.replication().replicaLagTimeMax().toNanos())
                  : followers.withCaughtUp(log.highWatermark());
          if (!isr.equals(followers.state().isr())) {
            wanted.add(followers.ask(isr));
          }
        });
    return wanted;
  }

  /** Whether the request for this state of a partition is still pending. */
  boolean awaits(PartitionState wanted) {
    Followers followers = led.get(wanted.key());
    return followers != null && followers.awaits(wanted);
  }

  /** The controller did not accept the requested in-sync replicas. */
  void refused(PartitionState wanted) {
    Followers followers = led.get(wanted.key());
    if (followers != null) {
      followers.refused(wanted);
    }
  }

  /** Returns the end offsets of the local replicas that follow the given leader. */
  List<ReplicaWire.CopyEnd> ends(int leader) {
    List<ReplicaWire.CopyEnd> ends = new ArrayList<>();
    for (PartitionState state : states.values()) {
      if (state.leader() == leader && leader != self && state.replicas().contains(self)) {
        ReplicaLog log = log(state);
        ends.add(
            new ReplicaWire.CopyEnd(
                state.topic(), state.partition(), state.leaderEpoch(), log.end(), log.lastEpoch()));
      }
    }
    return ends;
  }

  /** Follows a leader in one partition, unless another leads it by now. */
  void follow(int leader, ReplicaWire.Batch batch) {
    PartitionState state = states.get(batch.key());
    if (state == null || state.leader() != leader || state.leaderEpoch() != batch.leaderEpoch()) {
      return;
    }
    ReplicaLog log = log(state);
    if (batch.truncateTo() == ReplicaWire.Batch.COPY) {
      replace(state, log, log.copy(batch));
    } else {
      ReplicaLog shorter = log.truncate(batch.truncateTo(), batch.epochs());
      lost(state.topic(), log.acknowledged().beyond(shorter.end()));
      replace(state, log, shorter);
    }
  }

  /** Counts lost records that producers consider written. */
  void lost(String topic, long records) {
    meter.counter("broker_records_lost_total", "topic", topic).add(records);
  }
}
