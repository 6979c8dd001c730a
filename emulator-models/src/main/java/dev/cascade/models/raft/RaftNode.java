package dev.cascade.models.raft;

import dev.cascade.models.heartbeat.Heartbeats;
import dev.cascade.models.machine.Exec;
import dev.cascade.models.recovery.Recovery;
import dev.cascade.models.recovery.StateConfig;
import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.Vital;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/** Runs {@link Raft} in a process, providing its messaging, timer, metrics and events. */
public final class RaftNode {
  /** Metrics of each member. */
  public static final List<MetricInfo> METRICS =
      List.of(
          MetricInfo.gauge("raft_leader", "1 while this member leads.", "service")
              .vital(Vital.of(Vital.Way.SUM, "leaders: #").rank(-1)),
          MetricInfo.gauge("raft_leader_known", "1 while this member knows a leader.", "service"),
          MetricInfo.gauge("raft_term", "Latest term that this member knows.", "service"),
          MetricInfo.counter(
              "raft_candidacies_total", "Elections in which a member stood.", "service"),
          MetricInfo.counter("raft_elections_won_total", "Elections that a member won.", "service"),
          MetricInfo.counter(
              "raft_snapshots_restored_total",
              "Snapshots restored from the member's own disk at the start, or from a leader.",
              "service"));

  /** Events that members record. */
  public static final List<EventInfo> EVENTS =
      List.of(
          new EventInfo(
              "raft-leader-elected",
              List.of("service", "term"),
              "A majority elected a member as leader."),
          new EventInfo(
              "raft-leader-lost",
              List.of("service", "term"),
              "A leader stepped down because it heard of a later term, or no longer heard from a"
                  + " majority."));

  /** The member's timer message. */
  public record Due() implements WireMessage {}

  /** Published for invariants when a member wins an election. */
  record Elected(long term, int member) {}

  /** Published for invariants when a member applies a command. */
  record Applied(long index, String command) {}

  /** Observer of applied commands and leadership changes. */
  interface Listener {
    /** A command was carried out. */
    void applied(long index, WireMessage answer);

    /** The role, term, known leader or readiness changed. */
    void changed();
  }

  private static final Due DUE = new Due();
  private static final long NEVER = Long.MAX_VALUE;

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final Exec exec;
  private final RaftSetup setup;
  private final StateMachine machine;
  private final Raft raft;
  private final @Nullable Recovery recovery;
  private final Metrics.Gauge leads;
  private final Metrics.Gauge knowsLeader;
  private final Metrics.Gauge term;

  private @Nullable Listener listener;
  private long armedForNanos = NEVER;
  private long termStoodIn;
  private long termLed;
  private boolean leadsNow;
  private boolean isStarting;
  private String lastLine = "";
  private Cause heldUpBy = Cause.NONE;
  private Cause leaderLostBy = Cause.NONE;

  /** Starts a member with what its storage has kept. */
  public RaftNode(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      Exec exec,
      RaftSetup setup,
      StateMachine machine) {
    this.env = env;
    this.timers = timers;
    this.exec = exec;
    this.setup = setup;
    this.machine = machine;
    this.leads = env.metrics().gauge("raft_leader", "service", setup.service());
    this.knowsLeader = env.metrics().gauge("raft_leader_known", "service", setup.service());
    this.term = env.metrics().gauge("raft_term", "service", setup.service());
    StateConfig state = setup.state();
    this.recovery =
        state == null
            ? null
            : new Recovery(
                env,
                setup.service(),
                state,
                setup.numberOn(env.host()),
                setup.members().size(),
                env.alarm(DUE));
    this.raft =
        new Raft(
            setup.timing(),
            setup.numberOn(env.host()),
            setup.members().size(),
            setup.bootstraps(),
            env.random("raft"),
            new RaftLog(exec.storage()),
            new Outside());
    raft.start(env.monotonicNanos());
    isStarting = raft.isLoading();
    show();
    arm();
  }

  void listener(Listener newListener) {
    listener = newListener;
  }

  /** Handles a message from another member. */
  public void receive(RaftMessage message) {
    if (isStarting) {
      env.dropped(message, "loading-state");
      return;
    }
    env.spend(Heartbeats.round(env));
    raft.receive(message, env.monotonicNanos());
    arm();
  }

  /** Handles the expiry of the member's timer. */
  public void due() {
    env.spend(Heartbeats.round(env));
    long now = env.monotonicNanos();
    raft.delayed(now - armedForNanos, now);
    armedForNanos = NEVER;
    if (recovery != null) {
      recovery.resume();
    }
    if (raft.deadlineNanos() <= now) {
      raft.due(now);
    }
    arm();
  }

  /** Whether it leads, and its timer is later than the longest time between two heartbeats. */
  public boolean missesHeartbeat() {
    return leadsNow
        && env.monotonicNanos() - armedForNanos > setup.timing().heartbeatMax().toNanos();
  }

