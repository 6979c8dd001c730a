package dev.cascade.models.kubernetes;

import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import dev.cascade.node.WireMessage;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The kubelet's pod lifecycle event generator: lists the containers, inspects each changed pod in
 * turn, waits for the relist interval (1 s by default), and repeats.
 */
final class Relister extends AbstractBehavior<WireMessage> {
  /** Interval between version requests to the daemon (kubelet.go). */
  private static final Duration VERSION_INTERVAL = Duration.ofSeconds(5);

  /** A pod's containers have changed. */
  record Changed(String pod, int containers) implements WireMessage {}

  private enum ListDue implements WireMessage {
    INSTANCE
  }

  private enum VersionDue implements WireMessage {
    INSTANCE
  }

  private record Listed(long sinceNanos, Outcome outcome) implements WireMessage {}

  private record Inspected(Changed pod, Outcome outcome) implements WireMessage {}

  private record Answered(Outcome outcome) implements WireMessage {}

  private final Env<WireMessage> env;
  private final TimerScheduler<WireMessage> timers;
  private final Address daemon;
  private final NodeConfig config;
  private final Duration callTimeout;
  private final RuntimeHealth health;
  private final TreeMap<String, Changed> changed = new TreeMap<>();
  private final TreeMap<String, Changed> looking = new TreeMap<>(); // to inspect this round

  private Relister(
      Env<WireMessage> env,
      TimerScheduler<WireMessage> timers,
      Address daemon,
      NodeConfig config,
      Duration callTimeout,
      RuntimeHealth health) {
    super(env.context());
    this.env = env;
    this.timers = timers;
    this.daemon = daemon;
    this.config = config;
    this.callTimeout = callTimeout;
    this.health = health;
    list();
    askVersion();
  }

  /**
   * A thread of the kubelet.
   *
   * @param health updated by this thread and read by the kubelet
   */
  static ProcessSpec<WireMessage> spec(
      Address daemon, NodeConfig config, Duration callTimeout, RuntimeHealth health) {
    return ProcessSpec.of(
        env ->
            Behaviors.withTimers(
                timers -> new Relister(env, timers, daemon, config, callTimeout, health)));
  }

  @Override
  public Receive<WireMessage> createReceive() {
    return newReceiveBuilder()
        .onMessage(Changed.class, this::onChanged)
        .onMessage(ListDue.class, due -> list())
        .onMessage(VersionDue.class, due -> askVersion())
        .onMessage(Listed.class, this::onListed)
        .onMessage(Inspected.class, this::onInspected)
        .onMessage(Answered.class, this::onAnswered)
        .build();
  }

  private Behavior<WireMessage> onChanged(Changed pod) {
    changed.put(pod.pod(), pod);
    return this;
  }

  private Behavior<WireMessage> list() {
    long now = env.monotonicNanos();
    env.request(
        daemon, RuntimeCall.ListContainers::new, callTimeout, outcome -> new Listed(now, outcome));
    return this;
  }

  private Behavior<WireMessage> onListed(Listed listed) {
    if (listed.outcome() instanceof Outcome.Reply) {
      health.relisted(listed.sinceNanos());
      looking.putAll(changed);
      changed.clear();
    }
    return inspectNext();
  }

  private Behavior<WireMessage> inspectNext() {
    Map.Entry<String, Changed> next = looking.pollFirstEntry();
    if (next == null) {
      timers.startSingleTimer(ListDue.INSTANCE, ListDue.INSTANCE, config.relistInterval());
      return this;
    }
    Changed pod = next.getValue();
    env.request(
        daemon,
        to -> new RuntimeCall.Inspect(pod.pod(), pod.containers(), to),
        callTimeout,
        outcome -> new Inspected(pod, outcome));
    return this;
  }

  /** A pod that could not be inspected has its turn again in the next round. */
  private Behavior<WireMessage> onInspected(Inspected inspected) {
    if (!(inspected.outcome() instanceof Outcome.Reply)) {
      changed.putIfAbsent(inspected.pod().pod(), inspected.pod());
    }
    return inspectNext();
  }

  private Behavior<WireMessage> askVersion() {
    env.request(daemon, RuntimeCall.Version::new, callTimeout, Answered::new);
    return this;
  }

  private Behavior<WireMessage> onAnswered(Answered answered) {
    if (answered.outcome() instanceof Outcome.Reply) {
      health.answered(env.monotonicNanos());
    }
    timers.startSingleTimer(VersionDue.INSTANCE, VersionDue.INSTANCE, VERSION_INTERVAL);
    return this;
  }
}
