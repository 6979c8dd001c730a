package dev.cascade.models.broker;

import dev.cascade.node.Fallible;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.util.List;

/** Messages of brokers with replicas: among themselves, and to their controller. */
final class ReplicaWire {
  /** Headers of a request or an answer: a guess. */
  private static final int HEADER_BYTES = 100;

  /** One partition in a request or an answer: a guess. */
  private static final int PARTITION_BYTES = 32;

  private ReplicaWire() {}

  /** A request to the controller. */
  sealed interface ToController extends WireRequest {
    @Override
    default int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /**
   * Renews a broker's session, or asks for a new one.
   *
   * @param incarnation tells a restarted broker from the one before
   */
  record Heartbeat(int broker, long incarnation, ReplyTo replyTo) implements ToController {}

  /**
   * The answer to a heartbeat.
   *
   * @param accepted false while the session of the broker's last incarnation goes on: Kafka's
   *     DuplicateBrokerRegistrationException
   */
  record Session(boolean accepted) implements WireMessage {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /** Asks for leaders and in-sync replicas that are newer than a version, and waits for them. */
  record FetchMetadata(int broker, long version, ReplyTo replyTo) implements ToController {}

  /** All partitions as the controller has them. */
  record Metadata(long version, List<PartitionState> partitions) implements WireMessage {
    Metadata {
      partitions = List.copyOf(partitions);
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + PARTITION_BYTES * partitions.size();
    }
  }

  /** A leader asks to change the in-sync replicas; Kafka's AlterPartition. */
  record AlterPartition(PartitionState wanted, ReplyTo replyTo) implements ToController {}

  /** The controller's decision on an {@link AlterPartition}. */
  enum Decision {
    ACCEPTED,
    /** The partition has changed, perhaps by an earlier attempt: Kafka's INVALID_UPDATE_VERSION. */
    OUTDATED,
    /** The partition is unchanged, and a wanted replica is fenced: Kafka's INELIGIBLE_REPLICA. */
    INELIGIBLE
  }

  /** Answer to {@link AlterPartition}; the change itself comes with {@link Metadata}. */
  record Altered(Decision decision) implements WireMessage {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /**
   * The end of a follower's copy.
   *
   * @param leaderEpoch epoch of the leader that it follows
   * @param lastEpoch epoch of the follower's last record
   */
  record CopyEnd(String topic, int partition, int leaderEpoch, long offset, int lastEpoch) {
    String key() {
      return PartitionState.key(topic, partition);
    }
  }

  /** A follower asks a leader for records, and waits for them. */
  record FetchCopy(int follower, List<CopyEnd> ends, ReplyTo replyTo) implements WireRequest {
    FetchCopy {
      ends = List.copyOf(ends);
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + PARTITION_BYTES * ends.size();
    }
  }

  /**
   * Records that a follower appends to one partition, or the offset that it truncates to.
   *
   * @param truncateTo end of the common prefix if the follower must truncate, in which case the
   *     batch has no records; else negative
   * @param first offset of the first record
   * @param epochs all epochs in the leader's log
   * @param idempotent the producers' batches among the records that may be sent again
   */
  record Batch(
      String topic,
      int partition,
      int leaderEpoch,
      long truncateTo,
      long first,
      Stamps appendedNanos,
      List<ReplicaLog.EpochStart> epochs,
      long highWatermark,
      List<GroupRecord> groups,
      List<ProducerStates.Entry> idempotent) {
    static final long COPY = -1;

    Batch {
      epochs = List.copyOf(epochs);
      idempotent = List.copyOf(idempotent);
      groups = List.copyOf(groups);
    }

    String key() {
      return PartitionState.key(topic, partition);
    }
  }

  /**
   * The answer to {@link FetchCopy}.
   *
   * @param failed partitions that the broker does not lead, or not in that epoch
   * @param recordBytes size of all records together
   */
  record Copied(List<Batch> batches, List<String> failed, int recordBytes) implements WireMessage {
    Copied {
      batches = List.copyOf(batches);
      failed = List.copyOf(failed);
    }

    @Override
    public int sizeBytes() {
      long all = HEADER_BYTES + (long) PARTITION_BYTES * batches.size() + recordBytes;
      return (int) Math.min(Integer.MAX_VALUE, all);
    }
  }

  /** A record that another broker took in for a partition's leader, as a REST proxy does. */
  record Publish(String topic, int partition, Label label, int bytes, ReplyTo replyTo)
      implements WireRequest {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES + bytes;
    }
  }

  /** An exporter asks for the offsets of the groups that a broker coordinates. */
  record ListGroups(ReplyTo replyTo) implements WireRequest {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /** The last offsets of each group. */
  record Groups(List<GroupRecord> groups) implements WireMessage {
    Groups {
      groups = List.copyOf(groups);
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + PARTITION_BYTES * groups.size();
    }
  }

  /** The broker does not lead a partition that a client asks for: NOT_LEADER_OR_FOLLOWER. */
  record NotLeader() implements WireMessage, Fallible {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }

    @Override
    public String failure() {
      return "not-leader";
    }
  }
}
