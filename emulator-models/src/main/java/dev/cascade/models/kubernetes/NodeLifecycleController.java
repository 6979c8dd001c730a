package dev.cascade.models.kubernetes;

import dev.cascade.models.kubernetes.ClusterView.Condition;
import dev.cascade.models.kubernetes.ClusterView.Node;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import java.time.Duration;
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
 * Handles silent nodes: evicts their pods by the rules of {@link NodeLifecycle}, and deletes nodes
 * whose machine no longer exists.
 */
final class NodeLifecycleController extends AbstractBehavior<NodeLifecycleController.Command> {
  /**
   * Interval between polls of the eviction queues (NodeEvictionPeriod in rate_limited_queue.go).
   */
  private static final Duration EVICTION_PERIOD = Duration.ofMillis(100);

  /** Messages to the controller. */
  sealed interface Command {}

  private enum LookDue implements Command {
    INSTANCE
  }

  private record Looked(Outcome outcome) implements Command {}

  private enum EvictionDue implements Command {
    INSTANCE
  }

  private record Described(List<String> silent, Outcome outcome) implements Command {}

  private final Env<Command> env;
  private final Address apiServer;
  private final Duration period;
  private final TimerScheduler<Command> timers;

  private final NodeLifecycle lifecycle;
  private final Map<String, ZoneState> told = new TreeMap<>();

  private NodeLifecycleController(
      Env<Command> env,
      Address apiServer,
      ClusterConfig.Control config,
      TimerScheduler<Command> timers) {
    super(env.context());
    this.env = env;
    this.apiServer = apiServer;
    this.period = config.nodeMonitorPeriod();
    this.timers = timers;
    this.lifecycle = new NodeLifecycle(config);
    timers.startTimerWithFixedDelay(LookDue.INSTANCE, Duration.ZERO, period);
  }

  static ProcessSpec<Command> spec(Address apiServer, ClusterConfig.Control config) {
    return ProcessSpec.of(
        env ->
            Behaviors.withTimers(
                timers -> new NodeLifecycleController(env, apiServer, config, timers)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(LookDue.class, this::onLookDue)
        .onMessage(Looked.class, this::onLooked)
        .onMessage(EvictionDue.class, this::onEvictionDue)
        .onMessage(Described.class, this::onDescribed)
        .build();
  }

  private Behavior<Command> onLookDue(LookDue due) {
    env.request(apiServer, ApiServer.GetCluster::new, period, Looked::new);
    return this;
  }

  private Behavior<Command> onLooked(Looked looked) {
    if (looked.outcome() instanceof Outcome.Reply reply
        && reply.message() instanceof ClusterView view) {
      lifecycle.monitor(view, env.monotonicNanos()).forEach(this::tell);
      lifecycle.zones().forEach(this::tellZone);
      for (String zone : List.copyOf(told.keySet())) {
        if (!lifecycle.zones().containsKey(zone)) {
          told.remove(zone);
          env.metrics().gauge("node_collector_unhealthy_nodes_in_zone", "zone", zone).set(0);
        }
      }
      askForMachines(view);
      evictWhileThereIsNeed();
    }
    return this; // on failure, the next poll retries
  }

  private void tell(ApiServer.Wire order) {
    env.send(apiServer, order);
  }

  private void tellZone(String zone, NodeLifecycle.ZoneHealth health) {
    env.metrics()
        .gauge("node_collector_unhealthy_nodes_in_zone", "zone", zone)
        .set(health.notReady());
    ZoneState before = told.put(zone, health.state());
    if (before != health.state() && (before != null || health.state() != ZoneState.NORMAL)) {
      env.event("zone-state-changed", "zone", zone, "state", health.state().word());
    }
  }

  private void evictWhileThereIsNeed() {
    if (!lifecycle.isEvicting()) {
      timers.cancel(EvictionDue.INSTANCE);
    } else if (!timers.isTimerActive(EvictionDue.INSTANCE)) {
      timers.startTimerWithFixedDelay(EvictionDue.INSTANCE, EVICTION_PERIOD);
    }
  }

  private Behavior<Command> onEvictionDue(EvictionDue due) {
    lifecycle.evict(env.monotonicNanos()).forEach(this::tell);
    evictWhileThereIsNeed();
    return this;
  }

  /** Asks the providers of silent nodes which machines still exist, to delete the other nodes. */
  private void askForMachines(ClusterView view) {
    Map<Address, List<String>> silent = new TreeMap<>();
    for (Node node : view.nodes()) {
      Address provider = node.machine().provider();
      if (provider != null && node.condition() == Condition.UNKNOWN) {
        silent.computeIfAbsent(provider, address -> new ArrayList<>()).add(node.name());
      }
    }
    silent.forEach(
        (provider, nodes) ->
            env.request(
                provider,
                NodeGroup.Describe::new,
                period,
                outcome -> new Described(List.copyOf(nodes), outcome)));
  }

  private Behavior<Command> onDescribed(Described described) {
    if (described.outcome() instanceof Outcome.Reply reply
        && reply.message() instanceof NodeGroup.Description description) {
      for (String node : described.silent()) {
        if (!description.instances().contains(node)) {
          tell(new ApiServer.DeleteNode(node));
        }
      }
    }
    return this;
  }
}
