package dev.cascade.models.balancer;

import dev.cascade.models.breaker.Breakers;
import dev.cascade.models.discovery.Endpoints;
import dev.cascade.models.discovery.Split;
import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.http.ClientConnections;
import dev.cascade.models.http.ConnectionReuse;
import dev.cascade.models.http.Headers;
import dev.cascade.models.http.HttpChecker;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.http.KeptConnections;
import dev.cascade.models.http.ProxyRateLimit;
import dev.cascade.models.http.StreamId;
import dev.cascade.models.http.Streams;
import dev.cascade.models.limit.NamedLimits;
import dev.cascade.models.limit.Take;
import dev.cascade.node.Address;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Purpose;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.Site;
import dev.cascade.node.WireMessage;
import dev.cascade.node.internal.Hangup;
import dev.cascade.node.internal.ProgramEnv;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * A proxy with one event loop: it spends CPU time on each request in turn and owns the connections
 * and timers of its {@link Forwarder}s, one for each target. Each proxy tracks host health
 * independently.
 */
final class Proxy extends AbstractBehavior<WireMessage> implements Forwarder.Io {
  /** Name of the proxy's process. */
  static final String PROCESS = "proxy";

  /** Connections that wait for the event loop: Linux's net.core.somaxconn since 5.4. */
  static final int BACKLOG = 4096;

  /** One target, with the proxy's opinion of its hosts and the requests for it. */
  private static final class Backend {
    final ProxyMeter meter;
    final HostHealth health;
    final Forwarder forwarder;
    final Map<Address, ActorRef<HttpChecker.Command>> checkers = new TreeMap<>();

    /** The address that stands for a service's pods while none is known; it is no host. */
    final @Nullable Address registry;

    /** The time at which each host that has left the target is dropped. */
    final Map<Address, Long> dropAtNanos = new TreeMap<>();

    Backend(ProxyMeter meter, HostHealth health, Forwarder forwarder, @Nullable Address registry) {
      this.registry = registry;
      this.meter = meter;
      this.health = health;
      this.forwarder = forwarder;
    }
  }

  /** A route with its limits, and its target. */
  private record Lane(
      Route route,
      ProxyRules rules,
      RetryRules retries,
      @Nullable RouteGuard guard,
      Backend backend) {}

  /** Whether a change of hosts has events. */
  private enum Journal {
    WRITE,
    SKIP
  }

  // Self-messages; they never cross the network.

  private record Moved(Backend backend, List<Address> hosts) implements WireMessage {}

  private record RemovalDue(Backend backend) implements WireMessage {}

  private record Checked(Backend backend, Address host, CheckedHealth.Result result)
      implements WireMessage {}

  private record Answered(Exchange exchange, TryResult result) implements WireMessage {}

  private record ClientLeft(Exchange exchange) implements WireMessage {}

  private record WaitOver(Exchange exchange) implements WireMessage {}

  /** A request's outcome on a keep-alive connection. */
  private record AnsweredOn(KeptConnections.Connection connection, Answered answered)
      implements WireMessage {}

  private record ConnectionChanged(KeptConnections.Event event) implements WireMessage {}

  /**
   * One message for all streams that end in an instant, which may be more than the mailbox holds.
   */
  private record StreamsClosed() implements WireMessage {}

  /** Likewise for all requests that named limits have granted or refused. */
  private record LimitsAnswered() implements WireMessage {}

  private enum SweepDue implements WireMessage {
    INSTANCE
  }

  private final Env<WireMessage> env;
  private final BalancerConfig config;
  private final TimerScheduler<WireMessage> timers;
  private final RandomStream cpu;
  private final ProxyMeter meter;

  private final @Nullable KeptConnections<WireMessage> connections;
  private final ClientConnections clients;
  private final ProxyRateLimit limit;
  private final RandomStream subsets;
  private final @Nullable ProxyMemory memory;
  private final Forwarder.Frontend frontend = new Forwarder.Frontend();
  private final Map<String, Backend> backends = new LinkedHashMap<>();
  private final List<Lane> lanes = new ArrayList<>();

