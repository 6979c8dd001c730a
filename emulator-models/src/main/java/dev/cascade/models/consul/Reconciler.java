package dev.cascade.models.consul;

import dev.cascade.models.gossip.Agents;
import dev.cascade.models.gossip.MemberCall;
import dev.cascade.models.gossip.MemberEvent;
import dev.cascade.node.Address;
import dev.cascade.node.Cause;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.Guess;
import dev.cascade.node.Metrics;
import dev.cascade.node.Outcome;
import dev.cascade.node.Overflow;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.ReplyTo;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The leader's loop that brings the catalog in line with the member list (agent/consul/leader.go,
 * Consul 1.2.3). It does one thing at a time, with one write at most for each member:
 *
 * <pre>
 * gossip says    the catalog says      write
 * alive          passing               none
 * alive          anything else         register the node, serfHealth passing
 * failed         critical              none
 * failed         anything else         register the node, serfHealth critical
 * left, reaped   there is such a node  deregister it
 * </pre>
 *
 * It starts with a pass over all members, which it repeats; in between it takes member events.
 */
final class Reconciler extends AbstractBehavior<WireMessage> {
  static final String NAME = "reconciler";

  /** Member events on their way to the loop (eventChLAN, agent/consul/server.go, Consul 1.2.3). */
  private static final int EVENTS = 2048;

  /** Timeout of the request for the local agent's member list. */
  @Guess("a local call")
  private static final Duration LIST_LIMIT = Duration.ofSeconds(10);

  /** The server of this process leads from now on, or no longer. */
  record Lead(boolean isLeader) implements WireMessage {}

  private record PassDue() implements WireMessage {}

  private record Listed(Outcome outcome) implements WireMessage {}

  private record Written(Sighting about, Outcome outcome) implements WireMessage {}

  /** State of a node in the member list. */
  private record Sighting(String node, Seen seen, Cause cause) {
    Sighting(String node, Seen seen) {
      this(node, seen, Cause.NONE);
    }
  }

  private enum Seen {
    ALIVE,
    FAILED,
    GONE
  }

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final CatalogConfig config;
  private final Address server;
  private final Catalog catalog;
  private final String service;
  private final Consumer<MemberEvent> observer;
  private final Metrics.Counter dropped;

  private final ArrayDeque<Sighting> events = new ArrayDeque<>();
  private final ArrayDeque<Sighting> pass = new ArrayDeque<>();

  /** The causes of joins that it has not written; a later leader may have to. */
  private final Map<String, Cause> joins = new LinkedHashMap<>();

  private boolean isLeader;
  private boolean isPassDue;
  private boolean isPassing;
  private boolean isWaiting;
  private long passStartNanos;

