package dev.cascade.models.call;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.cascade.models.balancer.LbPolicy;
import dev.cascade.models.balancer.OutlierDetection;
import dev.cascade.models.discovery.Dns;
import dev.cascade.models.discovery.Lookup;
import dev.cascade.models.http.AskedPath;
import dev.cascade.models.http.ConnectionReuse;
import dev.cascade.models.http.Headers;
import dev.cascade.models.http.Methods;
import dev.cascade.models.http.Retries;
import dev.cascade.models.limit.Take;
import dev.cascade.node.ActsAfter;
import dev.cascade.node.Demand;
import dev.cascade.node.Facility;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.Presets;
import dev.cascade.node.Ratio;
import dev.cascade.node.Reference;
import dev.cascade.node.SameAs;
import dev.cascade.node.Surroundings;
import dev.cascade.node.Timeout;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A server's call to another entry of the topology. Each has a client of its own in each server
 * process: only a pool, breaker or limit with a name is shared with other calls.
 */
@Presets(Presets.Role.CLIENT)
@RecordBuilder
public record Call(
    @Means(Meaning.SHAPE)
        @JsonPropertyDescription(
            "Name of the call in metrics and in the paths of overlays, unique in its server.")
        @SameAs("target")
        String name,
    @Means(Meaning.SHAPE)
        @JsonPropertyDescription("Name of the topology entry that receives the call.")
        String target,
    @Means(Meaning.SHAPE)
        @JsonProperty(defaultValue = "/")
        @JsonPropertyDescription(
            "HTTP path that the call requests, which may begin with a method: POST /orders.")
        String path,
    @Means(Meaning.SHARE)
        @JsonProperty(defaultValue = "100%")
        @JsonPropertyDescription("Share of requests that make this call.")
        Ratio share,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription("Starts the call together with the previous call, not after it.")
        boolean parallel,
    @Means(Meaning.TIMEOUT)
        @JsonProperty(value = "timeout", defaultValue = "15s")
        @JsonPropertyDescription(
            "Timeout of each attempt, its wait for a connection included; Envoy's per_try_timeout."
                + " The default is that of Envoy's routes; none waits for ever, as gRPC and Go's http.Client do.")
        Timeout attemptTimeout,
    @Means(Meaning.TIMEOUT)
        @JsonPropertyDescription(
            "Timeout of the whole call, retries and waits included; timeout of Envoy's routes. If"
                + " absent, Envoy's 15s, or the time that one attempt may take if that is longer.")
        @Nullable Duration totalTimeout,
    @Means(Meaning.RETRIES)
        @JsonPropertyDescription(
            "Retry policy for failed attempts; they are never repeated if absent.")
        @ActsAfter(counter = CallMeter.FAILURES, by = "target")
        @Nullable Retries retries,
    @Means(Meaning.POOL)
        @JsonPropertyDescription(
            "Limits of the call's connections; only the server's threads limit them if absent.")
        @Nullable ConnectionPool connectionPool,
    @JsonPropertyDescription(
            "Circuit breaker that blocks attempts while too many fail; none if absent.")
        @Nullable CircuitBreaker circuitBreaker,
    @JsonPropertyDescription(
            "Hedging policy, which starts further attempts before the first is answered; none if"
                + " absent.")
        @Nullable Hedging hedging,
    @Means(Meaning.FALLBACK)
        @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription("Lets the request succeed even if this call fails.")
        @ActsAfter(counter = CallMeter.FAILURES, by = "target")
        boolean fallback,
    @JsonPropertyDescription(
            "Cost to the server of answering without this call's result, such as reading an old"
                + " copy; none if absent.")
        @Nullable FallbackCost fallbackCost,
    @JsonPropertyDescription(
            "Look-aside cache that the server asks before the target; none if absent.")
        @Nullable Caching cache,
    @JsonPropertyDescription(
            "DNS lookups of a target whose addresses change; the client learns of each change at"
                + " once if absent.")
        @Nullable Dns dns,
    @JsonPropertyDescription(
            "Rule by which the caller itself chooses a replica or pod for each attempt, as a mesh's sidecar or the client of a headless service does. If absent, kube-proxy chooses the pod for each connection, and a replica is drawn at random.")
        @Nullable LbPolicy lbPolicy,
    @JsonPropertyDescription(
            "Ejection of the replicas or pods whose requests fail, by each calling process for itself; it implies lbPolicy: round-robin unless another is set. None if absent.")
        @Nullable OutlierDetection outlierDetection,
    @JsonPropertyDescription(
            "Headers that the call sets, for the routes of a service. It also passes on those of the request that it serves, except Host.")
        Map<String, String> headers,
    @JsonUnwrapped Flow flow,
    @JsonUnwrapped CallExtras extras) {
  /**
   * Default timeout for all attempts together, as in Envoy's routes. The per-attempt default is
   * declared on {@code timeout}.
   */
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(15);

  public Call {
    if (connectionPool != null
        && (connectionPool.extras().offlineQueue() != null || connectionPool.minIdle() != null)) {
      Dns.requireNoLookup(dns, "a call whose connectionPool has an offlineQueue or minIdle");
    }
    headers = Headers.of(headers);
    Duration timeout = attemptTimeout.duration();
    if (!name.matches("[A-Za-z0-9]([A-Za-z0-9_/-]*[A-Za-z0-9])?")) {
      throw new IllegalArgumentException(
          "The name (%s) of a call may hold only letters, digits and, inside, -, _ and /."
              .formatted(name));
    }
    Methods.requirePath(path);

    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException(
          "The timeout (" + timeout + ") must be longer than zero. Maybe 1s, or none?");
    }
    if (totalTimeout != null && (totalTimeout.isNegative() || totalTimeout.isZero())) {
      throw new IllegalArgumentException(
          "The totalTimeout (" + totalTimeout + ") must be longer than zero. Maybe 15s?");
    }
    if (retries != null && hedging != null) {
      throw new IllegalArgumentException(
          "The retries (max "
              + retries.max()
              + ") and the hedging (maxAttempts "
              + hedging.maxAttempts()
              + ") exclude each other, as with gRPC. Maybe leave the retries out?");
    }
    if (hedging != null && hedging.hedgingDelay().compareTo(timeout) >= 0) {
      throw new IllegalArgumentException(
          "The hedgingDelay ("
              + hedging.hedgingDelay()
              + ") must be shorter than the timeout ("
              + timeout
              + "): no attempt would be hedged. Maybe the 95th percentile of the answers?");
    }
    extras.requireFit(
        connectionPool, hedging != null, lbPolicy != null || outlierDetection != null);
    if (fallbackCost != null && !fallback) {
      throw new IllegalArgumentException(
          "The fallbackCost of "
              + name
              + " is of no use without a fallback. Maybe fallback: true?");
    }
  }

  /** Returns the reference to the target. */
  public Reference reference() {
    return connectionPool == null ? Reference.to(target) : connectionPool.reference(target);
  }

  /** Whether its requests reuse connections. */
  public boolean keepsConnections(Surroundings others) {
    return reuse().keeps()
        || (connectionPool != null
            && connectionPool.keepsSessions(others.offer(target).sessions()));
  }

  /** Reports a path that the target does not serve, and a pool that does not fit it. */
  public void check(String entry, Surroundings others) {
    check(entry, 1, others);
  }

  /** Checks a call for which each replica has this many processes, each with its own pool. */
  public void check(String entry, int processes, Surroundings others) {
    new AskedPath(target, path).check(entry, others);
    Lookup lookup = lookup();
    if (lookup != null) {
      new AskedPath(lookup.server(), lookup.path()).check(entry, others);
    }
    if (cache != null) {
      others.request(cache.target(), LookAside.GET_PATH);
      others.request(cache.target(), LookAside.SET_PATH);
    }
    checkReuse(entry, target, others);
    extras.check(entry, this, others);
    if (connectionPool != null) {
      connectionPool.check(entry, this, processes, others);
    }
  }

  /** Warns if the target, by its full name, closes the connections that the call would keep. */
  public void checkReuse(String entry, String called, Surroundings others) {
    if (connectionPool != null) {
      connectionPool.reuse().check(entry, called, others);
    }
  }

  /** The name as a part of an actor's name. */
  public String actorName() {
    return name.replace('/', '.');
  }

  /** Settings by which the caller keeps connections open. */
  public ConnectionReuse reuse() {
    return connectionPool == null ? ConnectionReuse.NONE : connectionPool.effectiveReuse();
  }

  /** Whether the caller knows the target's servers, and chooses among them. */
  boolean balances() {
    return balancingKey() != null;
  }

  /** The key that makes the caller choose among the servers; null if none does. */
  public @Nullable String balancingKey() {
    if (lbPolicy != null || outlierDetection != null) {
      return lbPolicy == null ? "outlierDetection" : "lbPolicy";
    }
    if (extras.replicas() != null) {
      return "replicas";
    }
    return extras.takesByCallee() ? "takes" : null;
  }

  /** The named limits from which each attempt takes. */
  public List<Take> takes() {
    return extras.takes();
  }

  /** The name of the call whose outcome decides whether this one is made; null if none does. */
  public @Nullable String dependsOn() {
    return followsFailure() ? extras.ifFailed() : extras.ifSucceeded();
  }

  /** Whether it is made only if another call failed. */
  public boolean followsFailure() {
    return extras.ifFailed() != null;
  }

  /** The most servers that get one call. */
  int copies() {
    return extras.replicas() == null ? 1 : extras.replicas();
  }

  /** The servers that must succeed. */
  int needed() {
    return extras.need() == null ? copies() : extras.need();
  }

  /** Returns a copy with other names for itself and then for the calls that follow it. */
  public Call renamed(Function<Call, String> names) {
    String own = names.apply(this);
    List<Call> then = new CallList(flow.then()).renamed(names);
    return CallCopy.of(this)
        .name(own)
        .flow(
            new Flow(
                flow.repeat(),
                flow.concurrency(),
                flow.await(),
                flow.maxUnawaited(),
                flow.work(),
                then))
        .build();
  }

  /** What the caller uses of its host for this call. */
  public List<Facility> facilities() {
    List<Facility> used = new ArrayList<>();
    if (fallbackCost != null && !fallbackCost.cpu().mean().isZero()) {
      used.add(Facility.CPU);
    }
    if (reuse().keeps()) {
      used.add(Facility.DATAGRAMS); // to close a connection
    }
    return used;
  }

  /** Returns the demand on the target, without a cache, that results from demand on the caller. */
  public Demand demandFor(Demand asked) {
    double attempts =
        (retries == null ? 1 : retries.attemptsIfAllFail())
            + (hedging == null ? 0 : hedging.maxAttempts() - 1);
    double atWorst = asked.perSecondIfAllFail() * share.value();
    return new Demand(
        target, path, asked.perSecond() * share.value() * copies(), atWorst * attempts * copies());
  }

  /**
   * Returns the demand on the target and the cache that results from demand on the calling
   * endpoint.
   */
  public List<Demand> demandsFor(Demand asked) {
    Demand origin = demandFor(asked);
    if (cache == null) {
      return List.of(origin);
    }
    double atWorst = asked.perSecondIfAllFail() * share.value();
    return List.of(
        new Demand(cache.target(), path, origin.perSecond() / copies(), atWorst),
        origin.onlyAtWorst());
  }

  /**
   * Returns the mean seconds that the call adds to a request, assuming no queueing or cache misses.
   *
   * @param answers seconds until a target answers a request for a path
   */
  public double seconds(ToDoubleBiFunction<String, String> answers) {
    return cache == null ? share.value() * answers.applyAsDouble(target, path) : 0;
  }

  /** Returns a call protected only by a timeout. */
  public static Call of(String target, String path, Duration timeout) {
    return withDefaults(CallCopy.builder())
        .name(target)
        .target(target)
        .path(path)
        .attemptTimeout(new Timeout(timeout))
        .build();
  }

  /** The timeout of each attempt; longer than any run if there is none. */
  public Duration timeout() {
    return attemptTimeout.duration();
  }

  /** The time that all attempts have together, the waits between them included. */
  public Duration timeLimit() {
    if (totalTimeout != null) {
      return totalTimeout;
    }
    Duration one = attemptLimit();
    if (one.compareTo(Timeout.NONE.duration()) < 0) {
      one = one.plus(extras.maxWait());
    }
    return one.compareTo(DEFAULT_TIMEOUT) > 0 ? one : DEFAULT_TIMEOUT;
  }

  /** The time that one attempt may take: its timeout, and a wait that is too long to be in it. */
  Duration attemptLimit() {
    Duration wait = connectionPool == null ? null : connectionPool.pendingTimeout();
    return wait == null || wait.compareTo(timeout()) <= 0
        ? timeout()
        : Collections.min(List.of(wait.plus(timeout()), Timeout.NONE.duration()));
  }

  /**
   * Time after which it gives up a connection that is not yet made; null if it has no such limit.
   */
  public @Nullable Duration connectTimeout() {
    return extras.connectTimeout();
  }

  /** Returns a copy that checks the given cache first. */
  public Call cache(Caching newCache) {
    return CallCopy.of(this).cache(newCache).build();
  }

  /** Returns a copy that resolves its target through DNS. */
  public Call dns(Dns newDns) {
    return CallCopy.of(this).dns(newDns).build();
  }

  /** Returns a copy with retries. */
  public Call retries(Retries newRetries) {
    return CallCopy.of(this).retries(newRetries).build();
  }

  /** Returns a copy with the given connection pool. */
  public Call connectionPool(ConnectionPool newPool) {
    return CallCopy.of(this).connectionPool(newPool).build();
  }

  /** Returns a copy with a breaker. */
  public Call circuitBreaker(CircuitBreaker newBreaker) {
    return CallCopy.of(this).circuitBreaker(newBreaker).build();
  }

  /** Returns a copy with the given hedging policy. */
  public Call hedging(Hedging newHedging) {
    return CallCopy.of(this).hedging(newHedging).build();
  }

  /** Returns a copy whose failure does not fail the request. */
  public Call optional() {
    return CallCopy.of(this).fallback(true).build();
  }

  /** Returns an optional copy whose fallback has the given cost. */
  public Call optional(FallbackCost newCost) {
    return CallCopy.of(optional()).fallbackCost(newCost).build();
  }

  /** Returns a renamed copy that runs in parallel with the previous call. */
  public Call beside(String newName) {
    return CallCopy.of(this).name(newName).parallel(true).build();
  }

  /** Whether its connections are those of the shared pool of this name. */
  public boolean uses(String pool) {
    return connectionPool != null && pool.equals(connectionPool.name());
  }

  /** Returns the maximum number of attempts, including the first. */
  public int maxAttempts() {
    return hedging != null ? hedging.maxAttempts() : 1 + (retries == null ? 0 : retries.max());
  }

  /** The requests that resolve its target's name; null if there are none. */
  @Nullable Lookup lookup() {
    return dns == null ? null : dns.lookup();
  }
}