  private final List<Exchange> closedStreams = new ArrayList<>(0); // until StreamsClosed
  private final List<Runnable> limitAnswers = new ArrayList<>(0); // until LimitsAnswered
  private @Nullable Streams streams; // from the first one on
  private @Nullable Split split; // only in a listener
  private int checkersMade;

  private Proxy(
      Env<WireMessage> env,
      String balancer,
      BalancerConfig config,
      Map<String, Upstream> upstreams,
      @Nullable ProxyMemory memory,
      TimerScheduler<WireMessage> timers) {
    super(env.context());
    this.env = env;
    this.config = config;
    this.timers = timers;
    this.cpu = env.random("cpu");
    List<ProxyMeter> meters = ProxyMeter.of(env, balancer, config.targets());
    this.meter = meters.get(0); // for the metrics of the whole proxy
    this.connections =
        config.upstreamIdleTimeout() == null
            ? null
            : new KeptConnections<>(
                env,
                timers,
                ConnectionReuse.idleFor(config.upstreamIdleTimeout()),
                new KeptConnections.Usable(),
                ConnectionChanged::new);
    this.limit = new ProxyRateLimit(env, config.rateLimit());
    this.clients = new ClientConnections(env);
    this.subsets = env.random("subsets");
    this.memory = memory;
    Function<String, Upstream> upstream = name -> Objects.requireNonNull(upstreams.get(name));
    config
        .targets()
        .forEach(target -> addBackend(target, upstream.apply(target), meters.get(backends.size())));
    Breakers breakers = new Breakers(balancer);
    NamedLimits limits = new NamedLimits(env, balancer, env.self().topProcess(), upstream);
    for (Route route : config.table()) {
      lanes.add(
          new Lane(
              route,
              ProxyRules.of(config, route),
              new RetryRules(config, route),
              route.extras().isGuarded()
                  ? new RouteGuard(env, balancer, route, breakers, limits)
                  : null,
              Objects.requireNonNull(backends.get(route.target()))));
    }
    if (config.outlierDetection() != null) {
      timers.startTimerWithFixedDelay(SweepDue.INSTANCE, config.outlierDetection().interval());
    }
    if (config.ports() != null) {
      env.limitPorts(config.ports());
    }
    env.costs(this::cost);
  }

  private void addBackend(String target, Upstream upstream, ProxyMeter own) {
    HostHealth health = new HostHealth(env, config, ProxyRules.of(config), own);
    Backend backend =
        new Backend(
            own,
            health,
            new Forwarder(env, this, frontend, config, health, own),
            upstream.registry());
    upstream.addresses().forEach(address -> add(backend, address));
    health.publish();
    ActorRef<WireMessage> self = getContext().getSelf();
    // In a pod it picks among the pods behind a service's address, as an ingress controller does.
    upstream.watchServers(
        env,
        Upstream.WATCHER + (backends.isEmpty() ? "" : "-" + backends.size()),
        target,
        config.dns(),
        now -> self.tell(new Moved(backend, now.addresses())));
    backends.put(target, backend);
  }

  static ProcessSpec<WireMessage> spec(String balancer, BalancerConfig config, Site site) {
    Map<String, Upstream> upstreams = new LinkedHashMap<>();
    config.targets().forEach(target -> upstreams.put(target, Upstream.of(site, target)));
    config.takes().stream()
        .filter(take -> take.scope() == Take.Scope.SHARED)
        .forEach(take -> upstreams.put(take.name(), Upstream.of(site, take.name())));
    return spec(balancer, config, upstreams, null);
  }

  static ProcessSpec<WireMessage> spec(
      String balancer,
      BalancerConfig config,
      Map<String, Upstream> upstreams,
      @Nullable ProxyMemory memory) {
    ProcessSpec<WireMessage> spec =
        ProcessSpec.of(
            env ->
                Behaviors.withTimers(
                    timers -> new Proxy(env, balancer, config, upstreams, memory, timers)));
    // An event loop handles ready connections before it accepts the next one.
    return spec.mailbox(BACKLOG, Overflow.DROP_NEWEST)
        .lanes(message -> ClientConnections.request(message) == null ? 0 : 1);
  }

