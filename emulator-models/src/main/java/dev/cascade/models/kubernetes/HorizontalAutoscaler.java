package dev.cascade.models.kubernetes;

import dev.cascade.models.autoscaler.Recommender;
import dev.cascade.models.kubernetes.ClusterView.Pod;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Metrics;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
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
 * Scales one deployment by its CPU use: a HorizontalPodAutoscaler that queries kubelets directly,
 * without a metrics server.
 */
final class HorizontalAutoscaler extends AbstractBehavior<HorizontalAutoscaler.Command> {
  /** Messages to the autoscaler. */
  sealed interface Command {}

  private enum SyncDue implements Command {
    INSTANCE
  }

  private record Looked(Outcome outcome) implements Command {}

  private record Told(long sync, Outcome outcome) implements Command {}

  /** CPU time of a pod at a moment of its node's clock. */
  private record Reading(long atNanos, long cpuNanos) {}

  private final Env<Command> env;
  private final Address apiServer;
  private final DeploymentConfig deployment;
  private final HorizontalAutoscalerConfig config;
  private final Recommender recommender;
  private final Metrics.Gauge desired;
  private final Metrics.Gauge ready;
  private final Metrics.Gauge utilization;

  private Map<String, Reading> before = new TreeMap<>(); // by pod
  private Map<String, Reading> now = new TreeMap<>();
  private List<String> pods = List.of(); // ready pods only
  private int replicas;
  private boolean hasStarted;
  private long sync;
  private int open; // kubelets that have not answered in this sync

  private HorizontalAutoscaler(
      Env<Command> env,
      Address apiServer,
      DeploymentConfig deployment,
      HorizontalAutoscalerConfig config,
      TimerScheduler<Command> timers) {
    super(env.context());
    this.env = env;
    this.apiServer = apiServer;
    this.deployment = deployment;
    this.config = config;
    this.recommender =
        new Recommender(
            config.averageUtilization().value(),
            config.tolerance().value(),
            config.downscaleStabilization(),
            config.minReplicas(),
            config.maxReplicas());
    String[] labels = {"autoscaler", env.host().entry(), "service", deployment.name()};
    this.desired = env.metrics().gauge("autoscaler_desired_replicas", labels);
    this.ready = env.metrics().gauge("autoscaler_ready_replicas", labels);
    this.utilization = env.metrics().gauge("autoscaler_utilization", labels);
    timers.startTimerAtFixedRate(SyncDue.INSTANCE, config.syncPeriod());
  }

  /** The name of a deployment's autoscaler among the processes of the control plane. */
  static String process(String deployment) {
    return "horizontal-pod-autoscaler-" + deployment;
  }

  static ProcessSpec<Command> spec(
      Address apiServer, DeploymentConfig deployment, HorizontalAutoscalerConfig config) {
    return ProcessSpec.of(
        env ->
            Behaviors.withTimers(
                timers -> new HorizontalAutoscaler(env, apiServer, deployment, config, timers)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(SyncDue.class, this::onSyncDue)
        .onMessage(Looked.class, this::onLooked)
        .onMessage(Told.class, this::onTold)
        .build();
  }

  private Behavior<Command> onSyncDue(SyncDue due) {
    sync++;
    env.request(
        apiServer, ApiServer.GetCluster::new, config.syncPeriod().dividedBy(4), Looked::new);
    return this;
  }

  /** Asks the kubelets of all nodes that have pods of the deployment. */
  private Behavior<Command> onLooked(Looked looked) {
    if (!(looked.outcome() instanceof Outcome.Reply reply
        && reply.message() instanceof ClusterView view)) {
      return this; // the next sync retries
    }
    replicas = view.replicas().getOrDefault(deployment.name(), 0);
    List<Pod> serving =
        view.pods().stream()
            .filter(pod -> pod.deployment().equals(deployment.name()) && pod.ready())
            .toList();
    pods = serving.stream().map(Pod::name).toList();
    ready.set(pods.size());
    before = now;
    now = new TreeMap<>();
    List<Address> kubelets =
        view.nodes().stream()
            .filter(node -> serving.stream().anyMatch(pod -> node.name().equals(pod.node())))
            .map(ClusterView.Node::kubelet)
            .toList();
    open = kubelets.size();
    long number = sync;
    for (Address kubelet : kubelets) {
      env.request(
          kubelet,
          Kubelet.ReadUsage::new,
          config.syncPeriod().dividedBy(2), // all answer or time out before the next sync
          outcome -> new Told(number, outcome));
    }
    return this;
  }

  private Behavior<Command> onTold(Told told) {
    if (told.sync() != sync) {
      return this; // stale reply: the process was paused
    }
    if (told.outcome() instanceof Outcome.Reply reply
        && reply.message() instanceof PodUsage usage) {
      usage.cpuNanos().forEach((pod, cpu) -> now.put(pod, new Reading(usage.atNanos(), cpu)));
    }
    if (--open == 0) {
      decide();
    }
    return this;
  }

  private void decide() {
    if (replicas == 0) {
      return; // manual scaling to zero disables autoscaling
    }
    if (!hasStarted) {
      hasStarted = true;
      recommender.start(env.monotonicNanos(), replicas);
    }
    List<Double> measured = new ArrayList<>();
    for (String pod : pods) {
      Reading last = before.get(pod);
      Reading latest = now.get(pod);
      if (last != null && latest != null && last.cpuNanos() <= latest.cpuNanos()) {
        double cores =
            (double) (latest.cpuNanos() - last.cpuNanos()) / (latest.atNanos() - last.atNanos());
        measured.add(cores / deployment.cores());
      }
    }
    measured.stream().mapToDouble(Double::doubleValue).average().ifPresent(utilization::set);
    int wanted =
        recommender.next(
            env.monotonicNanos(),
            replicas,
            measured.subList(0, Math.min(replicas, measured.size())));
    desired.set(wanted);
    if (wanted != replicas) {
      env.send(apiServer, new ApiServer.ScaleDeployment(deployment.name(), wanted));
    }
  }
}
