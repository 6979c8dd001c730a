package dev.cascade.models.kubernetes;

import dev.cascade.node.Env;
import dev.cascade.node.WireMessage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * CPU time that the pods of a node have used since their containers were started.
 *
 * @param atNanos the node's clock
 * @param cpuNanos by pod, sidecars and startup work included
 */
record PodUsage(long atNanos, Map<String, Long> cpuNanos) implements WireMessage {
  @Override
  public int sizeBytes() {
    return ApiServer.OBJECT_BYTES * (1 + cpuNanos.size());
  }

  /** CPU time of these pods, by the account of their node's kernel. */
  static PodUsage of(List<PodSpec> pods, Env<?> env) {
    Map<String, Long> usage = new TreeMap<>();
    for (PodSpec pod : pods) {
      long cpu = pod.allProcesses().stream().mapToLong(env.control()::cpuNanos).sum();
      usage.put(pod.name(), cpu);
    }
    return new PodUsage(env.monotonicNanos(), usage);
  }
}
