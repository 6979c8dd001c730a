package dev.cascade.models.service;

import dev.cascade.models.call.CallClients;
import dev.cascade.models.call.CallPlan;
import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.MemoryAccount;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.PathPattern;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WorkerPool;
import dev.cascade.random.RandomStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/** Handles HTTP requests on a server's worker threads. */
public final class Server implements WorkerPool.Service<HttpRequest> {
  /**
   * The method of gRPC's health service. A server answers it at no cost unless it has this path.
   */
  public static final String GRPC_HEALTH = "/grpc.health.v1.Health/Check";

  private static final String UNKNOWN = "unknown";

  private final Env<?> env;
  private final List<Endpoint> endpoints;
  private final List<String> paths;
  private final boolean deadlines;
  private final List<HttpResponse> answers = new ArrayList<>();
  private final Map<String, Integer> kinds = new HashMap<>(); // lookups only, never iterated
  private final List<RandomStream> cpuStreams = new ArrayList<>();
  private final List<RandomStream> holdStreams = new ArrayList<>();
  private final List<@Nullable RandomStream> errorStreams = new ArrayList<>();
  private final List<CallPlan> calls = new ArrayList<>(); // per endpoint
  private final List<Metrics.Counter> requests = new ArrayList<>();
  private final List<Metrics.Histogram> queueing = new ArrayList<>();
  private final @Nullable Admission admission;
  private final @Nullable Usage usage;
  private final RateLimiter rateLimiter;
  private final MemoryAccount memory;
  private final KeepAlive connections;
  private final ServerLog log;
  private final @Nullable ActorRef<Job> leaks; // only if an endpoint leaks jobs
  private final @Nullable EventLoops loops; // only if an endpoint blocks

  private Server(Env<?> env, String process, Program program) {
    String service = program.service();
    ServerConfig config = program.config();
    this.env = env;
    this.endpoints = config.endpoints();
    this.paths = config.paths();
    this.deadlines = config.deadlines();
    this.loops =
        endpoints.stream().anyMatch(Endpoint::blocking) ? new EventLoops(config.threads()) : null;
    this.memory = MemoryAccount.open(env, config.memory());
    if (config.ports() != null) {
      env.limitPorts(config.ports());
    }
    this.rateLimiter = new RateLimiter(env, service, config);
    CallClients clients =
        new CallClients(env, service, process, config.places(), program.upstreams())
            .charging(memory);
    // One random stream per endpoint: load on one does not change the draws of the others, so runs
    // with the same seed can be compared with and without part of the load.
    for (Endpoint endpoint : endpoints) {
      kinds.put(endpoint.path(), kinds.size());
      answers.add(endpoint.answer());
      cpuStreams.add(env.random("cpu " + endpoint.path()));
      holdStreams.add(env.random("hold " + endpoint.path()));
      errorStreams.add(
          endpoint.errorRate().value() > 0 ? env.random("error " + endpoint.path()) : null);
      calls.add(clients.start(endpoint.calls()));
    }
    for (int kind = 0; kind < endpoints.size(); kind++) {
      String pool = endpoints.get(kind).transaction();
      if (pool != null) {
        calls.set(kind, clients.inTransaction(calls.get(kind), pool));
      }
    }
    for (WorkerPool.Kind kind : kinds()) {
      requests.add(
          env.metrics()
              .counter("http_server_requests_total", "service", service, "path", kind.name()));
      queueing.add(
          env.metrics()
              .histogram(
                  "http_server_request_queueing_seconds", "service", service, "path", kind.name()));
    }
    this.admission =
        config.concurrencyLimit() == null
            ? null
            : new Admission(env, service, config.concurrencyLimit());
    config
        .jobs()
        .forEach(job -> env.spawn("job-" + job.name(), JobRunner.spec(service, job, memory)));
    this.leaks =
        endpoints.stream().anyMatch(endpoint -> endpoint.leakedJob() != null)
            ? env.spawn("leaked-jobs", JobRunner.leaks(service, memory))
            : null;
    this.usage = program.usage();
    this.connections = new KeepAlive(env, service, process, config);
    this.log = new ServerLog(env, service, program.logs(), program.logUse());
    if (usage != null) {
      usage.started(env.monotonicNanos());
    }
  }

