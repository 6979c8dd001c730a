package dev.cascade.models.database;

import dev.cascade.models.http.PoolBudget;
import dev.cascade.models.keys.Keys;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.pooler.PoolerConfig;
import dev.cascade.models.recovery.Recovery;
import dev.cascade.models.workload.Members;
import dev.cascade.models.workload.MemoryForecast;
import dev.cascade.models.workload.OnHost;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.models.workload.Stateful;
import dev.cascade.models.workload.Volume;
import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.Boot;
import dev.cascade.node.Demand;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Facility;
import dev.cascade.node.Forecast;
import dev.cascade.node.HostSpec;
import dev.cascade.node.LevelSpec;
import dev.cascade.node.MemoryUse;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Occupancy;
import dev.cascade.node.Offer;
import dev.cascade.node.Placement;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.Profile;
import dev.cascade.node.Reference;
import dev.cascade.node.ResourceCheck;
import dev.cascade.node.Resources;
import dev.cascade.node.Roles;
import dev.cascade.node.Site;
import dev.cascade.node.Surroundings;
import dev.cascade.node.Utilization;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A primary and its replicas, on hosts of their own or in pods. */
public final class DatabaseModel implements Stateful<DatabaseConfig>, Roles {
  /** Name of the server process on each host. */
  public static final String PROCESS = "database";

  private static final String TEMPLATE = "database";

  /** Template of the first host, the initial writer, with log replication. */
  private static final String PRIMARY_TEMPLATE = "primary";

  private static final Member.Peers ALONE = new Member.Peers(List.of(), null);

  @Override
  public String name() {
    return "database";
  }

  @Override
  public String summary() {
    return "A database with connections, row locks, and replicas that lag behind its writes and take over.";
  }

  @Override
  public List<String> products() {
    return List.of("postgres", "postgresql", "mysql", "mariadb", "rds", "aurora");
  }

  @Override
  public Class<DatabaseConfig> configType() {
    return DatabaseConfig.class;
  }

  @Override
  public Optional<Profile> profile(DatabaseConfig config) {
    return Optional.of(
        Profile.of(
            Profile.Kind.DATABASE,
            Profile.Limit.of(Occupancy.Kind.CONNECTIONS, config.slots(), "maxConnections")));
  }

  @Override
  public List<String> services(DatabaseConfig config) {
    return config.replication() == null ? List.of() : List.of(Monitor.WRITER, Monitor.READER);
  }

  @Override
  public Mark markOf(String service) {
    return new Mark("database_primary", service.equals(Monitor.WRITER) ? 1 : 0);
  }

  /** With a log, replicas refuse writes: only the writer is asked for them. */
  @Override
  public Offer offer(String entry, DatabaseConfig config, Surroundings others) {
    boolean all = config.replication() == null || Monitor.WRITER.equals(Reference.service(entry));
    return new Offer(
            config.queries().stream()
                .filter(query -> all || !query.write())
                .map(Query::path)
                .toList())
        .closingConnections(config.queue().capacity() > 0 && !config.hasPooler())
        .limitedTo(
            (long) (config.hasPooler() ? config.pooler(entry).maxClientConn() : config.slots())
                * hostsBehind(entry, others),
            config.preset() != null);
  }

  /** The hosts that share the connections and reads of a name. */
  private static int hostsBehind(String name, Surroundings others) {
    int hosts = others.replicas(Reference.owner(name));
    return switch (String.valueOf(Reference.service(name))) {
      case Monitor.WRITER -> 1;
      case Monitor.READER -> Math.max(1, hosts - 1);
      default -> hosts;
    };
  }

  private Stream<String> names(String entry, DatabaseConfig config) {
    return Stream.concat(
        Stream.of(entry), services(config).stream().map(name -> Reference.name(entry, name)));
  }

