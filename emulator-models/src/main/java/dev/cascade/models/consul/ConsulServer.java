package dev.cascade.models.consul;

import dev.cascade.models.gossip.Agents;
import dev.cascade.models.gossip.MemberEvent;
import dev.cascade.models.machine.Exec;
import dev.cascade.models.machine.Program;
import dev.cascade.models.raft.Calls;
import dev.cascade.models.raft.LeaderCall;
import dev.cascade.models.raft.RaftMessage;
import dev.cascade.models.raft.RaftNode;
import dev.cascade.models.raft.RaftSetup;
import dev.cascade.models.raft.SlowFlushes;
import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Vital;
import dev.cascade.node.WireMessage;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/** A Consul server: it serves the keys, catalog and sessions replicated among the servers. */
public final class ConsulServer extends AbstractBehavior<WireMessage> {
  /** The metrics of each server. */
  public static final List<MetricInfo> METRICS =
      Stream.concat(
              RaftNode.METRICS.stream(),
              Stream.of(
                  MetricInfo.gauge("consul_kv_keys", "Keys in the store of a server.", "service"),
                  MetricInfo.gauge("consul_calls_open", "Unanswered calls at a server.", "service"),
                  MetricInfo.counter(
                      "consul_calls_total",
                      "Client calls by answer: 200, 404, 500 or refused.",
                      "service",
                      "op",
                      "status")))
          .toList();

  /** The events of each server. */
  public static final List<EventInfo> EVENTS = RaftNode.EVENTS;

  /** Further metrics of a server with a catalog. */
  static final List<MetricInfo> CATALOG_METRICS =
      List.of(
          MetricInfo.gauge("consul_catalog_nodes", "Nodes in the catalog of a server.", "service"),
          MetricInfo.gauge(
                  "consul_catalog_critical_nodes", "Nodes whose serfHealth is critical.", "service")
              .vital(Vital.of(Vital.Way.GREATEST, "nodes critical: #")),
          MetricInfo.gauge(
              "consul_healthy_instances",
              "Healthy instances in a server's catalog, by the service (of) that they belong to."
                  + " The label service is the servers' entry.",
              "service",
              "of"),
          MetricInfo.counter(
              "consul_catalog_growth_total",
              "Nodes by which a server's catalog grew while it led.",
              "service"),
          MetricInfo.counter(
                  "consul_heartbeats_late_total",
                  "Times that a leader sent its heartbeats late, as lists had all its cores.",
                  "service")
              .role(MetricInfo.Role.STARVED),
          MetricInfo.counter(
                  "consul_lists_total",
                  "Lists of the catalog that a server has begun to build.",
                  "service",
                  "work")
              .role(MetricInfo.Role.COSTLY_WORK),
          MetricInfo.gauge("consul_sessions", "Sessions that a server knows.", "service"),
          MetricInfo.gauge("consul_locks", "Keys that a session holds.", "service"),
          MetricInfo.counter(
              "consul_member_events_dropped_total",
              "Member events dropped because the leader's queue was full.",
              "service"),
          MetricInfo.histogram(
              "consul_reconcile_seconds",
              "Duration of the leader's passes over all members.",
              "service"));

  /** Further events of a server with a catalog. */
  static final List<EventInfo> CATALOG_EVENTS =
      List.of(
          new EventInfo(
              "node-critical",
              List.of("service", "node"),
              "The leader wrote into the catalog that a node is dead."),
          new EventInfo(
              "node-deregistered",
              List.of("service", "node"),
              "The leader removed a node that left, or that its agent does not know."),
          new EventInfo(
              "session-ended",
              List.of("service", "session", "node"),
              "A session was destroyed, was not renewed in time, or lost its node."));

  /** A server that is a plain program does not know its host; the slice is Go's forcePreemptNS. */
  private static final ListThreads.Cores ONE_CORE = new ListThreads.Cores(1, Duration.ofMillis(10));