  /**
   * Settings and dependencies of a server process.
   *
   * @param service metric label shared by all replicas
   * @param upstreams resolves a call's target to its addresses
   * @param usage thread usage accounting; null if not needed
   * @param logs log settings; null for no logs
   * @param logUse null if logs take no space
   */
  private record Program(
      String service,
      ServerConfig config,
      Function<String, Upstream> upstreams,
      @Nullable Usage usage,
      @Nullable LogConfig logs,
      @Nullable LogUse logUse) {}

  /**
   * Returns a server process without calls or logs. A CPU limit set on it holds for all its threads
   * together.
   *
   * @param service metric label shared by all replicas
   */
  public static ProcessSpec<HttpRequest> spec(String service, ServerConfig config) {
    return spec(
        service,
        config,
        target -> {
          throw new IllegalStateException("This server knows no address of " + target + ".");
        },
        null);
  }

  /**
   * Returns a server process for a pod. A CPU limit set on it covers all its threads together.
   *
   * @param service metric label shared by all replicas
   * @param upstreams resolves a call's target to its addresses; called at each start
   * @param logs log settings; null for no logs
   */
  public static ProcessSpec<HttpRequest> spec(
      String service,
      ServerConfig config,
      Function<String, Upstream> upstreams,
      @Nullable LogConfig logs) {
    return spec(service, config, upstreams, null, logs, null);
  }

  /**
   * Returns a server process for a dedicated host.
   *
   * @param service metric label shared by all replicas
   * @param upstreams resolves a call's target to its addresses; called at each start
   * @param usage thread usage accounting; null if not needed
   * @param logs log settings; null for no logs
   * @param logUse null if logs take no space
   */
  static ProcessSpec<HttpRequest> spec(
      String service,
      ServerConfig config,
      Function<String, Upstream> upstreams,
      @Nullable Usage usage,
      @Nullable LogConfig logs,
      @Nullable LogUse logUse) {
    Program program = new Program(service, config, upstreams, usage, logs, logUse);
    return new WorkerPool<HttpRequest>(
            config.places(),
            config.queue(),
            new WorkerPool.Names("service", "path", List.of("service", service)),
            env -> new Server(env, process(env), program))
        .spec()
        .cpuLimit(config.cpuLimit());
  }

  /** Returns the name of the server process, the parent of the given queue actor. */
  private static String process(Env<?> queue) {
    String path = queue.self().process();
    return path.substring(0, path.lastIndexOf('/'));
  }

