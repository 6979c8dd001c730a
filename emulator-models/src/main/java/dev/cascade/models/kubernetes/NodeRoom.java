package dev.cascade.models.kubernetes;

import dev.cascade.node.DiskSpace;
import dev.cascade.node.Surroundings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The nodes of a cluster before a run, its own and those of its pools, and the pods that fit. */
final class NodeRoom {
  private final Map<String, DiskSpace> disks = new TreeMap<>();
  private final List<Requests> free = new ArrayList<>();
  private double cores;
  private double mostCores;
  private boolean limitsVolumes;

  NodeRoom(String cluster, ClusterConfig config, Surroundings others) {
    add(cluster, config.node(), others.replicas(cluster));
    others
        .configs(NodePool.class)
        .forEach(
            (name, pool) -> {
              if (pool.cluster().equals(cluster)) {
                add(name, pool.node(), others.replicas(name));
              }
            });
  }

  private void add(String entry, NodeConfig node, int count) {
    free.addAll(
        Collections.nCopies(
            count,
            new Requests(node.allocatableCores(), node.allocatableMemoryBytes(), node.slots())));
    if (node.diskSpace() != null) {
      disks.put(entry, node.diskSpace());
    }
    limitsVolumes |= node.maxVolumes() != null;
    cores += (double) count * node.cores();
    mostCores = count == 0 ? mostCores : Math.max(mostCores, node.cores());
  }

  int nodes() {
    return free.size();
  }

  /** The disks that have a size, by the entry of their nodes. */
  Map<String, DiskSpace> disks() {
    return disks;
  }

  /** Whether any kind of node has a maxVolumes. */
  boolean limitsVolumes() {
    return limitsVolumes;
  }

  /** The cores of all nodes. */
  double cores() {
    return cores;
  }

  /**
   * The cores that one pod can use. A request is no limit: a pod shares its node with the other
   * pods of its deployment, and the rest are taken to be idle.
   */
  double coresPerPod(DeploymentConfig deployment) {
    double perNode = Math.max(1, Math.ceil((double) deployment.replicas() / Math.max(1, nodes())));
    return Math.min(deployment.cpuLimitCores(), mostCores / perNode);
  }

  static Requests requests(DeploymentConfig deployment) {
    return new Requests(
        deployment.requestedCores(),
        deployment.requestedMemoryBytes(),
        new Slots(1, deployment.volumes()));
  }

  /** The number of further pods of a deployment that fit. */
  int roomFor(DeploymentConfig deployment) {
    Requests pod = requests(deployment);
    return (int)
        Math.min(Integer.MAX_VALUE, free.stream().mapToLong(node -> fitting(pod, node)).sum());
  }

  /** Places the pods of all deployments, in their order; returns how many of each fit. */
  Map<String, Integer> place(List<DeploymentConfig> deployments) {
    Map<String, Integer> placed = new TreeMap<>();
    for (DeploymentConfig deployment : deployments) {
      Requests pod = requests(deployment);
      int left = deployment.replicas();
      for (int i = 0; i < free.size() && left > 0; i++) {
        int here = Math.min(left, fitting(pod, free.get(i)));
        free.set(i, free.get(i).minus(pod.times(here)));
        left -= here;
      }
      placed.put(deployment.name(), deployment.replicas() - left);
    }
    return placed;
  }

  private static int fitting(Requests pod, Requests node) {
    double byCores = pod.cores() == 0 ? Integer.MAX_VALUE : node.cores() / pod.cores();
    double byMemory =
        pod.memoryBytes() == 0
            ? Integer.MAX_VALUE
            : (double) node.memoryBytes() / pod.memoryBytes();
    int byRequests = (int) (Math.min(byCores, byMemory) + 1e-6); // decimal sums are not exact
    return Math.min(byRequests, pod.slots().timesIn(node.slots()));
  }
}
