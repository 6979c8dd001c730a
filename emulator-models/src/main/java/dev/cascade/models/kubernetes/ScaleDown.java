package dev.cascade.models.kubernetes;

import dev.cascade.models.kubernetes.ClusterView.Node;
import dev.cascade.models.kubernetes.ClusterView.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds a group's machines that have been unneeded long enough to remove. */
final class ScaleDown {
  private final AutoscalerConfig config;
  private final Map<String, Long> unneededSince = new TreeMap<>();
  private long grownNanos;

  ScaleDown(AutoscalerConfig config) {
    this.config = config;
  }

  /** The cluster grew. */
  void grown(long nowNanos) {
    grownNanos = nowNanos;
  }

  /** Updates which of a group's nodes are unneeded; returns at most one to remove. */
  Optional<String> candidate(
      ClusterView view, String group, NodeGroup.Description description, long nowNanos) {
    for (Node node : view.nodes()) {
      if (node.group().equals(group)) {
        if (isUnneeded(view, node)) {
          unneededSince.putIfAbsent(node.name(), nowNanos);
        } else {
          unneededSince.remove(node.name());
        }
      }
    }
    boolean mayShrink =
        description.desired() > description.min()
            && view.nodes().size() > config.nodesMin()
            && view.pending().isEmpty()
            && nowNanos - grownNanos >= config.scaleDownAfterAdd().toNanos();
    return view.nodes().stream()
        .filter(node -> mayShrink && node.group().equals(group) && isDue(node, nowNanos))
        .map(Node::name)
        .findFirst();
  }

  private boolean isDue(Node node, long nowNanos) {
    Long since = unneededSince.get(node.name());
    Duration wait = node.isReady() ? config.scaleDownUnneeded() : config.scaleDownUnready();
    return since != null && nowNanos - since >= wait.toNanos();
  }

  /** Whether a node's requests are below the threshold and its pods fit on other nodes. */
  private boolean isUnneeded(ClusterView view, Node node) {
    double free = view.freeCores(node);
    if ((node.cores() - free) / node.cores() >= config.scaleDownThreshold()) {
      return false;
    }
    List<Double> elsewhere = new ArrayList<>();
    for (Node other : view.nodes()) {
      if (other.isSchedulable() && !other.name().equals(node.name())) {
        elsewhere.add(view.freeCores(other));
      }
    }
    List<Double> requests = view.podsOn(node.name()).stream().map(Pod::cores).toList();
    return new BinPacking(elsewhere).pack(requests).isEmpty();
  }

  /** A machine was given back. */
  void removed(String node) {
    unneededSince.remove(node);
  }
}
