package dev.cascade.models.broker;

import dev.cascade.node.Fallible;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.TcpRequest;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WireRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Messages between Java clients and brokers, excluding the HTTP requests that publish. */
final class Wire {
  /** Headers of a request or an answer: a guess. */
  private static final int HEADER_BYTES = 100;

  private Wire() {}

  /** A request or response without a body to speak of. */
  private interface Small extends WireMessage {
    @Override
    default int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /** The first request on a new connection; any {@link Answer} makes the connection ready. */
  record ApiVersions(ReplyTo replyTo) implements TcpRequest, Small {}

  /** Asks any broker for a {@link Cluster}: Kafka's Metadata request. */
  record DescribeCluster(String topic, ReplyTo replyTo) implements WireRequest, Small {}

  /**
   * The brokers, by number, and one topic, as one broker knows them.
   *
   * @param version version of the controller's metadata
   * @param alive the brokers that a client may ask; empty if this one knows none yet
   * @param leaders leader of each partition, or {@link PartitionState#NO_LEADER}
   * @param recordBytes size of the topic's records
   * @param acknowledges false if the topic's producers await no acknowledgement
   */
  record Cluster(
      long version,
      List<Integer> alive,
      List<Integer> leaders,
      int recordBytes,
      boolean acknowledges)
      implements WireMessage {
    Cluster {
      alive = List.copyOf(alive);
      leaders = List.copyOf(leaders);
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + 16 * leaders.size();
    }
  }

  /** Asks any broker for the coordinator of a group. */
  record FindCoordinator(String group, ReplyTo replyTo) implements WireRequest, Small {}

  /** The number of a group's coordinator, or {@link PartitionState#NO_LEADER}. */
  record CoordinatorFound(int broker) implements Small {}

  /**
   * A producer's records for one partition, with the timestamps that it gave them.
   *
   * @param id null without idempotence
   */
  record Batch(int partition, Stamps stamps, ProducerStates.@Nullable BatchId id) {}

  /** Appends a batch to each of several partitions of one leader: Kafka's Produce request. */
  record Write(String topic, List<Batch> batches, int recordBytes, ReplyTo replyTo)
      implements WireRequest {
    Write {
      batches = List.copyOf(batches);
    }

    /** The size of all records together. */
    long bytes() {
      return batches.stream().mapToLong(batch -> batch.stamps().count()).sum() * recordBytes;
    }

    @Override
    public int sizeBytes() {
      return (int) Math.min(Integer.MAX_VALUE, HEADER_BYTES + bytes());
    }
  }

  /** The answer to a {@link Write}, with the partitions whose batch is not acknowledged. */
  record Written(List<Integer> failed) implements Small, Fallible {
    Written {
      failed = List.copyOf(failed);
    }

    @Override
    public String failure() {
      return failed.isEmpty() ? "" : "not-written";
    }
  }

  /**
   * A place in a partition.
   *
   * @param offset the number of a record, from 0; {@link #NONE} if the group has committed none
   */
  record Position(int partition, long offset) {
    static final long NONE = -1;
  }

  /**
   * Asks for records, and waits for them.
   *
   * @param reset where to resume if a position is invalid; a Kafka consumer uses a separate request
   *     (ListOffsets) for that
   * @param positions the next record of each partition that this broker leads
   * @param maxBytes size limit per partition
   * @param maxWaitNanos time after which the broker responds without records
   */
  record Fetch(
      String group,
      String topic,
      List<Position> positions,
      AutoOffsetReset reset,
      long maxBytes,
      long maxWaitNanos,
      ReplyTo replyTo)
      implements WireRequest {
    Fetch {
      positions = List.copyOf(positions);
    }

    /** The keys of the partitions that are read. */
    List<String> partitions() {
      return positions.stream()
          .map(position -> PartitionState.key(topic, position.partition()))
          .toList();
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + 16 * positions.size();
    }
  }

  /**
   * Records of one partition.
   *
   * @param first offset of the first record; if the requested offset is invalid, this differs and
   *     there may be no records
   * @param appendedNanos the {@link Stamp} of each
   */
  record Records(int partition, long first, Stamps appendedNanos) {}

  /** An operator appends a record that no consumer can process. */
  record Poison(String topic, int partition) implements WireMessage {}

  /** The answer to a {@link Fetch}; partitions without records are not in it. */
  record Fetched(List<Records> partitions, int recordBytes) implements WireMessage {
    Fetched {
      partitions = List.copyOf(partitions);
    }

    @Override
    public int sizeBytes() {
      long records = partitions.stream().mapToLong(some -> some.appendedNanos().count()).sum();
      return (int) Math.min(Integer.MAX_VALUE, HEADER_BYTES + records * recordBytes);
    }
  }

  /** Requests the end offsets of the partitions that a broker leads. */
  record ListOffsets(String topic, ReplyTo replyTo) implements WireRequest {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /** End offsets: the offset of each partition's next record. */
  record Ends(String topic, List<Position> positions) implements WireMessage {
    Ends {
      positions = List.copyOf(positions);
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + 16 * positions.size();
    }
  }

  /** A member's request to its group's coordinator. */
  sealed interface ToCoordinator extends WireRequest {
    String group();

    String member();

    @Override
    default int sizeBytes() {
      return HEADER_BYTES;
    }
  }

  /** Joins the group; the response comes when all other members have joined too. */
  record JoinGroup(
      String group,
      String member,
      String topic,
      long sessionNanos,
      long rebalanceNanos,
      Assignor assignor,
      ReplyTo replyTo)
      implements ToCoordinator {}

  /** Renews the member's session. */
  record Heartbeat(String group, String member, int generation, ReplyTo replyTo)
      implements ToCoordinator {}

  /** Commits all records before these positions. */
  record CommitOffsets(
      String group, String member, int generation, List<Position> positions, ReplyTo replyTo)
      implements ToCoordinator {
    CommitOffsets {
      positions = List.copyOf(positions);
    }
  }

  /** Leaves the group. */
  record LeaveGroup(String group, String member, ReplyTo replyTo) implements ToCoordinator {}

  /**
   * A member's assignment.
   *
   * @param generation how often the group has been rebalanced
   * @param positions where to resume in each of the member's partitions
   */
  record Joined(int generation, List<Position> positions) implements WireMessage {
    Joined {
      positions = List.copyOf(positions);
    }

    @Override
    public int sizeBytes() {
      return HEADER_BYTES + 16 * positions.size();
    }
  }

  /** Result of a member's other requests; Kafka's error codes. */
  enum Code {
    NONE,
    /** The member must rejoin after its current batch. */
    REBALANCE_IN_PROGRESS,
    /** The group has rebalanced without the member. */
    ILLEGAL_GENERATION,
    /** The group does not know the member any more. */
    UNKNOWN_MEMBER_ID,
    /** Another broker coordinates the group. */
    NOT_COORDINATOR
  }

  /** The answer with its code. */
  record Answer(Code code) implements WireMessage, Fallible {
    @Override
    public int sizeBytes() {
      return HEADER_BYTES;
    }

    @Override
    public String failure() {
      return switch (code) {
        case NONE, REBALANCE_IN_PROGRESS -> "";
        case ILLEGAL_GENERATION, UNKNOWN_MEMBER_ID -> "not-a-member";
        case NOT_COORDINATOR -> "not-coordinator";
      };
    }
  }
}
