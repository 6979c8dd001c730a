package dev.cascade.models.broker;

import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.workload.Members;
import dev.cascade.models.workload.OnHost;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.models.workload.Stateful;
import dev.cascade.models.workload.Volume;
import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.Demand;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Facility;
import dev.cascade.node.Forecast;
import dev.cascade.node.HostSpec;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Offer;
import dev.cascade.node.Placement;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Profile;
import dev.cascade.node.Reference;
import dev.cascade.node.Resources;
import dev.cascade.node.Site;
import dev.cascade.node.Suggestion;
import dev.cascade.node.Surroundings;
import dev.cascade.node.Utilization;
import dev.cascade.node.Vital;
import dev.cascade.node.WorkerPool;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Brokers on hosts of their own, or in pods. */
public final class BrokerModel implements Stateful<BrokerConfig> {
  /** Name of the server process on each host. */
  public static final String PROCESS = "broker";

  static final String TEMPLATE = "broker";
  private static final String CONTROLLER = "controller";

  @Override
  public String name() {
    return "broker";
  }

  @Override
  public String summary() {
    return "Brokers that keep topics in partitions, and coordinate the groups that read them.";
  }

  @Override
  public List<String> products() {
    return List.of("kafka", "redpanda");
  }

  @Override
  public Class<BrokerConfig> configType() {
    return BrokerConfig.class;
  }

  @Override
  public Optional<Profile> profile(BrokerConfig config) {
    return Optional.of(Profile.of(Profile.Kind.BROKER));
  }

  @Override
  public String process() {
    return PROCESS;
  }

  @Override
  public HostSpec host(BrokerConfig config) {
    return HostSpec.cores(config.cores()).diskSpace(config.diskSpace());
  }

  @Override
  public @Nullable LogConfig logs(BrokerConfig config) {
    return config.logs();
  }

  @Override
  public List<String> failures() {
    return List.of("broker_produce_errors_total");
  }

  @Override
  public List<Reference> references(BrokerConfig config) {
    return ProgramLog.references(logs(config), List.of());
  }

  @Override
  public Optional<String> whyNotScaled() {
    return Optional.of(
        "partitions stay on their brokers, so a new one would get no records. Maybe scale the consumers?");
  }

  @Override
  public void place(Placement<BrokerConfig> placement) {
    BrokerConfig config = placement.config();
    String entry = placement.entry();
    List<Address> brokers = new ArrayList<>();
    for (int i = 1; i <= placement.replicas(); i++) {
      brokers.add(Address.of(entry + "-" + i, PROCESS));
    }
    placement.template(
        TEMPLATE,
        host(config),
        boot -> OnHost.start(boot, this, config, onHost(entry, config, brokers, boot)));
    placement.serves(TEMPLATE, PROCESS);
    placement.replicas(TEMPLATE);
    if (config.isReplicated()) {
      placeController(placement, CONTROLLER, controller(entry), entry, config, brokers);
      placement.serves(CONTROLLER, CONTROLLER, CONTROLLER);
    }
  }

  @Override
  public void placeBeside(Placement<?> cluster, Members members, BrokerConfig config) {
    if (config.isReplicated()) {
      Address at = members.coordinator(CONTROLLER);
      placeController(cluster, at.host(), at, members.name(), config, members.addresses());
    }
  }

  private static void placeController(
      Placement<?> placement,
      String template,
      Address at,
      String name,
      BrokerConfig config,
      List<Address> brokers) {
    placement.template(
        template,
        HostSpec.cores(config.cores()),
        boot -> boot.start(CONTROLLER, Controller.process(name, config, brokers)));
    placement.quorum(at.host(), template, placement.zones().get(0), config.replication().zone());
  }

  /** The controller of brokers on hosts. */
  static Address controller(String entry) {
    return Address.of(entry + "-" + CONTROLLER, CONTROLLER);
  }

  @Override
  public ProcessSpec<?> program(String name, BrokerConfig config, Site site) {
    return onHost(name, config, brokers(site, name), site);
  }

  private static ProcessSpec<?> onHost(
      String entry, BrokerConfig config, List<Address> brokers, Site site) {
    return server(
        entry,
        config,
        brokers,
        brokers.indexOf(Address.of(site.host().name(), PROCESS)),
        controller(entry),
        site);
  }

