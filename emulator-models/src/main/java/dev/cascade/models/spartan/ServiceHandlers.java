package dev.cascade.models.spartan;

import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.logs.Log;
import dev.cascade.models.records.Level;
import dev.cascade.models.ring.Ring;
import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.Metrics;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WorkerPool;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Handles requests on a service's threads: serves them if the service owns its buckets, or forwards
 * them to the owner. Requests without an owner are dropped.
 */
final class ServiceHandlers implements WorkerPool.Service<HttpRequest> {
  /** Path of health checks. */
  static final String HEALTH = "/health";

  private static final List<WorkerPool.Kind> KINDS =
      List.of(WorkerPool.Kind.of("request"), WorkerPool.Kind.of("health"));

  private final SpartanConfig config;
  private final AllocationView view;
  private final Log log;
  private final @Nullable Routes routes;
  private final Metrics.Counter done;
  private final Function<String, Metrics.Counter> dropped;
  private final Map<String, Metrics.Counter> droppedByReason = new TreeMap<>();

  /**
   * Targets of forwarded requests.
   *
   * @param ring hash ring of the targets
   * @param first index of the first target among all services
   * @param addresses target addresses, in the ring's instance order
   */
  record Routes(Ring ring, int first, List<Address> addresses) {
    Routes {
      addresses = List.copyOf(addresses);
    }
  }

  private ServiceHandlers(
      Env<?> env,
      String entry,
      SpartanConfig config,
      Spartan.Setup setup,
      List<Integer> callees,
      @Nullable Routes routes) {
    this.config = config;
    this.view = setup.view();
    this.routes = routes;
    this.done = env.metrics().counter("spartan_requests_total", "service", entry);
    this.dropped =
        reason ->
            env.metrics()
                .counter("spartan_requests_dropped_total", "service", entry, "reason", reason);
    this.log = setup.log();
    env.spawn("spartan", Spartan.spec(config, setup));
    if (config.log() != null && !callees.isEmpty()) {
      env.spawn("background", BackgroundCalls.spec(config, view, callees, log));
    }
  }

  /**
   * Returns a service process.
   *
   * @param setup creates the client's setup; called again after a crash
   * @param callees targets of background calls
   */
  static ProcessSpec<HttpRequest> spec(
      String entry,
      SpartanConfig config,
      Function<Env<?>, Spartan.Setup> setup,
      List<Integer> callees,
      @Nullable Routes routes) {
    return new WorkerPool<HttpRequest>(
            config.threads(),
            config.queue(),
            new WorkerPool.Names("spartan_service", "request", List.of("service", entry)),
            env -> new ServiceHandlers(env, entry, config, setup.apply(env), callees, routes))
        .spec();
  }

  @Override
  public List<WorkerPool.Kind> kinds() {
    return KINDS;
  }

  @Override
  public int kindOf(HttpRequest request) {
    return request.path().equals(HEALTH) ? 1 : 0;
  }

  @Override
  public Cost cost(HttpRequest request) {
    return Cost.work(config.cpu());
  }

  @Override
  public void serve(HttpRequest request, WorkerPool.Worker worker) {
    Env<?> env = worker.env();
    if (request.path().equals(HEALTH)) {
      env.reply(
          request.replyTo(), view.allocated() ? HttpResponse.OK : HttpResponse.SERVICE_UNAVAILABLE);
    } else if (!view.inRing()) {
      env.resume(view.leftBy);
      drop(request, env, "evicted");
    } else if (routes == null) {
      if (view.allocated()) {
        done();
        env.reply(request.replyTo(), HttpResponse.OK);
      } else {
        drop(request, env, "null-allocation");
      }
    } else {
      pass(request, env, routes);
    }
  }

  private void pass(HttpRequest request, Env<?> env, Routes to) {
    int owner = to.ring().ownerOf(request.key());
    if (owner < 0 || !view.owned(to.first() + owner)) {
      env.resume(owner < 0 ? Cause.NONE : view.changedBy(to.first() + owner));
      drop(request, env, "null-allocation");
    } else {
      done();
      env.forward(to.addresses().get(owner), request);
    }
  }

  private void done() {
    done.increment();
    log.write(Level.INFO, "request", config.requestLines());
  }

  private void drop(HttpRequest request, Env<?> env, String reason) {
    droppedByReason.computeIfAbsent(reason, dropped).increment();
    log.write(Level.ERROR, "request_dropped", config.dropLines());
    env.reply(request.replyTo(), HttpResponse.SERVICE_UNAVAILABLE);
  }

  @Override
  public void reject(HttpRequest request, Env<?> env) {
    env.reply(request.replyTo(), HttpResponse.SERVICE_UNAVAILABLE);
  }
}
