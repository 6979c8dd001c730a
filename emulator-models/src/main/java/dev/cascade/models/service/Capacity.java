package dev.cascade.models.service;

import dev.cascade.models.call.Call;
import dev.cascade.models.call.CallList;
import dev.cascade.models.http.RateLimit;
import dev.cascade.models.http.Retries;
import dev.cascade.models.http.RetryOn;
import dev.cascade.models.workload.OnHost;
import dev.cascade.node.Demand;
import dev.cascade.node.EphemeralPorts;
import dev.cascade.node.Surroundings;
import dev.cascade.node.Timeout;
import dev.cascade.node.Utilization;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleBiFunction;

/** How much a service can serve, worked out from its configuration alone. */
final class Capacity {
  private static final String CORES = "cores";
  private static final String THREADS = "threads";
  private static final String RATE_LIMIT = "rate limit";

  private Capacity() {}

  /** Returns the cores that one replica can use on its host. */
  static double cores(ServiceConfig config) {
    return OnHost.cores(config.cores(), config.resources());
  }

  /** Returns the requests of an endpoint that one server serves at once. */
  static int threads(Endpoint endpoint, ServerConfig server) {
    Integer limit = endpoint.maxConcurrency();
    int most = endpoint.blocking() ? server.allThreads() : server.places();
    return limit == null ? most : Math.min(most, limit);
  }

  /** Returns the requests per second that reach an endpoint. */
  static double askedPerSecond(Endpoint endpoint, ServerConfig server, List<Demand> asked) {
    return Demand.total(
        asked.stream().filter(demand -> server.serves(endpoint, demand.path())).toList());
  }

  /** Returns the requests per second that one server can handle if all go to this endpoint. */
  static double perSecond(Endpoint endpoint, ServerConfig server, double cores) {
    double byThreads = threads(endpoint, server) / ownSeconds(endpoint);
    double byCores = Math.min(cores, server.cpuLimit()) / endpoint.cpuSeconds();
    return Math.min(server.admittedPerSecond(endpoint), Math.min(byThreads, byCores));
  }

  /** Seconds that a request occupies its thread if its calls are answered at once. */
  private static double ownSeconds(Endpoint endpoint) {
    return endpoint.seconds((target, path) -> 0);
  }

  /** Returns the utilization that the demand causes across the replicas. */
  static List<Utilization> utilization(
      ServerConfig server,
      List<Demand> asked,
      int replicas,
      double cores,
      ToDoubleBiFunction<String, String> answers,
      JobDemand jobs) {
    List<Demand> ofJobs = jobs.onEndpoints();
    double cpu = jobs.cores();
    double occupied = 0;
    double blocked = 0;
    double all = 0;
    List<Utilization> resources = new ArrayList<>();
    for (Endpoint endpoint : server.endpoints()) {
      double perSecond =
          askedPerSecond(endpoint, server, asked) + askedPerSecond(endpoint, server, ofJobs);
      double threads = perSecond * endpoint.seconds(answers);
      cpu += perSecond * endpoint.cpuSeconds();
      occupied += threads;
      blocked += endpoint.blocking() ? threads : 0;
      all += perSecond;
      if (endpoint.maxConcurrency() != null) {
        resources.add(
            new Utilization(
                THREADS + " for " + endpoint.route(),
                threads / (replicas * (double) endpoint.maxConcurrency())));
      }
      double admitted = RateLimit.sharedPerSecond(endpoint.rateLimit());
      if (Double.isFinite(admitted)) {
        resources.add(
            new Utilization(
                RATE_LIMIT + " for " + endpoint.route(), perSecond / (replicas * admitted)));
      }
    }
    resources.add(new Utilization(CORES, cpu / (replicas * Math.min(cores, server.cpuLimit()))));
    resources.add(new Utilization(THREADS, occupied / (replicas * (double) server.places())));
    if (blocked > 0) {
      resources.add(
          new Utilization("event loops", blocked / (replicas * (double) server.allThreads())));
    }
    double admitted = RateLimit.sharedPerSecond(server.rateLimit());
    if (Double.isFinite(admitted)) {
      resources.add(new Utilization(RATE_LIMIT, all / (replicas * admitted)));
    }
    return resources;
  }

