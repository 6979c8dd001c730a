package dev.cascade.models.consul;

import dev.cascade.models.gossip.Agents;
import dev.cascade.models.gossip.Audience;
import dev.cascade.models.gossip.GossipConfig;
import dev.cascade.models.gossip.MemberEvent;
import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.Boot;
import dev.cascade.node.Env;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Surroundings;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Client agents of Consul on the hosts of one entry, for any model that needs them there. */
public final class ClientAgents {
  private final String entry;
  private final ConsulAgentConfig config;
  private final Agents gossip;
  private final boolean hasGivenMembers;

  /**
   * Agents of an entry; to be made once when it is placed.
   *
   * @param servers entry of their servers, whose pool they join
   * @param services services that each agent registers
   */
  public ClientAgents(String entry, String servers, GossipConfig gossip, List<String> services) {
    this(entry, new ConsulAgentConfig(servers, services, gossip), 0);
  }

  ClientAgents(String entry, ConsulAgentConfig config, int givenFailed) {
    this.entry = entry;
    this.config = config;
    this.hasGivenMembers = givenFailed > 0;
    this.gossip = new Agents(entry, config.gossip(), config.servers(), givenFailed);
  }

  /** Starts the agent of a host. */
  public void start(Boot boot) {
    start(boot, List.of());
  }

  /**
   * Starts the agent of a host on which programs have a {@link ConsulClient}.
   *
   * @param programs the processes that get each {@link MemberEvent} about a server
   */
  public void start(Boot boot, List<String> programs) {
    List<Address> all = boot.addresses(config.servers());
    List<Address> told =
        Stream.concat(Stream.of(ConsulModel.PROCESS), programs.stream())
            .map(process -> Address.of(boot.host().name(), process))
            .toList();
    gossip.startFor(boot, new Audience(told, members(all)::contains));
    int members = all.size() + boot.addresses(entry).size();
    boot.start(ConsulModel.PROCESS, ConsulAgent.spec(all, members, hasGivenMembers, config));
  }

  /**
   * An agent in a container, on a host that it may share with others; its node in the catalog has
   * the name of its process.
   *
   * @param all the servers' addresses
   */
  public ProcessSpec<WireMessage> container(List<Address> all) {
    List<Address> members = members(all);
    return ConsulAgent.container(
        all,
        agent -> gossip.shared(members, new Audience(List.of(agent), members::contains)),
        config);
  }

  private static List<Address> members(List<Address> servers) {
    return servers.stream().map(server -> Agents.of(server.host())).toList();
  }

  /**
   * The operators' action that restarts agents with another gossip key, for a model that has them.
   */
  public static <C> Action<C, ?> encrypt() {
    return new EncryptAction<>(Duration.ZERO);
  }

  /** Tells the agent of a container to leave its pool and to end, which takes it some seconds. */
  public static void leave(Env<?> env, String process) {
    env.send(ConsulAgent.desk(Address.of(env.host().name(), process)), Agents.leave());
  }

  /** The address at which the agent of a host answers each {@link AgentCall}. */
  public static Address agent(String host) {
    return Address.of(host, ConsulModel.PROCESS);
  }

  /** Reports entries that agents cannot join, and a server entry without replicas. */
  public static void check(String entry, String servers, GossipConfig gossip, Surroundings others) {
    Agents.check(entry, gossip, others);
    checkServers(entry, servers, others);
  }

  /** Reports a server entry without replicas. */
  public static void checkServers(String entry, String servers, Surroundings others) {
    boolean isThere = others.configs(ConsulModelConfig.class).containsKey(servers);
    if (isThere && others.replicas(servers) == 0) {
      others.problem(
          entry,
          servers,
          "The entry (%s) has no servers, as its replicas are 0. Maybe 3?".formatted(servers));
    }
  }
}
