package dev.cascade.models.fleet;

import dev.cascade.models.etcd.EtcdCall;
import dev.cascade.models.etcd.EtcdClient;
import dev.cascade.models.etcd.EtcdReply;
import dev.cascade.models.machine.Exec;
import dev.cascade.models.machine.Program;
import dev.cascade.models.machine.Terminate;
import dev.cascade.node.Address;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.ExponentialBackoff;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Outcome;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * A fleetd: it keeps its machine registered in etcd, so that units are assigned to it. Its engine
 * assigns units to machines while it leads; its agent starts and stops those of its own machine.
 *
 * <pre>
 * state        message or timer        what happens                                     next state
 * registering  RegisterDue             sets the machine's key; engine, agent reconcile  running
 *              the key was not set     RegisterDue follows, with exponential back-off   registering
 * running      BeatDue, BeatAgainDue   renews the key; BeatAgainDue follows a failure   running
 *              all tries failed        starts over with a new engine and a new agent    registering
 *              EngineDue, AgentDue     the engine or the agent reconciles               running
 *              a unit's entry changed  both reconcile, then the watch goes on           running
 *              WatchDue                watches again, after an error                    running
 * any          Terminate (SIGTERM)     stops its units, gives back its lease and key    purging
 * purging      key, units answered     exits; a failed call counts as answered          ended
 *              PurgeOver               exits, with calls still open                     ended
 * </pre>
 */
public final class Fleetd extends AbstractBehavior<WireMessage> {
  /** Metrics of each fleetd. */
  public static final List<MetricInfo> METRICS =
      List.of(
          MetricInfo.gauge("fleet_engine_leader", "1 while this engine holds the lease."),
          MetricInfo.gauge("fleet_machines", "Registered machines, as this engine last saw them."),
          MetricInfo.gauge("fleet_units_launched", "Units that this agent launched."),
          MetricInfo.counter(
              "fleet_schedules_total", "Units that an engine assigned to a machine."),
          MetricInfo.counter(
              "fleet_unschedules_total",
              "Units that an engine took from a machine: machine-gone, inactive (not to run any"
                  + " more) or unable (the machine does not fit any more).",
              "reason"),
          MetricInfo.counter(
              "fleet_heartbeats_total",
              "Attempts to renew a machine's key: ok or failed.",
              "result"),
          MetricInfo.counter(
              "fleet_registrations_total",
              "Attempts to register a machine: ok or failed.",
              "result"),
          MetricInfo.counter(
              "fleet_unit_calls_failed_total",
              "Failed calls of an agent to its machine's init system."));

  /** Events that a fleetd emits. */
  public static final List<EventInfo> EVENTS =
      List.of(
          new EventInfo(
              "fleet-machine-registered",
              List.of("machine"),
              "A fleetd registered its machine in etcd."),
          new EventInfo(
              "fleet-monitor-failed",
              List.of("machine"),
              "All attempts of a heartbeat failed. The fleetd registers its machine again."),
          new EventInfo("fleet-engine-leads", List.of("machine"), "An engine took the lease."),
          new EventInfo(
              "fleet-unit-scheduled",
              List.of("unit", "machine"),
              "An engine assigned a unit to a machine."),
          new EventInfo(
              "fleet-unit-unscheduled",
              List.of("unit", "machine", "reason"),
              "An engine took a unit from a machine: machine-gone, inactive or unable."));

  private enum RegisterDue implements WireMessage {
    INSTANCE
  }

  private enum BeatDue implements WireMessage {
    INSTANCE
  }

  private record BeatAgainDue(int attempt) implements WireMessage {}

  private enum EngineDue implements WireMessage {
    INSTANCE
  }

  private enum AgentDue implements WireMessage {
    INSTANCE
  }

  private enum WatchDue implements WireMessage {
    INSTANCE
  }

  private enum PurgeOver implements WireMessage {
    INSTANCE
  }

  /** How long a watch stays open before it is renewed: a guess, as clients poll. */
  private static final Duration WATCH = Duration.ofSeconds(60);

  /** fleet waits a second before it watches again after an error (registry/event.go). */
  private static final Duration WATCH_AGAIN = Duration.ofSeconds(1);

  /** Time limit for cleanup after SIGTERM; shorter than systemd's stop timeout of 90 s. */
  private static final Duration PURGE_MOST = Duration.ofSeconds(30);

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final Exec exec;
  private final FleetConfig config;
  private final EtcdClient etcd;
  private final String id;
  private final SortedMap<String, String> metadata;
  private final boolean takesOver;

