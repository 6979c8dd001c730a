package dev.cascade.models.balancer;

import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.http.ConnectionReuse;
import dev.cascade.models.http.ProxyRateLimit;
import dev.cascade.models.http.RateLimit;
import dev.cascade.node.Demand;
import dev.cascade.node.EphemeralPorts;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Facility;
import dev.cascade.node.HostSpec;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
import dev.cascade.node.Offer;
import dev.cascade.node.PathPattern;
import dev.cascade.node.Placement;
import dev.cascade.node.Reference;
import dev.cascade.node.Suggestion;
import dev.cascade.node.Surroundings;
import dev.cascade.node.Utilization;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Proxies on hosts of their own. */
public final class BalancerModel implements Model<BalancerConfig> {
  private static final String TEMPLATE = "proxy";

  @Override
  public String name() {
    return "balancer";
  }

  @Override
  public String summary() {
    return "A proxy that spreads requests over the hosts of an entry, and avoids unhealthy ones.";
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
  public void place(Placement<BalancerConfig> placement) {
    BalancerConfig config = placement.config();
    String balancer = placement.entry();
    placement.template(
        TEMPLATE,
        HostSpec.cores(config.cores()),
        boot ->
            boot.start(
                Proxy.PROCESS, Proxy.spec(balancer, config, Upstream.of(boot, config.target()))));
    placement.serves(TEMPLATE, Proxy.PROCESS);
    placement.replicas(TEMPLATE);
  }

  @Override
  public List<Reference> references(BalancerConfig config) {
    Reference target =
        ConnectionReuse.idleFor(config.upstreamIdleTimeout()).reference(config.target());
    return List.of(target.key() == null ? target : target.becauseOf("upstreamIdleTimeout"));
  }

  @Override
  public List<Facility> unused(String entry, BalancerConfig config, Surroundings others) {
    return config.upstreamIdleTimeout() == null
        ? Facility.allBut(Facility.CPU)
        : Facility.allBut(Facility.CPU, Facility.DATAGRAMS);
  }

  @Override
  public List<MetricInfo> metrics() {
    return Stream.concat(ProxyMeter.DOCUMENTATION.stream(), ProxyRateLimit.METRICS.stream())
        .toList();
  }

  @Override
  public List<EventInfo> events() {
    return ProxyMeter.EVENTS;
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
                config.target(),
                replicas,
                config.cpu().mean().toNanos() / 1e6));
  }

  @Override
  public void check(String entry, BalancerConfig config, Surroundings others) {
    ConnectionReuse.idleFor(config.upstreamIdleTimeout())
        .check(entry, "upstreamIdleTimeout", config.target(), others);
    if (config.target().equals(entry)) {
      others.problem(
          entry,
          config.target(),
          "The target (%s) is the balancer itself. Maybe the service behind it?".formatted(entry));
    }
    warnOfForeignKeys(entry, config, others);
    warnOfIdleKeys(entry, config, others);
    List<String> served = others.offer(config.target()).paths();
    if (config.retries() != null && served != null) {
      for (String path : config.retries().nonIdempotentPaths()) {
        if (PathPattern.first(served, path) == null) {
          others.problem(
              entry,
              path,
              "The nonIdempotentPaths have (%s), which (%s) does not serve.%s"
                  .formatted(path, config.target(), Suggestion.maybe(path, served)));
        }
      }
    }
  }

  /** Warns of keys that others leave without an effect. */
  private static void warnOfIdleKeys(String entry, BalancerConfig config, Surroundings others) {
    if (config.choiceCount() > 2
        && config.givenSelectionMethod() == null
        && config.selectionMethod() == SelectionMethod.FULL_SCAN) {
      others.warning(
          entry,
          "choiceCount",
          "The choiceCount has no effect: this preset compares all hosts. Maybe selectionMethod: n-choices?");
    }
    if (config.lbPolicy() != LbPolicy.LEAST_REQUEST
        && config.selectionMethod() != config.usualSelectionMethod()) {
      others.warning(
          entry,
          "selectionMethod",
          "The selectionMethod has no effect: only least-request compares hosts. Maybe lbPolicy: least-request?");
    }
    Duration perTry = config.retries() == null ? null : config.retries().perTryTimeout();
    if (perTry != null && perTry.compareTo(config.timeout()) >= 0) {
      others.warning(
          entry,
          "perTryTimeout",
          "The perTryTimeout has no effect: the timeout of all tries comes first. Maybe shorten it?");
    }
    if (config.preset() == Preset.HAPROXY
        && config.queue() != null
        && config.maxConnectionsPerHost() == null) {
      others.warning(
          entry,
          "queue",
          "The queue has no effect: HAProxy queues only above a server's maxconn. Maybe set maxConnectionsPerHost?");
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
    return others.offer(config.target()).closingConnections(false);
  }

  @Override
  public List<Demand> demandsOnBehalf(BalancerConfig config, Demand asked, Surroundings others) {
    int hosts = Math.max(1, hosts(config, others));
    int tries = new RetryRules(config, ProxyRules.of(config)).triesIfAllFail(asked.path(), hosts);
    return List.of(
        new Demand(
            config.target(), asked.path(), asked.perSecond(), tries * asked.perSecondIfAllFail()));
  }

  /** Returns the lower of the proxies' capacity and the target's. */
  @Override
  public double capacityPerSecond(String entry, BalancerConfig config, Surroundings others) {
    return Math.min(
        others.replicas(entry)
            * Math.min(1 / cpuSeconds(config), RateLimit.sharedPerSecond(config.rateLimit())),
        others.capacityPerSecond(config.target()));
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
    if (config.preset() != null || config.maxConnectionsPerHost() != null) {
      resources.add(
          new Utilization(
              "connections to " + config.target(),
              connectionShare(config, asked, others) / replicas));
    }
    EphemeralPorts ports = config.ports();
    if (ports != null && config.upstreamIdleTimeout() == null) {
      double share = 0;
      for (Demand one : asked) {
        share +=
            ports.shareFor(new Demand(config.target(), one.path(), one.perSecond(), 0), others);
      }
      resources.add(new Utilization("ports for " + config.target(), share / replicas));
    }
    return resources;
  }

  /** Returns the requests that are open on average, by Little's law, over one proxy's limit. */
  private static double connectionShare(
      BalancerConfig config, List<Demand> asked, Surroundings others) {
    double open = 0;
    for (Demand one : asked) {
      open += one.perSecond() * others.secondsToAnswer(config.target(), one.path());
    }
    int hosts = hosts(config, others);
    Integer perHost = config.maxConnectionsPerHost();
    double atHosts =
        perHost == null || hosts == 0 ? Double.POSITIVE_INFINITY : (double) perHost * hosts;
    return open / Math.min(atHosts, config.maxConnections());
  }

  @Override
  public double secondsToAnswer(
      String entry, BalancerConfig config, String path, Surroundings others) {
    return cpuSeconds(config) + others.secondsToAnswer(config.target(), path);
  }

  /** A cluster's service has an address on each node, however many pods it has. */
  private static int hosts(BalancerConfig config, Surroundings others) {
    return others.replicas(Reference.owner(config.target()));
  }

  private static double cpuSeconds(BalancerConfig config) {
    return config.cpu().mean().toNanos() / 1e9;
  }
}
