package dev.cascade.models.gossip;

import dev.cascade.models.heartbeat.Heartbeats;
import dev.cascade.node.Address;
import dev.cascade.node.Alarm;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.ExtensibleBehavior;
import org.apache.pekko.actor.typed.Signal;
import org.apache.pekko.actor.typed.TypedActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Applies an agent's news, runs its timers, and answers pings over connections. Datagrams fill the
 * socket's mailbox, not this one, so no timer is lost.
 */
final class Worker extends ExtensibleBehavior<WireMessage> {
  static final String NAME = "worker";

  /** Interval between join attempts: Consul's retry_interval. */
  private static final Duration UNTIL_NEXT_JOIN = Duration.ofSeconds(30);

  /**
   * Time allowed to broadcast the leave intent, and again for the leave: Serf's BroadcastTimeout.
   */
  private static final Duration UNTIL_TOLD = Duration.ofSeconds(5);

  private record Connected(Address member, long number, Outcome outcome) implements WireMessage {}

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final Agent agent;
  private final Alarm alarm;

  private Worker(Env<WireMessage> env, TimerScheduler<WireMessage> timers, Agent agent) {
    this.env = env;
    this.timers = timers;
    this.agent = agent;
    this.alarm = env.alarm(Agent.Due.NOW);
    env.costs(message -> Heartbeats.round(env));
    agent.start(this);
  }

  static ProcessSpec<WireMessage> spec(Agent agent) {
    return ProcessSpec.of(env -> Behaviors.withTimers(timers -> new Worker(env, timers, agent)));
  }

  /** Tests the types itself: a receive builder's handlers are three more cache misses a turn. */
  @Override
  public Behavior<WireMessage> receive(
      TypedActorContext<WireMessage> context, WireMessage message) {
    if (message instanceof Agent.Due) {
      agent.due(env);
    } else if (message instanceof Connected connected) {
      onConnected(connected);
    } else if (message instanceof Agent.Join join) {
      onJoin(join);
    } else if (message instanceof Agent.Leave leave) {
      onLeave(leave);
    } else if (message instanceof Wire.Ping ping) {
      later(() -> onPing(ping));
    } else if (message instanceof MemberCall call) {
      later(() -> env.reply(call.replyTo(), answer(call)));
    } else if (message instanceof Command.Leave) {
      later(agent::leave);
    } else if (message instanceof Command.ChangeMetadata) {
      later(agent::changeMetadata);
    } else if (message instanceof Command.Die) {
      onDie();
    } else if (message instanceof Command.Stall stall) {
      onStall(stall);
    } else {
      return Behaviors.unhandled();
    }
    return this;
  }

  @Override
  public Behavior<WireMessage> receiveSignal(
      TypedActorContext<WireMessage> context, Signal signal) {
    return Behaviors.unhandled();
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
        outcome -> new Connected(member, number, outcome));
  }

  private void onConnected(Connected connected) {
    if (connected.outcome() instanceof Outcome.Reply reply
        && reply.message() instanceof Wire.Pong pong
        && agent.keys.accepts(pong.key())) {
      agent.memberlist.connected(connected.number());
    } else if (connected.outcome() instanceof Outcome.Refused) {
      env.metrics().counter("gossip_phantom_probes_total", "entry", env.host().entry()).increment();
      agent.refusedBy(connected.member(), env.cause());
    }
  }

  private void onJoin(Agent.Join join) {
    if (join == Agent.Join.NOW) {
      agent.afterStall(agent::join);
    } else {
      timers.startSingleTimer(Agent.Join.NOW, Agent.Join.NOW, UNTIL_NEXT_JOIN);
    }
  }

  /**
   * Defers work during a stall without blocking the worker, as each connection has its own thread.
   */
  private void later(Runnable work) {
    agent.afterStall(work);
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

  private void onStall(Command.Stall stall) {
    long now = agent.nowNanos();
    agent.stall(new Stalls(now, stall.stallNanos(), stall.freeNanos(), now + stall.duringNanos()));
  }

  private void onDie() {
    agent.silent();
    env.control().kill(env.self().topProcess());
  }

  private void onLeave(Agent.Leave leave) {
    switch (leave) {
      case ANNOUNCED -> timers.startSingleTimer(Agent.Leave.LATE, Agent.Leave.LATE, UNTIL_TOLD);
      case LATE -> agent.leaveNow();
      case TOLD -> timers.startSingleTimer(Agent.Leave.OVER, Agent.Leave.OVER, UNTIL_TOLD);
      case OVER -> env.control().kill(env.self().topProcess());
    }
  }
}