  @Override
  public void check(String entry, DatabaseConfig config, Surroundings others) {
    new LockWarnings(entry, config, others).check();
    LockStore.of(config).ifPresent(store -> store.check(entry, others));
    names(entry, config).forEach(name -> PoolBudget.warn(entry, "maxConnections", name, others));
    if (config.hasPooler()) {
      PoolerConfig pooler = config.pooler(entry);
      others.warning(
          entry,
          "queue",
          "The preset's database has no queue, so this runs as PgBouncer with a pool of %d in front of a database with %d connections; both start and end together, and a client too many is refused. Maybe say it exactly: no queue, the database's own maxConnections, and clients that call {name: bouncer, model: pooler, config: {target: %s, poolSize: %d, maxClientConn: %d, queryWaitTimeout: %s}}?"
              .formatted(
                  pooler.poolSize(),
                  config.behindPooler().maxConnections(),
                  entry,
                  pooler.poolSize(),
                  pooler.maxClientConn(),
                  pooler.queryWaitTimeout()));
    }
    ReplicationConfig replication = config.replication();
    SynchronousConfig synchronous = replication == null ? null : replication.synchronous();
    if (synchronous != null && synchronous.replicas() >= others.replicas(entry)) {
      others.problem(
          entry,
          "synchronous",
          "The replicas (%d) that writes wait for must be fewer than the hosts (%d) of (%s). Maybe replicas: %d?"
              .formatted(
                  synchronous.replicas(),
                  others.replicas(entry),
                  entry,
                  synchronous.replicas() + 1));
    }
  }

  @Override
  public boolean workersAreConnections() {
    return true;
  }

  @Override
  public String process() {
    return PROCESS;
  }

  @Override
  public HostSpec host(DatabaseConfig config) {
    return HostSpec.cores(config.cores())
        .discipline(config.cpuDiscipline())
        .diskSpace(config.diskSpace());
  }

  @Override
  public @Nullable Resources resources(DatabaseConfig config) {
    return config.resources();
  }

  @Override
  public @Nullable LogConfig logs(DatabaseConfig config) {
    return config.logs();
  }

  @Override
  public List<String> failures() {
    return List.of("database_queries_total");
  }

  @Override
  public List<Reference> references(DatabaseConfig config) {
    return ProgramLog.references(
        logs(config), LockStore.of(config).map(LockStore::reference).stream().toList());
  }

  @Override
  public Optional<String> whyNotScaled() {
    return Optional.of(
        "one primary takes all writes, and a new replica would need a copy of its data. Maybe scale a pooler or a cache in front of it?");
  }

  @Override
  public void place(Placement<DatabaseConfig> placement) {
    DatabaseConfig config = placement.config();
    String entry = placement.entry();
    int hosts = placement.replicas();
    Map<String, Keys> rows = QueryExecutor.rows(config);
    if (config.replication() != null) {
      placeReplicated(placement, config.replication(), rows);
      return;
    }
    placement.template(TEMPLATE, host(config), boot -> boot(boot, entry, config, rows, hosts));
    placement.serves(TEMPLATE, PROCESS);
    placement.replicas(TEMPLATE);
  }

  private void placeReplicated(
      Placement<DatabaseConfig> placement, ReplicationConfig replication, Map<String, Keys> rows) {
    DatabaseConfig config = placement.config();
    String entry = placement.entry();
    List<String> zones = placement.zones();
    List<String> hosts = new ArrayList<>();
    for (int i = 1; i <= placement.replicas(); i++) {
      hosts.add(entry + "-" + i);
    }
    FailoverConfig failover = replication.failover();
    String monitor = entry + "-" + Monitor.PROCESS;
    Member.Peers peers =
        new Member.Peers(hosts, failover == null ? null : Address.of(monitor, Monitor.PROCESS));
    DatabaseServer.Role none = new DatabaseServer.Role(null, List.of());
    for (String template : List.of(PRIMARY_TEMPLATE, TEMPLATE)) {
      placement.template(
          template,
          host(config),
          boot -> {
            OnHost.start(
                boot, this, config, DatabaseServer.spec(entry, config, rows, none, peers, boot));
            if (failover != null) {
              boot.start(
                  Agent.PROCESS, Agent.spec(failover, Address.of(monitor, Monitor.PROCESS), boot));
            }
          });
      placement.serves(template, PROCESS);
    }
    placement.serves(PRIMARY_TEMPLATE, Monitor.WRITER, PROCESS);
    placement.serves(hosts.size() > 1 ? TEMPLATE : PRIMARY_TEMPLATE, Monitor.READER, PROCESS);
    for (int i = 0; i < hosts.size(); i++) {
      placement.host(
          hosts.get(i), zones.get(i % zones.size()), i == 0 ? PRIMARY_TEMPLATE : TEMPLATE);
    }
    placeMonitor(
        placement,
        Monitor.PROCESS,
        Address.of(monitor, Monitor.PROCESS),
        entry,
        replication,
        hosts);
  }

