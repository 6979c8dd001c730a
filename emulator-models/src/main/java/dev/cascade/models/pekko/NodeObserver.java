package dev.cascade.models.pekko;

import dev.cascade.engine.LowLevel;
import dev.cascade.engine.agent.Sentry;
import dev.cascade.engine.check.Swallowed;
import dev.cascade.engine.check.Usage;
import dev.cascade.models.pekko.link.NodeEvents;
import dev.cascade.node.Cost;
import dev.cascade.node.Env;
import dev.cascade.node.EventInfo;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Metrics;
import dev.cascade.node.PathPattern;
import dev.cascade.run.Checks;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/** Turns what happens in one JVM into events, metrics, published states and log lines. */
final class NodeObserver implements NodeEvents {
  static final String UNCONFIRMED = "pekko_unconfirmed_total";
  private static final String UP = "Up";
  private static final String DROPPED = "pekko_dropped_total";
  private static final String DEAD_LETTERS = "pekko_dead_letters_total";
  private static final String ERRORS = "pekko_errors_total";
  private static final String RULE_ACTORS = "pekko_rule_actors_total";
  private static final String MEMBERS_UP = "pekko_members_up";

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

  private final Env<Object> env;
  private final Deployment deployment;
  private final NodeAdapter adapter;
  private final Metrics.Counter dropped;
  private final Metrics.Counter deadLetters;
  private final Metrics.Counter errors;
  private final Metrics.Gauge membersUp;
  private final SortedMap<Peer, String> members = new TreeMap<>();
  private final SortedSet<Peer> unreachable = new TreeSet<>();
  private LiveInstances instances;
  private @Nullable Joining joining;
  private @Nullable Object view;
  private String exitReason = "Exit";

  NodeObserver(Env<Object> env, Deployment deployment, NodeAdapter adapter) {
    this.env = env;
    this.deployment = deployment;
    this.adapter = adapter;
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
  public void booted() {
    env.event("node-started");
    adapter.booted();
  }

  @Override
  public void hasNoCluster() {
    show(MembershipView.Outsider.INSTANCE);
    adapter.ready();
  }

  @Override
  public void hasCluster(String dataCenter, int seedNodes, Consumer<List<String>> join) {
    instances = new LiveInstances(deployment.cluster() + "/" + dataCenter, "", instances.all());
    publishView();
    if (!deployment.config().ownJoining()) {
      joining =
          new Joining(
              env,
              deployment.founderAddresses(),
              seedNodes,
              () -> !members.isEmpty(),
              seeds -> adapter.execute(() -> join.accept(seeds)));
    }
  }

  /** Takes a message of the joining, and returns whether it was one. */
  boolean handle(Object message) {
    if (joining != null && message instanceof Joining.Probe probe) {
      joining.answer(probe);
    } else if (joining != null && message instanceof Joining.Probed answer) {
      joining.learn(answer);
    } else {
      return false;
    }
    return true;
  }

  @Override
  public void dropped() {
    dropped.increment();
  }

  @Override
  public void deadLetter() {
    deadLetters.increment();
  }

  @Override
  public void quarantined(String host) {
    env.event("quarantined", "member", host);
  }

  @Override
  public void reached(Peer member, boolean isReachable) {
    if (isReachable) {
      unreachable.remove(member);
    } else {
      unreachable.add(member);
    }
    env.event(isReachable ? "reachable" : "unreachable", "member", member.host());
    publishView();
  }

  @Override
  public void changed(Peer member, String status) {
    members.put(member, status);
    if (status.equals("Removed")) {
      members.remove(member);
      unreachable.remove(member);
    }
    env.event("member", "member", member.host(), "status", status);
    publishView();
    if (status.equals(UP) && member.host().equals(env.host().name())) {
      adapter.ready();
    }
  }

  private void show(Object next) {
    view = next;
    env.publish(next);
  }

  void publishAgain() {
    if (view != null) {
      env.publish(view);
    }
    if (!instances.all().isEmpty()) {
      env.publish(instances);
    }
  }

  String exitReason() {
    return exitReason;
  }

  private void publishView() {
    SortedMap<String, String> byHost = new TreeMap<>();
    members.forEach(
        (member, status) ->
            byHost.merge(member.host(), status, (one, other) -> one + " and " + other));
    membersUp.set(
        (double)
            members.entrySet().stream()
                .filter(one -> one.getValue().equals(UP) && !unreachable.contains(one.getKey()))
                .count());
    show(
        new MembershipView(
            deployment.cluster(),
            env.host().name(),
            byHost,
            unreachable.stream().map(Peer::host).toList()));
  }

  @Override
  public void instance(String name, boolean lives) {
    instances = lives ? instances.started(name) : instances.stopped(name);
    env.publish(instances);
  }

  @Override
  public Limits limitsOf(String path) {
    Cost cost = Cost.FREE;
    Integer capacity = null;
    for (ActorRule rule : deployment.config().actors()) {
      if (PathPattern.matches(rule.path(), path)) {
        env.metrics().counter(RULE_ACTORS, "rule", rule.path()).increment();
        cost = cost.isFree() ? Cost.of(rule.cpu(), rule.blocks()) : cost;
        capacity = capacity == null ? rule.mailbox() : capacity;
      }
    }
    return new Limits(cost, capacity == null ? Limits.NONE.capacity() : capacity);
  }

  @Override
  public void failed(String path, String exception, Throwable cause, boolean isGuardian) {
    env.event("actor-failed", "path", path, "exception", exception);
    if (isGuardian) { // restarts would hide that the application never runs
      adapter.fail(
          new IllegalStateException(
              "The guardian has failed, which ends its ActorSystem: " + cause, cause));
    }
  }

  @Override
  public void pekkoFailed(String actor, String exception) {
    env.publish(
        Usage.doubt(
            Checks.EXCEPTIONS,
            "Pekko's own actor %s has crashed with %s. Its node's log has the cause."
                .formatted(actor, exception)));
  }

  @Override
  public void unserializable(String text, Throwable cause) {
    env.publish(new Swallowed(new IllegalStateException(text, cause)));
  }

  @Override
  public void logged(String severity, String logger, String text, @Nullable Throwable cause) {
    Level level = Level.valueOf(severity);
    if (level == Level.ERROR) {
      errors.increment();
    }
    String line = NodeLog.line(level, logger, text, cause);
    adapter.log(line);
    Level lowest = deployment.config().log();
    if (lowest == null
        ? level == Level.ERROR && deployment.log().isFirst(logger, cause)
        : level.toInt() >= lowest.toInt()) {
      Sentry.outsideTurn(() -> deployment.lines().accept(NodeLog.stamped(env, line)));
    }
  }

  @Override
  public void ended(String reason) {
    exitReason = reason;
    adapter.exitCalled();
  }

  /** Follows the JVM's last turn. */
  void exited() {
    if (joining != null) {
      joining.stop();
      joining = null;
    }
    env.event("node-exited", "reason", exitReason);
    membersUp.set(0);
    ((LowLevel) env).programEnded();
    env.withdraw();
  }
}
