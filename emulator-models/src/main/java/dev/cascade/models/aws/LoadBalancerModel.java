package dev.cascade.models.aws;

import static java.util.Objects.requireNonNull;

import dev.cascade.models.kubernetes.ClusterConfig;
import dev.cascade.models.kubernetes.KubernetesModel;
import dev.cascade.models.service.ServiceConfig;
import dev.cascade.node.Address;
import dev.cascade.node.Dependency;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Facility;
import dev.cascade.node.HostSpec;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
import dev.cascade.node.Offer;
import dev.cascade.node.Placement;
import dev.cascade.node.Profile;
import dev.cascade.node.Reference;
import dev.cascade.node.Surroundings;
import dev.cascade.node.Vital;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** A load balancer: one control plane host and, in each zone, one node per replica of the entry. */
public final class LoadBalancerModel implements Model<LoadBalancerConfig> {
  /** The model's name in scenarios. */
  static final String NAME = "load-balancer";

  private static final String CONTROL = "control";
  private static final String NODE = "node";

  /** Nodes never run short of CPU, because AWS adds nodes first. */
  private static final int CORES = 2;

  /** Returns the address at which an entry's targets are registered. */
  static Address control(String entry) {
    return Address.of(entry + "-" + CONTROL, LoadBalancerControl.PROCESS);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String summary() {
    return "An application load balancer whose nodes, one or more in each zone, check all targets.";
  }

  @Override
  public List<String> products() {
    return List.of("alb", "elb", "nlb");
  }

  @Override
  public Class<LoadBalancerConfig> configType() {
    return LoadBalancerConfig.class;
  }

  @Override
  public Optional<Profile> profile(LoadBalancerConfig config) {
    return Optional.of(Profile.of(Profile.Kind.PROXY));
  }

  @Override
  public List<Reference> references(LoadBalancerConfig config) {
    return config.serviceController() == null
        ? List.of()
        : List.of(Reference.to(config.serviceController().cluster(), KubernetesModel.NAME));
  }

  @Override
  public void check(String entry, LoadBalancerConfig config, Surroundings others) {
    if (config.serviceController() != null
        && others.configs(ScalingGroupConfig.class).values().stream()
            .anyMatch(group -> group.loadBalancers().contains(entry))) {
      others.problem(
          entry,
          "serviceController",
          "The serviceController chooses the targets, so no scaling group may register its own. Maybe remove "
              + entry
              + " from the group's loadBalancers?");
    }
    behind(entry, config, others).forEach(to -> checkKeepAlive(entry, config, to, others));
  }

  /** Each request has its own connection here, so the race for an idle one cannot show. */
  private static void checkKeepAlive(
      String entry, LoadBalancerConfig config, String target, Surroundings others) {
    ClusterConfig cluster =
        requireNonNull(others.configs(ClusterConfig.class).get(Reference.owner(target)));
    if (cluster.serversOf(requireNonNull(Reference.service(target))).stream()
        .map(ServiceConfig::keepAliveTimeout)
        .anyMatch(kept -> kept != null && kept.compareTo(config.idleTimeout()) < 0)) {
      others.warning(
          entry,
          "idleTimeout",
          "The keepAliveTimeout of (%s) is shorter than the idleTimeout. A real load balancer then answers some requests with 502, which this one does not show. Maybe raise the keepAliveTimeout above the idleTimeout?"
              .formatted(target));
    }
  }

  @Override
  public void place(Placement<LoadBalancerConfig> placement) {
    LoadBalancerConfig config = placement.config();
    String entry = placement.entry();
    Address control = control(entry);
    placement.template(
        CONTROL,
        HostSpec.cores(CORES),
        boot -> {
          boot.start(LoadBalancerControl.PROCESS, LoadBalancerControl.spec(entry, config));
          if (config.serviceController() != null) {
            boot.start(
                ServiceController.PROCESS,
                ServiceController.spec(config.serviceController(), control));
          }
        });
    placement.host(control.host(), "", CONTROL); // run by the provider, in no zone
    placement.template(
        NODE,
        HostSpec.cores(CORES),
        boot ->
            boot.start(LoadBalancerNode.PROCESS, LoadBalancerNode.spec(entry, config, control)));
    placement.serves(NODE, LoadBalancerNode.PROCESS);
    for (String zone : placement.zones()) {
      for (int i = 1; i <= placement.replicas(); i++) {
        String name = zone.isEmpty() ? entry + "-node" : entry + "-" + zone;
        placement.host(i == 1 ? name : name + "-" + i, zone, NODE);
      }
    }
  }

  @Override
  public List<Facility> unused(String entry, LoadBalancerConfig config, Surroundings others) {
    return Facility.allBut(Facility.DATAGRAMS);
  }

  @Override
  public List<MetricInfo> metrics() {
    return List.of(
        MetricInfo.counter(
            "lb_health_checks_total",
            "Health checks sent, by the zone of the load balancer's node.",
            "load_balancer",
            "target_group",
            "zone"),
        MetricInfo.counter(
            "lb_health_check_failures_total",
            "Health checks that failed: timedout, refused, reset, or status (any but 200).",
            "load_balancer",
            "reason"),
        MetricInfo.counter(
                "lb_requests_total",
                "Requests answered, by status: 502 if the target refused or reset, 503 without targets,"
                    + " 504 if the target did not accept the connection within 10 s or answer within"
                    + " the idleTimeout.",
                "load_balancer",
                "status")
            .role(MetricInfo.Role.FORWARDED),
        MetricInfo.gauge(
                "lb_healthy_targets",
                "Targets that a node considers healthy.",
                "load_balancer",
                "target_group")
            .vital(Vital.of(Vital.Way.LEAST, "targets seen as healthy: #")),
        MetricInfo.gauge("lb_targets", "Registered targets.", "load_balancer"),
        MetricInfo.counter(
                "lb_registrations_rejected_total",
                "Registrations rejected, as targetsMax was reached. The scaling group tries again.",
                "load_balancer")
            .role(MetricInfo.Role.NONE));
  }

  @Override
  public List<EventInfo> events() {
    List<String> target = List.of("load_balancer", "target");
    List<String> health = List.of("load_balancer", "target_group", "target");
    return List.of(
        new EventInfo(
            "target-registered",
            List.of("load_balancer", "target", "spread"),
            "A host was registered as a target. A node begins its checks of all targets within the spread."),
        new EventInfo("target-deregistered", target, "A host was deregistered as a target."),
        new EventInfo(
            "target-healthy", health, "A node considers a target healthy and sends it requests."),
        new EventInfo(
            "target-unhealthy",
            health,
            "A node considers a target unhealthy and sends it no more requests."),
        new EventInfo(
            "target-group-fails-open",
            List.of("load_balancer", "target_group"),
            "No target is healthy, so a node sends requests to all."));
  }

  @Override
  public Offer offer(String entry, LoadBalancerConfig config, Surroundings others) {
    Set<String> paths = new LinkedHashSet<>();
    List<String> behind = behind(entry, config, others);
    for (String service : behind) {
      List<String> offered = others.offer(service).paths();
      if (offered == null) {
        return Offer.UNKNOWN;
      }
      paths.addAll(offered);
    }
    return behind.isEmpty() ? Offer.UNKNOWN : new Offer(List.copyOf(paths));
  }

  /** Requests go to target groups round-robin, so the weakest deployment limits the total. */
  @Override
  public double capacityPerSecond(String entry, LoadBalancerConfig config, Surroundings others) {
    List<String> behind = behind(entry, config, others);
    return behind.size()
        * behind.stream()
            .mapToDouble(others::capacityPerSecond)
            .min()
            .orElse(Double.POSITIVE_INFINITY);
  }

  @Override
  public List<Dependency> dependencies(
      String entry, LoadBalancerConfig config, Surroundings others) {
    return behind(entry, config, others).stream().map(to -> Dependency.calls(entry, to)).toList();
  }

  /** Returns the services behind the targets, in the clusters of its nodes. */
  private static List<String> behind(String entry, LoadBalancerConfig config, Surroundings others) {
    SortedMap<String, ClusterConfig> clusters = others.configs(ClusterConfig.class);
    Set<String> behind = new LinkedHashSet<>();
    List<String> names =
        config.serviceController() != null
            ? List.of(config.serviceController().cluster())
            : others.configs(ScalingGroupConfig.class).values().stream()
                .filter(group -> group.loadBalancers().contains(entry))
                .map(ScalingGroupConfig::cluster)
                .toList();
    for (String name : names) {
      ClusterConfig cluster = clusters.get(name);
      if (cluster == null) {
        continue;
      }
      for (var targets : config.targetGroups()) {
        cluster
            .servicesAt(targets.process())
            .forEach(service -> behind.add(Reference.name(name, service)));
      }
    }
    return List.copyOf(behind);
  }

  @Override
  public List<String> estimates(String entry, LoadBalancerConfig config, int replicas) {
    double perTarget =
        config.targetGroups().size() * 1e9 / config.healthCheck().interval().toNanos();
    return List.of(
        String.format(
            Locale.ROOT,
            "%s checks each target %.2f times a second from each zone.",
            entry,
            perTarget * replicas));
  }
}
