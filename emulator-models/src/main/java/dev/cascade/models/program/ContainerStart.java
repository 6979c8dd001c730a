package dev.cascade.models.program;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a kubelet knows when it starts a real program. No API.
 *
 * @param program the container's full name, as {@code cluster/web} or {@code cluster/web.proxy}
 * @param cores the processors that the program is told of
 * @param memoryBytes the limit of its memory
 * @param startTime time until the program begins
 * @param isUpgraded whether a rollout has made its pod
 * @param onBoot gets true whenever the program opens a port, and false if it is ready without one
 * @param onSuccess follows an exit with status 0; null unless it is an init container
 */
public record ContainerStart(
    String program,
    Age age,
    int cores,
    long memoryBytes,
    Duration startTime,
    boolean isUpgraded,
    List<MountConfig> mounts,
    Consumer<Boolean> onBoot,
    @Nullable Runnable onSuccess) {
  /** Tells the pods of a run's beginning from later ones. */
  public enum Age {
    /** The first start in a pod of a warm start. */
    OLD,
    /**
     * The same behind an init container or a native sidecar. It waits until the kubelet releases
     * it.
     */
    HELD,
    /** Any other start in one of the first pods. */
    RESTARTED,
    /** Any start in a pod that has come during the run. */
    NEW
  }

  /** Returns a program's variables with those that Kubernetes gives each container. */
  public static SortedMap<String, String> environment(Map<String, String> own) {
    SortedMap<String, String> all = new TreeMap<>();
    all.put("HOSTNAME", "{host}");
    all.put("KUBERNETES_SERVICE_HOST", "10.96.0.1"); // kubeadm's; nothing answers there
    all.put("KUBERNETES_SERVICE_PORT", "443");
    all.putAll(own);
    return all;
  }
}
