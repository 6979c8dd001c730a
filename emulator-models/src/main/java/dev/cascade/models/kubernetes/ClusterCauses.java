package dev.cascade.models.kubernetes;

import dev.cascade.models.kubernetes.ClusterView.Pod;
import dev.cascade.node.Cause;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The causes of a cluster's state. The control plane shares them, as its controllers poll and so
 * get no cause with a message. Entries end with their nodes and pods.
 */
final class ClusterCauses {
  /** Pods of one edit that get its cause; further ones have none. */
  private static final int PODS_MAX = 100_000;

  private final Map<String, Cause> unreadyNodes = new TreeMap<>();

  private final Map<String, ArrayDeque<Cause>> vacancies = new TreeMap<>(); // by deployment
  private final Map<String, Cause> rollouts = new TreeMap<>(); // by deployment
  private final Map<String, Cause> pendingPods = new TreeMap<>();
  private final Map<String, Cause> unschedulablePods = new TreeMap<>();

  void nodeUnready(String node, Cause cause) {
    unreadyNodes.put(node, cause);
  }

  void forgetNode(String node) {
    unreadyNodes.remove(node);
  }

  Cause ofNode(String node) {
    return unreadyNodes.getOrDefault(node, Cause.NONE);
  }

  /** Notes the cause of a deployment's next pods; later ones replace pods for other reasons. */
  void edited(String deployment, int pods, Cause cause) {
    vacancies.put(
        deployment, new ArrayDeque<>(Collections.nCopies(Math.min(pods, PODS_MAX), cause)));
  }

  void rolloutBegins(String deployment, Cause cause) {
    rollouts.put(deployment, cause);
  }

  /** The cause for which a deployment's older pods go. */
  Cause ofRollout(String deployment) {
    return rollouts.getOrDefault(deployment, Cause.NONE);
  }

  /** Notes that pods are taken from their deployments; a controller's own deletion has no cause. */
  void lost(List<Pod> pods, Cause cause) {
    for (Pod pod : pods) {
      forgetPod(pod.name());
      if (!pod.terminating() && !cause.equals(Cause.NONE)) {
        vacancies.computeIfAbsent(pod.deployment(), any -> new ArrayDeque<>()).add(cause);
      }
    }
  }

  void created(String pod, String deployment) {
    ArrayDeque<Cause> open = vacancies.get(deployment);
    pendingPods.put(pod, open == null || open.isEmpty() ? Cause.NONE : open.remove());
  }

  Cause ofPod(String pod) {
    return pendingPods.getOrDefault(pod, Cause.NONE);
  }

  void unschedulable(String pod, Cause cause) {
    if (pendingPods.containsKey(pod)) {
      unschedulablePods.put(pod, cause);
    }
  }

  /** The finding that one of the pods fits no node. */
  Cause ofShortage(List<Pod> pending) {
    for (Pod pod : pending) {
      Cause cause = unschedulablePods.get(pod.name());
      if (cause != null) {
        return cause;
      }
    }
    return Cause.NONE;
  }

  void forgetPod(String pod) {
    pendingPods.remove(pod);
    unschedulablePods.remove(pod);
  }
}