  private final Env<WireMessage> env;
  private final ConsulConfig config;
  private final String service;
  private final CatalogConfig catalogConfig;
  private final ServerState state;
  private final RaftNode node;
  private final Calls calls;
  private final SlowFlushes flushes;
  private final ListThreads listThreads;
  private final BlockingQueries blockingQueries;
  private final SessionTimers sessionTimers;
  private final @Nullable ActorRef<WireMessage> reconciler;
  private final RandomStream sessionIds;
  private final Metrics.Gauge keys;
  private final Metrics.Gauge open;
  private @Nullable CatalogMeter catalogMeter;
  private final Set<Address> failedServers = new TreeSet<>(); // as gossip has them
  private boolean wasReady;

  private ConsulServer(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      Exec exec,
      ConsulConfig config,
      CatalogConfig catalogConfig,
      List<ConsulModelConfig.GivenFailed> givenFailed,
      ListThreads.Cores cores,
      boolean isMember,
      RaftSetup setup) {
    super(env.context());
    this.env = env;
    this.config = config;
    this.catalogConfig = catalogConfig;
    this.service = setup.service();
    this.keys = env.metrics().gauge("consul_kv_keys", "service", service);
    this.open = env.metrics().gauge("consul_calls_open", "service", service);
    this.state = new ServerState(env::monotonicNanos, this::onSessionEnded);
    state.catalog.addGiven(givenFailed);
    this.sessionTimers = new SessionTimers(env, timers, state.sessions);
    this.sessionIds = env.random("session");
    this.reconciler =
        isMember
            ? env.spawn(
                Reconciler.NAME,
                Reconciler.spec(
                    catalogConfig,
                    env.self(),
                    state.catalog,
                    service,
                    event -> note(event, setup.members())))
            : null;
    this.listThreads = new ListThreads(env, service, cores);
    this.blockingQueries =
        new BlockingQueries(env, timers, state, catalogConfig, listThreads, config.openCalls());
    this.node = new RaftNode(env, timers, exec, setup, state);
    this.calls =
        new Calls(env, timers, node, new Desk(), config.leaderlessHold(), config.openCalls());
    this.flushes = SlowFlushes.ofConsul(env, node, call -> calls.take((ConsulCall) call));
    env.costs(this::cost);
    show();
  }

  /**
   * The program of a server.
   *
   * @param service the cluster's name in metrics
   * @param servers all servers, the one on this host included, in the same order everywhere
   */
  public static Program program(String service, ConsulConfig config, List<Address> servers) {
    return program(service, config, CatalogConfig.DEFAULT, List.of(), ONE_CORE, false, servers);
  }

  /**
   * The program of a server that may reconcile its catalog with gossip membership.
   *
   * @param isMember whether there is a gossip agent on its host
   */
  static Program program(
      String service,
      ConsulConfig config,
      CatalogConfig catalog,
      List<ConsulModelConfig.GivenFailed> givenFailed,
      ListThreads.Cores cores,
      boolean isMember,
      List<Address> servers) {
    RaftSetup setup = new RaftSetup(service, servers, config.timing(), true);
    return (env, exec) ->
        Behaviors.withTimers(
            timers ->
                new ConsulServer(
                    env, timers, exec, config, catalog, givenFailed, cores, isMember, setup));
  }

  /** Writes wait for the disk; other messages are handled in memory. */
  private Cost cost(WireMessage message) {
    if (message instanceof ListThreads.Job || message instanceof BlockingQueries.Notice) {
      return Cost.FREE;
    }
    if (message instanceof SlowFlushes.Flushed) {
      return flushes.cost();
    }
    Duration cpu = config.messageCpu();
    if (message instanceof ConsulCall call && node.isReady()) {
      cpu = cpu.plus(catalogConfig.entryCpu().multipliedBy(entries(call)));
    }
    return writes(message) ? Cost.of(cpu, config.sync()) : Cost.work(cpu);
  }

  private boolean writes(WireMessage message) {
    return SlowFlushes.isWritten(message)
        || (message instanceof ConsulCall call && !call.isRead() && node.isReady());
  }

