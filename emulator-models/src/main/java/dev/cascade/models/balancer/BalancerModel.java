package dev.cascade.models.balancer;

import dev.cascade.models.breaker.Breakers;
import dev.cascade.models.http.ConnectionReuse;
import dev.cascade.models.http.ProxyRateLimit;
import dev.cascade.models.http.RateLimit;
import dev.cascade.models.limit.NamedLimits;
import dev.cascade.models.limit.Take;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.workload.Hosted;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.node.Demand;
import dev.cascade.node.EphemeralPorts;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Facility;
import dev.cascade.node.Forecast;
import dev.cascade.node.HostSpec;
import dev.cascade.node.IdleKey;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Occupancy;
import dev.cascade.node.Offer;
import dev.cascade.node.PathPattern;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Profile;
import dev.cascade.node.Reference;
import dev.cascade.node.Router;
import dev.cascade.node.Site;
import dev.cascade.node.Suggestion;
import dev.cascade.node.Surroundings;
import dev.cascade.node.Utilization;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Proxies, on hosts of their own or in pods. */
public final class BalancerModel implements Hosted<BalancerConfig> {

  @Override
  public String name() {
    return "balancer";
  }

  @Override
  public String summary() {
    return "A proxy that routes requests, spreads them over hosts, and avoids unhealthy ones.";
  }

  @Override
  public List<String> products() {
    return List.of("envoy", "haproxy", "nginx", "traefik");
  }

  @Override
  public Class<BalancerConfig> configType() {
    return BalancerConfig.class;
  }

  @Override
  public Optional<Profile> profile(BalancerConfig config) {
    return Optional.of(
        Profile.of(
            Profile.Kind.PROXY,
            Profile.Limit.of(
                Occupancy.Kind.CONNECTIONS, config.maxConnections(), "maxConnections")));
  }

  @Override
  public String process() {
    return Proxy.PROCESS;
  }

  @Override
  public HostSpec host(BalancerConfig config) {
    return HostSpec.cores(config.cores());
  }

  @Override
  public @Nullable LogConfig logs(BalancerConfig config) {
    return config.logs();
  }

  @Override
  public List<String> failures() {
    return List.of("balancer_requests_total");
  }

  @Override
  public ProcessSpec<?> program(String name, BalancerConfig config, Site site) {
    return Proxy.spec(name, config, site);
  }

  @Override
  public List<Reference> references(BalancerConfig config) {
    Stream<Reference> targets =
        config.targets().stream()
            .map(ConnectionReuse.idleFor(config.upstreamIdleTimeout())::reference)
            .map(target -> target.key() == null ? target : target.becauseOf("upstreamIdleTimeout"));
    return ProgramLog.references(
        logs(config), Stream.concat(targets, Take.references(config.takes()).stream()).toList());
  }

  @Override
  public Forecast<BalancerConfig> forecast() {
    return new Forecast<>() {
      @Override
      public List<String> uncountedLimits(BalancerConfig config) {
        return config.takes().stream().map(Take::name).distinct().toList();
      }
    };
  }

  @Override
  public List<Facility> unused(String entry, BalancerConfig config, Surroundings others) {
    return ProgramLog.unused(
        logs(config),
        config.upstreamIdleTimeout() == null
            ? Facility.allBut(Facility.CPU)
            : Facility.allBut(Facility.CPU, Facility.DATAGRAMS));
  }

  @Override
  public List<MetricInfo> metrics() {
    return ProgramLog.metrics(
        Stream.of(
                ProxyMeter.DOCUMENTATION,
                ProxyRateLimit.METRICS,
                RouteGuard.METRICS,
                NamedLimits.metrics())
            .flatMap(List::stream)
            .toList());
  }

  @Override
  public List<EventInfo> events() {
    return Stream.concat(ProxyMeter.EVENTS.stream(), Stream.of(Breakers.CHANGED)).toList();
  }

  @Override
  public List<String> estimates(String entry, BalancerConfig config, int replicas) {
    double rate = replicas / cpuSeconds(config);
    return Double.isInfinite(rate)
        ? List.of()
        : List.of(
            String.format(
                Locale.ROOT,
                "%s can forward %.0f/s to %s: %d x one thread, %.3f ms of CPU each.",
                entry,
                rate,
                String.join(", ", config.targets()),
                replicas,
                config.cpu().mean().toNanos() / 1e6));
  }

