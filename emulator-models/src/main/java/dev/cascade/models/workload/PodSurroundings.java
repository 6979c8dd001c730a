package dev.cascade.models.workload;

import dev.cascade.node.IdleKey;
import dev.cascade.node.Offer;
import dev.cascade.node.PoolClaim;
import dev.cascade.node.Reference;
import dev.cascade.node.Surroundings;
import dev.cascade.node.WorkloadConfig;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The scenario as a deployment's model sees it: the cluster's services have their short names. */
record PodSurroundings(WorkloadPods<?> pods, String cluster, Surroundings others)
    implements Surroundings {

  private String full(String name) {
    return pods.resolve(cluster, name);
  }

  @Override
  public <T> SortedMap<String, T> configs(Class<T> type) {
    return others.configs(type);
  }

  @Override
  public Optional<String> model(String entry) {
    return others.model(full(entry));
  }

  @Override
  public Optional<WorkloadConfig<?>> workload(String entry) {
    return others.workload(full(entry));
  }

  @Override
  public int replicas(String entry) {
    return entry.equals(pods.name()) ? pods.replicas() : others.replicas(full(entry));
  }

  @Override
  public double cores(String entry, double ofHost) {
    return Reference.owner(entry).equals(pods.name()) ? pods.cores() : ofHost;
  }

  @Override
  public Offer offer(String entry) {
    return others.offer(full(entry));
  }

  @Override
  public double capacityPerSecond(String entry) {
    return others.capacityPerSecond(full(entry));
  }

  @Override
  public double secondsToAnswer(String entry, String path) {
    return others.secondsToAnswer(full(entry), path);
  }

  @Override
  public List<String> offering() {
    String prefix = Reference.name(cluster, "");
    return others.offering().stream()
        .map(name -> name.startsWith(prefix) ? name.substring(prefix.length()) : name)
        .toList();
  }

  @Override
  public void problem(String entry, String where, String message) {
    others.problem(full(entry), where, message);
  }

  @Override
  public void warning(String entry, String where, String message) {
    others.warning(full(entry), where, message);
  }

  @Override
  public void warning(String entry, IdleKey idle) {
    others.warning(full(entry), idle);
  }

  @Override
  public void claim(PoolClaim pool) {
    others.claim(pool.between(Reference.name(cluster, pool.caller()), full(pool.target())));
  }

  @Override
  public List<PoolClaim> pools(String target) {
    return others.pools(full(target));
  }

  @Override
  public void request(String target, String path) {
    others.request(full(target), path);
  }

  @Override
  public List<String> requestedPaths(String target) {
    return others.requestedPaths(full(target));
  }
}
