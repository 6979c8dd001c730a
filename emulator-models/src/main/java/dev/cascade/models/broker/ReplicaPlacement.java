package dev.cascade.models.broker;

import dev.cascade.node.Size;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Placement of replicas in a new cluster: partition p has them on the brokers from p on, in turn.
 */
final class ReplicaPlacement {
  private final BrokerConfig config;
  private final int brokers;

  ReplicaPlacement(BrokerConfig config, int brokers) {
    this.config = config;
    this.brokers = brokers;
  }

  List<Integer> brokers() {
    return IntStream.range(0, brokers).boxed().toList();
  }

  /**
   * The topics and {@code __consumer_offsets}, which has one partition for each broker, not Kafka's
   * 50 (offsets.topic.num.partitions): groups are spread as evenly, with fewer followers' fetches.
   */
  List<Topic> topics() {
    List<Topic> all = new ArrayList<>(config.topics());
    int replicas = Math.min(config.replication().offsetsReplicationFactor(), brokers);
    all.add(
        new Topic(GroupRecord.TOPIC, brokers, new Size(200), Duration.ofDays(36_500), null)
            .replicas(replicas, Acks.ALL, 1));
    return all;
  }

  List<PartitionState> partitions() {
    List<PartitionState> all = new ArrayList<>();
    for (Topic topic : topics()) {
      for (int partition = 0; partition < topic.partitions(); partition++) {
        all.add(PartitionState.first(topic.name(), partition, replicas(topic, partition)));
      }
    }
    return all;
  }

  private List<Integer> replicas(Topic topic, int partition) {
    return IntStream.range(0, topic.replicationFactor())
        .mapToObj(replica -> (partition + replica) % brokers)
        .toList();
  }

  /** How many of a topic's partitions each broker has a copy of. */
  int[] copies(Topic topic) {
    int[] copies = new int[brokers];
    for (int partition = 0; brokers > 0 && partition < topic.partitions(); partition++) {
      replicas(topic, partition).forEach(broker -> copies[broker]++);
    }
    return copies;
  }

  List<String> uncleanTopics() {
    return config.topics().stream().filter(Topic::uncleanLeaderElection).map(Topic::name).toList();
  }
}