  @Override
  public ProcessSpec<?> member(Members members, int index, BrokerConfig config, Site site) {
    return server(
        members.name(), config, members.addresses(), index, members.coordinator(CONTROLLER), site);
  }

  private static ProcessSpec<?> server(
      String name,
      BrokerConfig config,
      List<Address> brokers,
      int self,
      Address controller,
      Site site) {
    return IoThreads.spec(
        name,
        config,
        !site.ranBeforeTheRun(),
        env ->
            config.isReplicated()
                ? new ReplicaServer(env, name, config, brokers, self, controller)
                : new BrokerServer(env, name, config, brokers, self));
  }

  @Override
  public @Nullable Resources resources(BrokerConfig config) {
    return config.resources();
  }

  @Override
  public List<?> sharedSettings(BrokerConfig config) {
    return List.of(config.topics(), config.replication());
  }

  @Override
  public void checkPods(BrokerConfig config, int pods) {
    Volume.requireNoSize(config.diskSpace());
  }

  /** Returns the topic that a client names; reports it if the brokers have none of that name. */
  static @Nullable Topic checkTopic(
      String client, String broker, String name, Surroundings others) {
    BrokerConfig config = others.config(broker, BrokerConfig.class);
    if (config == null) {
      return null;
    }
    List<String> names = config.topics().stream().map(Topic::name).toList();
    if (names.contains(name)) {
      return config.topics().get(names.indexOf(name));
    }
    others.problem(
        client,
        name,
        "The topic (%s) does not exist in (%s).%s"
            .formatted(name, broker, Suggestion.maybe(name, names)));
    return null;
  }

  @Override
  public void check(String entry, BrokerConfig config, Surroundings others) {
    for (Topic topic : config.topics()) {
      if (topic.replicationFactor() > others.replicas(entry)) {
        others.problem(
            entry,
            topic.name(),
            ("The replicationFactor (%d) of (%s) must be at most the replicas (%d) of (%s)."
                    + " Maybe replicas: %d?")
                .formatted(
                    topic.replicationFactor(),
                    topic.name(),
                    others.replicas(entry),
                    entry,
                    topic.replicationFactor()));
      }
    }
  }

  /**
   * The brokers of an entry in the order of their numbers: partition p is led by broker p modulo
   * their number.
   *
   * @throws IllegalStateException if there are none
   */
  public static List<Address> brokers(Site site, String entry) {
    List<Address> brokers = new ArrayList<>(site.addresses(entry));
    if (brokers.isEmpty()) {
      throw new IllegalStateException(
          "The broker (" + entry + ") has no address. Maybe it has no replicas?");
    }
    brokers.sort(Comparator.comparingInt(BrokerModel::number));
    return brokers;
  }

  private static int number(Address broker) {
    String name = Members.isPod(broker) ? broker.process() : broker.host();
    return Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
  }

  @Override
  public List<Facility> unused(String entry, BrokerConfig config, Surroundings others) {
    return ProgramLog.unused(
        logs(config), Facility.allBut(Facility.CPU, Facility.DISK, Facility.WALL_CLOCK));
  }

  @Override
  public Offer offer(String entry, BrokerConfig config, Surroundings others) {
    return new Offer(
            config.topics().stream()
                .flatMap(topic -> Label.offered(topic.name()).stream())
                .toList())
        .lenient();
  }

  @Override
  public List<Action<BrokerConfig, ?>> actions() {
    return List.of(new PoisonAction());
  }

