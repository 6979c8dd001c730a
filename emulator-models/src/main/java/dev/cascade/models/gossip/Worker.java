package dev.cascade.models.gossip;

import dev.cascade.node.Address;
import dev.cascade.node.Alarm;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Applies an agent's news, runs its timers, and answers pings over connections. Datagrams fill the
 * socket's mailbox, not this one, so no timer is lost.
 */
final class Worker extends AbstractBehavior<WireMessage> {
  static final String NAME = "worker";

  /** Interval between join attempts: Consul's retry_interval. */
  private static final Duration UNTIL_NEXT_JOIN = Duration.ofSeconds(30);

  /**
   * Time allowed to broadcast the leave intent, and again for the leave: Serf's BroadcastTimeout.
   */
  private static final Duration UNTIL_TOLD = Duration.ofSeconds(5);

  private record Connected(long number, Outcome outcome) implements WireMessage {}

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final Agent agent;
  private final Alarm alarm;

  private Worker(Env<WireMessage> env, TimerScheduler<WireMessage> timers, Agent agent) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.agent = agent;
    this.alarm = env.alarm(Agent.Due.NOW);
    agent.start(this);
  }

  static ProcessSpec<WireMessage> spec(Agent agent) {
    return ProcessSpec.of(env -> Behaviors.withTimers(timers -> new Worker(env, timers, agent)));
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(Agent.Due.class, due -> onDue())
        .onMessage(Connected.class, this::onConnected)
        .onMessage(Agent.Join.class, this::onJoin)
        .onMessage(Agent.Leave.class, this::onLeave)
        .onMessage(Wire.Ping.class, ping -> later(() -> onPing(ping)))
        .onMessage(MemberCall.class, call -> later(() -> env.reply(call.replyTo(), answer(call))))
        .onMessage(Command.Leave.class, leave -> later(agent::leave))
        .onMessage(Command.ChangeMetadata.class, change -> later(agent::changeMetadata))
        .onMessage(Command.Die.class, die -> onDie())
        .onMessage(Command.Stall.class, this::onStall)
        .build();
  }

  private Behavior<WireMessage> onDue() {
    agent.due(env);
    return this;
  }

  /** Replaces the time of its next turn for news and timers. */
  void wakeAt(long nanos) {
    alarm.ringAt(nanos);
  }

  /** Pings a member over a connection. */
  void connect(Address member, long number, long timeoutNanos) {
    env.request(
        member.child(NAME),
        replyTo -> new Wire.Ping(agent.keys.outgoing(), replyTo),
        Duration.ofNanos(timeoutNanos),
        outcome -> new Connected(number, outcome));
  }

  private Behavior<WireMessage> onConnected(Connected connected) {
    if (connected.outcome() instanceof Outcome.Reply reply
        && reply.message() instanceof Wire.Pong pong
        && agent.keys.accepts(pong.key())) {
      agent.memberlist.connected(connected.number());
    }
    return this;
  }

  private Behavior<WireMessage> onJoin(Agent.Join join) {
    if (join == Agent.Join.NOW) {
      agent.afterStall(agent::join);
    } else {
      timers.startSingleTimer(Agent.Join.NOW, Agent.Join.NOW, UNTIL_NEXT_JOIN);
    }
    return this;
  }

  /**
   * Defers work during a stall without blocking the worker, as each connection has its own thread.
   */
  private Behavior<WireMessage> later(Runnable work) {
    agent.afterStall(work);
    return this;
  }

  private void onPing(Wire.Ping ping) {
    if (agent.keys.accepts(ping.key())) {
      env.reply(ping.replyTo(), new Wire.Pong(agent.keys.outgoing()));
    } else {
      env.refuse(ping, "unreadable");
    }
  }

  private WireMessage answer(MemberCall call) {
    View view = agent.memberlist.view();
    if (call instanceof MemberCall.Count count) {
      return new MemberCall.Size(
          view.alive(), count.about().stream().filter(member -> !view.isAlive(member)).toList());
    }
    return new MemberCall.Members(view.aliveMembers(), view.failed().all());
  }

  private Behavior<WireMessage> onStall(Command.Stall stall) {
    long now = agent.nowNanos();
    agent.stall(new Stalls(now, stall.stallNanos(), stall.freeNanos(), now + stall.duringNanos()));
    return this;
  }

  private Behavior<WireMessage> onDie() {
    agent.silent();
    env.control().kill(env.self().topProcess());
    return this;
  }

  private Behavior<WireMessage> onLeave(Agent.Leave leave) {
    switch (leave) {
      case ANNOUNCED -> timers.startSingleTimer(Agent.Leave.LATE, Agent.Leave.LATE, UNTIL_TOLD);
      case LATE -> agent.leaveNow();
      case TOLD -> timers.startSingleTimer(Agent.Leave.OVER, Agent.Leave.OVER, UNTIL_TOLD);
      case OVER -> env.control().kill(env.self().topProcess());
    }
    return this;
  }
}
