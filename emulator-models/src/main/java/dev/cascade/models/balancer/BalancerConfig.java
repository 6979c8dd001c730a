package dev.cascade.models.balancer;

import static dev.cascade.scenario.Settings.withDefaults;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.breaker.BreakerConfig;
import dev.cascade.models.discovery.Dns;
import dev.cascade.models.http.RateLimit;
import dev.cascade.models.limit.Take;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.node.Durations;
import dev.cascade.node.EphemeralPorts;
import dev.cascade.node.Guess;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Presets;
import dev.cascade.node.Ratio;
import dev.cascade.node.Router;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.Timeout;
import dev.cascade.random.DurationDistribution;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a proxy in front of other entries' hosts. Each replica is an independent proxy on its
 * own host. A component named {@code given…} is null if its key was omitted; the method with the
 * key's name then returns the preset's value.
 */
@Presets(Presets.Role.PROXY)
@RecordBuilder
@Scales.Complete
public record BalancerConfig(
    @Means(Meaning.SHAPE)
        @JsonPropertyDescription(
            "Name of the topology entry behind the proxy. With routes it gets the requests that"
                + " match none; if absent, they are answered with 404.")
        @Nullable String target,
    @Means(Meaning.SHAPE)
        @JsonPropertyDescription(
            "Product whose rules apply, and whose defaults omitted keys get. nginx: timeouts of"
                + " 60s, retries at each other host, maxFails 1, abortOnClose. haproxy: timeout 50s,"
                + " connectTimeout 5s, 3 retries of a failed connection at the same host, a queue."
                + " envoy: timeout 15s, connectTimeout 5s, a queue, abortOnClose. If absent, Envoy's"
                + " without those three.")
        @Nullable Preset preset,
    @JsonProperty(defaultValue = "round-robin")
        @JsonPropertyDescription(
            "Load-balancing policy, which selects the host for each request: round-robin,"
                + " least-request (least_conn, leastconn) or random.")
        LbPolicy lbPolicy,
    @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "2")
        @JsonPropertyDescription(
            "Number of hosts that least-request draws at random; it uses the one with the fewest"
                + " requests open from this proxy. The default is Envoy's.")
        int choiceCount,
    @JsonProperty("selectionMethod")
        @JsonPropertyDescription(
            "Selection of the hosts that least-request compares: choiceCount random ones"
                + " (n-choices), or all (full-scan). If absent, full-scan with nginx and"
                + " haproxy, otherwise n-choices.")
        @Nullable SelectionMethod givenSelectionMethod,
    @JsonPropertyDescription("Active health checks of the hosts; none if absent.")
        @Nullable HealthCheck healthCheck,
    @JsonPropertyDescription(
            "Outlier detection, which ejects hosts because of their responses, with the rules and"
                + " defaults of Envoy 1.31; none if absent.")
        @Nullable OutlierDetection outlierDetection,
    @Scales(Scaling.WINDOW)
        @JsonPropertyDescription(
            "Number of failed tries, none more than the failTimeout after the one before, that"
                + " eject a host; 0 for no counting. If absent, 1 with nginx, otherwise 0.")
        @Nullable Integer maxFails,
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Time for which maxFails ejects a host, in whole seconds; then one request tests it."
                + " If absent, nginx's 10s.")
        @Nullable Duration failTimeout,
    @JsonProperty("healthyPanicThreshold")
        @JsonPropertyDescription(
            "Share of healthy hosts below which the proxy uses all hosts, healthy or not. With 0%"
                + " it never does. If absent, 0% with nginx and haproxy, otherwise Envoy's 50%.")
        @Nullable Ratio givenPanicThreshold,
    @Means(Meaning.POOL)
        @Scales(Scaling.LIMIT)
        @JsonProperty("maxConnections")
        @JsonPropertyDescription(
            "Maximum number of requests that one proxy has open at all hosts of a target; with nginx"
                + " and haproxy at all targets together, and also those that wait. If absent, 384 with nginx, 262144 with"
                + " haproxy, otherwise 1024, as in Envoy's circuit_breakers.")
        @Nullable Integer givenMaxConnections,
    @Scales(Scaling.LIMIT)
        @JsonPropertyDescription(
            "Maximum number of requests that one proxy has open at one host; no limit if absent.")
        @Nullable Integer maxConnectionsPerHost,
    @Means(Meaning.QUEUE)
        @JsonPropertyDescription(
            "Queue of the requests that find no free connection. If absent, the preset's with"
                + " haproxy and envoy; otherwise such requests are turned away.")
        @Nullable ProxyQueue queue,
    @Means(Meaning.TIMEOUT)
        @JsonProperty("timeout")
        @JsonPropertyDescription(
            "Time after which the proxy answers 504, or none: for each try with nginx (60s if"
                + " absent) and haproxy (50s), otherwise for the whole request (15s).")
        @Nullable Timeout givenTimeout,
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Timeout of connecting to a host, or none. If absent, 60s with nginx, 5s with haproxy"
                + " and envoy, and none without a preset.")
        @Nullable Timeout connectTimeout,
    @Means(Meaning.RETRIES)
        @JsonPropertyDescription(
            "Retries of failed requests. If absent, the preset's with nginx and haproxy, otherwise"
                + " none.")
        @Nullable ProxyRetries retries,
    @JsonPropertyDescription(
            "Ends a request when its client gives up: it leaves the queue, frees its connection and"
                + " is not retried. If absent, true with nginx and envoy.")
        @Nullable Boolean abortOnClose,
    @Means(Meaning.WORK)
        @Scales(Scaling.COST)
        @Guess("a small HTTP/1.1 request")
        @JsonProperty(defaultValue = "50us")
        @JsonPropertyDescription(
            "CPU time of a request in the proxy's only thread (a distribution).")
        DurationDistribution cpu,
    @Means(Meaning.CORES)
        @Scales(Scaling.SAME)
        @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription(
            "Number of CPU cores of the proxy's host. The proxy uses one; others serve other"
                + " programs, or faults that take CPU.")
        int cores,
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Time after which the proxy closes an idle connection to a host; each request has its"
                + " own connection if absent. Envoy has 1h, nginx and AWS's load balancers 60s.")
        @Nullable Duration upstreamIdleTimeout,
    @JsonPropertyDescription(
            "DNS lookups of a target whose addresses change; the proxy learns of each change at"
                + " once if absent.")
        @Nullable Dns dns,
    @JsonPropertyDescription("Ephemeral ports for the connections to hosts; unlimited if absent.")
        @Nullable EphemeralPorts ports,
    @JsonPropertyDescription(
            "Rate limit of each proxy, above which it answers 429; none if absent.")
        @Nullable RateLimit rateLimit,
    @Means(Meaning.ROUTES)
        @JsonPropertyDescription(
            "Routes by path and host. The first that matches takes a request, and the target takes"
                + " the rest.")
        List<Route> routes,
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(ProgramLog.DESCRIPTION)
        @Nullable LogConfig logs,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Time for which a proxy still sends requests to a host that has left its target, as a"
                + " cloud balancer does until a deregistration has taken effect.")
        Duration removalDelay)
    implements Router {
  /** Envoy's default for circuit breakers. */
  public static final int DEFAULT_MAX_CONNECTIONS = 1024;

  public BalancerConfig {
    if (removalDelay.isNegative()) {
      throw new IllegalArgumentException(
          "The removalDelay (" + removalDelay + ") cannot be negative.");
    }
    routes = List.copyOf(routes);
    Take.requireEqualLimits(takes(routes));
    BreakerConfig.requireEqual(
        routes.stream()
            .flatMap(route -> Stream.ofNullable(route.extras().circuitBreaker()))
            .toList());
    Dns.requireNoLookup(dns, "a balancer");
    if (target == null && routes.isEmpty()) {
      throw new IllegalArgumentException(
          "The balancer has neither a target nor routes. Maybe target: the service behind it?");
    }
    if (givenTimeout != null) {
      Durations.requirePositive("timeout", givenTimeout.duration());
    }
    if (connectTimeout != null) {
      Durations.requirePositive("connectTimeout", connectTimeout.duration());
    }
    if (maxFails != null && maxFails < 0) {
      throw new IllegalArgumentException(
          "The maxFails (" + maxFails + ") cannot be negative. Maybe 0 for no counting?");
    }
    if (failTimeout != null && (failTimeout.isNegative() || failTimeout.toNanosPart() != 0)) {
      throw new IllegalArgumentException(
          "The failTimeout (" + failTimeout + ") must be whole seconds, as in nginx. Maybe 10s?");
    }
    if (failTimeout != null && maxFails == null && preset != Preset.NGINX) {
      throw new IllegalArgumentException(
          "The failTimeout ("
              + failTimeout
              + ") has no effect without maxFails. Maybe maxFails: 1?");
    }
    if (retries != null) {
      retries.requireFit(requireNonNullElse(preset, Preset.ENVOY));
    }
    routes.stream()
        .flatMap(route -> Stream.ofNullable(route.extras().retries()))
        .forEach(own -> own.requireFit(requireNonNullElse(preset, Preset.ENVOY)));
    if (healthCheck != null && healthCheck.observe() != null && preset != Preset.HAPROXY) {
      throw new IllegalArgumentException(
          "The healthCheck has observe, which needs preset: haproxy. Maybe maxFails or outlierDetection?");
    }
    if (upstreamIdleTimeout != null) {
      Durations.requirePositive("upstreamIdleTimeout", upstreamIdleTimeout);
    }
    if (choiceCount < 2) {
      throw new IllegalArgumentException(
          "The choiceCount ("
              + choiceCount
              + ") must be at least 2. Maybe lbPolicy: random, if one is enough?");
    }
    if (givenMaxConnections != null && givenMaxConnections < 1) {
      throw new IllegalArgumentException(
          "The maxConnections (" + givenMaxConnections + ") must be at least 1. Maybe 1024?");
    }
    if (maxConnectionsPerHost != null && maxConnectionsPerHost < 1) {
      throw new IllegalArgumentException(
          "The maxConnectionsPerHost ("
              + maxConnectionsPerHost
              + ") must be at least 1. Maybe leave it out for no limit?");
    }
    if (cores < 1) {
      throw new IllegalArgumentException("The cores (" + cores + ") must be at least 1.");
    }
  }

  /** Returns a proxy without CPU cost, health checks or outlier detection. */
  public static BalancerConfig of(String target, LbPolicy lbPolicy) {
    return withDefaults(BalancerConfigCopy.builder())
        .target(target)
        .lbPolicy(lbPolicy)
        .cpu(DurationDistribution.constant(Duration.ZERO))
        .build();
  }

  /** Returns the routes in the order in which they are tried; the target's is the last. */
  List<Route> table() {
    return Stream.concat(routes().stream(), Stream.ofNullable(target).map(Route::toAll)).toList();
  }

  /** Returns the retries of a route: its own, or else the balancer's. */
  @Nullable ProxyRetries retriesOf(Route route) {
    return route.extras().retries() == null ? retries : route.extras().retries();
  }

  Duration timeoutOf(Route route) {
    return route.extras().capped(route.timeout() == null ? timeout() : route.timeout().duration());
  }

  /** Returns the entries behind the proxy, each once. */
  List<String> targets() {
    return table().stream().map(Route::target).distinct().toList();
  }

  @Override
  public List<Way> ways() {
    List<Way> ways = new ArrayList<>();
    for (Route route : table()) {
      ways.add(new Way(ways.size(), route.target(), timeoutOf(route)));
    }
    return ways;
  }

  @Override
  public List<Way> ways(@Nullable String host, String path) {
    List<Route> table = table();
    List<Way> found = new ArrayList<>();
    for (Way way : ways()) {
      Route route = table.get(way.number());
      if (route.takesPath(path) && (host == null || route.takesHost(host))) {
        found.add(way);
        if (host != null || route.host() == null) {
          break;
        }
      }
    }
    return found;
  }

  /** Returns the product whose rules apply. */
  Preset product() {
    return requireNonNullElse(preset, Preset.ENVOY);
  }

  /** Returns the hosts that least-request compares. */
  public SelectionMethod selectionMethod() {
    return requireNonNullElse(givenSelectionMethod, usualSelectionMethod());
  }

  SelectionMethod usualSelectionMethod() {
    return product() == Preset.ENVOY ? SelectionMethod.N_CHOICES : SelectionMethod.FULL_SCAN;
  }

  /** Returns the share of healthy hosts below which all are used; only Envoy has a panic mode. */
  public Ratio healthyPanicThreshold() {
    return requireNonNullElse(givenPanicThreshold, new Ratio(product() == Preset.ENVOY ? 0.5 : 0));
  }

  /** Returns the limit of one proxy's requests. */
  public int maxConnections() {
    return requireNonNullElse(givenMaxConnections, ProxyRules.usualMaxConnections(product()));
  }

  /** Returns the time after which the proxy answers 504. */
  public Duration timeout() {
    return givenTimeout == null ? ProxyRules.usualTimeout(product()) : givenTimeout.duration();
  }

  /** Returns a copy that compares the given number of hosts. */
  public BalancerConfig choices(int newChoiceCount) {
    return BalancerConfigCopy.of(this).choiceCount(newChoiceCount).build();
  }

  /**
   * Returns a copy with the given health check, outlier detection (null for none) and panic
   * threshold.
   */
  public BalancerConfig watching(
      @Nullable HealthCheck newCheck, @Nullable OutlierDetection newDetection, Ratio newPanic) {
    return BalancerConfigCopy.of(this)
        .healthCheck(newCheck)
        .outlierDetection(newDetection)
        .givenPanicThreshold(newPanic)
        .build();
  }

  /** Returns a copy with the given connection limit and request timeout. */
  public BalancerConfig bounds(int newMaxConnections, Duration newTimeout) {
    return BalancerConfigCopy.of(this)
        .givenMaxConnections(newMaxConnections)
        .givenTimeout(new Timeout(newTimeout))
        .build();
  }

  /** Returns a copy with a limit for the requests open at each host. */
  public BalancerConfig maxConnectionsPerHost(int newMaxConnectionsPerHost) {
    return BalancerConfigCopy.of(this).maxConnectionsPerHost(newMaxConnectionsPerHost).build();
  }

  /** Returns a copy that keeps connections open, with the given idle timeout. */
  public BalancerConfig keepAlive(Duration newUpstreamIdleTimeout) {
    return BalancerConfigCopy.of(this).upstreamIdleTimeout(newUpstreamIdleTimeout).build();
  }

  /** Returns a copy that resolves its target through DNS. */
  public BalancerConfig dns(Dns newDns) {
    return BalancerConfigCopy.of(this).dns(newDns).build();
  }

  /** The takes of all routes. */
  List<Take> takes() {
    return takes(routes);
  }

  private static List<Take> takes(List<Route> routes) {
    return routes.stream().flatMap(route -> route.extras().takes().stream()).toList();
  }
}
