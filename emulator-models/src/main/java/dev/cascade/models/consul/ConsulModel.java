package dev.cascade.models.consul;

import dev.cascade.models.gossip.Agents;
import dev.cascade.models.gossip.GossipModel;
import dev.cascade.models.machine.OwnExec;
import dev.cascade.models.machine.Program;
import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.Boot;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Facility;
import dev.cascade.node.HostSpec;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
import dev.cascade.node.Offer;
import dev.cascade.node.Placement;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Reference;
import dev.cascade.node.Surroundings;
import dev.cascade.node.WireMessage;
import java.util.List;
import java.util.stream.Stream;

/** Consul servers that are members of a gossip pool, and keep the catalog of it. */
public final class ConsulModel implements Model<ConsulModelConfig> {
  /** The model's name in scenarios. */
  public static final String NAME = "consul";

  /** The process of a server, and of a client agent. */
  static final String PROCESS = "consul";

  private static final String TEMPLATE = "server";

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String summary() {
    return "Consul servers: keys, sessions, and a catalog of services and live nodes.";
  }

  @Override
  public Class<ConsulModelConfig> configType() {
    return ConsulModelConfig.class;
  }

  @Override
  public void place(Placement<ConsulModelConfig> placement) {
    ConsulModelConfig config = placement.config();
    String entry = placement.entry();
    Agents agents = new Agents(entry, config.gossip(), entry, config.givenFailedCount());
    placement.template(
        TEMPLATE,
        HostSpec.cores(config.gossip().cores()).discipline(config.gossip().cpuDiscipline()),
        boot -> boot(boot, entry, config, agents));
    placement.serves(TEMPLATE, PROCESS);
    placement.replicas(TEMPLATE);
  }

  private static void boot(Boot boot, String entry, ConsulModelConfig config, Agents agents) {
    ListThreads.Cores cores =
        new ListThreads.Cores(config.gossip().cores(), config.gossip().timeSlice());
    Program program =
        ConsulServer.program(
            entry,
            config.server(),
            config.catalog(),
            config.givenFailed(),
            cores,
            true,
            boot.addresses(entry));
    Address server =
        boot.start(
            PROCESS, ProcessSpec.<WireMessage>of(env -> program.main(env, new OwnExec(env))));
    agents.start(boot, server.child(Reconciler.NAME));
  }

  @Override
  public List<Reference> references(ConsulModelConfig config) {
    return new GossipModel().references(config.gossip());
  }

  @Override
  public void check(String entry, ConsulModelConfig config, Surroundings others) {
    Agents.check(entry, config.gossip(), others);
    if (!config.givenFailed().isEmpty()) {
      others.warning(
          entry,
          "givenFailed",
          "The run starts with %d failed members that are given, not emulated. Watchers of a service then start late, so early faults look milder (docs/models/consul.md)."
              .formatted(config.givenFailedCount()));
    }
  }

  @Override
  public List<Action<ConsulModelConfig, ?>> actions() {
    return List.of(new EncryptAction<>(EncryptAction.SERVERS_GAP));
  }

  @Override
  public List<Facility> unused(String entry, ConsulModelConfig config, Surroundings others) {
    return Facility.allBut(Facility.CPU, Facility.DISK, Facility.DATAGRAMS);
  }

  @Override
  public boolean talksMainlyToPeers(ConsulModelConfig config) {
    return config.gossip().joins().isEmpty();
  }

  @Override
  public Offer offer(String entry, ConsulModelConfig config, Surroundings others) {
    return Offer.NOTHING.lenient();
  }

  @Override
  public List<MetricInfo> metrics() {
    return Stream.of(
            ConsulServer.METRICS, ConsulServer.CATALOG_METRICS, new GossipModel().metrics())
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<EventInfo> events() {
    return Stream.of(ConsulServer.EVENTS, ConsulServer.CATALOG_EVENTS, new GossipModel().events())
        .flatMap(List::stream)
        .toList();
  }
}