  private UnitScheduler engine;
  private Agent agent;
  private long round;
  private boolean purging;
  private boolean keyGone;
  private boolean watching;
  private long seen;
  private int failedRegistrations; // in a row

  private Fleetd(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      Exec exec,
      FleetConfig config,
      List<Address> etcdMembers,
      SortedMap<String, String> metadata,
      boolean takesOver) {
    super(env.context());
    this.takesOver = takesOver;
    this.env = env;
    this.timers = timers;
    this.exec = exec;
    this.config = config;
    this.etcd = new EtcdClient(env, etcdMembers);
    this.id = env.host().name();
    this.metadata = metadata;
    this.engine = newEngine();
    this.agent = newAgent();
    env.costs(this::cost);
    getContext().getSelf().tell(RegisterDue.INSTANCE);
  }

  /**
   * The program of a fleetd that may have to wait for its predecessor's key to expire.
   *
   * @param etcd the members of etcd
   * @param metadata the machine's metadata
   * @param takesOver whether a new process takes over a dead one's key, as fleet does up to 0.12;
   *     in 0.13 it waits until the key has expired and its units have moved (server.go: Register
   *     fails if the key exists, and Beat is only for an in-process restart)
   */
  public static Program program(
      FleetConfig config,
      List<Address> etcd,
      SortedMap<String, String> metadata,
      boolean takesOver) {
    SortedMap<String, String> copy = Collections.unmodifiableSortedMap(new TreeMap<>(metadata));
    return new Program() {
      @Override
      public Behavior<WireMessage> main(Env<WireMessage> env, Exec exec) {
        return Behaviors.withTimers(
            timers -> new Fleetd(env, timers, exec, config, etcd, copy, takesOver));
      }

      @Override
      public boolean catchesTerm() {
        return true;
      }
    };
  }

  private UnitScheduler newEngine() {
    return new UnitScheduler(env, exec, config, etcd, this::onLooked);
  }

  private Agent newAgent() {
    return new Agent(env, exec, config, etcd, metadata, round, this::onLooked);
  }

  private Cost cost(WireMessage message) {
    long nanos = config.messageCpu().toNanos();
    if (message instanceof EtcdClient.Answered answered
        && answered.outcome() instanceof Outcome.Reply reply
        && reply.message() instanceof EtcdReply.Nodes nodes) {
      nanos += config.unitCpu().toNanos() * nodes.nodes().size() / FleetKeys.KEYS_OF_A_UNIT;
    }
    return new Cost(nanos, 0);
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(RegisterDue.class, this::onRegisterDue)
        .onMessage(BeatDue.class, this::onBeatDue)
        .onMessage(BeatAgainDue.class, this::onBeatAgainDue)
        .onMessage(EngineDue.class, this::onEngineDue)
        .onMessage(AgentDue.class, this::onAgentDue)
        .onMessage(WatchDue.class, this::onWatchDue)
        .onMessage(EtcdClient.Answered.class, this::onEtcdAnswered)
        .onMessage(Agent.UnitAnswered.class, this::onUnitAnswered)
        .onMessage(Terminate.class, this::onTerminate)
        .onMessage(PurgeOver.class, this::onPurgeOver)
        .build();
  }

  // ---- the machine's key

  private EtcdCall setKey(EtcdCall.Condition condition, ReplyTo to) {
    return new EtcdCall.Put(
        FleetKeys.machine(id),
        FleetKeys.metadata(metadata),
        config.agentTtl().toNanos(),
        condition,
        0,
        to);
  }

  private Behavior<WireMessage> onRegisterDue(RegisterDue due) {
    if (purging) {
      return this;
    }
    EtcdCall.Condition condition =
        round == 0 && !takesOver ? EtcdCall.Condition.IS_NEW : EtcdCall.Condition.NONE;
    etcd.ask(
        config.etcdTimeout(),
        to -> setKey(condition, to),
        reply -> {
          boolean done = reply instanceof EtcdReply.Written;
          count("fleet_registrations_total", done);
          if (done) {
            run();
          } else {
            Duration backoff =
                new ExponentialBackoff(config.registerBackoff(), config.registerBackoffMax())
                    .after(++failedRegistrations);
            exec.log("Server register machine failed, retrying in " + DurationText.format(backoff));
            timers.startSingleTimer(RegisterDue.INSTANCE, RegisterDue.INSTANCE, backoff);
          }
        });
    return this;
  }

