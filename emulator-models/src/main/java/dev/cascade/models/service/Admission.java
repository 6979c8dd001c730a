package dev.cascade.models.service;

import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.Holder;
import dev.cascade.node.Metrics;
import dev.cascade.node.Occupancy;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.ReplyTo;
import dev.cascade.random.RandomStream;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Admits requests to a server up to a concurrency limit; rejecting the rest costs some CPU. */
final class Admission {
  /** Limit of rejections waiting for CPU (somaxconn); more are dropped without a reply. */
  private static final int REFUSALS = 4096;

  /** A request's admission time and the in-flight count at that time, itself included. */
  private record Admitted(long sinceNanos, int inFlight) {}

  private final Env<?> env;
  private final Limiter limiter;
  private final ActorRef<HttpRequest> refuser;
  private final Metrics.Gauge limit;
  private final Occupancy.Account requests;
  private final Map<ReplyTo, Admitted> admitted = new LinkedHashMap<>();

  Admission(Env<?> env, String service, ConcurrencyLimit config) {
    this.env = env;
    this.requests =
        new Occupancy(env.metrics(), service, Occupancy.Kind.PERMITS, "", 0)
            .of(Holder.endpoint(service, ""));
    this.limiter = Limiter.of(config);
    this.refuser = env.spawn("refuser", refuser(config));
    this.limit =
        env.metrics()
            .gauge(
                "service_concurrency_limit",
                "service",
                service,
                "process",
                env.self().topProcess());
    limit.set(limiter.limit());
  }

  private static ProcessSpec<HttpRequest> refuser(ConcurrencyLimit config) {
    ProcessSpec<HttpRequest> spec = ProcessSpec.of(env -> refusing(env, config));
    return spec.mailbox(REFUSALS, Overflow.DROP_NEWEST);
  }

  private static Behavior<HttpRequest> refusing(Env<HttpRequest> env, ConcurrencyLimit config) {
    RandomStream random = env.random("reject");
    env.costs(request -> new Cost(config.rejectCpu().sampleNanos(random), 0));
    return Behaviors.receiveMessage(
        request -> {
          env.reply(request.replyTo(), HttpResponse.SERVICE_UNAVAILABLE);
          return Behaviors.same();
        });
  }

  /** Admits a request if the in-flight count is below the limit, and returns whether it did. */
  boolean admits(HttpRequest request, int inFlight) {
    requests.set(inFlight, 0);
    if (inFlight >= limiter.limit()) {
      requests.refused();
      return false;
    }
    admitted.put(request.replyTo(), new Admitted(env.monotonicNanos(), inFlight + 1));
    return true;
  }

  /** Updates the limit from a completed request's latency and status. */
  void answered(HttpRequest request, HttpResponse response) {
    Admitted was = admitted.remove(request.replyTo());
    if (was != null) {
      boolean dropped =
          response.status() == HttpResponse.SERVICE_UNAVAILABLE.status()
              || response.status() == HttpResponse.GATEWAY_TIMEOUT.status();
      limiter.ended(env.monotonicNanos() - was.sinceNanos(), was.inFlight(), dropped);
      limit.set(limiter.limit());
    }
  }

  /** Forgets a request that ends without being served. */
  void forget(HttpRequest request) {
    admitted.remove(request.replyTo());
  }

  /** Rejects a request with 503. */
  void refuse(HttpRequest request) {
    forget(request);
    refuser.tell(request);
  }
}