  @Override
  public void check(String entry, BalancerConfig config, Surroundings others) {
    for (String target : config.targets()) {
      ConnectionReuse.idleFor(config.upstreamIdleTimeout())
          .check(entry, "upstreamIdleTimeout", target, others);
    }
    if (config.targets().contains(entry)) {
      others.problem(
          entry,
          entry,
          "The target (%s) is the balancer itself. Maybe the service behind it?".formatted(entry));
    }
    warnOfForeignKeys(entry, config, others);
    warnOfIdleKeys(entry, config, others);
    RoutedPaths.check(entry, config, others);
    List<String> served = RoutedPaths.offer(config, others).paths();
    config.takes().forEach(take -> take.check(entry, others));
    if (served != null) {
      for (String path :
          retries(config).flatMap(one -> one.nonIdempotentPaths().stream()).toList()) {
        if (served.stream().noneMatch(one -> PathPattern.overlaps(one, path))) {
          others.problem(
              entry,
              path,
              "The nonIdempotentPaths have (%s), which (%s) does not serve.%s"
                  .formatted(
                      path, String.join(", ", config.targets()), Suggestion.maybe(path, served)));
        }
      }
    }
  }

  /** The retries that apply to some route. */
  private static Stream<ProxyRetries> retries(BalancerConfig config) {
    return config.table().stream()
        .flatMap(route -> Stream.ofNullable(config.retriesOf(route)))
        .distinct();
  }

  private static boolean hasIdleTryTimeout(BalancerConfig config, ProxyRetries retries) {
    Duration perTry = retries.perTryTimeout();
    return perTry != null
        && config.table().stream()
            .filter(route -> retries.equals(config.retriesOf(route)))
            .allMatch(route -> perTry.compareTo(config.timeoutOf(route)) >= 0);
  }

  /** Warns of keys that others leave without an effect. */
  private static void warnOfIdleKeys(String entry, BalancerConfig config, Surroundings others) {
    if (config.choiceCount() > 2
        && config.givenSelectionMethod() == null
        && config.selectionMethod() == SelectionMethod.FULL_SCAN) {
      others.warning(
          entry,
          new IdleKey(
              "choiceCount",
              null,
              "The choiceCount has no effect: this preset compares all hosts. Maybe selectionMethod: n-choices?"));
    }
    if (config.lbPolicy() != LbPolicy.LEAST_REQUEST
        && config.selectionMethod() != config.usualSelectionMethod()) {
      others.warning(
          entry,
          new IdleKey(
              "selectionMethod",
              null,
              "The selectionMethod has no effect: only least-request compares hosts. Maybe lbPolicy: least-request?"));
    }
    if (retries(config).anyMatch(one -> hasIdleTryTimeout(config, one))) {
      others.warning(
          entry,
          new IdleKey(
              "perTryTimeout",
              null,
              "The perTryTimeout has no effect: the timeout of all tries comes first. Maybe shorten it?"));
    }
    if (config.preset() == Preset.HAPROXY
        && config.queue() != null
        && config.maxConnectionsPerHost() == null) {
      others.warning(
          entry,
          new IdleKey(
              "queue",
              null,
              "The queue has no effect: HAProxy queues only above a server's maxconn. Maybe set maxConnectionsPerHost?"));
    }
  }

  /** Warns of keys that apply, although the preset's product has no such mechanism. */
  private static void warnOfForeignKeys(String entry, BalancerConfig config, Surroundings others) {
    List<String> keys = new ArrayList<>();
    if (config.product() != Preset.ENVOY && config.outlierDetection() != null) {
      keys.add("outlierDetection");
    }
    if (config.product() != Preset.ENVOY && config.healthyPanicThreshold().value() > 0) {
      keys.add("healthyPanicThreshold");
    }
    if (config.product() == Preset.NGINX && config.healthCheck() != null) {
      keys.add("healthCheck");
    }
    for (String key : keys) {
      others.warning(
          entry,
          key,
          "The %s applies in addition to the preset, but open-source %s has none. Maybe leave it out?"
              .formatted(key, config.product() == Preset.NGINX ? "nginx" : "HAProxy"));
    }
  }

  @Override
  public Offer offer(String entry, BalancerConfig config, Surroundings others) {
    return RoutedPaths.offer(config, others);
  }

  /** In a pod, where the number of hosts is unknown. */
  @Override
  public List<Demand> demandsOnBehalf(BalancerConfig config, Demand asked) {
    return tries(config, asked, target -> 1);
  }

  @Override
  public List<Demand> demandsOnBehalf(BalancerConfig config, Demand asked, Surroundings others) {
    return tries(config, asked, target -> Math.max(1, hosts(target, others)));
  }