  /** Entries of the catalog that a call reads or writes, except those of a list. */
  private int entries(ConsulCall call) {
    Catalog catalog = state.catalog;
    if (call instanceof ConsulCall.Query query) {
      boolean isOfNode = query.question() == ConsulCall.Query.Question.NODE;
      return isOfNode ? catalog.servicesOf(query.key()).size() : 0;
    }
    if (call instanceof ConsulCall.Change change) {
      return switch (change.operation()) {
        case REGISTER, DEREGISTER -> 1;
        case NODE_PASSING, NODE_CRITICAL, DEREGISTER_NODE ->
            1 + catalog.servicesOf(change.key()).size();
        case CREATE_SESSION, DESTROY_SESSION, ACQUIRE, RELEASE -> 0;
      };
    }
    return 0;
  }

  /**
   * CPU time of a list. Both kinds visit the instances on dead nodes: the names of the services are
   * collected from all instances (Store.Services, agent/consul/state/catalog.go), and the client's
   * agent drops the unhealthy ones.
   */
  private long listNanos(ConsulCall.Query query) {
    Catalog catalog = state.catalog;
    long entryNanos = catalogConfig.entryCpu().toNanos();
    return switch (query.question()) {
      case SERVICES, WATCH ->
          catalog.instanceCount() * catalogConfig.scanCpu().toNanos()
              + catalog.services().size() * entryNanos;
      case HEALTHY -> catalog.nodesOf(query.key()).size() * entryNanos;
      case NODE, LOCK, RENEW_SESSION -> 0;
    };
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(ConsulCall.class, this::onCallOrRaft)
        .onMessage(ListThreads.Job.class, this::onListJob)
        .onMessage(BlockingQueries.Notice.class, this::onQueryNotice)
        .onMessage(RaftMessage.class, this::onCallOrRaft)
        .onMessage(SlowFlushes.Flushed.class, flushed -> onFlushed())
        .onMessage(RaftNode.Due.class, this::onDue)
        .onMessage(Calls.Notice.class, this::onNotice)
        .onMessage(SessionTimers.Notice.class, this::onSessionNotice)
        .onMessage(Encrypt.class, this::onEncrypt)
        .build();
  }

  private Behavior<WireMessage> onCallOrRaft(WireMessage message) {
    flushes.take(message, writes(message));
    return show();
  }

  private Behavior<WireMessage> onFlushed() {
    flushes.flushed();
    return show();
  }

  private Behavior<WireMessage> onListJob(ListThreads.Job job) {
    listThreads.run(job);
    return this;
  }

  private Behavior<WireMessage> onQueryNotice(BlockingQueries.Notice notice) {
    blockingQueries.on(notice);
    return show();
  }

  private Behavior<WireMessage> onDue(RaftNode.Due due) {
    boolean isStarved = node.missesHeartbeat() && listThreads.hasWork();
    if (isStarved) {
      env.resume(Cause.NONE);
      env.metrics().counter("consul_heartbeats_late_total", "service", service).increment();
    }
    node.heldUpBy(isStarved ? env.cause() : Cause.NONE);
    node.due();
    return show();
  }

  private Behavior<WireMessage> onNotice(Calls.Notice notice) {
    calls.on(notice);
    return show();
  }

  private Behavior<WireMessage> onSessionNotice(SessionTimers.Notice notice) {
    sessionTimers.on(notice);
    return show();
  }

  private Behavior<WireMessage> onEncrypt(Encrypt command) {
    Agents.restart(env, command.encryption());
    env.control().restart(env.self().topProcess());
    return this;
  }

  private void onSessionEnded(Sessions.Session session) {
    sessionTimers.ended(session.id());
    if (wasReady) {
      env.event(
          "session-ended", "service", service, "session", session.id(), "node", session.node());
    }
  }

  private void note(MemberEvent event, List<Address> servers) {
    for (Address server : servers) {
      if (event.member().equals(Agents.of(server.host()))) {
        switch (event.kind()) {
          case JOINED, UPDATED -> failedServers.remove(server);
          case FAILED, LEFT, REAPED -> failedServers.add(server);
        }
      }
    }
  }