  private static void placeMonitor(
      Placement<?> placement,
      String template,
      Address monitor,
      String database,
      ReplicationConfig replication,
      List<String> members) {
    FailoverConfig failover = replication.failover();
    if (failover == null) {
      return;
    }
    placement.template(
        template,
        HostSpec.cores(1),
        boot ->
            boot.start(
                Monitor.PROCESS, Monitor.spec(failover, replication.chosenStandbys(), members)));
    // In the last zone, so that a cut between two zones leaves it with a replica.
    List<String> zones = placement.zones();
    placement.quorum(monitor.host(), template, zones.get(zones.size() - 1), failover.zone());
    for (String name : List.of(Monitor.WRITER, Monitor.READER)) {
      placement.registry(Reference.name(database, name), monitor.child(name));
    }
  }

  @Override
  public boolean needsMembers(DatabaseConfig config) {
    return config.replication() != null;
  }

  @Override
  public List<?> sharedSettings(DatabaseConfig config) {
    return Stream.ofNullable(config.replication()).toList();
  }

  @Override
  public void placeBeside(Placement<?> cluster, Members members, DatabaseConfig config) {
    List<Address> all = members.addresses();
    cluster.servesAt(Reference.name(members.name(), Monitor.WRITER), all.subList(0, 1));
    cluster.servesAt(
        Reference.name(members.name(), Monitor.READER),
        all.size() == 1 ? all : all.subList(1, all.size()));
    Address monitor = members.coordinator(Monitor.PROCESS);
    placeMonitor(
        cluster,
        monitor.host(),
        monitor,
        Reference.name(members.cluster(), members.name()),
        Objects.requireNonNull(config.replication()),
        all.stream().map(MemberNames::of).toList());
  }

  @Override
  public ProcessSpec<?> member(Members members, int index, DatabaseConfig config, Site site) {
    FailoverConfig failover = Objects.requireNonNull(config.replication()).failover();
    Address monitor = members.coordinator(Monitor.PROCESS);
    Member.Peers peers =
        new Member.Peers(
            members.addresses().stream().map(MemberNames::of).toList(),
            failover == null ? null : monitor);
    ProcessSpec<?> server =
        DatabaseServer.spec(
            members.name(),
            config,
            QueryExecutor.rows(config),
            new DatabaseServer.Role(null, List.of()),
            peers,
            site);
    return failover == null
        ? server
        : server.preparedBy(env -> env.spawn(Agent.PROCESS, Agent.spec(failover, monitor, site)));
  }

  private void boot(
      Boot boot, String entry, DatabaseConfig config, Map<String, Keys> rows, int hosts) {
    String primary = entry + "-1";
    DatabaseServer.Role role;
    if (boot.host().name().equals(primary)) {
      List<Address> replicas = new ArrayList<>();
      for (int i = 2; i <= hosts; i++) {
        replicas.add(Address.of(entry + "-" + i, Replica.PROCESS));
      }
      role = new DatabaseServer.Role(null, replicas);
    } else {
      boot.start(Replica.PROCESS, Replica.spec(entry, config));
      role = new DatabaseServer.Role(Address.of(primary, PROCESS), List.of());
    }
    OnHost.start(boot, this, config, DatabaseServer.spec(entry, config, rows, role, ALONE, boot));
  }

  @Override
  public ProcessSpec<?> program(String name, DatabaseConfig config, Site site) {
    DatabaseServer.Role primary = new DatabaseServer.Role(null, List.of());
    return DatabaseServer.spec(name, config, QueryExecutor.rows(config), primary, ALONE, site);
  }

  @Override
  public void checkPods(DatabaseConfig config, int pods) {
    Volume.requireNoSize(config.diskSpace());
    if (pods > 1 && config.replication() == null) {
      throw new IllegalArgumentException(
          "The replicas (%d) of a database in pods would each be a primary with locks of its own. Maybe 1, or add replication: {}?"
              .formatted(pods));
    }
  }

  @Override
  public boolean finishes() {
    return true;
  }

  @Override
  public boolean takesSlowdown() {
    return true;
  }

  @Override
  public List<Facility> unused(String entry, DatabaseConfig config, Surroundings others) {
    List<Facility> unused = new ArrayList<>();
    if (config.queries().stream().noneMatch(Query::write)) {
      unused.add(Facility.DISK);
    }
    if (others.replicas(entry) <= 1 && config.replication() == null) {
      unused.addAll(List.of(Facility.WALL_CLOCK, Facility.DATAGRAMS));
      if (config.queries().stream().allMatch(query -> query.cpu().mean().isZero())) {
        unused.add(Facility.CPU);
      }
    }
    return ProgramLog.unused(logs(config), unused);
  }