  private Reconciler(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      CatalogConfig config,
      Address server,
      Catalog catalog,
      String service,
      Consumer<MemberEvent> observer) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.config = config;
    this.server = server;
    this.catalog = catalog;
    this.service = service;
    this.observer = observer;
    this.dropped = env.metrics().counter("consul_member_events_dropped_total", "service", service);
  }

  /**
   * The loop of a server.
   *
   * @param catalog the server's catalog, read directly in the same process; only writes go through
   *     the server
   * @param observer sees each member event, also on a follower
   */
  static ProcessSpec<WireMessage> spec(
      CatalogConfig config,
      Address server,
      Catalog catalog,
      String service,
      Consumer<MemberEvent> observer) {
    return ProcessSpec.<WireMessage>of(
            env ->
                Behaviors.withTimers(
                    timers ->
                        new Reconciler(env, timers, config, server, catalog, service, observer)))
        .mailbox(EVENTS, Overflow.DROP_NEWEST)
        .cost(message -> new Cost(members(message) * config.entryCpu().toNanos(), 0));
  }

  /** Members in the list that a message brings. */
  private static long members(WireMessage message) {
    return message instanceof Listed listed
            && listed.outcome() instanceof Outcome.Reply reply
            && reply.message() instanceof MemberCall.Members members
        ? members.alive().size() + members.failed().size()
        : 0;
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(MemberEvent.class, this::onEvent)
        .onMessage(Lead.class, this::onLead)
        .onMessage(PassDue.class, due -> onPassDue())
        .onMessage(Listed.class, this::onListed)
        .onMessage(Written.class, this::onWritten)
        .build();
  }

  private Behavior<WireMessage> onEvent(MemberEvent event) {
    observer.accept(event);
    if (event.kind() == MemberEvent.Kind.JOINED && !env.cause().equals(Cause.NONE)) {
      joins.put(Agents.name(event.member()), env.cause());
    } else if (event.kind() == MemberEvent.Kind.REAPED) {
      joins.remove(Agents.name(event.member()));
    }
    if (!isLeader) {
      return this;
    }
    if (events.size() == config.reconcileQueue()) {
      dropped.increment();
      env.dropped(event, "reconcile queue full");
      return this;
    }
    Seen seen =
        switch (event.kind()) {
          case JOINED, UPDATED -> Seen.ALIVE;
          case FAILED -> Seen.FAILED;
          case LEFT, REAPED -> Seen.GONE;
        };
    events.add(new Sighting(Agents.name(event.member()), seen, env.cause()));
    return goOn();
  }

  private Behavior<WireMessage> onLead(Lead lead) {
    isLeader = lead.isLeader();
    events.clear();
    pass.clear();
    isPassing = false;
    timers.cancel(PassDue.class);
    return isLeader ? onPassDue() : this;
  }

  private Behavior<WireMessage> onPassDue() {
    isPassDue = true;
    return goOn();
  }

  /** Processes pending work until it must wait for a response. */
  private Behavior<WireMessage> goOn() {
    while (isLeader && !isWaiting) {
      if (!pass.isEmpty()) {
        write(pass.remove());
      } else if (isPassing) {
        endPass();
      } else if (isPassDue) {
        startPass();
      } else if (!events.isEmpty()) {
        write(events.remove());
      } else {
        return this;
      }
    }
    return this;
  }

  private void startPass() {
    // With a fixed delay, as a tick that finds the mailbox full is lost.
    timers.startTimerWithFixedDelay(PassDue.class, new PassDue(), config.reconcileInterval());
    isPassDue = false;
    isPassing = true;
    isWaiting = true;
    passStartNanos = env.monotonicNanos();
    env.request(Agents.desk(env.host().name()), MemberCall.ListAll::new, LIST_LIMIT, Listed::new);
  }

  private void endPass() {
    isPassing = false;
    env.metrics()
        .histogram("consul_reconcile_seconds", "service", service)
        .recordNanos(env.monotonicNanos() - passStartNanos);
  }

  private Behavior<WireMessage> onListed(Listed listed) {
    isWaiting = false;
    if (isPassing
        && listed.outcome() instanceof Outcome.Reply reply
        && reply.message() instanceof MemberCall.Members members) {
      members.alive().forEach(member -> pass.add(new Sighting(Agents.name(member), Seen.ALIVE)));
      members.failed().forEach(member -> pass.add(new Sighting(Agents.name(member), Seen.FAILED)));
      Set<String> known = new LinkedHashSet<>(2 * pass.size());
      pass.forEach(sighting -> known.add(sighting.node()));
      for (String node : catalog.checked()) {
        if (!known.contains(node)) {
          pass.add(new Sighting(node, Seen.GONE));
        }
      }
    }
    return goOn();
  }

  /** Writes a node's gossip state to the catalog if it differs. */
  private void write(Sighting about) {
    Catalog.Health health = catalog.health(about.node());
    Cause join = joins.remove(about.node());
    env.resume(health == null && join != null ? join : about.cause());
    String node = about.node();
    switch (about.seen()) {
      case ALIVE -> {
        if (health != Catalog.Health.PASSING) {
          write(about, to -> ConsulCall.registerNode(node, true, to));
        }
      }
      case FAILED -> {
        if (health != Catalog.Health.CRITICAL) {
          write(about, to -> ConsulCall.registerNode(node, false, to));
        }
      }
      case GONE -> {
        if (health != null) {
          write(about, to -> ConsulCall.deregisterNode(node, to));
        }
      }
    }
  }

  private void write(Sighting about, Function<ReplyTo, ConsulCall.Change> change) {
    isWaiting = true;
    // Marked as forwarded, so that the write fails if this server no longer leads.
    env.request(
        server,
        to -> change.apply(to).forwardedOver(to),
        SessionTimers.WRITE_LIMIT,
        outcome -> new Written(about, outcome));
  }

  private Behavior<WireMessage> onWritten(Written written) {
    isWaiting = false;
    boolean isDone =
        written.outcome() instanceof Outcome.Reply reply
            && reply.message() instanceof ConsulReply.Done;
    if (isDone && written.about().seen() != Seen.ALIVE) { // else the next pass tries again
      boolean isGone = written.about().seen() == Seen.GONE;
      env.event(
          isGone ? "node-deregistered" : "node-critical",
          "service",
          service,
          "node",
          written.about().node());
    }
    return goOn();
  }
}
