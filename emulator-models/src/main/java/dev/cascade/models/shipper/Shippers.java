package dev.cascade.models.shipper;

import dev.cascade.models.broker.BrokerConfig;
import dev.cascade.models.broker.BrokerModel;
import dev.cascade.models.broker.Topic;
import dev.cascade.node.Address;
import dev.cascade.node.Boot;
import dev.cascade.node.Disk;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Suggestion;
import dev.cascade.node.Surroundings;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The shippers of one entry, for any model that runs them on its hosts or in its pods. */
public final class Shippers {
  private final String entry;
  private final ShipperConfig config;

  /** Shippers of an entry, which is their label in metrics. */
  public Shippers(String entry, ShipperConfig config) {
    this.entry = entry;
    this.config = config;
  }

  /** Starts the shippers of a host, {@code <entry>-1} and so on. */
  public void start(Boot boot) {
    ProcessSpec<?> shipper = one(boot);
    for (int i = 1; i <= config.perHost(); i++) {
      boot.start(entry + "-" + i, shipper);
    }
  }

  /**
   * Returns one shipper, for callers that start processes on a host that has booted, as a kubelet
   * does: {@code env.control().start(name, shipper)}.
   */
  public ProcessSpec<?> one(Boot boot) {
    return one(boot, null);
  }

  /**
   * Returns one shipper for a container, whose lines another process keeps.
   *
   * @param daemon answers {@link ReadLines}; null if the shipper reads files. Shippers with a
   *     buffer collect by themselves
   */
  public ProcessSpec<?> one(Boot boot, @Nullable Address daemon) {
    return Shipper.spec(
        entry,
        config,
        BrokerModel.brokers(boot, config.broker()),
        config.limit() == null ? daemon : null);
  }

  /** Deletes a shipper's position from its machine's disk, once its log is gone. */
  public static void forget(Disk disk, String process) {
    disk.delete(Shipper.file(process));
  }

  /** Reports a topic that the broker does not have. */
  public static void check(String entry, ShipperConfig config, Surroundings others) {
    BrokerConfig broker = others.config(config.broker(), BrokerConfig.class);
    if (broker == null) {
      return;
    }
    List<String> topics = broker.topics().stream().map(Topic::name).toList();
    if (!topics.contains(config.topic())) {
      others.problem(
          entry,
          config.topic(),
          "The topic (%s) does not exist in (%s).%s"
              .formatted(
                  config.topic(), config.broker(), Suggestion.maybe(config.topic(), topics)));
    }
  }
}