  /** Whether more requests are admitted than served, so that the queue stays full. */
  static boolean fillsQueue(ServerConfig server, List<Utilization> resources) {
    return server.concurrencyLimit() == null
        && Utilization.busiest(resources)
            .filter(busiest -> busiest.share() > 1)
            .filter(
                busiest -> busiest.resource().equals(CORES) || busiest.resource().equals(THREADS))
            .isPresent();
  }

  /** Returns the use of the ephemeral ports, for each target that gets a connection per request. */
  static List<Utilization> ports(
      ServerConfig server, List<Demand> asked, int replicas, Surroundings others) {
    EphemeralPorts ports = server.ports();
    if (ports == null) {
      return List.of();
    }
    Map<String, Double> shares = new TreeMap<>();
    for (Endpoint endpoint : server.endpoints()) {
      CallList calls = new CallList(endpoint.calls());
      double perSecond = askedPerSecond(endpoint, server, asked) / replicas;
      for (Demand sent : calls.demandsFor(new Demand("", endpoint.route(), perSecond, perSecond))) {
        if (calls.all().stream().anyMatch(call -> opensConnections(call, sent, others))) {
          shares.merge(sent.target(), ports.shareFor(sent, others), Double::sum);
        }
      }
    }
    return shares.entrySet().stream()
        .map(share -> new Utilization("ports for " + share.getKey(), share.getValue()))
        .toList();
  }

  private static boolean opensConnections(Call call, Demand sent, Surroundings others) {
    return call.target().equals(sent.target())
        && call.path().equals(sent.path())
        && !call.keepsConnections(others);
  }

  static String sentence(String entry, Endpoint endpoint, ServiceConfig config, int replicas) {
    double rate = replicas * perSecond(endpoint, config.server(), cores(config));
    boolean takes =
        !endpoint.takes().isEmpty()
            || new CallList(endpoint.calls())
                .all().stream().anyMatch(call -> !call.takes().isEmpty());
    return Double.isInfinite(rate)
        ? "%s %s costs nothing, and has %s."
            .formatted(entry, endpoint.route(), takes ? "only its named limits" : "no limit")
        : String.format(
            Locale.ROOT,
            "%s can serve %.1f requests/s for %s alone: %d x %d threads, %.1f ms each (%.1f ms of them CPU).%s",
            entry,
            rate,
            endpoint.route(),
            replicas,
            threads(endpoint, config.server()),
            ownSeconds(endpoint) * 1e3,
            endpoint.cpuSeconds() * 1e3,
            takes ? " Its named limits are not counted, and may allow less." : "");
  }

  /** Describes the capacity that remains if a call's target does not answer. */
  static String sentence(
      String entry, Endpoint endpoint, Call call, ServiceConfig config, int replicas) {
    int threads = replicas * threads(endpoint, config.server());
    double seconds = Math.min(call.timeout().toNanos(), call.timeLimit().toNanos()) / 1e9;
    String condition =
        call.target() + (config.deadlines() ? " hangs and no deadline ends the wait" : " hangs");
    if (seconds >= Timeout.NONE.duration().toSeconds()) {
      return "If %s, %s stops serving %s: each of %d threads waits forever."
          .formatted(condition, entry, endpoint.route(), threads);
    }
    Retries retries = call.retries();
    if (retries != null && retries.budget() == null && retries.retriesOn(RetryOn.TIMEOUT)) {
      seconds = Math.min(seconds * (1.0 + retries.max()), call.timeLimit().toNanos() / 1e9);
    }
    if (call.fallback()) { // else the first failure ends the request
      seconds *= Math.ceil(call.flow().repeat() / call.flow().concurrency());
    }
    boolean again = call.maxAttempts() > 1 && call.timeLimit().compareTo(call.timeout()) > 0;
    return String.format(
        Locale.ROOT,
        "If %s, %s can serve %s%.1f requests/s for %s: each of %d threads waits %.1f s%s.",
        condition,
        entry,
        again ? "at most " : "", // backoff, hedges and retries within a budget are not counted
        threads / seconds,
        endpoint.route(),
        threads,
        seconds,
        (again ? " or longer" : "")
            + (call.circuitBreaker() == null ? "" : ", until the breaker opens"));
  }
}