  private Behavior<WireMessage> show() {
    failedServers.forEach(calls::failForwardedTo);
    boolean hasLed = wasReady; // a new leader first applies what others have added
    if (wasReady != node.isReady()) {
      wasReady = !wasReady;
      sessionTimers.lead(wasReady);
      if (reconciler != null) {
        reconciler.tell(new Reconciler.Lead(wasReady));
      }
    }
    keys.set(state.values.size());
    blockingQueries.wake();
    open.set(calls.size() + blockingQueries.size());
    if (catalogMeter == null && state.catalog.size() > 0) {
      catalogMeter = new CatalogMeter(env.metrics(), service);
    }
    if (catalogMeter != null) {
      if (catalogMeter.show(state, hasLed)) {
        listThreads.catalogGrew();
      }
    }
    return this;
  }

  /** How calls are answered. */
  private final class Desk implements Calls.Desk {
    @Override
    public @Nullable String command(LeaderCall call) {
      return state.command((ConsulCall) call, () -> Long.toHexString(sessionIds.nextLong()));
    }

    @Override
    public WireMessage read(LeaderCall call) {
      if (call instanceof ConsulCall.ListKeys list) {
        return new ConsulReply.Values(state.values.startingWith(list.key()));
      }
      if (call instanceof ConsulCall.Query query) {
        return read(query);
      }
      if (call instanceof ConsulCall.WatchHealth watch) {
        return blockingQueries.isFull()
            ? new ConsulReply.Failed("too many blocking queries")
            : new ConsulReply.Index(state.catalog.indexOf(watch.key()));
      }
      if (call instanceof ConsulCall.Change) {
        return new ConsulReply.Denied();
      }
      String value = state.values.get(((ConsulCall) call).key());
      return value == null ? new ConsulReply.NoSuchKey() : new ConsulReply.Value(value);
    }

    private WireMessage read(ConsulCall.Query query) {
      Catalog catalog = state.catalog;
      return switch (query.question()) {
        case SERVICES -> new ConsulReply.Names(List.copyOf(catalog.services()));
        case WATCH -> new ConsulReply.Index(catalog.instanceChanges());
        case NODE -> new ConsulReply.Names(List.copyOf(catalog.servicesOf(query.key())));
        case HEALTHY -> new ConsulReply.Names(catalog.healthyNodesOf(query.key()));
        case LOCK -> {
          String value = state.values.get(query.key());
          yield value == null
              ? new ConsulReply.NoSuchKey()
              : new ConsulReply.Lock(value, state.sessions.holder(query.key()));
        }
        case RENEW_SESSION ->
            sessionTimers.renew(query.key()) ? new ConsulReply.Done() : new ConsulReply.NoSuchKey();
      };
    }

    @Override
    public boolean sendsLater(LeaderCall call, WireMessage answer) {
      if (call instanceof ConsulCall.WatchHealth watch && answer instanceof ConsulReply.Index) {
        blockingQueries.take(watch);
        return true;
      }
      long nanos = call instanceof ConsulCall.Query query ? listNanos(query) : 0;
      if (nanos > 0) {
        listThreads.begin(new ListThreads.Job(call.replyTo(), answer, nanos));
      }
      return nanos > 0;
    }

    /**
     * A forwarded call has no time-out (Server.forward, agent/consul/rpc.go). Gossip stands in for
     * the keep-alive of its connection, so a server without gossip does not wait.
     */
    @Override
    public boolean waitsForSlowLeader() {
      return reconciler != null;
    }

    @Override
    public WireMessage failed(LeaderCall call, String reason) {
      return new ConsulReply.Failed(reason);
    }

    @Override
    public void answered(LeaderCall call, @Nullable WireMessage answer) {
      if (answer instanceof ConsulReply.Session created && node.isReady()) {
        sessionTimers.renew(created.id());
      }
      if (!call.forwarded()) {
        env.metrics()
            .counter(
                "consul_calls_total",
                "service",
                service,
                "op",
                ((ConsulCall) call).op(),
                "status",
                status(answer))
            .increment();
      }
    }
  }

  private static String status(@Nullable WireMessage answer) {
    if (answer == null) {
      return "refused";
    }
    return answer instanceof ConsulReply.Failed
        ? "500"
        : answer instanceof ConsulReply.NoSuchKey ? "404" : "200";
  }
}