  private Cost cost(WireMessage message) {
    return ClientConnections.request(message) != null
        ? new Cost(config.cpu().sampleNanos(cpu), 0)
        : Cost.FREE;
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(HttpRequest.class, this::onRequest)
        .onMessage(WireMessage.class, ClientConnections::isKept, this::onKept)
        .onMessage(Answered.class, this::onAnswered)
        .onMessage(AnsweredOn.class, this::onAnsweredOn)
        .onMessage(WaitOver.class, this::onWaitOver)
        .onMessage(ClientLeft.class, this::onClientLeft)
        .onMessage(StreamsClosed.class, closed -> onStreamsClosed())
        .onMessage(LimitsAnswered.class, answered -> onLimitsAnswered())
        .onMessage(ConnectionChanged.class, this::onConnectionChanged)
        .onMessage(Checked.class, this::onChecked)
        .onMessage(Moved.class, this::onMoved)
        .onMessage(RemovalDue.class, this::onRemovalDue)
        .onMessage(Endpoints.class, this::onEndpoints)
        .onMessage(SweepDue.class, this::onSweepDue)
        .build();
  }

  // ---- requests

  private Behavior<WireMessage> onRequest(HttpRequest request) {
    if (!closedStreams.isEmpty()) {
      onStreamsClosed(); // a full mailbox may have dropped the message
    }
    if (!limitAnswers.isEmpty()) {
      onLimitsAnswered();
    }
    HttpResponse refusal = limit.refusal(request);
    Lane lane = refusal == null ? laneOf(request) : null;
    if (lane != null) {
      Forwarder forwarder = backendOf(lane, request).forwarder;
      Exchange exchange =
          new Exchange(
              request,
              forwarder,
              lane.rules(),
              lane.retries(),
              env.monotonicNanos(),
              env.serving());
      if (lane.rules().abortOnClose() && request.deadlineNanos() == HttpRequest.UNKNOWN) {
        ActorRef<WireMessage> self = getContext().getSelf();
        ((ProgramEnv) env).onHangup(request.replyTo(), () -> self.tell(new ClientLeft(exchange)));
      }
      if (lane.guard() == null) {
        forwarder.arrived(exchange);
      } else {
        lane.guard().admit(exchange, this::limitAnswered);
      }
      if (memory != null) {
        memory.arrived();
      }
    } else {
      HttpResponse answer = refusal == null ? HttpResponse.NOT_FOUND : refusal;
      meter.answered(answer.status(), 0);
      env.reply(request.replyTo(), answer);
    }
    return account();
  }

  /** Runs in a turn of the limits' actor. */
  private void limitAnswered(Runnable step) {
    limitAnswers.add(step);
    if (limitAnswers.size() == 1) {
      getContext().getSelf().tell(new LimitsAnswered());
    }
  }

  private Behavior<WireMessage> onLimitsAnswered() {
    limitAnswers.forEach(Runnable::run);
    limitAnswers.clear();
    return account();
  }

  private Backend backendOf(Lane lane, HttpRequest request) {
    return split == null
        ? lane.backend()
        : subset(split.choose(request.headers(), subsets.nextLong()));
  }

  private Behavior<WireMessage> account() {
    if (memory != null) {
      memory.hold(
          frontend.accepted(), clients.size(), connections == null ? 0 : connections.open());
    }
    return this;
  }

  private @Nullable Lane laneOf(HttpRequest request) {
    String host = request.headers().getOrDefault(Headers.HOST, "");
    for (Lane lane : lanes) {
      if (lane.route().takesPath(request.path()) && lane.route().takesHost(host)) {
        return lane;
      }
    }
    return null;
  }

  private Behavior<WireMessage> onKept(WireMessage message) {
    HttpRequest request = clients.accept(message);
    return request == null ? account() : onRequest(request);
  }

