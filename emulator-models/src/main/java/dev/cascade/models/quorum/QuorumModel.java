package dev.cascade.models.quorum;

import dev.cascade.models.call.CallClients;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.raft.RaftNode;
import dev.cascade.models.recovery.Recovery;
import dev.cascade.models.service.Server;
import dev.cascade.models.service.ServiceModel;
import dev.cascade.node.Address;
import dev.cascade.node.Boot;
import dev.cascade.node.Demand;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Facility;
import dev.cascade.node.Forecast;
import dev.cascade.node.HostSpec;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
import dev.cascade.node.Offer;
import dev.cascade.node.Operation;
import dev.cascade.node.PathPattern;
import dev.cascade.node.Placement;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Profile;
import dev.cascade.node.Reconfigurable;
import dev.cascade.node.Reference;
import dev.cascade.node.ResourceCheck;
import dev.cascade.node.Resources;
import dev.cascade.node.Roles;
import dev.cascade.node.Surroundings;
import dev.cascade.node.Utilization;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A coordination store whose members are servers on hosts of their own. */
public final class QuorumModel implements Model<QuorumConfig>, Roles, Reconfigurable<QuorumConfig> {
  /** The model's name in scenarios. */
  public static final String NAME = "quorum";

  private static final String LEADER = "leader";
  private static final ServiceModel SERVERS = new ServiceModel();

