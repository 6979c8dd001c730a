package dev.cascade.models.database;

import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.http.Connect;
import dev.cascade.models.http.HttpRequest;
import dev.cascade.models.http.HttpResponse;
import dev.cascade.models.http.KeptRequest;
import dev.cascade.models.http.Sessions;
import dev.cascade.models.http.TcpKeepalive;
import dev.cascade.models.keys.Keys;
import dev.cascade.models.pooler.Pooler;
import dev.cascade.models.pooler.PoolerConfig;
import dev.cascade.models.workload.Volume;
import dev.cascade.node.Address;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.Holder;
import dev.cascade.node.Levels;
import dev.cascade.node.MemoryAccount;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Occupancy;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Site;
import dev.cascade.node.TcpRequest;
import dev.cascade.node.WorkerPool;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The connections of one database host. */
final class DatabaseServer implements WorkerPool.Service<HttpRequest> {
  /**
   * A host's role in its database.
   *
   * @param primary the host that handles all writes; null if that is this host
   * @param replicas where it sends its changes; none if this host is no primary
   */
  record Role(@Nullable Address primary, List<Address> replicas) {
    Role {
      replicas = List.copyOf(replicas);
    }
  }

  private static final String POOLER = "pooler";

  private static final Sessions.Meter UNMEASURED =
      new Sessions.Meter() {
        @Override
        public void slots(int used, int idle) {}

        @Override
        public void refused() {}
      };

  private final Env<?> env;
  private final MemoryAccount memory;
  private final Levels levels;
  private final QueryExecutor executor;
  private final Sessions sessions;
  private final Sessions kept; // before a queue they hold no slot, as at a pooler
  private final boolean hasQueue;
  private final boolean hasBacklog;
  private final @Nullable Address pooler; // a child through which all clients go
  private final @Nullable Address monitor;
  private boolean wasWriter;
  private boolean isWarmWriter; // the first primary is not promoted

  private boolean isFinishing;
  private int open;
  private Occupancy.@Nullable Account idleSlots;
  private int idleNow;
  private int connections;

  private DatabaseServer(
      Env<?> env,
      String database,
      DatabaseConfig config,
      Map<String, Keys> rows,
      Role role,
      Member.Peers peers,
      @Nullable PoolerConfig front,
      boolean isCold) {
    this.env = env;
    this.monitor = peers.monitor();
    this.memory = MemoryAccount.open(env, config.memory());
    this.levels =
        new Levels(env, database, config.levels(), config.warmUp(), memory, () -> Volume.of(env));
    if (isCold) {
      levels.makeCold();
    }
    this.executor =
        new QueryExecutor(
            env,
            database,
            config,
            rows,
            role,
            peers,
            levels,
            request -> config.sessions().cancelAtNanos(request, env.monotonicNanos()));
    this.isWarmWriter =
        peers.hosts().size() < 2
            || (!isCold && peers.hosts().get(0).equals(MemberNames.of(env.self())));
    this.hasQueue = config.queue().capacity() > 0;
    this.hasBacklog = config.backlogInForce() != null;
    this.sessions = sessions(env, config, config.slots(), meter(env, database));
    this.kept = hasQueue ? sessions(env, config, Integer.MAX_VALUE, UNMEASURED) : sessions;
    this.pooler = front == null ? null : env.self().child(POOLER);
    if (front != null) {
      Address socket = Address.of(env.self().host(), process(env));
      env.spawn(POOLER, Pooler.spec(database, front, new Upstream(List.of(socket), null)));
    }
  }

  private static Sessions sessions(
      Env<?> env, DatabaseConfig config, int slots, Sessions.Meter meter) {
    return new Sessions(
        env,
        slots,
        config.sessions().idleSessionTimeout(),
        Objects.requireNonNullElse(config.sessions().tcpKeepalive(), TcpKeepalive.LINUX),
        meter);
  }

  /** The server's process, whose child is the pool's queue in which this runs. */
  private static String process(Env<?> env) {
    String queue = env.self().process();
    return queue.substring(0, queue.lastIndexOf('/'));
  }

  private Sessions.Meter meter(Env<?> env, String database) {
    Metrics metrics = env.metrics();
    String[] labels = {"database", database, "process", process(env)};
    Metrics.Gauge used = metrics.gauge("database_connections", labels);
    Metrics.Gauge held = metrics.gauge("database_connections_idle", labels);
    return new Sessions.Meter() {
      @Override
      public void slots(int inUse, int idle) {
        used.set(inUse);
        levels.connected(inUse - connections);
        connections = inUse;
        held.set(idle);
        if (idleSlots != null) {
          idleSlots.holding((long) idle - idleNow);
          idleNow = idle;
        }
      }

      @Override
      public void refused() {
        if (idleSlots != null) {
          idleSlots.refused();
        }
        metrics
            .counter("database_rejected_total", "database", database, "reason", "full")
            .increment();
      }
    };
  }

