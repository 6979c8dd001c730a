package dev.cascade.models.service;

import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.heartbeat.Heartbeats;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.http.Methods;
import dev.cascade.models.http.StreamId;
import dev.cascade.models.limit.NamedLimits;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.workload.ThreadUse;
import dev.cascade.models.workload.Volume;
import dev.cascade.node.Address;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.Facility;
import dev.cascade.node.Holder;
import dev.cascade.node.Levels;
import dev.cascade.node.LingeringClose;
import dev.cascade.node.MemoryAccount;
import dev.cascade.node.MemoryUse;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Occupancy;
import dev.cascade.node.PathPattern;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Purpose;
import dev.cascade.node.Site;
import dev.cascade.node.WorkerPool;
import dev.cascade.scenario.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Handles HTTP requests on a server's worker threads. */
public final class Server implements WorkerPool.Service<HttpRequest> {
  /**
   * The method of gRPC's health service. A server answers it at no cost unless it has this path.
   */
  public static final String GRPC_HEALTH = "/grpc.health.v1.Health/Check";

  private static final String UNKNOWN = "unknown";

  /** Longest wait for a client to close: close_graceful in util.py of gunicorn 26.1. */
  private static final long LINGER_NANOS = Duration.ofSeconds(2).toNanos();

  private final Env<?> env;
  private final List<Endpoint> endpoints;
  private final List<String> paths;
  private final Holder.Kind work;
  private final boolean hasMethods;
  private final boolean deadlines;
  private final boolean skipsAbandoned;
  private final boolean holdsThreads; // for idle connections

  private final Map<String, Integer> kinds = new HashMap<>(); // lookups only, never iterated
  private final List<Handler.Draws> draws = new ArrayList<>(); // shared by its workers
  private final List<Metrics.Counter> requests = new ArrayList<>();
  private final List<Metrics.Histogram> queueing = new ArrayList<>();
  private final @Nullable Admission admission;
  private final @Nullable Usage usage;
  private final RateLimiter rateLimiter;
  private final MemoryAccount memory;
  private final KeepAlive connections;
  private final ServerLog log;
  private final @Nullable Surcharge surcharge;
  private final @Nullable WorkerProcess own; // if the server's own process serves
  private final @Nullable Prefork prefork; // otherwise
  private final Levels levels;
  private final boolean needsCpu;
  private final @Nullable SharedState shared;