  /** The paths of an entry's writes; null unless it has this model. */
  public static @Nullable List<String> writesOf(String entry, Surroundings others) {
    QuorumConfig config = others.config(entry, QuorumConfig.class);
    return config == null
        ? null
        : config.server().paths().stream()
            .filter(route -> config.writes().contains(PathPattern.withoutMethod(route)))
            .toList();
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String summary() {
    return "A coordination store under load, as etcd, Consul or ZooKeeper: servers on Raft.";
  }

  @Override
  public List<String> products() {
    return List.of("etcd", "zookeeper");
  }

  @Override
  public Class<QuorumConfig> configType() {
    return QuorumConfig.class;
  }

  @Override
  public Optional<Profile> profile(QuorumConfig config) {
    return SERVERS.profile(config.service());
  }

  @Override
  public void place(Placement<QuorumConfig> placement) {
    QuorumConfig config = placement.config();
    String entry = placement.entry();
    placement.template(
        ServiceModel.TEMPLATE,
        HostSpec.cores(config.cores()).diskSpace(config.diskSpace()),
        boot -> boot(boot, entry, config));
    placement.serves(ServiceModel.TEMPLATE, ServiceModel.PROCESS);
    placement.replicas(ServiceModel.TEMPLATE);
  }

  private static void boot(Boot boot, String entry, QuorumConfig config) {
    List<Address> members = boot.addresses(entry);
    ProcessSpec<HttpRequest> server =
        Server.sharing(
            entry, config.server(), boot, parts -> new Agreement(entry, config, members, parts));
    Resources resources = config.resources();
    boot.start(
        ServiceModel.PROCESS, resources == null ? server : server.container(entry, resources));
  }

  @Override
  public List<String> services(QuorumConfig config) {
    return List.of(LEADER, "followers");
  }

  @Override
  public Mark markOf(String service) {
    return new Mark("raft_leader", service.equals(LEADER) ? 1 : 0);
  }

  @Override
  public List<Reference> references(QuorumConfig config) {
    return config.server().references();
  }

  @Override
  public void check(String entry, QuorumConfig config, Surroundings others) {
    SERVERS.check(entry, config.service(), others);
    if (config.state() != null
        && config.state().keptWrites() != null
        && config.snapshotEntries() == null) {
      others.warning(
          entry,
          "state",
          "The keptWrites count only from the first snapshot, after %d writes. Maybe set snapshotEntries?"
              .formatted(config.product().snapshotEntries));
    }
    if (config.writes().isEmpty()) {
      others.warning(
          entry,
          "endpoints",
          "No endpoint is a write, so only elections use the disks. Maybe add writes: [%s]?"
              .formatted(config.server().endpoints().get(0).path()));
    }
  }

  @Override
  public boolean reconfigure(Operation<QuorumConfig> operation, QuorumConfig after) {
    return false;
  }

  @Override
  public Optional<String> checkForSomeHosts(
      String entry, String target, QuorumConfig before, QuorumConfig after) {
    if ((before.state() == null) != (after.state() == null)) {
      throw new IllegalArgumentException(
          "All members must have a state, or none. Maybe target: %s?".formatted(entry));
    }
    return Optional.empty();
  }

  @Override
  public boolean takesSlowdown() {
    return true;
  }

  @Override
  public List<Facility> unused(String entry, QuorumConfig config, Surroundings others) {
    return config.server().facilities().contains(Facility.WALL_CLOCK)
        ? List.of()
        : List.of(Facility.WALL_CLOCK);
  }

  @Override
  public List<MetricInfo> metrics() {
    return Stream.of(
            List.of(Agreement.FAILED, ApplyThread.BACKLOG),
            RaftNode.METRICS,
            Recovery.METRICS,
            Server.metrics(),
            CallClients.metrics())
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<EventInfo> events() {
    return Stream.of(RaftNode.EVENTS, Recovery.EVENTS, CallClients.events())
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<String> estimates(String entry, QuorumConfig config, int replicas) {
    return Stream.concat(
            Stream.of(
                "%s needs %d of its %d members for writes and consistent reads. Its load check counts neither that nor its watchers and levels."
                    .formatted(entry, replicas / 2 + 1, replicas)),
            Stream.ofNullable(config.state()).map(state -> state.estimate(entry)))
        .toList();
  }

  /** The roles are targets of faults only. */
  @Override
  public Offer offer(String entry, QuorumConfig config, Surroundings others) {
    return Reference.service(entry) == null
        ? SERVERS.offer(entry, config.service(), others)
        : Offer.NOTHING;
  }

  @Override
  public List<Demand> demands(QuorumConfig config, int replicas, Surroundings others) {
    return SERVERS.demands(config.service(), replicas, others);
  }

  @Override
  public List<Demand> demandsOnBehalf(QuorumConfig config, Demand asked) {
    return config.server().demandsOnBehalf(asked);
  }

  /** That of the busiest member, as if all were as busy. */
  @Override
  public List<Utilization> utilization(
      String entry, QuorumConfig config, List<Demand> asked, Surroundings others) {
    List<Demand> ofAll = new ArrayList<>();
    double writes = 0;
    for (Demand demand : asked) {
      String path = config.endpointOf(demand.path());
      boolean isLeaders = config.product().forwardsWork() && config.needsLeader(path);
      ofAll.addAll(Collections.nCopies(isLeaders ? others.replicas(entry) : 1, demand));
      writes += config.writes().contains(path) ? demand.perSecond() : 0;
    }
    List<Utilization> all =
        new ArrayList<>(SERVERS.utilization(entry, config.service(), ofAll, others));
    all.add(new Utilization("apply thread", writes * config.applyCpu().toNanos() / 1e9));
    return all;
  }

  @Override
  public double secondsToAnswer(
      String entry, QuorumConfig config, String path, Surroundings others) {
    Duration commit =
        config.writes().contains(config.endpointOf(path))
            ? config.sync().multipliedBy(2).plus(config.applyCpu())
            : Duration.ZERO;
    return SERVERS.secondsToAnswer(entry, config.service(), path, others) + commit.toNanos() / 1e9;
  }

  @Override
  public Forecast<QuorumConfig> forecast() {
    return new Forecast<>() {
      @Override
      public List<ResourceCheck> checks(
          String entry, QuorumConfig wanted, QuorumConfig running, Load load) {
        return SERVERS.forecast().checks(entry, wanted.service(), running.service(), load);
      }
    };
  }
}
