package dev.cascade.models.database;

import dev.cascade.models.database.LockTable.Row;
import dev.cascade.models.database.ReplicationWire.Applied;
import dev.cascade.models.database.ReplicationWire.Fetch;
import dev.cascade.models.database.ReplicationWire.Heartbeat;
import dev.cascade.models.database.ReplicationWire.Report;
import dev.cascade.models.database.ReplicationWire.Standing;
import dev.cascade.models.database.RowStore.Access;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Outcome;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.japi.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The role of one database host in its replication.
 *
 * <pre>
 * starts             → primary or replica, as configured; after a restart: as the monitor says
 * replica            → primary, once it is elected, has applied its log, and was promoted
 * primary            → read-only, if the monitor is out of reach for the detection time
 * former primary     → replica, without the writes that the new primary never had; or out for good
 * </pre>
 */
final class Member extends AbstractBehavior<WireMessage> {
  static final EventInfo PROMOTED =
      new EventInfo("primary-promoted", List.of("term"), "A host takes writes as the new primary.");
  static final EventInfo DEMOTED =
      new EventInfo(
          "primary-demoted",
          List.of("reason"),
          "A primary takes no more writes: it cannot reach the monitor (lease), or another host was"
              + " elected (replaced).");
  static final EventInfo LOST =
      new EventInfo(
          "writes-lost",
          List.of("writes"),
          "A former primary discarded writes that the new primary never had.");

  /** Name of this actor, a child of the query pool's queue. */
  static final String NAME = "member";

  /**
   * The hosts of one database.
   *
   * @param hosts the database's hosts in order, starting with the initial primary
   * @param monitor null if the first one stays primary
   */
  record Peers(List<String> hosts, @Nullable Address monitor) {
    Peers {
      hosts = List.copyOf(hosts);
    }
  }

  /**
   * A query commits a change.
   *
   * @param then receives whether the commit can be acknowledged to the client
   */
  record Commit(Row row, Consumer<Boolean> then) implements WireMessage {}

  private enum HeartbeatDue implements WireMessage {
    INSTANCE
  }

  /** Outcome of the heartbeat sent at {@code sentNanos}. */
  private record Answered(long sentNanos, Outcome outcome) implements WireMessage {}

  private enum LeaseOver implements WireMessage {
    INSTANCE
  }

  private enum PromotionOver implements WireMessage {
    INSTANCE
  }

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final Peers peers;
  private final @Nullable FailoverConfig failover;
  private final RowStore store;
  private final Sender sender;
  private final Follower follower;
  private final RandomStream promotionRandom;
  private final Metrics.Gauge primary;
  private final Metrics.Counter lost;

  private long heartbeatNanos; // when the last one was sent
  private boolean awaitsPromotion;
  private boolean isOut;