  /** The metrics that a server keeps; a model that starts servers has them too. */
  public static List<MetricInfo> metrics() {
    return Stream.of(
            WorkerPool.Names.documentation("service", "path", "service"),
            JobRunner.metrics(),
            KeepAlive.metrics(),
            RateLimiter.metrics(),
            List.of(
                MetricInfo.counter(
                    "http_server_requests_total",
                    "Requests that a thread started to serve; the path is unknown if no"
                        + " endpoint has it.",
                    "service",
                    "path"),
                MetricInfo.histogram(
                    "http_server_request_queueing_seconds",
                    "Time from when a proxy opened the connection, by X-Request-Start, until a"
                        + " thread started the request, including SYN retransmissions.",
                    "service",
                    "path"),
                MetricInfo.gauge(
                    "service_concurrency_limit",
                    "Requests that a server with a concurrencyLimit lets in at once.",
                    "service")))
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<WorkerPool.Kind> kinds() {
    List<WorkerPool.Kind> all = new ArrayList<>();
    for (Endpoint endpoint : endpoints) {
      Integer limit = endpoint.maxConcurrency();
      all.add(new WorkerPool.Kind(endpoint.path(), limit == null ? Integer.MAX_VALUE : limit));
    }
    all.add(WorkerPool.Kind.of(UNKNOWN));
    return all;
  }

  @Override
  public @Nullable HttpRequest accept(Object message) {
    return connections.accept(message);
  }

  @Override
  public int kindOf(HttpRequest request) {
    Integer exact = kinds.get(request.path());
    return exact != null
        ? exact
        : kinds.getOrDefault(PathPattern.first(paths, request.path()), endpoints.size());
  }

  @Override
  public Cost cost(HttpRequest request) {
    int kind = kindOf(request);
    requests.get(kind).increment();
    if (request.startNanos() >= 0) {
      queueing.get(kind).recordNanos(Math.max(0, env.monotonicNanos() - request.startNanos()));
    }
    if (usage != null) {
      usage.taken(env.monotonicNanos());
    }
    return loops == null ? cost(request, kind) : Cost.FREE; // else it is paid once its loop is free
  }

  private Cost cost(HttpRequest request, int kind) {
    if (kind == endpoints.size()) {
      return Cost.FREE;
    }
    Endpoint endpoint = endpoints.get(kind);
    memory.change(endpoint.extraMemory().bytes());
    return env.slowdown(request)
        .first(
            new Cost(
                endpoint.cpu().sampleNanos(cpuStreams.get(kind)),
                endpoint.hold().sampleNanos(holdStreams.get(kind))));
  }

  @Override
  public boolean isWithinRate(HttpRequest request) {
    return rateLimiter.admits(request);
  }

  @Override
  public void throttle(HttpRequest request, Env<?> queue) {
    log.rejected();
    connections.answered(request);
    queue.reply(request.replyTo(), rateLimiter.refusal(request));
  }

  @Override
  public void dropped(HttpRequest request) {
    connections.answered(request);
  }

  @Override
  public void inFlight(int items) {
    memory.inFlight(items);
  }

  @Override
  public void finishing() {
    connections.retireAll();
  }

  @Override
  public boolean admits(HttpRequest request, int inFlight) {
    return admission == null || admission.admits(request, inFlight);
  }

  @Override
  public boolean isPastDeadline(HttpRequest request) {
    return deadlines
        && request.deadlineNanos() != HttpRequest.UNKNOWN
        && env.monotonicNanos() >= request.deadlineNanos();
  }

  @Override
  public void serve(HttpRequest request, WorkerPool.Worker worker) {
    int kind = kindOf(request);
    if (loops == null) {
      call(request, kind, worker, result -> served(request, kind, result, worker));
      return;
    }
    EventLoops.Loop loop = loops.next();
    boolean blocks = kind < endpoints.size() && endpoints.get(kind).blocking();
    Consumer<Runnable> resume = blocks ? Runnable::run : step -> loop.run(worker, false, step);
    Consumer<HttpResponse> finish =
        result -> {
          if (blocks) {
            loop.release();
          }
          served(request, kind, result, worker);
        };
    Runnable calling =
        () -> call(request, kind, worker, result -> resume.accept(() -> finish.accept(result)));
    loop.run(worker, blocks, () -> worker.spend(cost(request, kind), () -> resume.accept(calling)));
  }

  private void call(
      HttpRequest request, int kind, WorkerPool.Worker worker, Consumer<HttpResponse> whenDone) {
    if (kind == endpoints.size()) {
      whenDone.accept(
          request.path().equals(GRPC_HEALTH) ? HttpResponse.OK : HttpResponse.NOT_FOUND);
    } else {
      long deadline = deadlines ? request.deadlineNanos() : HttpRequest.UNKNOWN;
      calls.get(kind).run(deadline, request.key(), request.headers(), worker, whenDone);
    }
  }

  private void served(
      HttpRequest request, int kind, HttpResponse ofCalls, WorkerPool.Worker worker) {
    if (kind == endpoints.size()) {
      answer(request, ofCalls, worker);
      return;
    }
    Endpoint endpoint = endpoints.get(kind);
    RandomStream errors = errorStreams.get(kind);
    boolean fails = errors != null && errors.chance(endpoint.errorRate().value());
    HttpResponse own = fails ? HttpResponse.SERVER_ERROR : answers.get(kind);
    memory.change(-endpoint.extraMemory().bytes());
    memory.served();
    if (leaks != null && endpoint.leakedJob() != null) {
      leaks.tell(endpoint.leakedJob());
    }
    answer(request, ofCalls.succeeded() ? own : ofCalls, worker);
  }

  private void answer(HttpRequest request, HttpResponse result, WorkerPool.Worker worker) {
    HttpResponse response = log.answering(result);
    if (admission != null) {
      admission.answered(request, response);
    }
    if (usage != null) {
      usage.answered(env.monotonicNanos());
    }
    connections.answered(request);
    worker.env().reply(request.replyTo(), response);
  }

  @Override
  public void reject(HttpRequest request, Env<?> queue) {
    log.rejected();
    connections.answered(request);
    if (admission == null) {
      queue.reply(request.replyTo(), HttpResponse.SERVICE_UNAVAILABLE);
    } else {
      admission.refuse(request);
    }
  }
}
