package dev.cascade.models.kubernetes;

import dev.cascade.models.kubernetes.ClusterView.Deployment;
import dev.cascade.models.kubernetes.ClusterView.Pod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The ReplicaSets of one deployment: the number of pods wanted of each version. A rolling update
 * moves pods from the old ones to the current one, and each replaces the pods that it loses.
 */
final class ReplicaSets {
  private final Map<Integer, Integer> sizes = new TreeMap<>(); // by version
  private int replicasBefore = -1;

  /**
   * Returns the next requests to the API server.
   *
   * @param pods the deployment's pods that are not terminating, in creation order
   */
  List<ApiServer.Wire> next(Deployment deployment, List<Pod> pods, long nowNanos) {
    int wanted = deployment.replicas();
    Map<Integer, List<Pod>> byVersion = byVersion(pods);
    if (replicasBefore < 0 || deployment.hasOnlyRestarts()) {
      sizes.clear(); // with one template, a lost old pod may as well come back as a new one
      byVersion.forEach((version, own) -> sizes.put(version, own.size()));
    } else if (wanted != replicasBefore) {
      scale(deployment);
    }
    replicasBefore = wanted;
    boolean isRolling =
        sizes.entrySet().stream()
            .anyMatch(set -> set.getKey() != deployment.version() && set.getValue() > 0);
    if (!isRolling) {
      sizes.put(deployment.version(), wanted);
    }
    List<ApiServer.Wire> orders = match(deployment, byVersion);
    return isRolling && orders.isEmpty() ? roll(deployment, pods, nowNanos) : orders;
  }

  private static Map<Integer, List<Pod>> byVersion(List<Pod> pods) {
    Map<Integer, List<Pod>> byVersion = new TreeMap<>();
    for (Pod pod : pods) {
      byVersion.computeIfAbsent(pod.version(), absent -> new ArrayList<>()).add(pod);
    }
    return byVersion;
  }

  /** Shares a new replica count among the versions by their sizes (scale in sync.go). */
  private void scale(Deployment deployment) {
    List<Integer> active = new ArrayList<>(sizes.keySet());
    active.removeIf(version -> size(version) == 0);
    if (active.isEmpty()) {
      return;
    }
    active.sort(Comparator.comparing(this::size).reversed());
    int wanted = deployment.replicas();
    int surge = active.size() == 1 || wanted == 0 ? 0 : deployment.rollingUpdate().surge(wanted);
    double factor = (double) (wanted + surge) / active.stream().mapToInt(this::size).sum();
    int left = wanted + surge;
    for (int version : active) {
      sizes.put(version, (int) Math.min(left, Math.round(size(version) * factor)));
      left -= size(version);
    }
    sizes.merge(active.get(0), left, Integer::sum);
  }

  private int size(int version) {
    return sizes.getOrDefault(version, 0);
  }

  /** Creates and deletes pods until each version has its size. */
  private List<ApiServer.Wire> match(Deployment deployment, Map<Integer, List<Pod>> byVersion) {
    byVersion.keySet().forEach(version -> sizes.putIfAbsent(version, 0));
    List<ApiServer.Wire> orders = new ArrayList<>();
    sizes.forEach(
        (version, size) -> {
          List<Pod> own = byVersion.getOrDefault(version, List.of());
          for (int i = own.size(); i < size; i++) {
            orders.add(new ApiServer.CreatePod(deployment.name(), version, null));
          }
          if (own.size() > size) {
            DeletionOrder.of(own).stream()
                .limit(own.size() - size)
                .forEach(pod -> orders.add(new ApiServer.DeletePod(pod.name())));
          }
        });
    return orders;
  }

  private List<ApiServer.Wire> roll(Deployment deployment, List<Pod> pods, long nowNanos) {
    List<Pod> all =
        pods.stream()
            .map(
                pod ->
                    ClusterViewPodCopy.of(pod)
                        .serving(deployment.isAvailable(pod, nowNanos))
                        .build())
            .toList();
    List<Pod> old = all.stream().filter(pod -> pod.version() != deployment.version()).toList();
    RollingUpdate update = deployment.rollingUpdate();
    List<ApiServer.Wire> orders = new ArrayList<>();
    int created = update.toCreate(deployment.replicas(), all, old);
    for (int i = 0; i < created; i++) {
      orders.add(new ApiServer.CreatePod(deployment.name(), deployment.version(), null));
    }
    sizes.merge(deployment.version(), created, Integer::sum);
    for (Pod pod : update.toDelete(deployment.replicas(), all, old)) {
      orders.add(new ApiServer.DeletePod(pod.name()));
      sizes.merge(pod.version(), -1, Integer::sum);
    }
    return orders;
  }
}
