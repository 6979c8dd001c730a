package dev.cascade.models.database;

import dev.cascade.models.database.ReplicationWire.Applied;
import dev.cascade.models.database.ReplicationWire.Changes;
import dev.cascade.models.database.ReplicationWire.Fetch;
import dev.cascade.models.database.SynchronousConfig.WaitFor;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/** The primary's part of replication: it answers fetches, and lets commits wait for replicas. */
final class Sender {
  static final EventInfo SYNCHRONOUS =
      new EventInfo(
          "replication-mode-changed",
          List.of("mode"),
          "The primary stopped waiting for replicas (asynchronous), or waits again (synchronous).");

  /**
   * Time for which a fetch waits for changes: a guess. It bounds how long a replica does not notice
   * that the network has lost an answer.
   */
  static final Duration FETCH_WAIT = Duration.ofSeconds(1);

  /** Changes in one answer: a guess at a buffer of 300 kB. */
  private static final int BATCH = 1_000;

  /** Silence after which a replica's connection is closed: wal_sender_timeout of PostgreSQL 17. */
  static final Duration SENDER_TIMEOUT = Duration.ofSeconds(60);

  /** A fetch has waited long enough. */
  record FetchWaited(String replica) implements WireMessage {}

  /** No replica has acknowledged anything for long. */
  enum AcknowledgementTimedOut implements WireMessage {
    INSTANCE
  }

  /**
   * The last answer to a replica: its first change, their number, and the most that it could have.
   */
  private record Answer(long from, int changes, int limit) {}

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final RowStore store;
  private final DiskWrites disk;
  private final @Nullable SynchronousConfig synchronous;
  private final Map<String, Fetch> parked = new TreeMap<>(); // one for each replica
  private final Acknowledgements<Consumer<Boolean>> acknowledgements;
  private final Map<String, Long> fetchedNanos = new TreeMap<>(); // by replica
  private final Map<String, Answer> answers = new TreeMap<>(); // by replica
  private final long changeBytes;
  private final long keptChanges;
  private final long bufferedChanges;
  private final Metrics.Gauge waiting;

  private @Nullable Standbys standbys; // null while any replica's acknowledgement counts
  private boolean waits; // for replicas; a semi-synchronous primary gives up for a while

  Sender(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      RowStore store,
      DiskWrites disk,
      ReplicationConfig replication,
      @Nullable DiskUse use,
      String database) {
    this.env = env;
    this.timers = timers;
    this.store = store;
    this.disk = disk;
    this.synchronous = replication.synchronous();
    this.changeBytes = replication.changeSize().bytes();
    this.keptChanges = replication.mostBehind(false, use);
    this.bufferedChanges = replication.mostBehind(true, use);
    this.acknowledgements =
        new Acknowledgements<>(synchronous == null ? 0 : synchronous.replicas());
    this.waits = synchronous != null;
    this.waiting =
        env.metrics()
            .gauge(
                "database_commits_waiting",
                "database",
                database,
                "process",
                env.self().topProcess());
    waiting.set(0);
  }

  /** Begins a run: these replicas are connected. */
  void connect(List<String> replicas) {
    replicas.forEach(replica -> fetchedNanos.put(replica, env.monotonicNanos()));
  }

  /** Lets commits wait for the standbys that the monitor knows, as the host becomes primary. */
  void lead(@Nullable Voters voters) {
    if (voters != null && synchronous != null) {
      standbys = new Standbys(synchronous, acknowledgements, voters);
      onStandbysChanged(standbys);
    }
  }

  boolean hasFetchedLately(String replica) {
    Long fetched = fetchedNanos.get(replica);
    return fetched != null && env.monotonicNanos() - fetched < SENDER_TIMEOUT.toNanos();
  }

  /** Takes the standbys that the monitor knows. */
  void known(Voters voters) {
    if (standbys != null) {
      standbys.known(voters);
      onStandbysChanged(standbys);
    }
  }

  /** Chooses standbys among the connected replicas. */
  void choose(List<String> connected) {
    if (standbys != null) {
      standbys.choose(connected);
      onStandbysChanged(standbys);
    }
  }

  private void onStandbysChanged(Standbys changed) {
    if (waits != changed.isWaitingForAny()) {
      setWaits(!waits);
    }
    release(changed.safeEnd());
  }

  /** The standbys that the monitor is to learn; null if there are no new ones. */
  @Nullable Voters proposal() {
    return standbys == null ? null : standbys.proposal(store.reliedOn());
  }