  /**
   * Returns the process spec of a server.
   *
   * @param rows the result of {@link QueryExecutor#rows}
   * @param role the host's role, used without log replication
   * @param peers the database's hosts, used with log replication
   */
  static ProcessSpec<HttpRequest> spec(
      String database,
      DatabaseConfig config,
      Map<String, Keys> rows,
      Role role,
      Member.Peers peers,
      Site site) {
    boolean isCold = !site.ranBeforeTheRun();
    PoolerConfig front = config.hasPooler() ? config.pooler(database) : null;
    DatabaseConfig server = front == null ? config : config.behindPooler();
    return new WorkerPool<HttpRequest>(
            server.slots(),
            server.queue(),
            new WorkerPool.Names("database", "query", List.of("database", database)),
            env -> new DatabaseServer(env, database, server, rows, role, peers, front, isCold))
        .spec(Duration.ZERO, server.backlogInForce());
  }

  static List<MetricInfo> metrics() {
    return Stream.of(
            WorkerPool.Names.documentation("database", "query", "database"),
            List.of(
                MetricInfo.gauge(
                    "database_connections",
                    "Connections that hold a slot: idle ones, and those with a query, even if its client has left.",
                    "database",
                    "process"),
                MetricInfo.gauge(
                        "database_connections_idle",
                        "Connections that pools keep open without a query.",
                        "database",
                        "process")
                    .role(MetricInfo.Role.WORKERS_HELD)),
            Pooler.METRICS,
            Member.metrics(),
            QueryExecutor.metrics())
        .flatMap(List::stream)
        .toList();
  }

  @Override
  public List<WorkerPool.Kind> kinds() {
    return executor.kinds();
  }

  @Override
  public @Nullable HttpRequest accept(Object message) {
    boolean isWriter = executor.isWriter();
    if (wasWriter && !isWriter) {
      kept.closeAll(); // a primary steps down by a restart
    } else if (isWriter && !wasWriter) {
      if (!isWarmWriter) {
        levels.makeCold();
      }
      isWarmWriter = false;
    }
    wasWriter = isWriter;
    if (pooler != null) {
      if (message instanceof TcpRequest request && !request.replyTo().client().equals(pooler)) {
        env.forward(pooler, request);
        return null;
      }
      if (message instanceof Connect.Close close && !close.connection().client().equals(pooler)) {
        env.send(pooler, close);
        return null;
      }
    }
    if (executor.isStopped()) { // a closed connection is refused, so no pool gets one
      if (message instanceof Connect connect) {
        kept.accept(new Connect.Close(connect.replyTo()));
      } else if (message instanceof KeptRequest request) {
        kept.accept(new Connect.Close(request.connection()));
      }
    }
    HttpRequest query = kept.accept(message);
    if (query != null && hasQueue && message instanceof KeptRequest) {
      kept.finished(query); // from here on it is like one on a connection of its own
    }
    return query;
  }

  @Override
  public boolean hasRoom(HttpRequest request) {
    return hasQueue || sessions.hasSlot(request);
  }

  @Override
  public Occupancy.Kind limitKind() {
    return Occupancy.Kind.CONNECTIONS;
  }

  @Override
  public Holder holder(String node, WorkerPool.Kind kind) {
    return new Holder(node, Holder.Kind.QUERY, kind.name());
  }

  @Override
  public void reportsTo(Occupancy workers) {
    idleSlots = workers.of(Holder.of(workers.limit().node(), Holder.Kind.CONNECTION));
  }

  @Override
  public boolean acceptsWhenFull() {
    return hasBacklog;
  }

  @Override
  public void finished(HttpRequest request) {
    sessions.finished(request);
  }

  @Override
  public int kindOf(HttpRequest request) {
    return executor.kindOf(request);
  }

  @Override
  public Cost cost(HttpRequest request) {
    sessions.started(request);
    return executor.cost(request);
  }

  @Override
  public void inFlight(int requests) {
    memory.inFlight(requests);
    open = requests;
    releaseIfFinished();
  }

  @Override
  public void finishing() {
    isFinishing = true;
    releaseIfFinished();
  }

  /** A server that shuts down in order gives up the primary's lock after its last query. */
  private void releaseIfFinished() {
    if (isFinishing && open == 0 && monitor != null) {
      env.send(monitor, new ReplicationWire.Release(MemberNames.of(env.self())));
    }
  }

  @Override
  public void serve(HttpRequest request, WorkerPool.Worker worker) {
    memory.served();
    executor.execute(request, worker);
  }

  @Override
  public void reject(HttpRequest request, Env<?> queue) {
    queue.reply(request.replyTo(), HttpResponse.SERVICE_UNAVAILABLE);
  }
}
