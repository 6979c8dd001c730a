package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.node.Boot;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.Facility;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Surroundings;
import dev.cascade.node.WireMessage;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The gossip agents of one entry, for any model that runs them on its hosts. */
public final class Agents {
  private static final String ON_HOST = "/" + GossipModel.PROCESS;

  final String entry;
  final GossipConfig config;
  final List<String> joins;

  /** The entry that an agent joins after it restarts with a new key. */
  final String servers;

  final int givenFailed;

  /** Creates the agents of an entry that is its own server entry; call once, at placement. */
  public Agents(String entry, GossipConfig config) {
    this(entry, config, entry);
  }

  /**
   * Creates the agents of an entry with a separate server entry; call once, at placement.
   *
   * @param servers the entry to join in addition to the configured ones
   */
  public Agents(String entry, GossipConfig config, String servers) {
    this(entry, config, servers, 0);
  }

  /** Creates agents that, in a formed pool, know this many members as failed before the run. */
  public Agents(String entry, GossipConfig config, String servers, int givenFailed) {
    this.givenFailed = givenFailed;
    this.entry = entry;
    this.config = config;
    this.servers = servers;
    Stream<String> others = servers.equals(entry) ? Stream.empty() : Stream.of(servers);
    this.joins = Stream.concat(others, config.joins().stream()).distinct().toList();
  }

  /**
   * Starts the agent of a host.
   *
   * @param listener process on this host that gets each {@link MemberEvent}; null for none
   */
  public void start(Boot boot, @Nullable Address listener) {
    startFor(boot, Audience.of(listener));
  }

  /** Starts the agent of a host, which tells an audience of changes of its member list. */
  public void startFor(Boot boot, Audience audience) {
    GossipModel.boot(boot, this, audience);
  }

  /**
   * Returns a new, joining agent that shares its host with others, as containers on a node do.
   *
   * @param seeds members whose tables it asks for
   * @param audience learns of changes
   */
  public ProcessSpec<WireMessage> shared(List<Address> seeds, Audience audience) {
    Agent.Pool pool =
        new Agent.Pool(seeds, 0, false, null, audience, new Keyring(config.encryption()));
    return Listener.spec(config, disk -> pool);
  }

  /**
   * Restarts the agent on the caller's host with a new, persistent key. The agent forgets all
   * members and joins its pool's servers.
   */
  public static void restart(Env<?> env, GossipConfig.Encryption encryption) {
    new Keyring(encryption).write(env.disk(Disk.Lifetime.MACHINE));
    env.control().restart(GossipModel.PROCESS);
  }

  /** Returns the address of a host's dedicated agent. */
  public static Address of(String host) {
    return Address.of(host, GossipModel.PROCESS);
  }

  /** The address at which the agent of a host answers each {@link MemberCall}. */
  public static Address desk(String host) {
    return Address.of(host, GossipModel.WORKER);
  }

  /** Returns the address for member calls to an agent that may share its host. */
  public static Address desk(Address agent) {
    return agent.child(Worker.NAME);
  }

  /** An agent's name in its pool: its host's, or its container's where it shares the host. */
  public static String name(Address agent) {
    return ownsHost(agent) ? agent.host() : agent.topProcess();
  }

  /** Returns the name of a member that failed before the run; numbers start at 1. */
  public static String givenName(int number) {
    return "given-failed-" + number;
  }

  static boolean ownsHost(Address agent) {
    String path = agent.toString(); // allocates no string: packet sizing calls this
    return path.length() == agent.host().length() + ON_HOST.length() && path.endsWith(ON_HOST);
  }

  /** Returns the command that makes an agent leave gracefully and exit; send it to {@code desk}. */
  public static WireMessage leave() {
    return new Command.Leave();
  }

  /** The facilities of a host that its agent does not use. */
  public static List<Facility> unused(GossipConfig config) {
    return config.snapshot().inline()
        ? Facility.allBut(Facility.CPU, Facility.DISK, Facility.DATAGRAMS)
        : Facility.allBut(Facility.CPU, Facility.DATAGRAMS);
  }

  /** Reports entries in {@code joins} that have no agents. */
  public static void check(String entry, GossipConfig config, Surroundings others) {
    Set<String> pools = new TreeSet<>(others.configs(PoolEntry.class).keySet());
    pools.remove(entry);
    for (String joined : config.joins()) {
      if (!pools.contains(joined)) {
        others.problem(
            entry,
            joined,
            "The entry (%s) has no gossip agents that others can join.%s"
                .formatted(
                    joined, pools.isEmpty() ? "" : " Maybe " + String.join(" or ", pools) + "?"));
      }
    }
  }
}
