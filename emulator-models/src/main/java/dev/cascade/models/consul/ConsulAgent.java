package dev.cascade.models.consul;

import dev.cascade.models.consul.AntiEntropy.Repair;
import dev.cascade.models.gossip.Agents;
import dev.cascade.models.gossip.MemberCall;
import dev.cascade.models.gossip.MemberEvent;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Guess;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import dev.cascade.random.RandomStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The part of a client agent that registers the services of its host. It sends changes at once, and
 * compares its own list with the catalog's periodically.
 */
final class ConsulAgent extends AbstractBehavior<WireMessage> {
  static final List<MetricInfo> METRICS =
      List.of(
          MetricInfo.counter(
              "consul_agent_syncs_total",
              "Comparisons of an agent's services with the catalog's, by result: done or failed.",
              "entry",
              "result"),
          MetricInfo.counter(
              "consul_agent_repairs_total",
              "Services that agents registered or removed in the catalog.",
              "entry"),
          Watchers.SECONDS);

  /** Name of the gossip child process of an agent in a container. */
  private static final String GOSSIP = "serf";

  /** Longer than a server holds a call while there is no leader. */
  @Guess("the servers' leaderlessHold and a little more")
  private static final Duration CALL_LIMIT = Duration.ofSeconds(10);

  /** The services of the host are these from now on. */
  record SetServices(List<String> services) implements WireMessage {
    SetServices {
      services = List.copyOf(services);
    }
  }

  /** Stops the agent. */
  record Stop() implements WireMessage {}

  private record SyncDue() implements WireMessage {}

  private record Counted(Outcome outcome) implements WireMessage {}

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final Address gossip;
  private final String node;
  private final RandomStream random;
  private final ConsulClient consul;
  private final Watchers watchers;

  private List<String> services;
  private final ArrayDeque<Repair> repairs = new ArrayDeque<>();
  private boolean isSyncing;
  private boolean isFull;
  private boolean isFullDue;

  private int members;

