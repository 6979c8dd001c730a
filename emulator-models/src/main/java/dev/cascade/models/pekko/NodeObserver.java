package dev.cascade.models.pekko;

import dev.cascade.engine.agent.Sentry;
import dev.cascade.engine.check.Swallowed;
import dev.cascade.models.pekko.jvm.ActorRule;
import dev.cascade.models.pekko.jvm.Jvm;
import dev.cascade.models.pekko.jvm.Listeners;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorInitializationException;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.DeadLetter;
import org.apache.pekko.actor.Dropped;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.UniqueAddress;
import org.apache.pekko.remote.OversizedPayloadException;
import org.apache.pekko.remote.artery.QuarantinedEvent;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** Turns what happens in one JVM into events, metrics, published states and log lines. */
final class NodeObserver implements Jvm.Observer {
  static final String UNCONFIRMED = "pekko_unconfirmed_total";
  private static final String DROPPED = "pekko_dropped_total";
  private static final String DEAD_LETTERS = "pekko_dead_letters_total";
  private static final String ERRORS = "pekko_errors_total";
  private static final String RULE_ACTORS = "pekko_rule_actors_total";
  private static final String MEMBERS_UP = "pekko_members_up";

  /**
   * The logger of the stage that drops a message which it cannot serialize (Artery's Codecs.scala).
   */
  private static final String ENCODER = "org.apache.pekko.remote.artery.Encoder";

  static final List<MetricInfo> METRICS =
      List.of(
          MetricInfo.counter(
              DROPPED,
              "Messages dropped by a limited mailbox, a full buffer or queue of Pekko, or for their size.",
              "node"),
          MetricInfo.counter(
              DEAD_LETTERS,
              "Dead letters, which include the overflow of Pekko's own bounded mailboxes.",
              "node"),
          MetricInfo.counter(
              UNCONFIRMED,
              "Messages that the receiver had not confirmed when their connection broke.",
              "node"),
          MetricInfo.counter(ERRORS, "Log lines of the level ERROR.", "node"),
          MetricInfo.counter(
                  RULE_ACTORS, "Actors to which a rule for costs or mailboxes has applied.", "rule")
              .role(MetricInfo.Role.SETTING_USES),
          MetricInfo.gauge(MEMBERS_UP, "Members that a node sees as Up and reachable.", "node"));

  static final List<EventInfo> EVENTS =
      List.of(
          new EventInfo("node-started", List.of(), "A node has created its ActorSystem."),
          new EventInfo(
              "node-exited", List.of("reason"), "Its JVM has ended, other than by a crash."),
          new EventInfo(
              "member",
              List.of("member", "status"),
              "A node sees a new status of a member, such as Up or Removed."),
          new EventInfo("unreachable", List.of("member"), "A node sees a member as unreachable."),
          new EventInfo("reachable", List.of("member"), "It sees that member as reachable again."),
          new EventInfo("quarantined", List.of("member"), "Artery has quarantined another system."),
          new EventInfo(
              "actor-failed",
              List.of("path", "exception"),
              "An actor has thrown an exception to its parent."));

  /** The process around the JVM. */
  interface Lifecycle {
    void booted();

    /** The node is Up, or has started without a cluster. */
    void ready();

    void exitCalled();

    void exited();
  }

  private final Env<Object> env;
  private final Deployment deployment;
  private final Lifecycle lifecycle;
  private final Metrics.Counter dropped;
  private final Metrics.Counter deadLetters;
  private final Metrics.Counter errors;
  private final Metrics.Gauge membersUp;
  private final SortedMap<UniqueAddress, MemberStatus> members = new TreeMap<>();
  private final SortedSet<UniqueAddress> unreachable = new TreeSet<>();
  private LiveInstances instances;
  private String exitReason = "Exit";

  NodeObserver(Env<Object> env, Deployment deployment, Lifecycle lifecycle) {
    this.env = env;
    this.deployment = deployment;
    this.lifecycle = lifecycle;
    deployment
        .config()
        .actors()
        .forEach(rule -> env.metrics().counter(RULE_ACTORS, "rule", rule.path()).add(0));
    this.dropped = env.metrics().counter(DROPPED, "node", env.host().name());
    this.deadLetters = env.metrics().counter(DEAD_LETTERS, "node", env.host().name());
    this.errors = env.metrics().counter(ERRORS, "node", env.host().name());
    this.membersUp = env.metrics().gauge(MEMBERS_UP, "node", env.host().name());
    this.instances = LiveInstances.none(deployment.cluster());
  }

