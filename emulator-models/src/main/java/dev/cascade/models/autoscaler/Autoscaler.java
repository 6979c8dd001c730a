package dev.cascade.models.autoscaler;

import dev.cascade.models.discovery.Endpoints;
import dev.cascade.models.discovery.Watch;
import dev.cascade.models.discovery.Watchers;
import dev.cascade.models.service.UsageAgent;
import dev.cascade.node.Address;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.Metrics;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import dev.cascade.node.WorkerPool;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Polls the utilization of a service's replicas, launches and terminates their hosts, and publishes
 * their addresses to watchers. It sees a replica only through its agent: if the agent is silent for
 * too long, the replica leaves discovery and is replaced.
 */
final class Autoscaler extends AbstractBehavior<WireMessage> {
  static final String PROCESS = "autoscaler";

  /** File that stores the replicas. */
  private static final String FILE = "replicas";

  /** File that stores the revision, a count of changes to the replicas. */
  private static final String REVISION = "revision";

  // Self-messages; they never cross the network.

  private enum SyncDue implements WireMessage {
    INSTANCE
  }

  private record Told(long sync, Address server, Outcome outcome) implements WireMessage {}

  private record Drained(int number) implements WireMessage {}

  private record StartOverdue(int number) implements WireMessage {}

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final AutoscalerConfig config;
  private final ScaledProgram program;
  private final List<String> zones;

  private final Replicas replicas;
  private final Recommender recommender;
  private final Absences absences;
  private final Watchers watchers = new Watchers();
  private final Map<Address, UsageAgent.Reading> readings = new TreeMap<>(); // latest per replica
  private final List<Double> measured = new ArrayList<>(); // in this sync
  private final Metrics.Gauge desired;
  private final Metrics.Gauge ready;
  private final Metrics.Gauge utilization;

  private long revision;
  private long sync;
  private int silent; // responses outstanding in this sync
  private boolean heardAny; // in this sync

