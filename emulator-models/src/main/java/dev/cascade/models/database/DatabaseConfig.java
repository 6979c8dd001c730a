package dev.cascade.models.database;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.pooler.PoolerConfig;
import dev.cascade.models.workload.OnHost;
import dev.cascade.models.workload.ProgramLog;
import dev.cascade.node.DiskSpace;
import dev.cascade.node.Guess;
import dev.cascade.node.HostSpec.CpuDiscipline;
import dev.cascade.node.LevelSpec;
import dev.cascade.node.Meaning;
import dev.cascade.node.Means;
import dev.cascade.node.MemoryUse;
import dev.cascade.node.Presets;
import dev.cascade.node.QueueSpec;
import dev.cascade.node.Resources;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.WarmUp;
import dev.cascade.random.DurationDistribution;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A database. Its first replica is the primary; the others answer reads, send writes on to it, and
 * apply its changes one after the other.
 */
@RecordBuilder
@Presets(Presets.Role.DATABASE)
@Scales.Complete
public record DatabaseConfig(
    @Means(Meaning.POOL)
        @Scales(Scaling.LIMIT)
        @JsonProperty("maxConnections")
        @JsonPropertyDescription(
            "Number of connections that each host has at once: those with a query, and the idle ones of pools. The default is max_connections: PostgreSQL's 100, or MySQL's 151 with the preset innodb.")
        @Nullable Integer givenMaxConnections,
    @Means(Meaning.QUEUE)
        @JsonProperty(defaultValue = "{capacity: 0, overflow: refuse}")
        @JsonPropertyDescription(
            "Queue in which queries wait for a connection. The default is PostgreSQL's behaviour: no query waits, and excess queries are refused. With a preset, a queue stands for PgBouncer in front, whose pool size is then maxConnections; the model pooler says that more exactly.")
        QueueSpec queue,
    @Means(Meaning.HANDLERS)
        @JsonPropertyDescription(
            "Queries that the database answers. Requests for any other path get a 404.")
        List<Query> queries,
    @Means(Meaning.CORES)
        @Scales(Scaling.SAME)
        @Guess("a small instance")
        @JsonProperty(defaultValue = "4")
        @JsonPropertyDescription("Number of CPU cores of each host.")
        int cores,
    @JsonProperty(defaultValue = "processor-sharing")
        @JsonPropertyDescription("Scheduling discipline by which connections share the cores.")
        CpuDiscipline cpuDiscipline,
    @Scales(Scaling.UNFIT)
        @Guess("a commit on an SSD")
        @JsonProperty(defaultValue = "1ms")
        @JsonPropertyDescription(
            "Time that a replica needs to apply one change; it applies them one after the other.")
        DurationDistribution apply,
    @Scales(Scaling.SAME)
        @JsonPropertyDescription(
            "Replication by a log, which answers and failover depend on. If absent, each change is a datagram that affects no answer, and replicas only measure their lag.")
        @Nullable ReplicationConfig replication,
    @JsonPropertyDescription("Memory that each server uses; none if absent.")
        @Nullable MemoryUse memory,
    @Means(Meaning.RESOURCES) @Scales(Scaling.SAME) @JsonPropertyDescription(OnHost.RESOURCES)
        @Nullable Resources resources,
    @Means(Meaning.SHAPE)
        @JsonPropertyDescription(
            "Real database whose rules for locks and timeouts apply: postgresql or innodb (MySQL, MariaDB). If absent, each lock has one queue, and each query one timeout in it.")
        @Nullable Preset preset,
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Timeout of a wait for a lock, for queries without a lock.timeout. With postgresql it is lock_timeout, none by default, and starts again whenever a row changes hands. With innodb it is innodb_lock_wait_timeout, 50 s by default, for rows only. Without a preset the default is 50 s.")
        @Nullable Duration lockTimeout,
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Timeout of a wait for a table's lock with the preset innodb: lock_wait_timeout. If absent, there is none; MySQL's default is a year.")
        @Nullable Duration metadataLockTimeout,
    @Means(Meaning.TIME_LIMIT)
        @JsonPropertyDescription(
            "Timeout of a whole query, for queries without one of their own: statement_timeout, or with innodb max_execution_time, which spares writes. If absent, there is none.")
        @Nullable Duration statementTimeout,
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(DiskSpace.DESCRIPTION)
        @Nullable DiskSpace diskSpace,
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Disk space that writes take, if there is a diskSpace; the defaults if absent.")
        @Nullable DiskUse diskUse,
    @JsonUnwrapped SessionConfig sessions,
    @Scales(Scaling.BUFFER)
        @JsonPropertyDescription(
            "Connections that the kernel accepts while the server is frozen; further SYNs are lost, and come again. If absent, the preset postgresql has 2 x (maxConnections + 22), and any other frozen server refuses what its maxConnections and queue cannot hold.")
        @Nullable Integer listenBacklog,
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(ProgramLog.DESCRIPTION)
        @Nullable LogConfig logs,
    @JsonPropertyDescription(
            "Slowness of a cold buffer pool, after a start and after a promotion to primary; none if absent. Servers that the run begins with are warm.")
        @Nullable WarmUp warmUp,
    @Scales(Scaling.UNFIT) @JsonPropertyDescription(LevelSpec.DESCRIPTION) List<LevelSpec> levels) {
  /** Default of max_connections in PostgreSQL 15. */
  private static final int POSTGRESQL_CONNECTIONS = 100;

  /** Default of max_connections in MySQL 8 and MariaDB 10.11. */
  private static final int MYSQL_CONNECTIONS = 151;

  /**
   * Autovacuum, background and WAL sender processes at PostgreSQL 15's defaults. It listens with
   * twice the sum of these and max_connections (StreamServerPort in pqcomm.c).
   */
  private static final int POSTGRESQL_OTHER_BACKENDS = 22;

  /** Default of net.core.somaxconn since Linux 5.4, which caps every backlog. */
  private static final int SOMAXCONN = 4096;

  /** Linux allows 4096 unless somaxconn is raised, and few raise it beyond this. */
  private static final int MAX_BACKLOG = 65_535;

  public DatabaseConfig {
    levels = List.copyOf(levels);
    if (listenBacklog != null && (listenBacklog < 1 || listenBacklog > MAX_BACKLOG)) {
      throw new IllegalArgumentException(
          "The listenBacklog (%d) must be 1 to %d. Maybe twice the maxConnections?"
              .formatted(listenBacklog, MAX_BACKLOG));
    }
    queries = List.copyOf(queries);
    LevelSpec.check(levels, queries.stream().map(Query::path).toList());
    if (givenMaxConnections != null && givenMaxConnections < 1) {
      throw new IllegalArgumentException(
          "The maxConnections (" + givenMaxConnections + ") must be at least 1. Maybe 100?");
    }
    if (queries.isEmpty()) {
      throw new IllegalArgumentException(
          "The queries (none) must be at least one. Maybe {path: /, cpu: 1ms}?");
    }
    TreeSet<String> paths = new TreeSet<>();
    for (Query query : queries) {
      if (!paths.add(query.path())) {
        throw new IllegalArgumentException(
            "The queries must differ in path (" + query.path() + ").");
      }
      query.checkTable(replication != null, queries);
    }
    FailoverConfig failover = replication == null ? null : replication.failover();
    if (failover != null && failover.probe() != null) {
      failover.probe().check(queries);
    }
    Timeouts.check(preset, lockTimeout, metadataLockTimeout, statementTimeout);
    sessions.check(preset, maxConnections(givenMaxConnections, preset), queue);
    if (cores < 1) {
      throw new IllegalArgumentException("The cores (" + cores + ") must be at least 1. Maybe 4?");
    }
    if (diskUse != null && diskUse.maxKeptLog() != null && replication == null) {
      throw new IllegalArgumentException(
          "The maxKeptLog has no effect without replication. Maybe add replication: {}?");
    }
    if (diskUse != null && diskSpace == null) {
      throw new IllegalArgumentException(
          "The diskUse has no effect on a disk without a size. Maybe add diskSpace: {size: 100Gi}?");
    }
  }

  /** The number of connections of each host: the given one, or the preset's. */
  public int maxConnections() {
    return maxConnections(givenMaxConnections, preset);
  }

  private static int maxConnections(@Nullable Integer given, @Nullable Preset preset) {
    if (given != null) {
      return given;
    }
    return preset == Preset.INNODB ? MYSQL_CONNECTIONS : POSTGRESQL_CONNECTIONS;
  }

  /** The connections of each host that clients can have. */
  int slots() {
    return maxConnections() - (hasPooler() ? 0 : sessions.reserved(preset));
  }

  /** The given backlog, or that of the preset; null if there is neither. */
  @Nullable Integer backlogInForce() {
    if (listenBacklog != null || preset != Preset.POSTGRESQL) {
      return listenBacklog;
    }
    return (int) Math.min(SOMAXCONN, 2 * ((long) maxConnections() + POSTGRESQL_OTHER_BACKENDS));
  }

  /** Whether maxConnections and queue describe a pooler: the preset's database has no queue. */
  boolean hasPooler() {
    return preset != null && queue.capacity() > 0;
  }

  /** Returns the pooler that maxConnections and queue describe. */
  PoolerConfig pooler(String database) {
    long clients = Math.min(Integer.MAX_VALUE, (long) maxConnections() + queue.capacity());
    return PoolerConfig.of(database, maxConnections(), (int) clients, queue.expireAfter());
  }

  /** Returns the database behind that pooler: it has the preset's limit, or room for the pool. */
  DatabaseConfig behindPooler() {
    return DatabaseConfigCopy.of(this)
        .givenMaxConnections(
            Math.max(maxConnections(null, preset), maxConnections() + sessions.reserved(preset)))
        .queue(QueueSpec.of(0).overflow(QueueSpec.WhenFull.REFUSE))
        .build();
  }

  /** Returns a copy with replication by a log. */
  public DatabaseConfig replication(ReplicationConfig newReplication) {
    return DatabaseConfigCopy.of(this).replication(newReplication).build();
  }
}
