package dev.cascade.models.kubernetes;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The scheduler's rule that spreads the pods of a deployment over nodes and zones, with the
 * constraints of a cluster that sets none (podtopologyspread/scoring.go and plugin.go of Kubernetes
 * 1.24 and later).
 */
final class TopologySpread {
  /** The maxSkew for nodes, which dampens score differences between them. */
  private static final int SKEW_OF_NODES = 3;

  /** The maxSkew for zones. */
  private static final int SKEW_OF_ZONES = 5;

  /** A node as this rule sees it. */
  interface Site {
    /** The node's zone; empty if it has none. */
    String zone();

    /** Pods of a deployment that the node has. */
    int pods(String deployment);
  }

  private final Map<String, Map<String, Integer>> inZones = new TreeMap<>();

  /** A zone has one more pod of a deployment. */
  void add(String deployment, String zone) {
    inZones.computeIfAbsent(deployment, name -> new TreeMap<>()).merge(zone, 1, Integer::sum);
  }

  /** Scores nodes for one more pod, each from 0 to {@link NodeChoice#SCORE_MAX}. */
  long[] scores(String deployment, List<? extends Site> nodes) {
    TreeSet<String> zones = new TreeSet<>();
    nodes.forEach(node -> zones.add(node.zone()));
    double weightOfNodes = weight(nodes.size());
    double weightOfZones = weight(zones.size());
    Map<String, Integer> podsInZones = inZones.getOrDefault(deployment, Map.of());
    long[] scores = new long[nodes.size()];
    long least = Long.MAX_VALUE;
    long most = 0;
    for (int i = 0; i < scores.length; i++) {
      Site node = nodes.get(i);
      double crowd = node.pods(deployment) * weightOfNodes + SKEW_OF_NODES - 1;
      if (!node.zone().isEmpty()) {
        crowd += podsInZones.getOrDefault(node.zone(), 0) * weightOfZones + SKEW_OF_ZONES - 1;
      }
      scores[i] = Math.round(crowd);
      least = Math.min(least, scores[i]);
      most = Math.max(most, scores[i]);
    }
    for (int i = 0; i < scores.length; i++) {
      scores[i] = NodeChoice.SCORE_MAX * (most + least - scores[i]) / most;
    }
    return scores;
  }

  /** Keeps few zones from counting less than many nodes. */
  private static double weight(int domains) {
    return StrictMath.log(domains + 2.0);
  }
}