  private Autoscaler(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      AutoscalerConfig config,
      ScaledProgram program,
      List<String> zones,
      List<Address> first) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.config = config;
    this.program = program;
    this.zones = zones;
    this.replicas = new Replicas(config.target(), first);
    this.recommender =
        new Recommender(
            config.targetUtilization().value(),
            config.tolerance().value(),
            config.downscaleStabilization(),
            config.minReplicas(),
            config.maxReplicas());
    this.absences =
        new Absences(config.unreachableAfter().toNanos(), config.replaceAfter().toNanos());
    String[] labels = {"autoscaler", env.host().entry(), "service", config.target()};
    this.desired = env.metrics().gauge("autoscaler_desired_replicas", labels);
    this.ready = env.metrics().gauge("autoscaler_ready_replicas", labels);
    this.utilization = env.metrics().gauge("autoscaler_utilization", labels);
    disk().read(REVISION, Long.class).ifPresent(kept -> revision = kept);
    disk().read(FILE, Replicas.Kept.class).ifPresent(replicas::restore);
    replicas.draining().forEach(this::awaitDrained);
    replicas.starting().forEach(this::awaitStart);
    recommender.start(env.monotonicNanos(), replicas.size());
    changed();
    timers.startTimerAtFixedRate(SyncDue.INSTANCE, config.syncPeriod());
  }

  /**
   * Returns the process spec of an autoscaler.
   *
   * @param zones zones for new replicas, assigned round-robin
   * @param first the service's addresses when the autoscaler starts
   */
  static ProcessSpec<WireMessage> spec(
      AutoscalerConfig config, ScaledProgram program, List<String> zones, List<Address> first) {
    return ProcessSpec.of(
        env ->
            Behaviors.withTimers(
                timers -> new Autoscaler(env, timers, config, program, zones, first)));
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(Watch.class, this::onWatch)
        .onMessage(UsageAgent.Register.class, this::onRegister)
        .onMessage(SyncDue.class, this::onSyncDue)
        .onMessage(Told.class, this::onTold)
        .onMessage(Drained.class, this::onDrained)
        .onMessage(StartOverdue.class, this::onStartOverdue)
        .build();
  }

  // ---- watchers and registration

  private Behavior<WireMessage> onWatch(Watch watch) {
    watchers.heard(watch.watcher(), env.monotonicNanos());
    env.send(watch.watcher(), new Endpoints(revision, replicas.serving()));
    return this;
  }

  private Behavior<WireMessage> onRegister(UsageAgent.Register register) {
    env.reply(register.replyTo(), new UsageAgent.Registered());
    serves(register.server());
    return this;
  }

  /** Handles a replica that has started or recovered. */
  private void serves(Address server) {
    absences.heard(server, env.monotonicNanos());
    if (replicas.started(server)) {
      timers.cancel(startTimer(server.host()));
      happened("replica-ready", server.host());
      changed();
    } else {
      replicas.startedInVain(server).ifPresent(this::awaitDrained);
      keep();
    }
  }

  // ---- utilization

  private Behavior<WireMessage> onSyncDue(SyncDue due) {
    sync++;
    measured.clear();
    heardAny = false;
    List<Address> asked = replicas.known();
    silent = asked.size();
    for (Address server : asked) {
      long number = sync;
      env.request(
          Address.of(server.host(), UsageAgent.PROCESS),
          UsageAgent.Read::new,
          config.syncPeriod().dividedBy(2), // all requests end before the next sync
          outcome -> new Told(number, server, outcome));
    }
    return this;
  }

  private Behavior<WireMessage> onTold(Told told) {
    if (told.sync() != sync) {
      return this; // stale: the process was paused meanwhile
    }
    if (told.outcome() instanceof Outcome.Reply reply) {
      heardAny = true;
      if (reply.message() instanceof UsageAgent.Reading now) {
        read(told.server(), now);
      } else {
        lose(told.server());
        replicas.startedInVain(told.server()).ifPresent(this::awaitDrained);
      }
    }
    if (--silent == 0) {
      review();
      decide();
    }
    return this;
  }

  private void read(Address server, UsageAgent.Reading now) {
    if (!replicas.isServing(server)) {
      serves(server);
      return; // usage while out of discovery is not representative
    }
    absences.heard(server, env.monotonicNanos());
    UsageAgent.Reading before = readings.put(server, now);
    if (before != null && before.atNanos() < now.atNanos() && !hasBooted(before, now)) {
      measured.add(config.metric().between(before, now));
    }
  }

  /** Whether the host's counters were reset between two readings. */
  private static boolean hasBooted(UsageAgent.Reading before, UsageAgent.Reading now) {
    return now.cpuNanos() < before.cpuNanos() || now.busyNanos() < before.busyNanos();
  }

  // ---- replicas that die

  /** Takes silent replicas out of discovery, and replaces those that were lost long ago. */
  private void review() {
    long now = env.monotonicNanos();
    if (isCutOff()) {
      absences.restart(now);
      return;
    }
    absences.unreachable(replicas.serving(), now).forEach(this::lose);
    for (Address server : absences.toReplace(replicas.lost(), now)) {
      replace(server.host());
    }
  }

  /**
   * Whether all replicas and clients are silent, which suggests that the autoscaler itself is
   * isolated. Kubernetes likewise evicts no pods while no node reports.
   */
  private boolean isCutOff() {
    return !heardAny && watchers.current(env.monotonicNanos()).isEmpty();
  }

  private void lose(Address server) {
    if (replicas.lose(server)) {
      absences.lost(server, env.monotonicNanos());
      readings.remove(server);
      happened("replica-lost", server.host());
      changed();
    }
  }

  private void replace(String host) {
    int another = replicas.replace(Replicas.number(host));
    happened("replica-replaced", host);
    launch(another);
    keep();
  }

  private Behavior<WireMessage> onStartOverdue(StartOverdue overdue) {
    if (isCutOff()) {
      awaitStart(overdue.number());
    } else if (replicas.starting().contains(overdue.number())) {
      replace(replicas.host(overdue.number()));
    }
    return this;
  }

  // ---- desired replica count

  private void decide() {
    int now = replicas.size();
    measured.stream().mapToDouble(Double::doubleValue).average().ifPresent(utilization::set);
    int starting = replicas.starting().size();
    int missing = Math.max(0, now - starting - measured.size());
    scale(now, recommender.next(env.monotonicNanos(), now, measured, missing, starting));
  }

  // ---- adding and removing replicas

  private void scale(int from, int to) {
    if (from == to) {
      return;
    }
    env.event(
        "service-scaled",
        "autoscaler",
        env.host().entry(),
        "service",
        config.target(),
        "from",
        Integer.toString(from),
        "to",
        Integer.toString(to),
        "direction",
        to > from ? "up" : "down");
    for (int i = from; i < to; i++) {
      launch(replicas.start());
    }
    for (int number : replicas.remove(from - to)) {
      happened("replica-draining", replicas.host(number));
      awaitDrained(number);
    }
    changed();
  }

  private void launch(int number) {
    env.fleet()
        .launch(
            config.target(),
            program.process(),
            replicas.host(number),
            zones.get((number - 1) % zones.size()),
            config.startTime(),
            Map.of(UsageAgent.REGISTRY, env.self().toString()));
    awaitStart(number);
  }

  /** A host may die before it serves: then it is replaced as if it had been lost at its start. */
  private void awaitStart(int number) {
    timers.startSingleTimer(
        startTimer(replicas.host(number)),
        new StartOverdue(number),
        config.startTime().plus(config.unreachableAfter()).plus(config.replaceAfter()));
  }

  private static String startTimer(String host) {
    return "start " + host;
  }

  private void awaitDrained(int number) {
    if (program.pullsWork()) {
      env.send(Address.of(replicas.host(number), program.process()), new WorkerPool.Finish());
    }
    timers.startSingleTimer(
        "drained " + number, new Drained(number), config.terminationGracePeriod());
  }

  private Behavior<WireMessage> onDrained(Drained drained) {
    String host = replicas.host(drained.number());
    env.fleet().terminate(host);
    replicas.gone(drained.number());
    readings.remove(Address.of(host, program.process()));
    absences.forget(Address.of(host, program.process()));
    happened("replica-terminated", host);
    keep();
    return this;
  }

  private void changed() {
    revision++;
    keep();
    Endpoints now = new Endpoints(revision, replicas.serving());
    for (Address watcher : watchers.current(env.monotonicNanos())) {
      env.send(watcher, now);
    }
  }

  private void keep() {
    disk().write(FILE, replicas.kept());
    disk().write(REVISION, revision);
    desired.set(replicas.size());
    ready.set(replicas.serving().size());
  }

  private Disk disk() {
    return env.disk(Disk.Lifetime.MACHINE);
  }

  private void happened(String event, String host) {
    env.event(event, "autoscaler", env.host().entry(), "service", config.target(), "replica", host);
  }
}