  private ConsulAgent(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      Address gossip,
      List<Address> servers,
      int members,
      boolean hasGivenMembers,
      ConsulAgentConfig config) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.gossip = gossip;
    this.node = Agents.name(gossip);
    this.random = env.random("sync");
    this.members = members;
    this.services = config.services();
    this.consul = new ConsulClient(env, servers);
    this.watchers = new Watchers(env, timers, consul, config.watchers(), hasGivenMembers);
    consul.lookUpServers(gossip);
    timers.startSingleTimer(SyncDue.class, new SyncDue(), AntiEntropy.untilFirst(members, random));
  }

  /**
   * The agent of a host.
   *
   * @param members assumed pool size until gossip reports the real one
   */
  static ProcessSpec<WireMessage> spec(
      List<Address> servers, int members, boolean hasGivenMembers, ConsulAgentConfig config) {
    return ProcessSpec.of(
        env ->
            Behaviors.withTimers(
                timers -> {
                  Address gossip = Agents.of(env.host().name());
                  return new ConsulAgent(
                      env, timers, gossip, servers, members, hasGivenMembers, config);
                }));
  }

  /**
   * An agent in a container, on a host that it may share with others.
   *
   * @param gossip makes the gossip process for the agent's address
   */
  static ProcessSpec<WireMessage> container(
      List<Address> servers,
      Function<Address, ProcessSpec<WireMessage>> gossip,
      ConsulAgentConfig config) {
    return ProcessSpec.of(
        env ->
            Behaviors.withTimers(
                timers -> {
                  env.spawn(GOSSIP, gossip.apply(env.self()));
                  Address member = env.self().child(GOSSIP);
                  return new ConsulAgent(
                      env, timers, member, servers, servers.size(), false, config);
                }));
  }

  /** Address at which an agent in a container takes gossip commands. */
  static Address desk(Address agent) {
    return Agents.desk(agent.child(GOSSIP));
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(SetServices.class, this::onSetServices)
        .onMessage(AgentCall.class, this::onCall)
        .onMessage(Stop.class, stop -> onStop())
        .onMessage(Encrypt.class, this::onEncrypt)
        .onMessage(SyncDue.class, due -> onSyncDue())
        .onMessage(Watchers.Due.class, this::onWatcherDue)
        .onMessage(Counted.class, this::onCounted)
        .onMessage(ConsulClient.Answered.class, this::onAnswered)
        .onMessage(MemberEvent.class, event -> onServersChanged())
        .build();
  }

  private Behavior<WireMessage> onSetServices(SetServices change) {
    repairs.addAll(AntiEntropy.repairs(change.services(), services));
    services = change.services();
    if (!isSyncing) {
      isSyncing = true;
      repairNext();
    }
    return this;
  }

  private Behavior<WireMessage> onCall(AgentCall call) {
    List<String> changed = new ArrayList<>(services);
    changed.remove(call.service());
    if (call instanceof AgentCall.Register) {
      changed.add(call.service());
    }
    env.reply(call.replyTo(), new ConsulReply.Done());
    return onSetServices(new SetServices(changed));
  }

  private Behavior<WireMessage> onStop() {
    env.control().kill(env.self().topProcess());
    return this;
  }

  /** Its services outlive the restart, as an agent keeps them on its disk. */
  private Behavior<WireMessage> onEncrypt(Encrypt command) {
    Agents.restart(env, command.encryption());
    timers.startSingleTimer(SyncDue.class, new SyncDue(), AntiEntropy.untilFirst(members, random));
    return this;
  }

  private Behavior<WireMessage> onSyncDue() {
    if (isSyncing) {
      isFullDue = true;
      return this;
    }
    isSyncing = true;
    isFull = true;
    isFullDue = false;
    env.request(
        Agents.desk(gossip), to -> new MemberCall.Count(List.of(), to), CALL_LIMIT, Counted::new);
    return this;
  }

  private Behavior<WireMessage> onCounted(Counted counted) {
    if (counted.outcome() instanceof Outcome.Reply reply
        && reply.message() instanceof MemberCall.Size size) {
      members = size.members();
      consul.ask(CALL_LIMIT, to -> ConsulCall.listServicesOf(node, to), this::onCompared);
    } else {
      end(false);
    }
    return this;
  }

  private void onCompared(ConsulReply reply) {
    if (reply instanceof ConsulReply.Names names) {
      repairs.clear(); // the comparison includes changes made meanwhile
      repairs.addAll(AntiEntropy.repairs(services, names.names()));
      repairNext();
    } else {
      end(false);
    }
  }

  private void repairNext() {
    Repair repair = repairs.poll();
    if (repair == null) {
      end(true);
      return;
    }
    consul.ask(
        CALL_LIMIT,
        to ->
            repair.isMissing()
                ? ConsulCall.register(node, repair.service(), to)
                : ConsulCall.deregister(node, repair.service(), to),
        this::onRepaired);
  }

  private void onRepaired(ConsulReply reply) {
    if (reply instanceof ConsulReply.Done) {
      env.metrics().counter("consul_agent_repairs_total", "entry", env.host().entry()).increment();
      repairNext();
    } else {
      end(false);
    }
  }

  private Behavior<WireMessage> onWatcherDue(Watchers.Due due) {
    watchers.on(due);
    return this;
  }

  private Behavior<WireMessage> onAnswered(ConsulClient.Answered answered) {
    consul.on(answered);
    return this;
  }

  private Behavior<WireMessage> onServersChanged() {
    consul.lookUpServers(gossip);
    return this;
  }

  /** A change that failed waits for the next full sync. */
  private void end(boolean isDone) {
    isSyncing = false;
    repairs.clear();
    if (isFull) {
      isFull = false;
      String result = isDone ? "done" : "failed";
      env.metrics()
          .counter("consul_agent_syncs_total", "entry", env.host().entry(), "result", result)
          .increment();
      timers.startSingleTimer(
          SyncDue.class, new SyncDue(), AntiEntropy.untilNext(!isDone, members, random));
    } else if (isFullDue) {
      onSyncDue();
    }
  }
}
