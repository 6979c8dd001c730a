package dev.cascade.models.jvm;

import dev.cascade.scenario.TopologyEntry;
import java.time.Duration;

/** A real ZooKeeper ensemble from the jars of the test. Immutable. */
public final class ZooKeeperEnsemble {
  private static final int PORT = 2181;
  private static final String FILE = "/etc/zoo.cfg";

  /** A server opens its port before the election and the catch-up; a guess at their length. */
  private static final Duration ELECTION = Duration.ofSeconds(5);

  /** The times are those of zoo_sample.cfg in ZooKeeper 3.9. */
  private static final String SETTINGS =
      """
    tickTime=2000
    initLimit=10
    syncLimit=5
    dataDir=/data
    clientPort=2181
    admin.enableServer=false
    """;

  private final String name;
  private final int hosts;
  private final String overrides;

  private ZooKeeperEnsemble(String name, int hosts, String overrides) {
    this.name = name;
    this.hosts = hosts;
    this.overrides = overrides;
  }

  /** An ensemble named {@code zk}. */
  public static ZooKeeperEnsemble of(int hosts) {
    return new ZooKeeperEnsemble("zk", hosts, "");
  }

  /** Sets the name of its entry and hosts. */
  public ZooKeeperEnsemble named(String entry) {
    return new ZooKeeperEnsemble(entry, hosts, overrides);
  }

  /** Sets a key of each server's zoo.cfg. */
  public ZooKeeperEnsemble setting(String key, String value) {
    return new ZooKeeperEnsemble(name, hosts, overrides + Recipes.line(key, value));
  }

  /** The connect string for a client. */
  public String address() {
    return Recipes.eachHost(name, hosts, "%s:" + PORT);
  }

  /** The servers as a program, for further settings such as their own jars. */
  public JvmProgram program() {
    String servers =
        hosts == 1
            ? ""
            : Recipes.eachHost(name, hosts, "server.%2$s=%1$s:2888:3888").replace(',', '\n');
    return Recipes.server(name, hosts, PORT)
        .readyAfter(ELECTION)
        .main(Recipes.ZOOKEEPER, FILE)
        .file("/data/myid", "{number}")
        .file(FILE, SETTINGS + servers + "\n" + overrides);
  }

  /** See {@link JvmProgram#entry}. */
  public TopologyEntry<JvmConfig> entry(String... zones) {
    return program().entry(zones);
  }
}