  /**
   * Commits a change.
   *
   * @param then receives whether the commit can be acknowledged to the client
   */
  void commit(Change change, Consumer<Boolean> then) {
    disk.logged(store.log().size() + 1);
    store.commit(change);
    List.copyOf(parked.values()).forEach(this::answer);
    if (waits) {
      acknowledgements.await(store.log().size(), then);
      if (acknowledgements.waiting() == 1) {
        awaitAcknowledgement();
      }
      waiting.set(acknowledgements.waiting());
    } else {
      store.answered(store.log().size());
      then.accept(true);
    }
  }

  private void awaitAcknowledgement() {
    if (synchronous != null && synchronous.timeout() != null) {
      timers.startSingleTimer(
          AcknowledgementTimedOut.INSTANCE,
          AcknowledgementTimedOut.INSTANCE,
          synchronous.timeout());
    }
  }

  void onFetch(Fetch fetch) {
    if (!store.isPrimary() || fetch.term() != store.term() || !store.admits(false)) {
      env.refuse(fetch, "not-primary");
      return;
    }
    boolean isKnown = fetchedNanos.put(fetch.replica(), env.monotonicNanos()) != null;
    disk.reached(fetch.replica(), fetch.received());
    boolean applied = synchronous != null && synchronous.waitFor() == WaitFor.APPLIED;
    acknowledged(fetch.replica(), applied ? fetch.applied() : fetch.received());
    int lacks = store.log().size() - fetch.received();
    if (fetch.canCopy() && lacks > (fetch.connected() && isKnown ? bufferedChanges : keptChanges)) {
      env.reply(
          fetch.replyTo(),
          new ReplicationWire.CopyNeeded(store.log().read(fetch.received(), lacks)));
    } else if (lacks > 0) {
      answer(fetch);
    } else {
      parked.put(fetch.replica(), fetch); // any earlier fetch has timed out at the replica
      timers.startSingleTimer(
          "fetch " + fetch.replica(), new FetchWaited(fetch.replica()), FETCH_WAIT);
    }
  }

  void onFetchWaited(FetchWaited waited) {
    Fetch fetch = parked.get(waited.replica());
    if (fetch != null) {
      answer(fetch);
    }
  }

  private void answer(Fetch fetch) {
    parked.remove(fetch.replica());
    timers.cancel("fetch " + fetch.replica());
    int limit = limit(answers.get(fetch.replica()), fetch);
    Changes changes = new Changes(store.log().read(fetch.received(), limit), changeBytes);
    answers.put(fetch.replica(), new Answer(fetch.received(), changes.changes().size(), limit));
    env.reply(fetch.replyTo(), changes);
  }

  /** A real log is a stream, so an answer that is too large for its link must not stop it. */
  private static int limit(@Nullable Answer last, Fetch fetch) {
    if (last == null || last.changes() == 0) {
      return BATCH;
    }
    boolean wasLost = last.from() == fetch.received();
    if (wasLost) {
      return last.changes() > 1 ? last.changes() / 2 : last.limit();
    }
    return Math.min(BATCH, last.limit() + last.limit() / 8 + 1);
  }

  void onApplied(Applied applied) {
    if (store.isPrimary() && applied.term() == store.term()) {
      acknowledged(applied.replica(), applied.applied());
    }
  }

  private void acknowledged(String replica, int end) {
    if (synchronous == null) {
      return;
    }
    acknowledgements.reached(replica, end);
    int safe = standbys == null ? acknowledgements.end() : standbys.safeEnd();
    if (!waits && synchronous.timeout() != null && safe >= store.log().size()) {
      setWaits(true);
    }
    if (waits) {
      release(safe);
    }
  }

  private void release(int end) {
    List<Consumer<Boolean>> released = acknowledgements.release(end);
    if (!released.isEmpty()) {
      store.answered(Math.min(end, store.log().size()));
      released.forEach(then -> then.accept(true));
      waiting.set(acknowledgements.waiting());
      timers.cancel(AcknowledgementTimedOut.INSTANCE);
      if (acknowledgements.waiting() > 0) {
        awaitAcknowledgement();
      }
    }
  }

  void onAcknowledgementTimedOut() {
    if (acknowledgements.waiting() > 0) {
      setWaits(false);
      release(store.log().size());
    }
  }

  private void setWaits(boolean newWaits) {
    waits = newWaits;
    env.event(SYNCHRONOUS.name(), "mode", newWaits ? "synchronous" : "asynchronous");
  }

  /** Fails all waiting commits and fetches, as the host is no longer primary. */
  void stop() {
    acknowledgements.release(Integer.MAX_VALUE).forEach(then -> then.accept(false));
    acknowledgements.forget();
    fetchedNanos.clear();
    answers.clear();
    standbys = null;
    waiting.set(0);
    parked.values().forEach(fetch -> env.refuse(fetch, "not-primary"));
    parked.clear();
    timers.cancel(AcknowledgementTimedOut.INSTANCE);
  }
}