  private void run() {
    env.event("fleet-machine-registered", "machine", id);
    exec.log("Starting server components");
    timers.startSingleTimer(BeatDue.INSTANCE, BeatDue.INSTANCE, config.heartbeatInterval());
    timers.startTimerWithFixedDelay(
        EngineDue.INSTANCE, EngineDue.INSTANCE, config.engineInterval());
    timers.startTimerWithFixedDelay(AgentDue.INSTANCE, AgentDue.INSTANCE, config.agentInterval());
    engine.look();
    agent.look();
  }

  private Behavior<WireMessage> onBeatDue(BeatDue due) {
    timers.startSingleTimer(BeatDue.INSTANCE, BeatDue.INSTANCE, config.heartbeatInterval());
    beat(1);
    return this;
  }

  private Behavior<WireMessage> onBeatAgainDue(BeatAgainDue due) {
    beat(due.attempt());
    return this;
  }

  private void beat(int attempt) {
    long begun = env.monotonicNanos();
    etcd.ask(
        config.etcdTimeout(),
        to -> setKey(EtcdCall.Condition.NONE, to),
        reply -> {
          boolean done = reply instanceof EtcdReply.Written;
          count("fleet_heartbeats_total", done);
          if (done) {
            return;
          }
          if (attempt < FleetConfig.HEARTBEAT_TRIES) {
            long next = begun + config.heartbeatRetry().toNanos();
            timers.startSingleTimer(
                new BeatAgainDue(attempt + 1),
                Duration.ofNanos(Math.max(1, next - env.monotonicNanos())));
          } else {
            beginAnew();
          }
        });
  }

  /**
   * Registers again. Units keep running; an engine that still reaches etcd unschedules them if the
   * machine's key expires.
   */
  private void beginAnew() {
    env.event("fleet-monitor-failed", "machine", id);
    exec.log("Server monitor triggered: Monitor timed out before successful heartbeat");
    timers.cancelAll();
    etcd.forget();
    watching = false;
    round++;
    engine = newEngine();
    agent = newAgent();
    failedRegistrations = 0;
    getContext().getSelf().tell(RegisterDue.INSTANCE);
  }

  private void count(String metric, boolean done) {
    env.metrics().counter(metric, "result", done ? "ok" : "failed").increment();
  }

  // ---- reconciliation

  private Behavior<WireMessage> onEngineDue(EngineDue due) {
    engine.look();
    return this;
  }

  private Behavior<WireMessage> onAgentDue(AgentDue due) {
    agent.look();
    return this;
  }

  private void onLooked(long index) {
    seen = Math.max(seen, index);
    if (!watching && !purging && !engine.isBusy() && !agent.isBusy()) {
      watch();
    }
  }

  private void watch() {
    watching = true;
    etcd.ask(
        WATCH.plus(config.etcdTimeout()),
        to -> new EtcdCall.Watch(FleetKeys.JOBS, seen, WATCH.toNanos(), to),
        this::onWatched);
  }

  private void onWatched(@Nullable EtcdReply reply) {
    watching = false;
    if (reply instanceof EtcdReply.NothingChanged) {
      watch();
    } else if (reply == null) {
      watching = true;
      timers.startSingleTimer(WatchDue.INSTANCE, WatchDue.INSTANCE, WATCH_AGAIN);
    } else {
      seen = Math.max(seen, reply.index());
      engine.look();
      agent.look();
    }
  }

  private Behavior<WireMessage> onWatchDue(WatchDue due) {
    watch();
    return this;
  }

  private Behavior<WireMessage> onEtcdAnswered(EtcdClient.Answered answered) {
    etcd.on(answered);
    return this;
  }

  private Behavior<WireMessage> onUnitAnswered(Agent.UnitAnswered answered) {
    agent.on(answered);
    exitIfPurged();
    return this;
  }

  // ---- SIGTERM

  private Behavior<WireMessage> onTerminate(Terminate terminate) {
    purging = true;
    timers.cancelAll();
    etcd.forget();
    timers.startSingleTimer(PurgeOver.INSTANCE, PurgeOver.INSTANCE, PURGE_MOST);
    agent.purge();
    engine.purge();
    etcd.ask(
        config.etcdTimeout(),
        to -> new EtcdCall.Delete(FleetKeys.machine(id), 0, to),
        reply -> {
          keyGone = true; // or etcd is unreachable and the key will expire
          exitIfPurged();
        });
    return this;
  }

  private void exitIfPurged() {
    if (purging && keyGone && !agent.isWaiting()) {
      exec.exit(0);
    }
  }

  private Behavior<WireMessage> onPurgeOver(PurgeOver over) {
    exec.exit(0);
    return this;
  }
}
