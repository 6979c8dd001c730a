package dev.cascade.models.kubernetes;

import static dev.cascade.scenario.Settings.withDefaults;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.DiskSpace;
import dev.cascade.node.Durations;
import dev.cascade.node.EphemeralPorts;
import dev.cascade.node.Guess;
import dev.cascade.node.Size;
import dev.cascade.random.DurationDistribution;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A machine that joins a cluster. */
@RecordBuilder
public record NodeConfig(
    @JsonProperty(defaultValue = "2") @JsonPropertyDescription("Number of cores of the machine.")
        int cores,
    @JsonProperty(defaultValue = "2")
        @JsonPropertyDescription(
            "Number of cores that pods may request; the system needs the rest.")
        double allocatableCores,
    @Guess("with 150 s of boot, the total is within the 2 to 4 minutes that AWS takes")
        @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription(
            "Time from a new machine's boot to its registration with the API server.")
        Duration registerAfter,
    @JsonProperty(defaultValue = "10s")
        @JsonPropertyDescription(
            "Interval between the kubelet's reports to the API server. The default is the kubelet's"
                + " (nodeStatusUpdateFrequency).")
        Duration statusInterval,
    @JsonProperty(defaultValue = "5s")
        @JsonPropertyDescription(
            "Time that the node needs to start a container. The default is the median of"
                + " Kubernetes' node tests, one pod at a time beside 50 others"
                + " (test/e2e_node/density_test.go).")
        DurationDistribution podStart,
    @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription(
            "Grace period that a container gets to end before it is killed. The default is"
                + " Kubernetes' (terminationGracePeriodSeconds).")
        Duration podStop,
    @JsonProperty(defaultValue = "10s")
        @JsonPropertyDescription(
            "Wait before the second restart of a container, doubled each time; the first restart"
                + " does not wait. Twice the restartBackoffMax without a restart resets it. The"
                + " default is the kubelet's (kubelet.go).")
        Duration restartBackoff,
    @JsonProperty(defaultValue = "300s")
        @JsonPropertyDescription(
            "Maximum wait before a restart. The default is the kubelet's (kubelet.go).")
        Duration restartBackoffMax,
    @JsonProperty(defaultValue = "1s")
        @JsonPropertyDescription(
            "Interval at which the kubelet checks which containers run. The default is the"
                + " kubelet's (PLEG).")
        Duration relistInterval,
    @JsonProperty(defaultValue = "30s")
        @JsonPropertyDescription(
            "Interval at which kube-proxy and ingresses fetch the full list of services. The"
                + " default is kube-proxy's (iptables sync period).")
        Duration proxyResync,
    @JsonProperty(defaultValue = "1s")
        @JsonPropertyDescription(
            "Minimum time between two rewrites of kube-proxy's rules; an idle proxy begins at once. The default is kube-proxy's (iptables minSyncPeriod).")
        Duration proxySyncMin,
    @JsonPropertyDescription(
            "Container daemon that all containers of the node share. Without it, each pod starts in"
                + " podStart, whatever else the machine does.")
        @Nullable RuntimeConfig runtime,
    @JsonPropertyDescription(
            "Memory that pods may request and use (allocatable); the kubelet evicts pods when they use more. Without it, memory is unlimited.")
        @Nullable Size memory,
    @JsonPropertyDescription(
            "Ephemeral ports that the pods of a node share for connections that leave the cluster, as behind source NAT; unlimited if absent.")
        @Nullable EphemeralPorts ports,
    @JsonPropertyDescription(
            "Maximum number of pods on the node; unlimited if absent. The kubelet's default is 110, and on EKS the addresses of the machine set it.")
        @Nullable Integer maxPods,
    @JsonPropertyDescription(
            "Maximum number of volumes that can be attached to the node; unlimited if absent.")
        @Nullable Integer maxVolumes,
    @JsonPropertyDescription(
            "Requests per second that the kubelet may make to write the status of pods (kubeAPIQPS: 50, and 5 up to Kubernetes 1.26); unlimited if absent.")
        @Nullable Integer kubeApiQps,
    @JsonPropertyDescription(
            "Time for which the whole machine stalls when its memory is used up, before the kernel kills a container, as without memory reserved for the system. It kills at once if absent.")
        @Nullable Duration thrashing,
    @JsonPropertyDescription(
            "The disk for images and the files of pods; the kubelet evicts pods when less than 15 % is free. It never fills up if absent.")
        @Nullable DiskSpace diskSpace,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Time that kube-proxy needs to rewrite its rules, which grows with the cluster (kubeproxy_sync_proxy_rules_duration_seconds). Until then connections follow the old rules.")
        Duration proxySyncTime) {
  /** Sanity limit, far above any machine; sums of bytes stay within a long. */
  private static final Size MAX_MEMORY = Size.parse("1024Ti");

  public NodeConfig {
    if (proxySyncTime.isNegative()) {
      throw new IllegalArgumentException(
          "The proxySyncTime (" + proxySyncTime + ") cannot be negative.");
    }
    Durations.requirePositive("statusInterval", statusInterval);
    Durations.requirePositive("relistInterval", relistInterval);
    Durations.requirePositive("proxyResync", proxyResync);
    requireAtLeast(1, "maxPods", maxPods);
    requireAtLeast(0, "maxVolumes", maxVolumes);
    requireAtLeast(1, "kubeApiQps", kubeApiQps);
    if (thrashing != null) {
      Durations.requirePositive("thrashing", thrashing);
      if (memory == null) {
        throw new IllegalArgumentException(
            "The thrashing of a node begins when its memory is used up, and that is unlimited. Maybe memory: 8Gi?");
      }
    }
    if (allocatableCores > cores) {
      throw new IllegalArgumentException(
          "The allocatableCores ("
              + allocatableCores
              + ") must not exceed the cores ("
              + cores
              + ").");
    }
    if (memory != null && memory.bytes() == 0) {
      throw new IllegalArgumentException(
          "The memory (" + memory + ") of a node must be positive. Maybe 8Gi?");
    }
    if (memory != null && memory.bytes() > MAX_MEMORY.bytes()) {
      throw new IllegalArgumentException(
          "The memory ("
              + memory
              + ") of a node must not exceed "
              + MAX_MEMORY
              + ". Maybe leave it out?");
    }
    if (restartBackoffMax.compareTo(restartBackoff) < 0) {
      throw new IllegalArgumentException(
          "The restartBackoffMax ("
              + restartBackoffMax
              + ") must not be shorter than the restartBackoff ("
              + restartBackoff
              + ").");
    }
  }

  private static void requireAtLeast(int least, String key, @Nullable Integer value) {
    if (value != null && value < least) {
      throw new IllegalArgumentException(
          "The %s (%d) must be at least %d. Maybe leave it out?".formatted(key, value, least));
    }
  }

  /** The numbers of pods and volumes that the node can take. */
  public Slots slots() {
    return new Slots(
        maxPods == null ? Slots.UNLIMITED.pods() : maxPods,
        maxVolumes == null ? Slots.UNLIMITED.volumes() : maxVolumes);
  }

  /** A machine with the defaults. */
  public static NodeConfig of(int cores, double allocatableCores) {
    return withDefaults(NodeConfigCopy.builder())
        .cores(cores)
        .allocatableCores(allocatableCores)
        .build();
  }

  /** Memory for pods in bytes; {@link Long#MAX_VALUE} if it is unlimited. */
  public long allocatableMemoryBytes() {
    return memory == null ? Long.MAX_VALUE : memory.bytes();
  }

  /** Memory above which the kernel kills containers; {@link Long#MAX_VALUE} if it is unlimited. */
  long podMemoryLimitBytes() {
    return memory == null ? Long.MAX_VALUE : memory.bytes() + MemoryPressure.HEADROOM_BYTES;
  }

  /** Returns a copy with a shared container daemon. */
  public NodeConfig with(RuntimeConfig daemon) {
    return NodeConfigCopy.of(this).runtime(daemon).build();
  }
}
