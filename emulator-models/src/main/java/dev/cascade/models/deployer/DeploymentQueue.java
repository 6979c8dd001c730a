package dev.cascade.models.deployer;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Clusters that wait for their deployment: one at a time for each cluster, and a limit for all. */
final class DeploymentQueue {
  private final int concurrency;
  private final int capacity;
  private final List<String> waiting = new ArrayList<>();
  private final TreeSet<String> running = new TreeSet<>();

  DeploymentQueue(int concurrency, int capacity) {
    this.concurrency = concurrency;
    this.capacity = capacity;
  }

  /** Queues a deployment; false if there is no room. */
  boolean offer(String cluster) {
    boolean startsNow = running.size() < concurrency && !running.contains(cluster);
    return (startsNow || waiting.size() < capacity) && waiting.add(cluster);
  }

  /** Starts and returns the first waiting deployment that can run; null if none can. */
  @Nullable String start() {
    if (running.size() < concurrency) {
      for (Iterator<String> next = waiting.iterator(); next.hasNext(); ) {
        String cluster = next.next();
        if (running.add(cluster)) {
          next.remove();
          return cluster;
        }
      }
    }
    return null;
  }

  /** The deployment of a cluster has ended. */
  void ended(String cluster) {
    running.remove(cluster);
  }

  int waiting() {
    return waiting.size();
  }

  int running() {
    return running.size();
  }
}
