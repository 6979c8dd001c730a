package dev.cascade.models.autoscaler;

import dev.cascade.models.service.ServiceConfig;
import dev.cascade.models.service.UsageAgent;
import dev.cascade.models.workload.Hosted;
import dev.cascade.models.workload.ThreadUse;
import dev.cascade.node.Address;
import dev.cascade.node.Dependency;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Facility;
import dev.cascade.node.Forecast;
import dev.cascade.node.HostSpec;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
import dev.cascade.node.Offer;
import dev.cascade.node.Placement;
import dev.cascade.node.Reference;
import dev.cascade.node.Surroundings;
import dev.cascade.node.Vital;
import dev.cascade.node.Workload;
import dev.cascade.node.WorkloadConfig;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An autoscaler of a service, on a host of its own. */
public final class AutoscalerModel implements Model<AutoscalerConfig> {
  private static final String TEMPLATE = "autoscaler";

  private static final String NO_WORKLOAD =
      "its model must be service, worker, consumer, cache, pooler or balancer.";

  @Override
  public String name() {
    return "autoscaler";
  }

  @Override
  public String summary() {
    return "Adds and takes away replicas of a service as Kubernetes' HorizontalPodAutoscaler does.";
  }

  @Override
  public Class<AutoscalerConfig> configType() {
    return AutoscalerConfig.class;
  }

  @Override
  public Offer offer(String entry, AutoscalerConfig config, Surroundings others) {
    return Offer.NOTHING;
  }

  @Override
  public void place(Placement<AutoscalerConfig> placement) {
    placeFor(placement, ScaledProgram.SERVER, placement.config().target());
  }

  @Override
  public void place(Placement<AutoscalerConfig> placement, Surroundings others) {
    others
        .workload(placement.config().target())
        .ifPresentOrElse(target -> placeWithAgents(placement, target), () -> place(placement));
  }

  private <C> void placeWithAgents(
      Placement<AutoscalerConfig> placement, WorkloadConfig<C> workload) {
    if (!(workload.model() instanceof Hosted<C> model)) {
      place(placement); // a service starts its own agent
      return;
    }
    String target = placement.config().target();
    int cores = model.host(workload.config()).cores();
    placement.beside(target, boot -> UsageAgent.start(boot, model.process(), Duration.ZERO, cores));
    placeFor(
        placement,
        new ScaledProgram(model.process(), !model.listens() && model.finishes()),
        Reference.name(target, Hosted.REPLICAS));
  }

  private static void placeFor(
      Placement<AutoscalerConfig> placement, ScaledProgram program, String replicas) {
    if (placement.replicas() != 1) {
      throw new IllegalArgumentException(
          "The replicas ("
              + placement.replicas()
              + ") of the autoscaler "
              + placement.entry()
              + " must be 1: several would all scale the service. Maybe leave them out?");
    }
    AutoscalerConfig config = placement.config();
    List<String> zones = placement.zones();
    String host = placement.entry() + "-1";
    placement.template(
        TEMPLATE,
        HostSpec.cores(1),
        boot ->
            boot.start(
                Autoscaler.PROCESS,
                Autoscaler.spec(config, program, zones, boot.addresses(replicas))));
    placement.registry(config.target(), Address.of(host, Autoscaler.PROCESS));
    placement.quorum(host, TEMPLATE, zones.get(0), null);
  }

  @Override
  public List<Reference> references(AutoscalerConfig config) {
    return List.of(Reference.to(config.target()));
  }

  @Override
  public List<Dependency> dependencies(String entry, AutoscalerConfig config, Surroundings others) {
    return references(config).stream().map(to -> Dependency.controls(entry, to.entry())).toList();
  }