  private Server(Env<?> env, String process, Program program) {
    String service = program.service();
    ServerConfig config = program.config();
    this.env = env;
    this.endpoints = config.endpoints();
    this.needsCpu = config.facilities().contains(Facility.CPU);
    this.paths = config.paths();
    this.hasMethods = endpoints.stream().anyMatch(one -> one.method() != null);
    this.work = program.work();
    this.surcharge = program.surcharge();
    this.deadlines = config.deadlines();
    this.skipsAbandoned = config.extras().skipAbandoned();
    this.holdsThreads =
        config.extras().idleConnectionHoldsThread() && config.style() == Style.THREADS;
    // An account without a use names no holders, but streams take memory all the same.
    boolean isForStreams = config.memory() == null && config.extras().streams() != null;
    MemoryAccount account =
        MemoryAccount.open(
            env, isForStreams ? Settings.defaults(MemoryUse.class) : config.memory());
    this.memory = account;
    this.levels =
        new Levels(
            env,
            service,
            config.extras().levels(),
            config.extras().warmUp(),
            account,
            () -> Volume.of(env));
    if (program.isCold()) {
      levels.makeCold();
    }
    if (config.ports() != null) {
      env.limitPorts(config.ports());
    }
    this.rateLimiter = new RateLimiter(env, service, config);
    this.own =
        config.extras().forks()
            ? null
            : new WorkerProcess(env, service, process, config, program.upstreams(), account);
    for (Endpoint endpoint : endpoints) {
      kinds.put(endpoint.route(), kinds.size());
      draws.add(Handler.Draws.of(env, endpoint));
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
    if (own != null) {
      own.startJobs(config.jobs(), address(env));
    }
    this.usage = program.usage();
    this.connections = new KeepAlive(env, service, process, config, account, levels);
    this.shared =
        program
            .shared()
            .apply(
                new SharedState.Parts(
                    env, levels, connections::streams, connections::closeStreams));
    this.log = new ServerLog(env, service, program.logs(), program.logUse());
    BiFunction<Env<?>, String, WorkerProcess> fork =
        (child, name) ->
            new WorkerProcess(
                child, service, process + "/" + name, config, program.upstreams(), account.part());
    this.prefork =
        own != null ? null : new Prefork(env, service, config, connections, fork, this::reset);
    if (usage != null) {
      ThreadUse.start(env, usage.threads());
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
   * @param isCold whether it has yet to start and to warm up
   */
  private record Program(
      String service,
      ServerConfig config,
      Function<String, Upstream> upstreams,
      @Nullable Usage usage,
      @Nullable LogConfig logs,
      @Nullable LogUse logUse,
      boolean isCold,
      Holder.Kind work,
      @Nullable Surcharge surcharge,
      Function<SharedState.Parts, @Nullable SharedState> shared) {}

  /**
   * Returns a server process for a host or a pod.
   *
   * @param service metric label shared by all replicas
   * @param upstreams resolves a call's target to its addresses; called at each start
   * @param usage thread usage accounting; null if not needed
   * @param logs log settings; null for no logs
   * @param logUse null if logs take no space
   * @param isCold whether it has yet to start and to warm up
   */
  static ProcessSpec<HttpRequest> spec(
      String service,
      ServerConfig config,
      Function<String, Upstream> upstreams,
      @Nullable Usage usage,
      @Nullable LogConfig logs,
      @Nullable LogUse logUse,
      boolean isCold) {
    return spec(
        new Program(
            service,
            config,
            upstreams,
            usage,
            logs,
            logUse,
            isCold,
            Holder.Kind.ENDPOINT,
            null,
            parts -> null));
  }

  private static ProcessSpec<HttpRequest> spec(Program program) {
    String service = program.service();
    ServerConfig config = program.config();
    boolean isCold = program.isCold();
    return new WorkerPool<HttpRequest>(
            config.places(),
            config.queue(),
            new WorkerPool.Names("service", "path", List.of("service", service)),
            env -> new Server(env, process(env), program))
        .spec(isCold ? config.startTime() : Duration.ZERO, config.extras().listenBacklog())
        .cpuLimit(config.cpuLimit());
  }

  /** Returns a server process without logs, whose requests stand for the messages of a queue. */
  public static ProcessSpec<HttpRequest> forMessages(
      String service, ServerConfig config, Function<String, Upstream> upstreams) {
    return spec(
        new Program(
            service,
            config,
            upstreams,
            null,
            null,
            null,
            true,
            Holder.Kind.MESSAGE,
            null,
            parts -> null));
  }

  /** Returns a server without logs, as a part of a program that adds to its costs. */
  public static ProcessSpec<HttpRequest> within(
      String service, ServerConfig config, Site site, Surcharge surcharge) {
    return spec(
        new Program(
            service,
            config,
            target -> Upstream.of(site, target),
            null,
            null,
            null,
            !site.ranBeforeTheRun(),
            Holder.Kind.ENDPOINT,
            surcharge,
            parts -> null));
  }

  /**
   * Returns a server without logs, whose queue's actor starts a state that it shares with peers.
   */
  public static ProcessSpec<HttpRequest> sharing(
      String service,
      ServerConfig config,
      Site site,
      Function<SharedState.Parts, @Nullable SharedState> state) {
    return spec(
        new Program(
            service,
            config,
            target -> Upstream.of(site, target),
            null,
            null,
            null,
            !site.ranBeforeTheRun(),
            Holder.Kind.ENDPOINT,
            null,
            state));
  }

  /** Returns the address at which the server of a queue actor listens. */
  static Address address(Env<?> queue) {
    return Address.of(queue.self().host(), process(queue));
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
                    "service",
                    "process")))
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<WorkerPool.Kind> kinds() {
    List<WorkerPool.Kind> all = new ArrayList<>();
    for (Endpoint endpoint : endpoints) {
      Integer limit = endpoint.maxConcurrency();
      all.add(new WorkerPool.Kind(endpoint.route(), limit == null ? Integer.MAX_VALUE : limit));
    }
    all.add(WorkerPool.Kind.of(UNKNOWN));
    return all;
  }

  @Override
  public @Nullable HttpRequest accept(Object message) {
    return connections.accept(message);
  }

  @Override
  public @Nullable Holder holderOf(String node, HttpRequest request) {
    // A thread that stays with its stream is no longer busy reconnecting.
    boolean reconnects =
        !holdsThreads && StreamId.isReconnect(request) && kindOf(request) < paths.size();
    return reconnects ? new Holder(node, Holder.Kind.RECONNECT, paths.get(kindOf(request))) : null;
  }

  @Override
  public Holder holder(String node, WorkerPool.Kind kind) {
    return new Holder(node, work, kind.name());
  }

  @Override
  public int kindOf(HttpRequest request) {
    Integer exact = hasMethods ? null : kinds.get(request.path());
    return exact != null
        ? exact
        : kinds.getOrDefault(PathPattern.first(paths, request.route()), endpoints.size());
  }

  @Override
  public Cost cost(HttpRequest request) {
    int kind = kindOf(request);
    requests.get(kind).increment();
    if (request.startNanos() >= 0) {
      queueing.get(kind).recordNanos(Math.max(0, env.monotonicNanos() - request.startNanos()));
    }
    if (usage != null) {
      ThreadUse.change(env, 0, 1);
    }
    WorkerProcess process = processOf(request);
    return mayWaitFirst(kind, process) ? Cost.FREE : cost(request, kind, process);
  }

  /** Whether a request needs an event loop, permits or shared state before it pays its cost. */
  private boolean mayWaitFirst(int kind, WorkerProcess process) {
    return shared != null || process.loops() != null || hasLimits(kind, process);
  }

  private boolean hasLimits(int kind, WorkerProcess process) {
    return kind < endpoints.size() && process.handler(kind).hasLimits();
  }

  private WorkerProcess processOf(HttpRequest request) {
    return prefork == null ? Objects.requireNonNull(own) : prefork.of(request);
  }

  private Cost cost(HttpRequest request, int kind, WorkerProcess process) {
    Cost stated = statedCost(request, kind, process);
    // A starved server cannot answer a health check, even one without a cpu of its own.
    return needsCpu && stated.workNanos() == 0 ? stated.plus(Heartbeats.cost(env)) : stated;
  }

  private Cost statedCost(HttpRequest request, int kind, WorkerProcess process) {
    if (kind == endpoints.size()) {
      return Cost.FREE;
    }
    Cost usual = process.handler(kind).begin(draws.get(kind));
    if (surcharge != null) {
      usual = surcharge.begin(request, usual, memory);
    }
    return env.slowdown(request).first(levels.slowdown(endpoints.get(kind).path()).stretch(usual));
  }

  @Override
  public WorkerPool.@Nullable Processes<HttpRequest> processes() {
    return prefork;
  }

  @Override
  public @Nullable HttpRequest successor(HttpRequest request) {
    return holdsThreads ? connections.successor(request) : null;
  }

  @Override
  public boolean isAbandoned(HttpRequest request) {
    return skipsAbandoned && env.closesAtNanos(request.replyTo()) <= env.monotonicNanos();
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
    if (surcharge != null) {
      surcharge.end(request, memory);
    }
    if (admission != null) {
      admission.forget(request);
    }
    connections.answered(request);
  }

  /** Ends a request whose worker process was killed. */
  private void reset(HttpRequest request) {
    if (usage != null) {
      ThreadUse.change(env, 0, -1);
    }
    dropped(request);
    env.reset(request, "worker-killed");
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
    WorkerProcess process = processOf(request);
    if (kind < endpoints.size() && levels.reject(endpoints.get(kind).path())) {
      if (!mayWaitFirst(kind, process)) { // its work has begun, and holds memory
        process.handler(kind).end(draws.get(kind), HttpResponse.SERVICE_UNAVAILABLE);
      }
      answer(request, HttpResponse.SERVICE_UNAVAILABLE, worker);
    } else if (mayWaitFirst(kind, process)) {
      new WaitingRequest(request, kind, process, worker).start();
    } else {
      call(request, kind, worker, result -> served(request, kind, result, worker));
    }
  }

  /** The steps of a request that needs an event loop, permits or shared state. */
  private final class WaitingRequest {
    private final HttpRequest request;
    private final int kind;
    private final WorkerProcess process;
    private final WorkerPool.Worker worker;
    private final EventLoops.@Nullable Loop loop;
    private final boolean blocks;
    private NamedLimits.@Nullable Claim permits;

    WaitingRequest(HttpRequest request, int kind, WorkerProcess process, WorkerPool.Worker worker) {
      this.request = request;
      this.kind = kind;
      this.process = process;
      this.worker = worker;
      EventLoops loops = process.loops();
      this.loop = loops == null ? null : loops.next();
      this.blocks = kind < endpoints.size() && endpoints.get(kind).blocking();
    }

    void start() {
      Runnable first = hasLimits(kind, process) ? this::take : this::work;
      if (loop == null) {
        first.run();
      } else {
        loop.run(worker, blocks, first);
      }
    }

    private void take() {
      Occupancy.Hold thread = Objects.requireNonNull(worker.hold(), "it has a thread");
      permits =
          process
              .handler(kind)
              .take(request.key(), deadline(request), thread, worker.await(this::taken));
    }

    private void taken(HttpResponse result) {
      if (result.succeeded()) {
        resume(this::work);
      } else {
        finish(() -> answer(request, result, worker));
      }
    }

    private void work() {
      if (shared == null || kind == endpoints.size()) {
        pay();
      } else {
        shared.await(
            request,
            endpoints.get(kind).path(),
            worker,
            () -> resume(this::pay),
            result -> finish(() -> answer(request, result, worker)));
      }
    }

    private void pay() {
      worker.spend(cost(request, kind, process), () -> resume(this::makeCalls));
    }

    private void makeCalls() {
      call(request, kind, worker, result -> finish(() -> served(request, kind, result, worker)));
    }

    private void finish(Runnable answering) {
      resume(
          () -> {
            if (loop != null && blocks) {
              loop.release();
            }
            if (permits != null) {
              permits.release();
            }
            answering.run();
          });
    }

    private void resume(Runnable step) {
      if (loop == null || blocks) {
        step.run();
      } else {
        loop.run(worker, false, step);
      }
    }
  }

  private long deadline(HttpRequest request) {
    return deadlines ? request.deadlineNanos() : HttpRequest.UNKNOWN;
  }

  private void call(
      HttpRequest request, int kind, WorkerPool.Worker worker, Consumer<HttpResponse> whenDone) {
    if (kind == endpoints.size()) {
      whenDone.accept(
          request.path().equals(GRPC_HEALTH)
              ? HttpResponse.OK
              : Methods.refusal(paths, request.path()));
    } else {

      processOf(request).handler(kind).call(request, deadline(request), worker, whenDone);
    }
  }

  private void served(
      HttpRequest request, int kind, HttpResponse ofCalls, WorkerPool.Worker worker) {
    if (kind == endpoints.size()) {
      answer(request, ofCalls, worker);
      return;
    }
    WorkerProcess process = processOf(request);
    HttpResponse result = process.handler(kind).end(draws.get(kind), ofCalls);
    process.served(endpoints.get(kind));
    if (shared == null || !shared.fillsLevels(endpoints.get(kind).path())) {
      levels.served(endpoints.get(kind).path(), 1);
    }
    answer(
        request,
        ofCalls.succeeded()
            ? result.withVariables(endpoints.get(kind).path(), request.path())
            : result,
        worker);
  }

  private void answer(HttpRequest request, HttpResponse result, WorkerPool.Worker worker) {
    if (surcharge != null) {
      surcharge.end(request, memory);
    }
    HttpResponse response =
        connections.upgrade(request, log.answering(result), holdsThreads ? worker : null);
    if (admission != null) {
      admission.answered(request, response);
    }
    if (usage != null) {
      ThreadUse.change(env, 0, -1);
    }
    if (prefork != null) {
      prefork.answered(request);
    }
    boolean lingers = holdsThreads && !connections.keepsThread(request, worker);
    long leftNanos = lingers ? env.closesAtNanos(request.replyTo()) - env.monotonicNanos() : 0;
    connections.answered(request);
    worker.env().reply(request.replyTo(), response);
    if (leftNanos > 0) { // else the client has closed already
      linger(request.replyTo().client(), Math.min(LINGER_NANOS, leftNanos), worker);
    }
  }

  /** Occupies a thread until the client has closed its side of the connection. */
  private static void linger(Address client, long mostNanos, WorkerPool.Worker worker) {
    worker.request(
        Purpose.CONNECTION, client, LingeringClose::new, Duration.ofNanos(mostNanos), closed -> {});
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
