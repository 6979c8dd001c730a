package dev.cascade.models.jvm;

import dev.cascade.scenario.TopologyEntry;

/**
 * A real Kafka cluster from the jars of the test, in which each host is a broker and a KRaft
 * controller. Immutable.
 */
public final class Kafka {
  private static final int PORT = 9092;
  private static final String FILE = "/etc/server.properties";

  /** Few threads and partitions, a small buffer and no idle records make runs cheap. */
  private static final String SETTINGS =
      """
    process.roles=broker,controller
    node.id={number}
    controller.quorum.voters=%1$s
    listeners=PLAINTEXT://{host}:9092,CONTROLLER://{host}:9093
    controller.listener.names=CONTROLLER
    log.dirs=/data
    default.replication.factor=%2$s
    offsets.topic.replication.factor=%2$s
    transaction.state.log.replication.factor=%2$s
    min.insync.replicas=%3$s
    transaction.state.log.min.isr=%3$s
    offsets.topic.num.partitions=3
    transaction.state.log.num.partitions=3
    log.cleaner.dedupe.buffer.size=2097152
    num.io.threads=2
    num.network.threads=1
    background.threads=2
    metadata.max.idle.interval.ms=0
    """;

  private final String name;
  private final int hosts;
  private final String overrides;

  private Kafka(String name, int hosts, String overrides) {
    this.name = name;
    this.hosts = hosts;
    this.overrides = overrides;
  }

  /** A cluster named {@code kafka}. Topics have up to three replicas, and need most of them. */
  public static Kafka cluster(int hosts) {
    return new Kafka("kafka", hosts, "");
  }

  /** Sets the name of its entry and hosts. */
  public Kafka named(String entry) {
    return new Kafka(entry, hosts, overrides);
  }

  /** Sets a key of each broker's server.properties. */
  public Kafka setting(String key, String value) {
    return new Kafka(name, hosts, overrides + Recipes.line(key, value));
  }

  /** The value for a client's {@code bootstrap.servers}. */
  public String address() {
    return Recipes.eachHost(name, hosts, "%s:" + PORT);
  }

  /** The brokers as a program, for further settings such as their own jars. */
  public JvmProgram program() {
    int replicas = Math.min(3, hosts);
    return Recipes.server(name, hosts, PORT)
        .setUp("kafka.tools.StorageTool", "format", "-t", clusterId(), "-c", FILE)
        .main(Recipes.KAFKA, FILE)
        .file(
            FILE,
            SETTINGS.formatted(
                    Recipes.eachHost(name, hosts, "%2$s@%1$s:9093"), replicas, replicas / 2 + 1)
                + overrides);
  }

  /** Kafka 3 demands the 22 characters of a UUID in Base64. */
  String clusterId() {
    return "%021xA".formatted(name.hashCode());
  }

  /** See {@link JvmProgram#entry}. */
  public TopologyEntry<JvmConfig> entry(String... zones) {
    return program().entry(zones);
  }
}