  @Override
  public void ask(
      Exchange exchange, UpstreamHost host, @Nullable Duration connectTimeout, Duration timeout) {
    long now = env.monotonicNanos();
    Function<ReplyTo, HttpRequest> upstream =
        replyTo -> {
          exchange.lastTry = replyTo;
          return exchange.request.proxied(replyTo, now);
        };
    Purpose purpose = exchange.tried.isEmpty() ? Purpose.REQUEST : Purpose.RETRY;
    Address to = host.address;
    Function<Outcome, Answered> plain = outcome -> new Answered(exchange, TryResult.of(outcome));
    BiFunction<Outcome, Boolean, Answered> timed =
        (outcome, connected) -> new Answered(exchange, new TryResult(outcome, connected));
    if (connections == null) {
      if (connectTimeout == null) {
        env.request(purpose, to, upstream, timeout, plain);
      } else {
        env.request(purpose, to, upstream, connectTimeout, timeout, timed);
      }
      return;
    }
    if (connectTimeout == null) {
      connections.request(
          purpose,
          to,
          upstream,
          timeout,
          (on, outcome) -> new AnsweredOn(on, plain.apply(outcome)));
    } else {
      connections.request(
          purpose,
          to,
          upstream,
          connectTimeout,
          timeout,
          on -> timed.andThen(answered -> new AnsweredOn(on, answered)));
    }
    meter.connections(connections);
  }

  @Override
  public void startWait(Exchange exchange, Duration wait) {
    timers.startSingleTimer(exchange, new WaitOver(exchange), wait);
  }

  @Override
  public void cancelWait(Exchange exchange) {
    timers.cancel(exchange);
  }

  @Override
  public HttpResponse relay(
      Exchange exchange, HttpResponse answer, StreamId upstream, Duration silenceLimit) {
    streams = streams == null ? new Streams(env, true) : streams;
    ActorRef<WireMessage> self = getContext().getSelf();
    Runnable closed =
        () -> {
          closedStreams.add(exchange);
          if (closedStreams.size() == 1) {
            self.tell(new StreamsClosed());
          }
        };
    return streams.open(
        exchange.request, answer, new Streams.Terms(upstream, silenceLimit, 0, closed));
  }

  private Behavior<WireMessage> onStreamsClosed() {
    closedStreams.forEach(exchange -> exchange.forwarder.closed(exchange));
    closedStreams.clear();
    return account();
  }

  private Behavior<WireMessage> onClientLeft(ClientLeft left) {
    Exchange exchange = left.exchange();
    exchange.hasClientLeft = true;
    if (exchange.trying) {
      ReplyTo open = Objects.requireNonNull(exchange.lastTry);
      env.giveUp(open);
      env.send(Objects.requireNonNull(exchange.host).address, new Hangup(open));
    } else if (exchange.queue != null || timers.isTimerActive(exchange)) {
      startWait(exchange, Duration.ZERO);
    }
    return this;
  }

  private Behavior<WireMessage> onWaitOver(WaitOver over) {
    over.exchange().forwarder.waited(over.exchange());
    return account();
  }

  private Behavior<WireMessage> onAnswered(Answered answered) {
    answered.exchange().forwarder.answered(answered.exchange(), answered.result());
    return account();
  }

  private Behavior<WireMessage> onAnsweredOn(AnsweredOn on) {
    if (connections != null) {
      connections.release(on.connection(), on.answered().result().outcome());
      meter.connections(connections);
    }
    return onAnswered(on.answered());
  }

  private Behavior<WireMessage> onConnectionChanged(ConnectionChanged changed) {
    if (connections != null) {
      connections.handle(changed.event());
      meter.connections(connections);
    }
    return account();
  }

  // ---- health

  private Behavior<WireMessage> onSweepDue(SweepDue due) {
    for (Backend backend : backends.values()) {
      backend.health.sweep();
      backend.forwarder.proceed();
    }
    return this;
  }

  private Behavior<WireMessage> onChecked(Checked checked) {
    checked.backend().health.checked(checked.host(), checked.result());
    checked.backend().forwarder.proceed();
    return this;
  }