  @Override
  public void booted(Jvm jvm) {
    ExtendedActorSystem system = jvm.system();
    env.event("node-started");
    Listeners.subscribe(
        system,
        List.of(
            Dropped.class,
            DeadLetter.class,
            QuarantinedEvent.class,
            ClusterEvent.MemberEvent.class,
            ClusterEvent.ReachabilityEvent.class),
        this::happened);
    CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
    system.registerOnTermination(
        (Runnable)
            () ->
                shutdown
                    .getShutdownReason()
                    .ifPresent(
                        reason ->
                            exitReason = reason.getClass().getSimpleName().replace("Reason$", "")));
    lifecycle.booted();
    if (system.settings().HasCluster()) {
      instances =
          LiveInstances.none(deployment.cluster() + "/" + Cluster.get(system).selfDataCenter());
      publishView();
    } else {
      env.publish(MembershipView.Outsider.INSTANCE);
      lifecycle.ready();
    }
  }

  private void happened(Object event) {
    if (event instanceof Dropped) {
      dropped.increment();
    } else if (event instanceof DeadLetter) {
      deadLetters.increment();
    } else if (event instanceof QuarantinedEvent quarantined) {
      env.event("quarantined", "member", quarantined.uniqueAddress().address().host().get());
    } else if (event instanceof ClusterEvent.MemberEvent change) {
      changed(change.member().uniqueAddress(), change.member().status());
    } else if (event instanceof ClusterEvent.UnreachableMember lost) {
      unreachable.add(lost.member().uniqueAddress());
      env.event("unreachable", "member", hostOf(lost.member().uniqueAddress()));
      publishView();
    } else if (event instanceof ClusterEvent.ReachableMember back) {
      unreachable.remove(back.member().uniqueAddress());
      env.event("reachable", "member", hostOf(back.member().uniqueAddress()));
      publishView();
    }
  }

  private void changed(UniqueAddress member, MemberStatus status) {
    members.put(member, status);
    if (status.equals(MemberStatus.removed())) {
      members.remove(member);
      unreachable.remove(member);
    }
    env.event("member", "member", hostOf(member), "status", status.toString());
    publishView();
    if (status.equals(MemberStatus.up()) && hostOf(member).equals(env.host().name())) {
      lifecycle.ready();
    }
  }

  private void publishView() {
    SortedMap<String, String> byHost = new TreeMap<>();
    members.forEach(
        (member, status) ->
            byHost.merge(hostOf(member), status.toString(), (one, other) -> one + " and " + other));
    membersUp.set(
        (double)
            members.entrySet().stream()
                .filter(
                    one ->
                        one.getValue().equals(MemberStatus.up())
                            && !unreachable.contains(one.getKey()))
                .count());
    env.publish(
        new MembershipView(
            deployment.cluster(),
            env.host().name(),
            byHost,
            unreachable.stream().map(NodeObserver::hostOf).toList()));
  }

  private static String hostOf(UniqueAddress member) {
    return member.address().host().get();
  }

  @Override
  public Runnable started(ActorRef actor, Class<?> type, Object parent) {
    Optional<String> instance = LiveInstances.nameOf(actor.path(), type, parent);
    instance.ifPresent(name -> show(instances.started(name)));
    return () -> instance.ifPresent(name -> show(instances.stopped(name)));
  }

  private void show(LiveInstances next) {
    instances = next;
    env.publish(next);
  }

  @Override
  public void matched(ActorRule rule) {
    env.metrics().counter(RULE_ACTORS, "rule", rule.path()).increment();
  }

  @Override
  public void failed(ActorRef actor, Throwable thrown) {
    Throwable cause =
        thrown instanceof ActorInitializationException && thrown.getCause() != null
            ? thrown.getCause()
            : thrown;
    String path = actor.path().toStringWithoutAddress();
    env.event("actor-failed", "path", path, "exception", cause.getClass().getName());
    if (path.equals("/user")) { // restarts would hide that the application never runs
      Jvm.current()
          .sentry()
          .fail(
              new IllegalStateException(
                  "The guardian has failed, which ends its ActorSystem: " + cause, cause));
    }
  }

  @Override
  public void logged(Level level, String logger, Supplier<String> text, @Nullable Throwable cause) {
    if (level == Level.ERROR) {
      errors.increment();
      if (cause != null
          && logger.contains(ENCODER)
          && !(cause instanceof OversizedPayloadException)) {
        env.publish(
            new Swallowed(
                new IllegalStateException(
                    "%s %s".formatted(text.get(), cause.getMessage()), cause)));
      }
    }
    Level lowest = deployment.config().log();
    if (lowest == null
        ? level == Level.ERROR
            && !Jvm.current().sentry().hasFailed()
            && deployment.log().isFirst(logger, cause)
        : level.toInt() >= lowest.toInt()) {
      Sentry.outsideTurn(
          () ->
              deployment
                  .application()
                  .log()
                  .accept(NodeLog.line(env, level, logger, text.get(), cause)));
    }
  }

  @Override
  public void exitCalled() {
    lifecycle.exitCalled();
  }

  @Override
  public void exited() {
    env.event("node-exited", "reason", exitReason);
    membersUp.set(0);
    env.withdraw();
    lifecycle.exited();
  }
}
