package dev.cascade.models.service;

import static dev.cascade.scenario.Settings.defaultOf;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.cascade.models.call.Call;
import dev.cascade.models.call.CallList;
import dev.cascade.models.http.RateLimit;
import dev.cascade.models.limit.Take;
import dev.cascade.node.Demand;
import dev.cascade.node.Durations;
import dev.cascade.node.EphemeralPorts;
import dev.cascade.node.Facility;
import dev.cascade.node.LevelSpec;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.MemoryUse;
import dev.cascade.node.PathPattern;
import dev.cascade.node.Presets;
import dev.cascade.node.QueueSpec;
import dev.cascade.node.Reference;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.Utilization;
import dev.cascade.scenario.Settings;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One server program, wherever it runs: on a host of its own, or in a pod. */
@Presets(Presets.Role.SERVER)
@RecordBuilder
@Scales.Complete
public record ServerConfig(
    @Means(Meaning.SLOTS)
        @Scales(Scaling.LIMIT)
        @JsonPropertyDescription(
            "Number of threads of one server, or of each of its workers. Each"
                + " serves one request at a time, or is an event loop with style: async.")
        int threads,
    @Means(Meaning.QUEUE) @JsonPropertyDescription("Queue of the requests that wait for a thread.")
        QueueSpec queue,
    @Means(Meaning.HANDLERS)
        @JsonPropertyDescription(
            "Endpoints of each server, one for each path; requests for other paths are answered"
                + " with 404 at no cost.")
        List<Endpoint> endpoints,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Rejects requests whose clients have stopped waiting, and limits the server's own"
                + " calls to the time that the request has left.")
        boolean deadlines,
    @Means(Meaning.SLOTS)
        @JsonProperty(defaultValue = "threads")
        @JsonPropertyDescription(
            "Threading model: a request keeps its thread until it is answered (threads), or only"
                + " while it uses CPU, as in event loops (async).")
        Style style,
    @Means(Meaning.SLOTS)
        @Scales(Scaling.LIMIT)
        @JsonPropertyDescription(
            "Maximum number of requests in progress in one server, or in each of its workers, with"
                + " style: async. If absent 1024, an assumption far beyond most uses, or the number of threads if larger.")
        @Nullable Integer maxInFlight,
    @JsonPropertyDescription(
            "Limit of the requests that a server admits at once; only the queue limits them if"
                + " absent.")
        @Nullable ConcurrencyLimit concurrencyLimit,
    @Means(Meaning.JOBS)
        @Scales(Scaling.SAME)
        @JsonPropertyDescription("Jobs that each server starts by itself, at intervals.")
        List<Job> jobs,
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Time after which a server closes an idle connection; each request has its own"
                + " connection if absent. Node.js has 5s (65s since 26), gunicorn 2s, Apache 5s,"
                + " nginx 75s.")
        @Nullable Duration keepAliveTimeout,
    @JsonPropertyDescription(
            "Age, give or take 10% as in gRPC, at which a server tells the client to open a new"
                + " connection; requests under way are still served. No limit if absent.")
        @Nullable Duration maxConnectionAge,
    @JsonPropertyDescription("Rate limit of all paths together, probes included; none if absent.")
        @Nullable RateLimit rateLimit,
    @JsonPropertyDescription("Memory that the server uses; none if absent.")
        @Nullable MemoryUse memory,
    @JsonPropertyDescription(
            "Ephemeral ports for the connections of its calls; unlimited if absent.")
        @Nullable EphemeralPorts ports,
    @JsonUnwrapped ServerExtras extras) {
  /** Sanity limit of the workers, as each has the actors of all calls. */
  public static final int MAX_WORKERS = 1000;

  /** Default limit of in-flight requests in an asynchronous server: a guess. */
  static final int DEFAULT_IN_FLIGHT = 1024;

  /** Sanity limit, as each in-flight request needs an actor. */
  private static final int MAX_IN_FLIGHT = 100_000;

  /** Sanity limit of the requests that all workers serve at once, which keeps sums in an int. */
  private static final int MAX_PLACES = 100_000_000;

  public ServerConfig {
    NamedCalls named = NamedCalls.of(endpoints, jobs);
    endpoints = named.endpoints();
    jobs = named.jobs();
    if (extras.workers() > 1 && memory != null && memory.heap() != null) {
      throw new IllegalArgumentException(
          "A heap belongs to one process, but the server has several workers. Maybe more replicas?");
    }
    LevelSpec.check(extras.levels(), endpoints.stream().map(Endpoint::path).toList());
    if (threads < 1) {
      throw new IllegalArgumentException(
          "The threads (" + threads + ") must be at least 1. Maybe 8?");
    }
    if (maxInFlight != null && style != Style.ASYNC) {
      throw new IllegalArgumentException(
          "The maxInFlight ("
              + maxInFlight
              + ") applies only to style async; otherwise each thread serves one request."
              + " Maybe style: async?");
    }
    if (maxInFlight != null && (maxInFlight < threads || maxInFlight > MAX_IN_FLIGHT)) {
      throw new IllegalArgumentException(
          "The maxInFlight ("
              + maxInFlight
              + ") must range from the threads ("
              + threads
              + ") to "
              + MAX_IN_FLIGHT
              + ".");
    }
    long places = (long) extras.workers() * places(threads, style, maxInFlight);
    if (places > MAX_PLACES) {
      throw new IllegalArgumentException(
          "The workers (%d) times their threads (%d) must not exceed %d."
              .formatted(extras.workers(), threads, MAX_PLACES));
    }
    if (keepAliveTimeout != null) {
      Durations.requirePositive("keepAliveTimeout", keepAliveTimeout);
    }
    if (maxConnectionAge != null) {
      Durations.requirePositive("maxConnectionAge", maxConnectionAge);
    }
    if (endpoints.isEmpty()) {
      throw new IllegalArgumentException(
          "The endpoints (none) must be at least one. Maybe {name: main, path: /, cpu: 1ms}?");
    }
    requireDistinct(endpoints);
    requireUnique("jobs", jobs.stream().map(Job::name).toList(), "name");
    for (Job job : jobs) {
      String path = job.path();
      if (path != null
          && endpoints.stream().noneMatch(one -> PathPattern.matches(one.route(), path))) {
        throw new IllegalArgumentException(
            "The path (%s) of the job %s is that of no endpoint. Maybe %s?"
                .formatted(path, job.name(), endpoints.get(0).route()));
      }
    }
    List<Endpoint> handlers = handlers(endpoints, jobs);
    if (ports != null && callsOf(handlers).calls().isEmpty()) {
      throw new IllegalArgumentException(
          "The ports (%s) are for outgoing connections, and no endpoint has calls. Maybe set them on the caller?"
              .formatted(ports.count()));
    }
    requireCompatibleCalls(handlers);
    for (Endpoint endpoint : endpoints) {
      if (endpoint.blocking() && style != Style.ASYNC) {
        throw new IllegalArgumentException(
            "The endpoint (%s) is blocking, which applies only to event loops; otherwise each request keeps its thread anyway. Maybe style: async?"
                .formatted(endpoint.name()));
      }
      Integer limit = endpoint.maxConcurrency();
      if (limit != null && limit > places) {
        throw new IllegalArgumentException(
            "The maxConcurrency ("
                + limit
                + ") of the endpoint "
                + endpoint.name()
                + " must not exceed the requests served at once ("
                + places
                + "). Maybe leave it out?");
      }
    }
  }

  /** Creates a server that ignores deadlines. */
  public ServerConfig(int threads, QueueSpec queue, List<Endpoint> endpoints) {
    this(
        threads,
        queue,
        endpoints,
        defaultOf(ServerConfig.class, "deadlines"),
        defaultOf(ServerConfig.class, "style"),
        null,
        null,
        List.of(),
        null,
        null,
        null,
        null,
        null,
        Settings.defaults(ServerExtras.class));
  }

  /** Returns a server of several worker processes, each with these threads. */
  public static ServerConfig of(
      int workers, int threads, QueueSpec queue, List<Endpoint> endpoints) {
    ServerExtras extras =
        ServerExtrasCopy.of(Settings.defaults(ServerExtras.class)).workers(workers).build();
    return Settings.withDefaults(ServerConfigCopy.builder())
        .threads(threads)
        .queue(queue)
        .endpoints(endpoints)
        .extras(extras)
        .build();
  }

  /** Returns the number of worker processes. */
  public int workers() {
    return extras.workers();
  }

  /** Time after which a request's worker process is killed; null if there is none. */
  public @Nullable Duration workerTimeout() {
    return extras.workerTimeout();
  }

  /** Returns the time for which a server refuses connections after its start. */
  public Duration startTime() {
    return extras.startTime();
  }

  /** Returns the threads, or event loops, of all workers. */
  int allThreads() {
    return workers() * threads;
  }

  /** Returns the number of requests that all workers serve at once. */
  int places() {
    return workers() * placesPerWorker();
  }

  /** Returns a worker's thread count, or its async in-flight limit. */
  int placesPerWorker() {
    return places(threads, style, maxInFlight);
  }

  /** Returns the requests and the runs of jobs that can make calls at once in one worker. */
  int callersPerWorker() {
    long runs =
        allJobs().stream()
            .filter(job -> !job.calls().isEmpty())
            .mapToLong(
                job ->
                    (long) job.maxConcurrency() * (jobs.contains(job) ? 1 : JobRunner.MAX_LEAKED))
            .sum();
    return (int) Math.min(MAX_PLACES, placesPerWorker() + runs);
  }

  private static int places(int threads, Style style, @Nullable Integer maxInFlight) {
    if (style == Style.THREADS) {
      return threads;
    }
    return maxInFlight == null ? Math.max(threads, DEFAULT_IN_FLIGHT) : maxInFlight;
  }

  /** Returns the cores that all workers can use. */
  double cpuLimit() {
    return workers() * cpuLimitPerWorker();
  }

  /** Returns a worker's CPU limit in cores: one per event loop if async, and its own limit. */
  double cpuLimitPerWorker() {
    double byLoops = style == Style.THREADS ? Double.POSITIVE_INFINITY : threads;
    Integer cores = extras.coresPerWorker();
    return cores == null ? byLoops : Math.min(byLoops, cores);
  }

  /** The scheduled jobs, and those that requests leak. */
  List<Job> allJobs() {
    return allJobs(endpoints, jobs);
  }

  private static List<Job> allJobs(List<Endpoint> endpoints, List<Job> jobs) {
    return Stream.concat(
            jobs.stream(), endpoints.stream().map(Endpoint::leakedJob).filter(Objects::nonNull))
        .distinct()
        .toList();
  }

  /** All kinds of work: the endpoints, then {@link #allJobs()}. */
  List<Endpoint> handlers() {
    return handlers(endpoints, jobs);
  }

  static List<Endpoint> handlers(List<Endpoint> endpoints, List<Job> jobs) {
    return Stream.concat(endpoints.stream(), allJobs(endpoints, jobs).stream().map(Job::handler))
        .toList();
  }

  /** All calls of all handlers in their order, those that follow another call included. */
  public List<Call> calls() {
    return callsOf(handlers()).all();
  }

  static CallList callsOf(List<Endpoint> endpoints) {
    return new CallList(endpoints.stream().flatMap(endpoint -> endpoint.calls().stream()).toList());
  }

  /** Returns references to the targets and caches of all calls. */
  public List<Reference> references() {
    return referencesOf(handlers());
  }

  static List<Reference> referencesOf(List<Endpoint> handlers) {
    return Stream.concat(
            callsOf(handlers).references().stream(), Take.references(takesOf(handlers)).stream())
        .toList();
  }

  /** The takes of all handlers, without those of their calls. */
  public List<Take> takes() {
    return takesOf(handlers());
  }

  /** The names of the limits that handlers or their calls take from. */
  static List<String> limitsOf(List<Endpoint> handlers) {
    return Stream.concat(takesOf(handlers).stream(), callsOf(handlers).takes().stream())
        .map(Take::name)
        .distinct()
        .toList();
  }

  static List<Take> takesOf(List<Endpoint> handlers) {
    return handlers.stream().flatMap(one -> one.takes().stream()).toList();
  }

  /** What the server uses of its host; may name a facility more than once. */
  public List<Facility> facilities() {
    List<Facility> used = new ArrayList<>(callsOf(handlers()).facilities());
    if (handlers().stream().anyMatch(one -> !one.cpu().mean().isZero())) {
      used.add(Facility.CPU);
    }
    if (allJobs().stream().anyMatch(Job::inStep)) {
      used.add(Facility.WALL_CLOCK);
    }
    return used;
  }

  /** Returns the downstream demand caused by the given incoming demand. */
  public List<Demand> demandsOnBehalf(Demand asked) {
    return endpoints.stream()
        .filter(endpoint -> serves(endpoint, asked.path()))
        .flatMap(endpoint -> new CallList(endpoint.calls()).demandsFor(asked).stream())
        .toList();
  }

  /**
   * Returns the requests per second for an endpoint that the shared rate limits of one server
   * admit; infinite if there are none.
   */
  double admittedPerSecond(Endpoint endpoint) {
    return Math.min(
        RateLimit.sharedPerSecond(rateLimit), RateLimit.sharedPerSecond(endpoint.rateLimit()));
  }

  /** Whether requests for a path go to this one of its endpoints. */
  boolean serves(Endpoint endpoint, String path) {
    return endpoint.route().equals(PathPattern.first(paths(), path));
  }

  /** The paths that it answers, in the order of its endpoints. */
  public List<String> paths() {
    return endpoints.stream().map(Endpoint::route).toList();
  }

  /**
   * Returns the requests per second that one server with the given dedicated cores can handle if
   * all go to its most expensive endpoint.
   */
  public double capacityPerSecond(double cores) {
    return endpoints.stream()
        .mapToDouble(endpoint -> Capacity.perSecond(endpoint, this, cores))
        .min()
        .orElse(Double.POSITIVE_INFINITY);
  }

  /**
   * Returns the utilization of the replicas, each with the given dedicated cores.
   *
   * @param answers seconds until a target of its calls answers a request for a path
   */
  public List<Utilization> utilization(
      List<Demand> asked, int replicas, double cores, ToDoubleBiFunction<String, String> answers) {
    return Capacity.utilization(
        this,
        asked,
        replicas,
        cores,
        answers,
        new JobDemand(this, replicas, answers, Collections.emptyMap()));
  }

  /** Returns the response time in seconds without queueing; 0 for an unknown path. */
  public double secondsToAnswer(String path, ToDoubleBiFunction<String, String> answers) {
    return endpoints.stream()
        .filter(endpoint -> serves(endpoint, path))
        .mapToDouble(endpoint -> endpoint.seconds(answers))
        .findFirst()
        .orElse(0);
  }

  static void requireDistinct(List<Endpoint> endpoints) {
    requireUnique(
        "endpoints", endpoints.stream().map(Endpoint::route).toList(), "name and in path");
    requireUnique("endpoints", endpoints.stream().map(Endpoint::name).toList(), "name and in path");
  }

  static void requireCompatibleCalls(List<Endpoint> handlers) {
    requireUniqueCalls(handlers);
    callsOf(handlers).requireEqualPools();
    Take.requireEqualLimits(
        Stream.concat(takesOf(handlers).stream(), callsOf(handlers).takes().stream()).toList());
  }

  private static void requireUniqueCalls(List<Endpoint> endpoints) {
    TreeSet<String> seen = new TreeSet<>();
    for (Endpoint endpoint : endpoints) {
      for (Call call : new CallList(endpoint.calls()).all()) {
        if (!seen.add(call.name())) {
          throw new IllegalArgumentException(
              "The calls ("
                  + call.name()
                  + ") of a server must differ in name. Maybe "
                  + endpoint.name()
                  + "-"
                  + call.name()
                  + "?");
        }
      }
    }
  }

  private static void requireUnique(String what, List<String> values, String differ) {
    TreeSet<String> seen = new TreeSet<>();
    for (String value : values) {
      if (!seen.add(value)) {
        throw new IllegalArgumentException(
            "The " + what + " (" + value + ") must differ in " + differ + ".");
      }
    }
  }
}
