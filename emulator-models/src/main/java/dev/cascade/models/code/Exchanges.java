package dev.cascade.models.code;

import dev.cascade.engine.agent.Sentry;
import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.http.Ending;
import dev.cascade.models.http.Headers;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.http.RetryOn;
import dev.cascade.models.load.ClientMeter;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.PathPattern;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Purpose;
import dev.cascade.node.Reference;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.RoundRobin;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one copy, each on a connection of its own. The engine bounds their number.
 * Failures and repetitions follow the JDK's MultiExchange (17 and 25).
 */
final class Exchanges {
  private static final Duration FOREVER = Duration.ofNanos(HostScheduler.FOREVER_NANOS);
  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Env<CodeProcess.Step> env;
  private final Sentry sentry;
  private final HostScheduler timers; // not the code's own, which it may shut down
  private final ClientMeter meter;
  private final SortedMap<String, Target> targets = new TreeMap<>();
  private int open;
  private boolean isMeterDue;
  private boolean hasEnded; // a request, in this second

  private static final class Target {
    final RoundRobin turns;
    List<Address> addresses;

    Target(RoundRobin turns, List<Address> addresses) {
      this.turns = turns;
      this.addresses = addresses;
    }
  }

  Exchanges(
      Env<CodeProcess.Step> env,
      Sentry sentry,
      SortedMap<String, Upstream> upstreams,
      List<String> paths) {
    this.env = env;
    this.sentry = sentry;
    this.timers = new HostScheduler(env, sentry);
    this.meter = new ClientMeter(env.metrics(), env.host().entry(), paths);
    upstreams.forEach(this::follow);
  }

  /** Updates the gauges at the next full second; an idle copy costs no events. */
  private void meterSoon() {
    if (!isMeterDue) {
      isMeterDue = true;
      long wait = SECOND_NANOS - env.monotonicNanos() % SECOND_NANOS;
      var unused = timers.schedule(this::onSecondPassed, wait, TimeUnit.NANOSECONDS);
    }
  }

  private void onSecondPassed() {
    meter.secondPassed(open);
    isMeterDue = false;
    if (hasEnded) {
      hasEnded = false;
      meterSoon(); // the goodput falls back to zero
    }
  }

  private void follow(String name, Upstream upstream) {
    int first = env.random("target " + name).nextInt(upstream.addresses().size());
    Target target = new Target(RoundRobin.after(first), upstream.addresses());
    String service = Reference.service(name);
    targets.put(service == null ? name : service + "." + Reference.owner(name), target);
    if (upstream.registry() != null) {
      env.spawn(
          "target-" + targets.size(),
          ProcessSpec.of(
              child -> {
                upstream.watch(child, name, null, now -> target.addresses = now);
                return Behaviors.empty();
              }));
    }
  }

  /** Sends a request. */
  <T> CompletableFuture<java.net.http.HttpResponse<T>> begin(
      java.net.http.HttpRequest request, BodyHandler<T> handler, @Nullable Duration toConnect) {
    Objects.requireNonNull(handler);
    Target target = targets.get(request.uri().getHost().toLowerCase(Locale.ROOT));
    if (target == null) {
      throw sentry.refuse(
          "The URI (%s) names none of the code's targets (%s). Maybe add it with JavaCode.calling?"
              .formatted(request.uri(), String.join(", ", targets.keySet())));
    }
    Exchange exchange = new Exchange(request, target, toConnect);
    open++;
    meterSoon();
    exchange.send();
    return exchange.answer.thenCompose(answer -> Response.read(request, answer, handler));
  }

  private final class Exchange {
    private final java.net.http.HttpRequest request;
    private final Target target;
    private final @Nullable Duration toConnect;
    private final String path;
    private final int label;
    private final long startNanos = env.monotonicNanos();
    private final SortedMap<String, String> headers = new TreeMap<>();
    private final HostFuture<HttpResponse> answer = new HostFuture<>(timers, sentry, this::abort);

    private @Nullable ReplyTo connection;
    private @Nullable Future<?> timer;
    private boolean isRepeated;
    private boolean isAborted;

    Exchange(java.net.http.HttpRequest request, Target target, @Nullable Duration toConnect) {
      this.request = request;
      this.target = target;
      this.toConnect = toConnect;
      this.path = request.uri().getRawPath().isEmpty() ? "/" : request.uri().getRawPath();
      this.label = meter.indexOf(PathPattern.withMethod(request.method(), path));
      headers.put(Headers.METHOD, request.method());
      request
          .headers()
          .map()
          .forEach(
              (name, all) -> headers.put(name.toLowerCase(Locale.ROOT), String.join(",", all)));
    }

    /** The request's time-out covers the handshake too, and begins anew for a repetition. */
    void send() {
      meter.attempted(label);
      env.request(
          isRepeated ? Purpose.RETRY : Purpose.REQUEST,
          target.turns.next(target.addresses),
          this::message,
          toConnect == null || toConnect.compareTo(FOREVER) > 0 ? FOREVER : toConnect,
          FOREVER,
          (outcome, connected) -> new CodeProcess.Step(() -> onOutcome(outcome, connected)));
      timer =
          request
              .timeout()
              .map(TimeUnit.NANOSECONDS::convert)
              .map(nanos -> timers.schedule(this::close, nanos, TimeUnit.NANOSECONDS))
              .orElse(null);
    }

    private HttpRequest message(ReplyTo replyTo) {
      connection = replyTo;
      return new HttpRequest(
          path,
          replyTo,
          HttpRequest.UNKNOWN,
          HttpRequest.UNKNOWN, // the JDK tells no server of its time-out
          HttpRequest.UNKNOWN,
          Collections.unmodifiableSortedMap(headers),
          env.host().entry());
    }

    private void close() {
      if (connection != null) {
        env.giveUp(connection);
      }
    }

    private void abort() {
      sentry.checkTurn("HttpClient");
      isAborted = true;
      close();
    }

    private void onOutcome(Outcome outcome, boolean connected) {
      connection = null;
      if (timer != null) {
        timer.cancel(false);
      }
      if (!isRepeated && !isAborted && mayRepeat(outcome)) {
        isRepeated = true;
        send();
        return;
      }
      open--;
      hasEnded = true;
      meterSoon();
      meter.ended(label, Ending.of(outcome), env.monotonicNanos() - startNanos);
      if (Ending.failure(outcome) == RetryOn.TOO_MANY_REQUESTS) {
        meter.rateLimited();
      }
      if (isAborted) {
        answer.completeExceptionally(new CancellationException("Request cancelled"));
      } else if (outcome instanceof Outcome.Reply reply
          && reply.message() instanceof HttpResponse response) {
        answer.complete(response);
      } else {
        answer.completeExceptionally(failure(outcome, connected));
      }
    }

    private boolean mayRepeat(Outcome outcome) {
      return outcome instanceof Outcome.Refused
          || (outcome instanceof Outcome.Reset
              && List.of("GET", "HEAD").contains(request.method()));
    }
  }

  private static IOException failure(Outcome outcome, boolean connected) {
    if (outcome instanceof Outcome.TimedOut) {
      return connected
          ? new HttpTimeoutException("request timed out")
          : new HttpConnectTimeoutException("HTTP connect timed out");
    } else if (outcome instanceof Outcome.Refused) {
      return new ConnectException("Connection refused");
    }
    return new IOException(
        outcome instanceof Outcome.Reset ? "Connection reset" : "The answer is not HTTP.");
  }
}