  private static List<Demand> tries(
      BalancerConfig config, Demand asked, ToIntFunction<String> hosts) {
    List<Route> table = config.table();
    List<Demand> demands = new ArrayList<>();
    for (Demand one : divided(config, asked)) {
      int tries =
          config.ways(null, one.path()).stream()
              .filter(way -> way.target().equals(one.target()))
              .map(way -> new RetryRules(config, table.get(way.number())))
              .mapToInt(
                  retries -> retries.triesIfAllFail(one.path(), hosts.applyAsInt(one.target())))
              .max()
              .orElse(1);
      demands.add(
          new Demand(one.target(), one.path(), one.perSecond(), tries * one.perSecondIfAllFail()));
    }
    return demands;
  }

  /** Divides a demand evenly among the targets that its unknown host may select. */
  private static List<Demand> divided(BalancerConfig config, Demand asked) {
    List<String> targets = targetsOf(config, asked.path());
    return targets.stream()
        .map(
            target ->
                new Demand(
                    target,
                    asked.path(),
                    asked.perSecond() / targets.size(),
                    asked.perSecondIfAllFail() / targets.size()))
        .toList();
  }

  private static List<String> targetsOf(BalancerConfig config, String path) {
    return config.ways(null, path).stream().map(Router.Way::target).distinct().toList();
  }

  /** Returns the lower of the proxies' capacity and that of all targets. */
  @Override
  public double capacityPerSecond(String entry, BalancerConfig config, Surroundings others) {
    return Math.min(
        others.replicas(entry)
            * Math.min(1 / cpuSeconds(config), RateLimit.sharedPerSecond(config.rateLimit())),
        config.targets().stream().mapToDouble(others::capacityPerSecond).sum());
  }

  @Override
  public List<Utilization> utilization(
      String entry, BalancerConfig config, List<Demand> asked, Surroundings others) {
    double cpu = Demand.total(asked) * cpuSeconds(config);
    int replicas = others.replicas(entry);
    List<Utilization> resources =
        new ArrayList<>(List.of(new Utilization("thread", cpu / replicas)));
    double admitted = replicas * RateLimit.sharedPerSecond(config.rateLimit());
    if (Double.isFinite(admitted)) {
      resources.add(new Utilization("rate limit", Demand.total(asked) / admitted));
    }
    List<Demand> sent = asked.stream().flatMap(one -> divided(config, one).stream()).toList();
    EphemeralPorts ports = config.ports();
    for (String target : config.targets()) {
      List<Demand> own = sent.stream().filter(one -> one.target().equals(target)).toList();
      if (config.preset() != null || config.maxConnectionsPerHost() != null) {
        double share = open(own, others) / connectionLimit(config, target, others);
        resources.add(new Utilization("connections to " + target, share / replicas));
      }
      if (ports != null && config.upstreamIdleTimeout() == null) {
        double share = 0;
        for (Demand one : own) {
          share += ports.shareFor(new Demand(target, one.path(), one.perSecond(), 0), others);
        }
        resources.add(new Utilization("ports for " + target, share / replicas));
      }
    }
    if (config.product() != Preset.ENVOY && config.targets().size() > 1) {
      resources.add(
          new Utilization("connections", open(sent, others) / config.maxConnections() / replicas));
    }
    return resources;
  }

  /** Returns the requests that are open on average, by Little's law. */
  private static double open(List<Demand> sent, Surroundings others) {
    double open = 0;
    for (Demand one : sent) {
      open += one.perSecond() * others.secondsToAnswer(one.target(), one.path());
    }
    return open;
  }

  /** Returns the requests that one proxy may have open at a target. */
  private static double connectionLimit(BalancerConfig config, String target, Surroundings others) {
    int hosts = hosts(target, others);
    Integer perHost = config.maxConnectionsPerHost();
    double atHosts =
        perHost == null || hosts == 0 ? Double.POSITIVE_INFINITY : (double) perHost * hosts;
    return Math.min(atHosts, config.maxConnections());
  }

  @Override
  public double secondsToAnswer(
      String entry, BalancerConfig config, String path, Surroundings others) {
    return cpuSeconds(config)
        + targetsOf(config, path).stream()
            .mapToDouble(target -> others.secondsToAnswer(target, path))
            .average()
            .orElse(0);
  }

  /** A cluster's service has an address on each node, however many pods it has. */
  private static int hosts(String target, Surroundings others) {
    return others.replicas(Reference.owner(target));
  }

  private static double cpuSeconds(BalancerConfig config) {
    return config.cpu().mean().toNanos() / 1e9;
  }
}
