package dev.cascade.models.kubernetes;

import dev.cascade.models.kubernetes.ClusterView.Pod;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The order in which a deployment's surplus pods are deleted: pending pods, then unready ones, then
 * those that share their node with most others, then the newest (ActivePodsWithRanks in
 * controller_utils.go).
 */
final class DeletionOrder {
  private DeletionOrder() {}

  /**
   * Sorts pods into deletion order.
   *
   * @param pods one deployment's pods, in creation order
   */
  static List<Pod> of(List<Pod> pods) {
    Map<String, Integer> together = new TreeMap<>();
    for (Pod pod : pods) {
      if (pod.node() != null) {
        together.merge(pod.node(), 1, Integer::sum);
      }
    }
    List<Pod> newestFirst = new ArrayList<>(pods);
    Collections.reverse(newestFirst);
    newestFirst.sort(
        Comparator.comparing((Pod pod) -> !pod.isPending())
            .thenComparing(Pod::ready)
            .thenComparing(pod -> pod.node() == null ? 0 : -together.getOrDefault(pod.node(), 0)));
    return newestFirst;
  }
}
