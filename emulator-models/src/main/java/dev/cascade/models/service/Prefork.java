package dev.cascade.models.service;

import dev.cascade.models.http.HttpRequest;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WorkerPool;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The worker processes of a server that has several, or that kills them at a timeout. */
final class Prefork implements WorkerPool.Processes<HttpRequest> {
  static final MetricInfo KILLED =
      MetricInfo.counter(
          "service_workers_killed_total",
          "Worker processes that were killed at the workerTimeout.",
          "service");

  static final EventInfo TIMED_OUT =
      new EventInfo(
          "worker-timed-out",
          List.of("service", "worker", "path"),
          "A server killed a worker process, as a request for this path reached the workerTimeout.");

  private record Assignment(HttpRequest request, int process) {}

  private final Env<?> env;
  private final String service;
  private final ServerConfig config;
  private final KeepAlive connections;
  private final BiFunction<Env<?>, String, WorkerProcess> fork;
  private final Consumer<HttpRequest> reset;
  private final Metrics.Counter killed;

  private final Map<Integer, WorkerProcess> running = new TreeMap<>();
  private final Map<ReplyTo, Assignment> unanswered = new LinkedHashMap<>();

  /**
   * Prepares the workers of a server.
   *
   * @param fork makes a worker in its own actor, given its name
   * @param reset ends a request whose worker has ended
   */
  Prefork(
      Env<?> env,
      String service,
      ServerConfig config,
      KeepAlive connections,
      BiFunction<Env<?>, String, WorkerProcess> fork,
      Consumer<HttpRequest> reset) {
    this.env = env;
    this.service = service;
    this.config = config;
    this.connections = connections;
    this.fork = fork;
    this.reset = reset;
    this.killed = env.metrics().counter(KILLED.name(), "service", service);
  }

  /** Returns the worker that serves a request. */
  WorkerProcess of(HttpRequest request) {
    Assignment assignment = Objects.requireNonNull(unanswered.get(request.replyTo()), "assigned");
    return Objects.requireNonNull(running.get(assignment.process()), "its worker runs");
  }

  void answered(HttpRequest request) {
    unanswered.remove(request.replyTo());
  }

  @Override
  public int count() {
    return config.workers();
  }

  @Override
  public double cpuLimitCores() {
    return config.cpuLimitPerWorker();
  }

  @Override
  public @Nullable Duration timeout() {
    return config.extras().workerTimeout();
  }

  @Override
  public Duration replacementTime() {
    return config.startTime();
  }

  @Override
  public void started(int process, Env<?> own) {
    WorkerProcess worker = fork.apply(own, name(process));
    worker.startJobs(process == 0 ? config.jobs() : List.of(), Server.address(env));
    running.put(process, worker);
  }

  private static String name(int process) {
    return "worker-" + (process + 1);
  }

  @Override
  public int preferred(HttpRequest request) {
    return connections.owner(request);
  }

  @Override
  public void assigned(HttpRequest request, int process) {
    unanswered.put(request.replyTo(), new Assignment(request, process));
    connections.own(request, process);
  }

  @Override
  public void timedOut(HttpRequest request, int process) {
    killed.increment();
    env.event(
        TIMED_OUT.name(), "service", service, "worker", name(process), "path", request.path());
  }

  @Override
  public void ended(int process) {
    for (Assignment one : List.copyOf(unanswered.values())) {
      if (one.process() == process) {
        answered(one.request());
        reset.accept(one.request());
      }
    }
    connections.closeAllOf(process);
    WorkerProcess worker = running.remove(process);
    if (worker != null) { // else it was killed before it was set up
      worker.ended();
    }
  }
}