  @Override
  public List<MetricInfo> metrics() {
    return ProgramLog.metrics(
        Stream.concat(
                WorkerPool.Names.documentation("broker", "request", "broker").stream(),
                Stream.of(
                    MetricInfo.counter(
                            "broker_records_in_total", "Records appended.", "broker", "topic")
                        .role(MetricInfo.Role.MESSAGES_ACCEPTED),
                    MetricInfo.counter(
                        "broker_records_out_total", "Records sent.", "broker", "topic", "group"),
                    MetricInfo.counter(
                        "broker_records_refetched_total",
                        "Records redelivered to a group.",
                        "broker",
                        "topic",
                        "group"),
                    MetricInfo.counter(
                        "broker_records_deleted_total",
                        "Records that retention deleted.",
                        "broker",
                        "topic"),
                    MetricInfo.gauge(
                        "broker_log_bytes",
                        "Size of each copy of a partition.",
                        "broker",
                        "topic",
                        "partition",
                        "process"),
                    MetricInfo.gauge(
                            "broker_consumer_lag",
                            "Records that a group has not committed, as an exporter sees it every 5 s (an"
                                + " assumption). Partitions without a commit are left out.",
                            "broker",
                            "topic",
                            "partition",
                            "group")
                        .role(MetricInfo.Role.MESSAGES_WAITING)
                        .vital(Vital.of(Vital.Way.SUM, "records behind: #")),
                    MetricInfo.counter(
                        "broker_group_rebalances_total",
                        "Rebalances that gave a group's members new partitions.",
                        "broker",
                        "group"),
                    MetricInfo.counter(
                        "broker_produce_errors_total",
                        "Producer requests that a broker with replicas refused: not-enough-replicas,"
                            + " not-leader-or-follower, leader-not-available or request-timed-out.",
                        "broker",
                        "topic",
                        "reason"),
                    MetricInfo.counter(
                            "broker_records_lost_total",
                            "Records that producers consider written, but that no leader has.",
                            "broker",
                            "topic")
                        .role(MetricInfo.Role.MESSAGES_LOST),
                    MetricInfo.gauge(
                        "broker_partitions_offline", "Partitions without a leader.", "broker"),
                    MetricInfo.gauge(
                        "broker_partitions_under_replicated",
                        "Partitions with replicas that are not in sync.",
                        "broker"),
                    MetricInfo.counter(
                        "broker_unclean_elections_total",
                        "Elections of leaders that were not in sync.",
                        "broker")))
            .toList());
  }

  @Override
  public List<EventInfo> events() {
    return List.of(
        Coordinator.REBALANCING,
        Coordinator.REBALANCED,
        Coordinator.EXPIRED,
        Controller.FENCED,
        Controller.UNFENCED);
  }

  @Override
  public Forecast<BrokerConfig> forecast() {
    return new BrokerForecast(this);
  }

  @Override
  public List<String> estimates(String entry, BrokerConfig config, int replicas) {
    double disk = config.diskBandwidth().bytesPerSecond();
    ReplicaPlacement placement = new ReplicaPlacement(config, replicas);
    return config.topics().stream()
        .map(topic -> estimate(entry, topic, placement.copies(topic), disk))
        .toList();
  }

  /** The broker with the most copies is the first to fill its disk's bandwidth. */
  private static String estimate(String entry, Topic topic, int[] copies, double disk) {
    int most = Arrays.stream(copies).max().orElse(0);
    return String.format(
        Locale.ROOT,
        "%s can write %.0f/s of %s: %d disks, %d B a record.",
        entry,
        most == 0 ? 0 : disk * topic.partitions() / most / topic.recordSize().bytes(),
        topic.name(),
        Arrays.stream(copies).filter(count -> count > 0).count(),
        topic.recordSize().bytes());
  }

  /** The utilization of the busiest broker's disk, if records spread evenly over partitions. */
  @Override
  public List<Utilization> utilization(
      String entry, BrokerConfig config, List<Demand> asked, Surroundings others) {
    double[] bytes = new double[others.replicas(entry)];
    ReplicaPlacement placement = new ReplicaPlacement(config, bytes.length);
    for (Topic topic : config.topics()) {
      double records =
          Demand.total(
              asked.stream()
                  .filter(demand -> Label.topicPath(demand.path()).equals("/" + topic.name()))
                  .toList());
      if (records > 0
          && topic.acks().equals(Acks.ALL)
          && bytes.length < topic.minInsyncReplicas()) {
        return List.of(new Utilization("replicas", Double.POSITIVE_INFINITY));
      }
      int[] copies = placement.copies(topic);
      for (int broker = 0; broker < bytes.length; broker++) {
        bytes[broker] += records * topic.recordSize().bytes() * copies[broker] / topic.partitions();
      }
    }
    double most = Arrays.stream(bytes).max().orElse(0);
    return List.of(new Utilization("disks", most / config.diskBandwidth().bytesPerSecond()));
  }
}
