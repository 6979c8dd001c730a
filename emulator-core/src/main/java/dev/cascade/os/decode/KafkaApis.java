package dev.cascade.os.decode;

import dev.cascade.node.Caption.Role;
import dev.cascade.node.MessageEffect;
import dev.cascade.os.tcp.Label;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The tables of Kafka's protocol. Their sources are common/message/*.json and the class Errors in
 * kafka-clients 4.1.0.
 */
final class KafkaApis {
  static final int API_VERSIONS = 18;
  static final int INIT_PRODUCER_ID = 22;

  /** The requests whose bodies are read. Other versions get only their name. */
  enum Layout {
    PRODUCE(0, 3, 9, 13, 13),
    FETCH(1, 4, 12, 13, 18),
    OFFSET_COMMIT(8, 2, 8, 10, 10),
    END_TXN(26, 0, 3, Integer.MAX_VALUE, 5);

    final int key;
    final int firstVersion;
    final int flexibleVersion;
    final int topicIdVersion;
    final int lastVersion;

    Layout(int key, int firstVersion, int flexibleVersion, int topicIdVersion, int lastVersion) {
      this.key = key;
      this.firstVersion = firstVersion;
      this.flexibleVersion = flexibleVersion;
      this.topicIdVersion = topicIdVersion;
      this.lastVersion = lastVersion;
    }

    static @Nullable Layout of(int key, int version) {
      for (Layout one : values()) {
        if (one.key == key && one.firstVersion <= version && version <= one.lastVersion) {
          return one;
        }
      }
      return null;
    }
  }

  /** The requests in the order of their API keys, from 0. */
  private static final List<String> NAMES =
      Names.words(
          """
          Produce Fetch ListOffsets Metadata LeaderAndIsr StopReplica UpdateMetadata
          ControlledShutdown OffsetCommit OffsetFetch FindCoordinator JoinGroup Heartbeat
          LeaveGroup SyncGroup DescribeGroups ListGroups SaslHandshake ApiVersions CreateTopics
          DeleteTopics DeleteRecords InitProducerId OffsetForLeaderEpoch AddPartitionsToTxn
          AddOffsetsToTxn EndTxn WriteTxnMarkers TxnOffsetCommit DescribeAcls CreateAcls
          DeleteAcls DescribeConfigs AlterConfigs AlterReplicaLogDirs DescribeLogDirs
          SaslAuthenticate CreatePartitions CreateDelegationToken RenewDelegationToken
          ExpireDelegationToken DescribeDelegationToken DeleteGroups ElectLeaders
          IncrementalAlterConfigs AlterPartitionReassignments ListPartitionReassignments
          OffsetDelete DescribeClientQuotas AlterClientQuotas DescribeUserScramCredentials
          AlterUserScramCredentials Vote BeginQuorumEpoch EndQuorumEpoch DescribeQuorum
          AlterPartition UpdateFeatures Envelope FetchSnapshot DescribeCluster DescribeProducers
          BrokerRegistration BrokerHeartbeat UnregisterBroker DescribeTransactions
          ListTransactions AllocateProducerIds ConsumerGroupHeartbeat ConsumerGroupDescribe
          ControllerRegistration GetTelemetrySubscriptions PushTelemetry AssignReplicasToDirs
          ListConfigResources DescribeTopicPartitions ShareGroupHeartbeat
          ShareGroupDescribe ShareFetch ShareAcknowledge AddRaftVoter RemoveRaftVoter
          UpdateRaftVoter InitializeShareGroupState ReadShareGroupState WriteShareGroupState
          DeleteShareGroupState ReadShareGroupStateSummary StreamsGroupHeartbeat
          StreamsGroupDescribe DescribeShareGroupOffsets AlterShareGroupOffsets
          DeleteShareGroupOffsets
          """);

  /** The requests that move an application's data. */
  private static final List<String> DRAWN =
      Names.words("Produce OffsetCommit TxnOffsetCommit EndTxn ShareAcknowledge");

