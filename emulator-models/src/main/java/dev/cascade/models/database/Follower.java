package dev.cascade.models.database;

import dev.cascade.models.database.ReplicationWire.Applied;
import dev.cascade.models.database.ReplicationWire.Changes;
import dev.cascade.models.database.ReplicationWire.Fetch;
import dev.cascade.models.database.SynchronousConfig.WaitFor;
import dev.cascade.models.recovery.Recovery;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Metrics;
import dev.cascade.node.Outcome;
import dev.cascade.node.WireMessage;
import dev.cascade.random.DurationDistribution;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * The replica's part of replication: it fetches changes into its log, one batch after the other,
 * and applies them one by one. If the primary no longer has them, it fetches and loads a full copy.
 */
final class Follower {
  /** Time after which a fetch counts as lost. */
  private static final Duration FETCH_TIMEOUT = Sender.FETCH_WAIT.multipliedBy(2);

  /** Pause after a failed fetch: a guess. */
  private static final Duration RETRY = Duration.ofSeconds(1);

  /**
   * A fetch ended.
   *
   * @param number sequence number of the fetch; older numbers belong to a previous primary
   */
  record Fetched(long number, Outcome outcome) implements WireMessage {}

  /** The changes of a fetch are on the disk. */
  record Flushed(long number, Changes changes) implements WireMessage {}

  /** It is time to fetch again. */
  enum FetchDue implements WireMessage {
    INSTANCE
  }

  /**
   * The applier has spent the time that one change takes.
   *
   * @param discards number of log truncations when applying began; a later one may have removed the
   *     change
   */
  record ChangeApplied(long discards) implements WireMessage {}

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final RowStore store;
  private final DiskWrites disk;
  private final @Nullable Recovery recovery;
  private final boolean acknowledgesApplied;
  private final ActorRef<WireMessage> self;
  private final ActorRef<Applier.Apply> applier;
  private final Metrics.Gauge lag;
  private final Metrics.Counter applied;
  private final Metrics.Counter stale;

  private @Nullable Address primary;
  private long fetches;
  private boolean applying;
  private long discards;
  private long connectedUntilNanos;

  Follower(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      RowStore store,
      DiskWrites disk,
      @Nullable Recovery recovery,
      @Nullable SynchronousConfig synchronous,
      DurationDistribution apply,
      String database) {
    this.env = env;
    this.timers = timers;
    this.store = store;
    this.disk = disk;
    this.recovery = recovery;
    this.acknowledgesApplied = synchronous != null && synchronous.waitFor() == WaitFor.APPLIED;
    this.self = env.context().getSelf();
    this.applier = env.spawn("applier", Applier.spec(apply));
    this.lag =
        env.metrics()
            .gauge(
                "database_replica_lag_seconds",
                "database",
                database,
                "process",
                env.self().topProcess());
    this.applied = env.metrics().counter("database_changes_applied_total", "database", database);
    this.stale = env.metrics().counter("database_stale_reads_total", "database", database);
    lag.set(0);
    if (!store.isRecovered()) {
      keepConnection();
    }
  }

  private void keepConnection() {
    connectedUntilNanos = env.monotonicNanos() + Sender.SENDER_TIMEOUT.toNanos();
  }

  private void disconnect() {
    connectedUntilNanos = 0;
    if (recovery != null) {
      recovery.abandon();
    }
  }

  boolean isFollowing() {
    return primary != null;
  }

  /** Fetches from a primary from now on. */
  void follow(Address newPrimary) {
    if (primary != null) {
      disconnect();
    }
    primary = newPrimary;
    fetch();
    applyNext();
  }

  /** Fetches no more; what is in the log is still applied. */
  void stop() {
    disconnect();
    primary = null;
    fetches++;
    timers.cancel(FetchDue.INSTANCE);
    applyNext();
  }

  /** The end of the log was discarded. */
  void discarded() {
    discards++;
  }

  private void fetch() {
    if (primary != null && !store.isLoading()) {
      long number = ++fetches;
      env.request(
          primary,
          replyTo ->
              new Fetch(
                  MemberNames.of(env.self()),
                  store.term(),
                  store.log().size(),
                  store.applied(),
                  env.monotonicNanos() < connectedUntilNanos,
                  recovery != null,
                  replyTo),
          FETCH_TIMEOUT,
          outcome -> new Fetched(number, outcome));
    }
  }

  void onFetched(Fetched fetched) {
    if (fetched.number() != fetches) {
      return; // a response from the previous primary
    }
    if (fetched.outcome() instanceof Outcome.Reply reply
        && reply.message() instanceof Changes changes) {
      keepConnection();
      Flushed flushed = new Flushed(fetched.number(), changes);
      if (changes.changes().isEmpty()) {
        fetch();
      } else if (disk.isSlow()) {
        disk.flush(() -> self.tell(flushed));
      } else {
        onFlushed(flushed);
      }
    } else if (fetched.outcome() instanceof Outcome.Reply reply
        && reply.message() instanceof ReplicationWire.CopyNeeded copy) {
      timers.cancel(FetchDue.INSTANCE);
      Objects.requireNonNull(recovery)
          .fetch(
              Objects.requireNonNull(primary), hasArrived -> onCopied(copy.changes(), hasArrived));
    } else if (fetched.outcome() instanceof Outcome.TimedOut) {
      fetch();
    } else {
      retryLater();
    }
  }

  private void retryLater() {
    disconnect();
    timers.startSingleTimer(FetchDue.INSTANCE, FetchDue.INSTANCE, RETRY);
  }

  private void onCopied(List<Change> changes, boolean hasArrived) {
    if (!hasArrived) {
      retryLater();
      return;
    }
    disk.received(changes.size());
    store.receive(changes);
    discarded(); // the applier's change is in the copy
    while (store.isBehind()) {
      apply();
    }
    load(this::keepConnection);
  }

  /** Loads the state from the disk, and fetches again afterwards. */
  void load(Runnable then) {
    store.loading(true);
    Objects.requireNonNull(recovery)
        .load(
            () -> {
              store.loading(false);
              then.run();
              fetch();
            });
  }

  void onFlushed(Flushed flushed) {
    if (flushed.number() == fetches) {
      disk.received(flushed.changes().changes().size());
      store.receive(flushed.changes().changes());
      applyNext();
      fetch();
    }
  }

  void onFetchDue() {
    fetch();
  }

  private void applyNext() {
    if (!applying && store.isBehind()) {
      applying = true;
      ChangeApplied done = new ChangeApplied(discards);
      applier.tell(new Applier.Apply(() -> self.tell(done)));
    }
  }

  /** Resets the lag, as the host is now primary. */
  void promoted() {
    lag.set(0);
  }

  void onChangeApplied(ChangeApplied change) {
    applying = false;
    if (change.discards() == discards) {
      apply();
      if (acknowledgesApplied && primary != null) {
        env.send(primary, new Applied(MemberNames.of(env.self()), store.term(), store.applied()));
      }
    }
    applyNext();
  }

  private void apply() {
    long committed = store.log().get(store.applied()).committedNanos();
    stale.add(store.apply());
    applied.increment();
    lag.set(Math.max(0, env.nowNanos() - committed) / 1e9);
  }
}
