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
        int first = partition % brokers;
        all.add(
            PartitionState.first(
                topic.name(),
                partition,
                IntStream.range(0, topic.replicationFactor())
                    .mapToObj(replica -> (first + replica) % brokers)
                    .toList()));
      }
    }
    return all;
  }

  List<String> uncleanTopics() {
    return config.topics().stream().filter(Topic::uncleanLeaderElection).map(Topic::name).toList();
  }
}