  /** Polls, heartbeats, discovery and the controllers' quorum. */
  private static final List<String> FOLDED =
      Names.words(
          """
          Fetch ShareFetch Heartbeat ConsumerGroupHeartbeat ShareGroupHeartbeat BrokerHeartbeat
          ApiVersions Metadata FindCoordinator GetTelemetrySubscriptions PushTelemetry
          Vote BeginQuorumEpoch EndQuorumEpoch FetchSnapshot UpdateRaftVoter Envelope StreamsGroupHeartbeat
          BrokerRegistration ControllerRegistration AllocateProducerIds OffsetForLeaderEpoch
          """);

  /** Logins, discovery, membership, and the announcements within a transaction. */
  private static final Pattern WITHOUT_DATA =
      Pattern.compile(
          "ApiVersions|Metadata|FindCoordinator|Describe(?:Cluster|TopicPartitions)|Sasl.*|.*Telemetry.*|.*Heartbeat|(?:Join|Sync|Leave)Group|Add.*ToTxn");

  private static final Pattern READING =
      Pattern.compile(
          "Fetch(?:Snapshot)?|OffsetFetch|OffsetForLeaderEpoch|(?:List|Read).*|.*Describe.*");

  /** ShareFetch hides records from other consumers, and can acknowledge some. */
  private static final Pattern CHANGING =
      Pattern.compile(
          "Offset(?:Commit|Delete)|Share(?:Fetch|Acknowledge)|(?:Create|Delete|Write|(?:Incremental)?Alter).*");

  /** In the order of the API keys. Only their bodies say what Produce and EndTxn do. */
  private static final List<MessageEffect> EFFECTS =
      NAMES.stream().map(KafkaApis::effectOfName).toList();

  private KafkaApis() {}

  static MessageEffect effectOf(int key) {
    return isKnown(key) ? EFFECTS.get(key) : MessageEffect.UNKNOWN;
  }

  private static MessageEffect effectOfName(String name) {
    if (WITHOUT_DATA.matcher(name).matches()) {
      return MessageEffect.NONE;
    } else if (READING.matcher(name).matches()) {
      return MessageEffect.READS;
    } else if (name.equals("TxnOffsetCommit")) {
      return MessageEffect.STAGES;
    }
    return CHANGING.matcher(name).matches() ? MessageEffect.CHANGES : MessageEffect.UNKNOWN;
  }

  static boolean isKnown(int key) {
    return key < NAMES.size();
  }

  static Label nameOf(int key) {
    String name = isKnown(key) ? NAMES.get(key) : "Kafka API " + key;
    if (DRAWN.contains(name)) {
      return Names.plain(name, Role.DRAWN);
    }
    return Names.plain(name, FOLDED.contains(name) ? Role.FOLDED : Role.ROUTINE);
  }

  /** Names the errors that faults usually cause. */
  static String errorOf(int code) {
    return switch (code) {
      case 1 -> "OFFSET_OUT_OF_RANGE";
      case 3 -> "UNKNOWN_TOPIC_OR_PARTITION";
      case 6 -> "NOT_LEADER_OR_FOLLOWER";
      case 7 -> "REQUEST_TIMED_OUT";
      case 14 -> "COORDINATOR_LOAD_IN_PROGRESS";
      case 15 -> "COORDINATOR_NOT_AVAILABLE";
      case 16 -> "NOT_COORDINATOR";
      case 19 -> "NOT_ENOUGH_REPLICAS";
      case 20 -> "NOT_ENOUGH_REPLICAS_AFTER_APPEND";
      case 22 -> "ILLEGAL_GENERATION";
      case 25 -> "UNKNOWN_MEMBER_ID";
      case 27 -> "REBALANCE_IN_PROGRESS";
      case 45 -> "OUT_OF_ORDER_SEQUENCE_NUMBER";
      case 47 -> "INVALID_PRODUCER_EPOCH";
      case 56 -> "KAFKA_STORAGE_ERROR";
      case 74 -> "FENCED_LEADER_EPOCH";
      case 90 -> "PRODUCER_FENCED";
      default -> "error " + code;
    };
  }
}