  // ---- hosts that come and go

  private Behavior<WireMessage> onMoved(Moved moved) {
    Backend backend = moved.backend();
    long delayNanos = config.removalDelay().toNanos();
    if (delayNanos == 0) {
      move(backend, moved.hosts(), Journal.WRITE);
      return this;
    }
    for (Address known : backend.health.addresses()) {
      if (moved.hosts().contains(known)) {
        backend.dropAtNanos.remove(known);
      } else if (!Objects.equals(known, backend.registry)) {
        backend.dropAtNanos.putIfAbsent(known, env.monotonicNanos() + delayNanos);
      }
    }
    moveLate(backend, moved.hosts());
    return this;
  }

  private Behavior<WireMessage> onRemovalDue(RemovalDue due) {
    List<Address> present = new ArrayList<>(due.backend().health.addresses());
    present.removeAll(due.backend().dropAtNanos.keySet());
    moveLate(due.backend(), present);
    return this;
  }

  /** Uses the present hosts, and those whose removalDelay has not passed. */
  private void moveLate(Backend backend, List<Address> present) {
    long now = env.monotonicNanos();
    backend.dropAtNanos.values().removeIf(at -> at <= now);
    List<Address> used = new ArrayList<>(present);
    used.addAll(backend.dropAtNanos.keySet());
    move(backend, used, Journal.WRITE);
    backend.meter.departed(backend.dropAtNanos.size());
    backend.dropAtNanos.values().stream()
        .min(Long::compare)
        .ifPresent(
            at ->
                timers.startSingleTimer(
                    backend, new RemovalDue(backend), Duration.ofNanos(at - now)));
  }

  /** A listener writes no events: each sidecar of a cluster would repeat them. */
  private Behavior<WireMessage> onEndpoints(Endpoints endpoints) {
    split = endpoints.split();
    move(lanes.get(0).backend(), split == null ? endpoints.addresses() : List.of(), Journal.SKIP);
    if (split != null) {
      split.subsets().forEach(one -> move(subset(one), one.addresses(), Journal.SKIP));
    }
    return account();
  }

  /** Each subset has its own limits and ejections, as a cluster of Envoy. */
  private Backend subset(Split.Subset subset) {
    String name = config.target() + "." + subset.name();
    if (!backends.containsKey(name)) {
      addBackend(name, new Upstream(List.of(), null), meter.another(name));
    }
    return Objects.requireNonNull(backends.get(name));
  }

  private void move(Backend backend, List<Address> hosts, Journal journal) {
    for (Address known : List.copyOf(backend.health.addresses())) {
      if (!hosts.contains(known)) {
        boolean isFailing = backend.health.isFailing(known);
        remove(backend, known);
        if (journal == Journal.WRITE) {
          backend.meter.removed(known, isFailing);
        }
      }
    }
    for (Address address : hosts) {
      if (!backend.health.addresses().contains(address)) {
        add(backend, address);
        if (journal == Journal.WRITE) {
          backend.meter.happened("upstream-added", address);
        }
      }
    }
    backend.health.publish();
    backend.forwarder.proceed();
  }

  private void add(Backend backend, Address address) {
    HealthCheck check = config.healthCheck();
    backend.health.add(address);
    if (check != null) {
      ActorRef<WireMessage> self = getContext().getSelf();
      Checker.Report report = result -> self.tell(new Checked(backend, address, result));
      // A host may be added again while its old checker is still stopping.
      String name = "check-" + address.host() + "-" + checkersMade++;
      backend.checkers.put(
          address, env.spawn(name, Checker.spec(check, config.product(), address, report)));
    }
  }

  /** Removes a host; its open requests run to completion. */
  private void remove(Backend backend, Address address) {
    backend.health.remove(address);
    if (connections != null) {
      connections.leave(address);
    }
    ActorRef<HttpChecker.Command> checker = backend.checkers.remove(address);
    if (checker != null) {
      getContext().stop(checker);
    }
  }
}