  private Member(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      String database,
      DatabaseConfig config,
      ReplicationConfig replication,
      Peers peers,
      RowStore store) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.peers = peers;
    this.failover = replication.failover();
    this.store = store;
    this.sender = new Sender(env, timers, store, replication.synchronous(), database);
    this.follower =
        new Follower(env, timers, store, replication.synchronous(), config.apply(), database);
    this.promotionRandom = env.random("promotion");
    this.primary = env.metrics().gauge("database_primary", "database", database);
    this.lost = env.metrics().counter("database_writes_lost_total", "database", database);
    start();
  }

  /**
   * A member as a child of the process that queries go to.
   *
   * @param store the row store, shared with queries
   */
  static ProcessSpec<WireMessage> spec(
      String database,
      DatabaseConfig config,
      ReplicationConfig replication,
      Peers peers,
      RowStore store) {
    ProcessSpec<WireMessage> spec =
        ProcessSpec.of(
            env ->
                Behaviors.withTimers(
                    timers ->
                        new Member(env, timers, database, config, replication, peers, store)));
    // Room for one commit per connection, plus replication messages.
    return spec.mailbox(
        config.maxConnections() + ProcessSpec.DEFAULT_CAPACITY, Overflow.DROP_NEWEST);
  }

  /** Address of the member on a host. */
  static Address address(String host) {
    return Address.of(host, DatabaseModel.PROCESS).child("queue").child(NAME);
  }

  static List<MetricInfo> metrics() {
    return List.of(
        MetricInfo.gauge(
            "database_primary",
            "1 while the host takes writes, else 0. A sum of 2 is a split brain.",
            "database"),
        MetricInfo.gauge("database_commits_waiting", "Writes that wait for replicas.", "database"),
        MetricInfo.counter(
            "database_writes_lost_total",
            "Successful writes that a failover lost, counted when the former primary returns.",
            "database"),
        MetricInfo.counter(
            "database_stale_reads_total",
            "Reads on replicas that missed a write committed before, by both hosts' clocks.",
            "database"));
  }

  static List<EventInfo> events() {
    return List.of(Monitor.ELECTED, PROMOTED, DEMOTED, LOST, Sender.SYNCHRONOUS);
  }

  private void start() {
    String first = peers.hosts().get(0);
    boolean isFirst = env.host().name().equals(first);
    if (failover == null || !store.isRecovered()) {
      store.become(1, isFirst, isFirst ? Access.READ_WRITE : Access.READ_ONLY);
      if (!isFirst) {
        follower.follow(address(first));
      }
    }
    showAccess();
    if (failover != null) {
      if (store.access() == Access.READ_WRITE) {
        holdLease(env.monotonicNanos());
      }
      timers.startTimerAtFixedRate(
          HeartbeatDue.INSTANCE, HeartbeatDue.INSTANCE, Duration.ZERO, failover.heartbeat());
    }
  }

  private void allow(Access access) {
    store.allow(access);
    showAccess();
  }

  private void showAccess() {
    primary.set(store.access() == Access.READ_WRITE ? 1 : 0);
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(Commit.class, this::onCommit)
        .onMessage(Fetch.class, handle(sender::onFetch))
        .onMessage(Sender.FetchWaited.class, handle(sender::onFetchWaited))
        .onMessage(Applied.class, handle(sender::onApplied))
        .onMessage(
            Sender.AcknowledgementTimedOut.class,
            handle(timeout -> sender.onAcknowledgementTimedOut()))
        .onMessage(Follower.Fetched.class, handle(follower::onFetched))
        .onMessage(Follower.FetchDue.class, handle(due -> follower.onFetchDue()))
        .onMessage(Follower.ChangeApplied.class, this::onChangeApplied)
        .onMessage(HeartbeatDue.class, due -> onHeartbeatDue())
        .onMessage(Report.class, report -> onHeartbeatDue())
        .onMessage(Answered.class, this::onAnswered)
        .onMessage(Standing.class, this::onStanding)
        .onMessage(LeaseOver.class, over -> onLeaseOver())
        .onMessage(PromotionOver.class, over -> onPromotionOver())
        .build();
  }

  private <T> Function<T, Behavior<WireMessage>> handle(Consumer<T> handler) {
    return message -> {
      handler.accept(message);
      return this;
    };
  }

  private Behavior<WireMessage> onCommit(Commit commit) {
    if (store.access() != Access.READ_WRITE || store.log().isFull()) {
      commit.then().accept(false);
    } else {
      Row row = commit.row();
      sender.commit(new Change(env.nowNanos(), row.table(), row.key()), commit.then());
    }
    return this;
  }

  private Behavior<WireMessage> onChangeApplied(Follower.ChangeApplied change) {
    follower.onChangeApplied(change);
    promoteIfReady();
    return this;
  }

  // ---- messages from the monitor

  private Behavior<WireMessage> onHeartbeatDue() {
    Address monitor = peers.monitor();
    if (failover != null && monitor != null && !isOut) {
      long sent = env.monotonicNanos();
      heartbeatNanos = sent;
      env.request(
          monitor,
          replyTo ->
              new Heartbeat(
                  env.host().name(),
                  store.term(),
                  store.log().size(),
                  store.start(),
                  store.access() == Access.READ_WRITE,
                  replyTo),
          failover.heartbeat(),
          outcome -> new Answered(sent, outcome));
    }
    return this;
  }

  private Behavior<WireMessage> onAnswered(Answered answered) {
    if (answered.outcome() instanceof Outcome.Reply reply
        && reply.message() instanceof Standing standing) {
      if (store.isPrimary() && leads(standing)) {
        holdLease(answered.sentNanos());
      }
      return onStanding(standing);
    }
    return this;
  }

  private boolean leads(Standing standing) {
    return env.host().name().equals(standing.primary()) && standing.term() == store.term();
  }

  private Behavior<WireMessage> onStanding(Standing standing) {
    String leader = standing.primary();
    if (isOut || standing.term() < store.term() || leader == null) {
      return this; // stale, or there is no primary yet
    }
    if (leader.equals(env.host().name())) {
      if (standing.term() > store.term() || store.access() != Access.READ_WRITE) {
        lead(standing.term());
      }
    } else if (standing.term() > store.term()) {
      join(standing, leader);
    } else if (!follower.isFollowing()) { // a replica that has restarted
      store.become(standing.term(), false, Access.READ_ONLY);
      follower.follow(address(leader));
    }
    return this;
  }

  /** Becomes primary, after all changes that it has were applied. */
  private void lead(long term) {
    if (awaitsPromotion) {
      return;
    }
    follower.stop();
    if (term > store.term()) {
      store.become(term, true, Access.READ_ONLY);
    }
    awaitsPromotion = true;
    holdLease(heartbeatNanos); // the monitor received it, or would not name this host
    promoteIfReady();
  }

  private void promoteIfReady() {
    if (awaitsPromotion
        && failover != null
        && !store.isBehind()
        && !timers.isTimerActive(PromotionOver.INSTANCE)) {
      timers.startSingleTimer(
          PromotionOver.INSTANCE,
          PromotionOver.INSTANCE,
          Duration.ofNanos(failover.promotion().sampleNanos(promotionRandom)));
    }
  }

  private Behavior<WireMessage> onPromotionOver() {
    awaitsPromotion = false;
    allow(Access.READ_WRITE);
    follower.promoted();
    env.event(PROMOTED.name(), "term", Long.toString(store.term()));
    return onHeartbeatDue(); // others can follow
  }

  /** Follows a new primary and discards the changes that it lacks. */
  private void join(Standing standing, String leader) {
    boolean wasPrimary = store.isPrimary();
    if (wasPrimary) {
      demote("replaced");
      timers.cancel(LeaseOver.INSTANCE);
    }
    int discarded = store.discard(standing.fork());
    follower.discarded();
    if (discarded > 0) {
      lost.add(discarded);
      env.event(LOST.name(), "writes", Integer.toString(discarded));
    }
    if (wasPrimary && failover != null && !failover.rejoin()) {
      isOut = true;
      allow(Access.NONE);
      return;
    }
    store.become(standing.term(), false, Access.READ_ONLY);
    follower.follow(address(leader));
  }

  // ---- the lease

  /**
   * Renews the lease: the monitor replaces no primary within the detection time of its last
   * heartbeat.
   */
  private void holdLease(long sinceNanos) {
    if (failover != null && failover.fencing()) {
      long left = sinceNanos + failover.detection().toNanos() - env.monotonicNanos();
      timers.startSingleTimer(
          LeaseOver.INSTANCE, LeaseOver.INSTANCE, Duration.ofNanos(Math.max(0, left)));
    }
  }

  private Behavior<WireMessage> onLeaseOver() {
    demote("lease");
    return this;
  }

  private void demote(String reason) {
    awaitsPromotion = false;
    timers.cancel(PromotionOver.INSTANCE);
    sender.stop(); // replicas may have kept fetching since the last demotion
    if (store.access() == Access.READ_WRITE) {
      allow(Access.READ_ONLY);
      env.event(DEMOTED.name(), "reason", reason);
    }
  }
}
