package dev.cascade.models.kubernetes;

import dev.cascade.models.kubernetes.ClusterView.Pod;
import dev.cascade.node.Address;
import dev.cascade.node.Env;
import dev.cascade.node.Outcome;
import dev.cascade.node.ProcessSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Creates and deletes pods until each deployment has its desired count and no outdated pods. */
final class DeploymentController extends AbstractBehavior<DeploymentController.Command> {
  /** Messages to the controller. */
  sealed interface Command {}

  private enum LookDue implements Command {
    INSTANCE
  }

  private record Looked(Outcome outcome) implements Command {}

  private final Env<Command> env;
  private final Address apiServer;
  private final Duration interval;
  private final Map<String, RollingUpdate> updates = new TreeMap<>();
  private final Set<String> rolling = new TreeSet<>(); // deployments with pods to replace

  private DeploymentController(
      Env<Command> env,
      Address apiServer,
      List<DeploymentConfig> deployments,
      Duration interval,
      TimerScheduler<Command> timers) {
    super(env.context());
    this.env = env;
    this.apiServer = apiServer;
    this.interval = interval;
    deployments.forEach(deployment -> updates.put(deployment.name(), deployment.rollingUpdate()));
    timers.startTimerWithFixedDelay(LookDue.INSTANCE, Duration.ZERO, interval);
  }

  static ProcessSpec<Command> spec(
      Address apiServer, List<DeploymentConfig> deployments, Duration interval) {
    return ProcessSpec.of(
        env ->
            Behaviors.withTimers(
                timers -> new DeploymentController(env, apiServer, deployments, interval, timers)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(LookDue.class, this::onLookDue)
        .onMessage(Looked.class, this::onLooked)
        .build();
  }

  private Behavior<Command> onLookDue(LookDue due) {
    env.request(apiServer, ApiServer.GetCluster::new, interval, Looked::new);
    return this;
  }

  private Behavior<Command> onLooked(Looked looked) {
    if (looked.outcome() instanceof Outcome.Reply reply
        && reply.message() instanceof ClusterView view) {
      for (Map.Entry<String, Integer> wanted : view.replicas().entrySet()) {
        reconcile(wanted.getKey(), wanted.getValue(), view);
      }
    }
    return this; // on failure, the next poll retries
  }

  private void reconcile(String deployment, int wanted, ClusterView view) {
    List<Pod> pods =
        view.pods().stream()
            .filter(pod -> pod.deployment().equals(deployment) && !pod.terminating())
            .toList();
    int rollout = view.rollouts().getOrDefault(deployment, 0);
    List<Pod> old = pods.stream().filter(pod -> pod.rollout() < rollout).toList();
    RollingUpdate update = updates.get(deployment);
    if (!old.isEmpty() && update != null) {
      rolling.add(deployment);
      int created = update.toCreate(wanted, pods, old);
      for (int i = 0; i < created; i++) {
        env.send(apiServer, new ApiServer.CreatePod(deployment));
      }
      update.toDelete(wanted, pods, old).forEach(this::delete);
      return;
    }
    if (pods.size() == wanted && pods.stream().allMatch(Pod::ready) && rolling.remove(deployment)) {
      env.event("rollout-completed", "deployment", deployment);
    }
    for (int i = pods.size(); i < wanted; i++) {
      env.send(apiServer, new ApiServer.CreatePod(deployment));
    }
    if (pods.size() > wanted) {
      DeletionOrder.of(pods).stream().limit(pods.size() - wanted).forEach(this::delete);
    }
  }

  private void delete(Pod pod) {
    env.send(apiServer, new ApiServer.DeletePod(pod.name()));
  }
}
