package dev.cascade.models.database;

import dev.cascade.models.database.ReplicationWire.Heartbeat;
import dev.cascade.models.database.ReplicationWire.Report;
import dev.cascade.node.Address;
import dev.cascade.node.Disk;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Replaces a dead primary and tells clients where the writer and the readers are: the control plane
 * of a managed database, or Patroni's store with its locks and a DNS server.
 */
final class Monitor extends AbstractBehavior<WireMessage> {
  /** The process, on a host of its own. */
  static final String PROCESS = "monitor";

  /** The service name that resolves to the primary. */
  static final String WRITER = "writer";

  /** The service name that resolves to the replicas. */
  static final String READER = "reader";

  static final EventInfo ELECTED =
      new EventInfo(
          "primary-elected", List.of("host", "term"), "The monitor named another primary.");

  private static final String FILE = "leadership";

  /** Time for hosts to report in an election; a dead one is not waited for longer. A guess. */
  private static final Duration ELECTION = Duration.ofSeconds(1);

  private enum PrimarySilent implements WireMessage {
    INSTANCE
  }

  private enum ElectionOver implements WireMessage {
    INSTANCE
  }

  private enum CheckDue implements WireMessage {
    INSTANCE
  }

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final FailoverConfig config;
  private final List<String> hosts;
  private final PrimaryElection leadership;
  private final ActorRef<WireMessage> writer;
  private final ActorRef<WireMessage> readers;

  private boolean heardNobody; // the last election ended without candidates

  private Monitor(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      FailoverConfig config,
      List<String> hosts) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.config = config;
    this.hosts = hosts;
    this.leadership = new PrimaryElection(hosts, config.detection().toNanos(), config.rejoin());
    disk().read(FILE, PrimaryElection.Kept.class).ifPresent(leadership::restore);
    List<String> replicas = hosts.size() > 1 ? hosts.subList(1, hosts.size()) : hosts;
    this.writer =
        env.spawn(WRITER, Resolver.spec(config.dnsTtl(), addresses(List.of(leadership.primary()))));
    this.readers = env.spawn(READER, Resolver.spec(config.dnsTtl(), addresses(replicas)));
    awaitSilence();
    timers.startTimerAtFixedRate(CheckDue.INSTANCE, config.heartbeat());
  }

  /**
   * A monitor as a process.
   *
   * @param hosts the database's hosts in order, starting with the initial primary
   */
  static ProcessSpec<WireMessage> spec(FailoverConfig config, List<String> hosts) {
    return ProcessSpec.of(
        env -> Behaviors.withTimers(timers -> new Monitor(env, timers, config, hosts)));
  }

  private Disk disk() {
    return env.disk(Disk.Lifetime.MACHINE);
  }

  private static List<Address> addresses(List<String> hosts) {
    return hosts.stream().map(host -> Address.of(host, DatabaseModel.PROCESS)).toList();
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(Heartbeat.class, this::onHeartbeat)
        .onMessage(PrimarySilent.class, silent -> onPrimarySilent())
        .onMessage(ElectionOver.class, over -> onElectionOver())
        .onMessage(CheckDue.class, due -> onCheckDue())
        .build();
  }

  private Behavior<WireMessage> onHeartbeat(Heartbeat heartbeat) {
    boolean started = leadership.heard(heartbeat, env.monotonicNanos());
    env.reply(heartbeat.replyTo(), leadership.standing(heartbeat.host()));
    if (leadership.isElecting()) {
      if (heardNobody) {
        if (!timers.isTimerActive(ElectionOver.INSTANCE)) {
          onPrimarySilent(); // the monitor was cut off: all hosts have time to report
        }
      } else if (leadership.haveAllReported(env.monotonicNanos())) {
        elect();
      }
    } else if (heartbeat.host().equals(leadership.primary())) {
      awaitSilence();
    }
    if (started) {
      keep();
      hosts.forEach(this::tell);
      writer.tell(new Resolver.Resolve(addresses(List.of(leadership.primary()))));
      resolveReaders();
    }
    return this;
  }

  private void awaitSilence() {
    timers.startSingleTimer(PrimarySilent.INSTANCE, PrimarySilent.INSTANCE, config.detection());
  }

  private Behavior<WireMessage> onPrimarySilent() {
    leadership.beginElection();
    hosts.forEach(host -> env.send(Member.address(host), new Report()));
    timers.startSingleTimer(ElectionOver.INSTANCE, ElectionOver.INSTANCE, ELECTION);
    return this;
  }

  private Behavior<WireMessage> onElectionOver() {
    heardNobody = true;
    elect();
    return this;
  }

  private void elect() {
    String elected = leadership.elect();
    if (elected != null) { // else the next heartbeat decides
      heardNobody = false;
      timers.cancel(ElectionOver.INSTANCE);
      keep();
      env.event(ELECTED.name(), "host", elected, "term", Long.toString(leadership.term()));
      tell(elected);
      awaitSilence();
    }
  }

  private void tell(String host) {
    env.send(Member.address(host), leadership.standing(host));
  }

  private void keep() {
    disk().write(FILE, leadership.kept());
  }

  private Behavior<WireMessage> onCheckDue() {
    resolveReaders();
    return this;
  }

  private void resolveReaders() {
    List<String> living = leadership.readers(env.monotonicNanos());
    readers.tell(new Resolver.Resolve(addresses(living)));
  }
}