  @Override
  public void check(String entry, AutoscalerConfig config, Surroundings others) {
    WorkloadConfig<?> target = others.workload(config.target()).orElse(null);
    String obstacle = target == null ? NO_WORKLOAD : obstacle(config, target, others);
    if (obstacle != null) {
      others.problem(
          entry,
          "target",
          "The autoscaler cannot scale (%s): %s".formatted(config.target(), obstacle));
      return;
    }
    int first = others.replicas(config.target());
    if (first < config.minReplicas() || first > config.maxReplicas()) {
      others.problem(
          entry,
          "minReplicas",
          "The replicas (%d) of %s must lie between the minReplicas (%d) and the maxReplicas (%d)."
              .formatted(first, config.target(), config.minReplicas(), config.maxReplicas()));
    }
    others
        .configs(AutoscalerConfig.class)
        .forEach(
            (other, its) -> {
              if (other.compareTo(entry) < 0 && its.target().equals(config.target())) {
                others.problem(
                    entry,
                    "target",
                    "The service (%s) is scaled by (%s) already. Maybe one autoscaler is enough?"
                        .formatted(config.target(), other));
              }
            });
  }

  /** Why scaling a workload would have no meaning or no effect; null if it has. */
  private static <C> @Nullable String obstacle(
      AutoscalerConfig config, WorkloadConfig<C> target, Surroundings others) {
    Workload<C> model = target.model();
    if (model.whyNotScaled().isPresent()) {
      return model.whyNotScaled().get();
    }
    if (Reference.service(config.target()) != null) {
      return "it launches hosts, not pods. Maybe give the deployment an hpa?";
    }
    if (!(model instanceof Hosted)) {
      return target.config() instanceof ServiceConfig ? null : NO_WORKLOAD;
    }
    if (config.metric() == ScalingMetric.THREADS) {
      return ThreadUse.isKnown(model) ? null : "it has no pool of threads. Maybe metric: cpu?";
    }
    return model.unused(config.target(), target.config(), others).contains(Facility.CPU)
        ? "it spends no CPU time. Maybe set its cpu, or metric: threads?"
        : null;
  }

  @Override
  public List<Facility> unused(String entry, AutoscalerConfig config, Surroundings others) {
    return Facility.allBut(Facility.DATAGRAMS);
  }

  @Override
  public List<MetricInfo> metrics() {
    return List.of(
        MetricInfo.gauge(
            "autoscaler_desired_replicas",
            "Number of replicas that the autoscaler wants, including those that start.",
            "autoscaler",
            "service"),
        MetricInfo.gauge(
                "autoscaler_ready_replicas",
                "Number of replicas in discovery, which balancers and clients use.",
                "autoscaler",
                "service")
            .vital(Vital.of(Vital.Way.SUM, "autoscaler sees # ready")),
        MetricInfo.gauge(
            "autoscaler_utilization",
            "Average utilization of the replicas that answered, 1 for 100%. It keeps its value"
                + " while none answers.",
            "autoscaler",
            "service"));
  }

  @Override
  public List<EventInfo> events() {
    List<String> replica = List.of("autoscaler", "service", "replica");
    return List.of(
        new EventInfo(
            "service-scaled",
            List.of("autoscaler", "service", "from", "to", "direction"),
            "The autoscaler changed the number of replicas, up or down."),
        new EventInfo("replica-ready", replica, "A new or recovered replica serves requests."),
        new EventInfo(
            "replica-lost",
            replica,
            "A replica left discovery, as its host is silent or its server does not run."),
        new EventInfo(
            "replica-replaced", replica, "Another replica starts in place of a lost one."),
        new EventInfo(
            "replica-draining",
            replica,
            "A replica left discovery and serves its remaining requests before it ends."),
        new EventInfo("replica-terminated", replica, "The host of a removed replica ended."));
  }

  @Override
  public Forecast<AutoscalerConfig> forecast() {
    return new Forecast<>() {
      @Override
      public SortedMap<String, Integer> mostReplicas(
          String entry, AutoscalerConfig config, Surroundings others) {
        SortedMap<String, Integer> most = new TreeMap<>();
        most.put(config.target(), config.maxReplicas());
        return most;
      }
    };
  }

  @Override
  public List<String> estimates(String entry, AutoscalerConfig config, int replicas) {
    double worst = config.syncPeriod().multipliedBy(2).plus(config.startTime()).toNanos() / 1e9;
    return List.of(
        String.format(
            Locale.ROOT,
            "%s needs up to %.0f s until a new replica of %s serves: it checks every %.0f s,"
                + " using an average over that period, and a replica takes %.0f s to start.",
            entry,
            worst,
            config.target(),
            config.syncPeriod().toNanos() / 1e9,
            config.startTime().toNanos() / 1e9));
  }
}