  @Override
  public List<MetricInfo> metrics() {
    return ProgramLog.metrics(
        Stream.concat(DatabaseServer.metrics().stream(), Recovery.METRICS.stream()).toList());
  }

  @Override
  public List<Action<DatabaseConfig, ?>> actions() {
    return List.of(new SwitchoverAction());
  }

  @Override
  public List<EventInfo> events() {
    return Stream.concat(Member.events().stream(), Recovery.EVENTS.stream()).toList();
  }

  @Override
  public Forecast<DatabaseConfig> forecast() {
    return new MemoryForecast<>(this) {
      @Override
      public List<ResourceCheck> checks(
          String entry, DatabaseConfig wanted, DatabaseConfig running, Load load) {
        List<ResourceCheck> checks = new ArrayList<>(super.checks(entry, wanted, running, load));
        checks.addAll(DiskUse.checks(entry, running, load));
        names(entry, running)
            .forEach(name -> PoolBudget.of(name, load.others()).ifPresent(checks::add));
        return checks;
      }

      @Override
      public List<String> warnings(
          String entry, DatabaseConfig config, List<Demand> asked, Surroundings others) {
        return queryLoad(entry, config, asked, others)
            .loginWarning(entry)
            .filter(warning -> others.pools(entry).isEmpty())
            .stream()
            .toList();
      }

      @Override
      protected @Nullable MemoryUse memory(DatabaseConfig config) {
        return config.memory();
      }

      @Override
      protected List<LevelSpec> levels(DatabaseConfig config) {
        return config.levels();
      }

      @Override
      protected @Nullable Resources resources(DatabaseConfig config) {
        return config.resources();
      }

      @Override
      protected double seconds(DatabaseConfig config, String path, Surroundings others) {
        return secondsToAnswer("", config, path, others);
      }

      @Override
      protected double mostOpen(String entry, DatabaseConfig config, Surroundings others) {
        return (double) config.maxConnections() + config.queue().capacity();
      }
    };
  }

  @Override
  public List<String> estimates(String entry, DatabaseConfig config, int replicas) {
    List<String> sentences = new ArrayList<>();
    for (Query query : config.queries()) {
      double hold = query.hold().mean().toNanos() / 1e9;
      RowLock lock = query.rowLock();
      if (lock != null && lock.mode() == RowLock.Mode.EXCLUSIVE && hold > 0) {
        sentences.add(
            String.format(
                Locale.ROOT,
                "%s can do %.1f/s of %s on one row: each locks it for %.1f ms.",
                entry,
                1 / hold,
                query.path(),
                hold * 1000));
      }
    }
    double apply = config.apply().mean().toNanos() / 1e9;
    if (replicas > 1 && apply > 0) {
      sentences.add(
          String.format(
              Locale.ROOT,
              "Replicas of %s apply %.1f changes/s; more writes than that let them lag.",
              entry,
              1 / apply));
    }
    ReplicationConfig replication = config.replication();
    if (replication != null && replication.failover() != null) {
      sentences.add(replication.failover().estimate(entry, replicas));
    }
    if (replication != null && replication.state() != null) {
      sentences.add(replication.state().estimate(entry));
    }
    return sentences;
  }

  /** Writes go to the primary, reads to all in turn. */
  @Override
  public List<Utilization> utilization(
      String entry, DatabaseConfig config, List<Demand> asked, Surroundings others) {
    return queryLoad(entry, config, asked, others).utilization();
  }

  private static QueryLoad queryLoad(
      String entry, DatabaseConfig config, List<Demand> asked, Surroundings others) {
    int hosts = others.replicas(Reference.owner(entry));
    int readers = hostsBehind(entry, others);
    double cores = others.cores(entry, OnHost.cores(config.cores(), config.resources()));
    return new QueryLoad(config, asked, hosts, readers, cores);
  }

  @Override
  public double secondsToAnswer(
      String entry, DatabaseConfig config, String path, Surroundings others) {
    return config.queries().stream()
        .filter(query -> query.path().equals(path))
        .mapToDouble(Query::seconds)
        .findFirst()
        .orElse(0);
  }
}