  /** Takes the cause of missed heartbeats, which is that of a loss of leadership; or none. */
  public void heldUpBy(Cause cause) {
    heldUpBy = cause;
  }

  /** The cause for which this member has last lost its leader. */
  Cause whyLeaderless() {
    return leaderLostBy;
  }

  /** Makes a follower forget its leader, and stand after a wait unless it hears of one. */
  public void standIn(Duration wait) {
    raft.standIn(wait, env.monotonicNanos());
    arm();
  }

  /** Holds a leader's commits back during a slow flush, as in Consul. */
  public void flushBegins() {
    raft.flushBegins();
  }

  /** Lets it commit again; if writes wait, only after every second flush on average. */
  public void flushEnded(boolean hasWaitingWrites) {
    raft.flushEnded(hasWaitingWrites, env.monotonicNanos());
    arm();
  }

  /** Whether this member leads and is ready to serve clients. */
  public boolean isReady() {
    return raft.isReady();
  }

  /** Whether this member loads its state, and is to refuse its clients. */
  public boolean isLoading() {
    return raft.isLoading();
  }

  /** The member that leads, as far as this one knows. */
  public @Nullable Address leader() {
    return raft.leader() < 0 ? null : setup.members().get(raft.leader());
  }

  /** The index that the next command will have. */
  long nextIndex() {
    return raft.lastIndex() + 1;
  }

  /** Proposes a command; this member must be a ready leader. */
  public void propose(String command) {
    raft.propose(command, env.monotonicNanos());
    arm();
  }

  /**
   * Rearms the timer only for an earlier deadline. Postponed deadlines, mostly caused by
   * heartbeats, are checked when the old timer fires.
   */
  private void arm() {
    long deadline = raft.deadlineNanos();
    if (deadline < armedForNanos) {
      armedForNanos = deadline;
      long wait = Math.max(1, deadline - env.monotonicNanos());
      timers.startSingleTimer(DUE, DUE, Duration.ofNanos(wait));
    }
  }

  private void show() {
    leads.set(raft.role() == Raft.Role.LEADER ? 1 : 0);
    knowsLeader.set(raft.leader() >= 0 ? 1 : 0);
    term.set((double) raft.term());
  }

  /** Logs each change of role, term or leader, as etcd and Consul do. */
  private void log() {
    String line = "raft: " + raft.role() + ", term " + raft.term() + ", leader " + leader();
    if (!line.equals(lastLine)) {
      lastLine = line;
      exec.log(line);
    }
  }

  private void count(String metric) {
    env.metrics().counter(metric, "service", setup.service()).increment();
  }

  private void tell(String event) {
    env.event(event, "service", setup.service(), "term", Long.toString(raft.term()));
  }

  /** Connects the protocol to the process and its state machine. */
  private final class Outside implements Raft.Port {
    @Override
    public void send(int to, RaftMessage message) {
      env.send(setup.members().get(to), message);
    }

    @Override
    public void apply(long index, String command) {
      env.publish(new Applied(index, command));
      WireMessage answer = machine.apply(index, command);
      if (listener != null) {
        listener.applied(index, answer);
      }
    }

    @Override
    public String snapshot() {
      return machine.snapshot();
    }

    @Override
    public void restore(String state) {
      count("raft_snapshots_restored_total");
      machine.restore(state);
    }

    @Override
    public @Nullable StateConfig state() {
      return setup.state();
    }

    @Override
    public void fetch(int from) {
      Objects.requireNonNull(recovery)
          .fetch(
              setup.members().get(from),
              hasArrived -> raft.fetched(hasArrived, env.monotonicNanos()));
    }

    @Override
    public void abandon() {
      Objects.requireNonNull(recovery).abandon();
    }

    @Override
    public void load() {
      Objects.requireNonNull(recovery)
          .load(
              () -> {
                isStarting = false;
                raft.loaded(env.monotonicNanos());
              });
    }

    @Override
    public void changed() {
      show();
      if (raft.role() == Raft.Role.CANDIDATE && raft.term() != termStoodIn) {
        termStoodIn = raft.term();
        count("raft_candidacies_total");
      }
      if (raft.role() == Raft.Role.LEADER && raft.term() != termLed) {
        termLed = raft.term();
        leadsNow = true;
        count("raft_elections_won_total");
        tell("raft-leader-elected");
        env.publish(new Elected(termLed, raft.leader()));
      }
      if (leadsNow && raft.role() != Raft.Role.LEADER) {
        leadsNow = false;
        if (!heldUpBy.equals(Cause.NONE)) {
          env.resume(heldUpBy);
          heldUpBy = Cause.NONE;
        }
        tell("raft-leader-lost");
      }
      if (raft.leader() < 0) {
        leaderLostBy = env.cause();
      }
      log();
      if (listener != null) {
        listener.changed();
      }
    }
  }
}
