package dev.cascade.models.database;

import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.Metrics;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import dev.cascade.random.RandomStream;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Receive;

/**
 * Applies the primary's changes on another host, one after the other, as PostgreSQL's start-up
 * process and MySQL's SQL thread do. Unapplied changes wait in its mailbox, its relay log.
 */
final class Replica extends AbstractBehavior<Replica.Change> {
  /**
   * A change committed by the primary.
   *
   * @param committedNanos when it was committed, by the primary's clock
   */
  record Change(long committedNanos) implements WireMessage {}

  /** The process. */
  static final String PROCESS = "replica";

  /** Capacity of the relay log; further changes are lost. A guess, hours of most loads. */
  private static final int RELAY_LOG = 10_000_000;

  private final Env<Change> env;
  private final Metrics.Gauge lag;
  private final Metrics.Counter applied;
  private final DiskWrites disk;

  private long flushedNanos = Long.MIN_VALUE;

  private Replica(Env<Change> env, String database, DatabaseConfig config) {
    super(env.context());
    this.env = env;
    this.lag =
        env.metrics()
            .gauge(
                "database_replica_lag_seconds",
                "database",
                database,
                "process",
                env.self().topProcess());
    this.applied = env.metrics().counter("database_changes_applied_total", "database", database);
    lag.set(0);
    RandomStream random = env.random("apply");
    this.disk = new DiskWrites(env, config, List.of());
    env.costs(change -> new Cost(0, config.apply().sampleNanos(random), flushNanos(change)));
  }

  /** One flush serves all changes that have arrived before it. */
  private long flushNanos(Change change) {
    if (change.committedNanos() <= flushedNanos) {
      return 0;
    }
    flushedNanos = env.nowNanos();
    return env.diskLatency().toNanos();
  }

  static ProcessSpec<Change> spec(String database, DatabaseConfig config) {
    ProcessSpec<Change> spec = ProcessSpec.of(env -> new Replica(env, database, config));
    return spec.mailbox(RELAY_LOG, Overflow.DROP_NEWEST);
  }

  @Override
  public Receive<Change> createReceive() {
    return newReceiveBuilder().onMessage(Change.class, this::onChange).build();
  }

  private Behavior<Change> onChange(Change change) {
    disk.received(1);
    applied.increment();
    lag.set(Math.max(0, env.nowNanos() - change.committedNanos()) / 1e9);
    return this;
  }
}
