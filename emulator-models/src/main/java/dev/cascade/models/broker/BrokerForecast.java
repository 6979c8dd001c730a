package dev.cascade.models.broker;

import dev.cascade.models.workload.MemoryForecast;
import dev.cascade.node.Demand;
import dev.cascade.node.DiskSpace;
import dev.cascade.node.LevelSpec;
import dev.cascade.node.MemoryUse;
import dev.cascade.node.ResourceCheck;
import dev.cascade.node.Resources;
import dev.cascade.node.Surroundings;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Estimates whether topics keep enough replicas, and when the first broker's disk is full. */
final class BrokerForecast extends MemoryForecast<BrokerConfig> {

  /** A broker's copies of one topic, which grow until retention keeps them below a size. */
  private record Growth(double bytesPerSecond, double mostBytes) {
    double bytesAfter(double seconds) {
      return Math.min(mostBytes, bytesPerSecond * seconds);
    }
  }

  BrokerForecast(BrokerModel model) {
    super(model);
  }

  @Override
  public List<ResourceCheck> checks(
      String entry, BrokerConfig wanted, BrokerConfig running, Load load) {
    List<ResourceCheck> checks = new ArrayList<>(disks(entry, running, load));
    checks.addAll(super.checks(entry, wanted, running, load));
    int left = load.others().replicas(entry);
    int lost = load.intact().replicas(entry) - left;
    for (Topic topic : running.topics()) {
      int needed = topic.minInsyncReplicas();
      if (topic.replicationFactor() > 1 && topic.replicationFactor() - lost < needed) {
        boolean isCertain = left < needed; // else it depends on which brokers are lost
        checks.add(
            new ResourceCheck(
                entry,
                "replicas of " + topic.name(),
                isCertain ? ResourceCheck.Fit.EXCEEDED : ResourceCheck.Fit.AT_RISK,
                "%s fewer replicas than minInsyncReplicas (%d), and commit nothing"
                    .formatted(
                        (isCertain ? "all partitions of %s have" : "partitions of %s may have")
                            .formatted(topic.name()),
                        needed)));
      }
    }
    return checks;
  }

  @Override
  protected @Nullable MemoryUse memory(BrokerConfig config) {
    return config.memory();
  }

  @Override
  protected @Nullable Resources resources(BrokerConfig config) {
    return config.resources();
  }

  @Override
  protected List<LevelSpec> levels(BrokerConfig config) {
    return config.levels();
  }

  @Override
  protected double seconds(BrokerConfig config, String path, Surroundings others) {
    return config.requestCpu().mean().toNanos() / 1e9;
  }

  @Override
  protected double mostOpen(String entry, BrokerConfig config, Surroundings others) {
    return (double) config.ioThreads() + config.queue().capacity();
  }

  /** Records are taken to spread evenly over partitions. */
  private static List<ResourceCheck> disks(String entry, BrokerConfig running, Load load) {
    DiskSpace space = running.diskSpace();
    int brokers = load.others().replicas(entry);
    if (space == null || brokers == 0) {
      return List.of();
    }
    ReplicaPlacement placement = new ReplicaPlacement(running, brokers);
    List<Writes> writes = new ArrayList<>();
    for (int broker = 0; broker < brokers; broker++) {
      List<Growth> topics = new ArrayList<>();
      for (Topic topic : running.topics()) {
        topics.add(
            growth(topic, placement.copies(topic)[broker], running, load.asked().apply(entry)));
      }
      writes.add(
          new Writes(
              entry + "-" + (broker + 1),
              space,
              0,
              seconds -> topics.stream().mapToDouble(topic -> topic.bytesAfter(seconds)).sum()));
    }
    return List.of(load.disks().check(entry, writes));
  }

  private static Growth growth(Topic topic, int copies, BrokerConfig config, List<Demand> asked) {
    double records =
        Demand.total(
            asked.stream()
                .filter(one -> Label.topicPath(one.path()).equals("/" + topic.name()))
                .toList());
    double each = records * topic.recordSize().bytes() / topic.partitions();
    double kept = each * topic.retention().toSeconds();
    if (topic.retentionBytes() != null) {
      kept = Math.min(kept, (double) topic.retentionBytes().bytes());
    }
    return new Growth(copies * each, copies * (kept + config.diskUse().segmentBytes().bytes()));
  }
}
