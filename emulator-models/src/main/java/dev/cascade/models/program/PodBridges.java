package dev.cascade.models.program;

import dev.cascade.os.net.HostNetwork;
import dev.cascade.os.net.ModelBridge;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes the bridge between a pod's sockets and the models. No API. */
public interface PodBridges {
  ModelBridge create(HostNetwork network, PodPorts pod);

  /**
   * The ports of a pod.
   *
   * @param httpPort takes the requests of models that come through a service; null if there is none
   * @param ports the pod's port for each port of its services; if empty, they are the same
   */
  record PodPorts(String cluster, @Nullable Integer httpPort, Map<Integer, Integer> ports) {}
}
