package dev.cascade.models.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The specification from which a kubelet runs a pod.
 *
 * @param name unique in the cluster
 * @param isOld whether the pod existed before the run began
 * @param template the pod's deployment
 * @param services the cluster services that its program calls by name
 * @param isWeighted whether containers share cores by their requests, as they do once a deployment
 *     of the cluster {@link DeploymentConfig#hasResources has resources}; otherwise by threads
 * @param version the number of its template; each has an image of its own
 * @param meshScope the services whose endpoints its proxy gets; empty without a proxy
 */
record PodSpec(
    String name,
    boolean isOld,
    DeploymentConfig template,
    List<String> services,
    boolean isWeighted,
    int version,
    List<String> meshScope) {
  PodSpec {
    services = List.copyOf(services);
  }

  /** The service that it belongs to. */
  String service() {
    return template.name();
  }

  /** The number at the end of a pod's name: a deployment counts its pods from 1. */
  static int number(String pod) {
    return Integer.parseInt(pod, pod.lastIndexOf('-') + 1, pod.length(), 10);
  }

  List<SidecarConfig> sidecars() {
    return template.sidecars().stream().filter(sidecar -> sidecar.isIn(number(name))).toList();
  }

  Optional<Mesh> mesh() {
    return Mesh.of(template, name);
  }

  /** The process of its program. */
  String process() {
    return Kubelet.process(name);
  }

  /** The process of a sidecar or an init container. */
  String process(String container) {
    return process() + "." + container;
  }

  /** The process that does the program's work before it listens. */
  String startupProcess() {
    return process(DeploymentConfig.STARTUP);
  }

  /** The process of each container with a real program, by the name in its settings. */
  Map<String, String> realProcesses() {
    Map<String, String> processes = new TreeMap<>();
    if (template.isReal()) {
      processes.put(service(), process());
    }
    for (SidecarConfig sidecar : sidecars()) {
      if (sidecar.extras().config() != null) {
        processes.put(
            ContainerSettings.of(service(), sidecar).name(), process(sidecar.containerName()));
      }
    }
    return processes;
  }

  /** Its containers' processes, in the order in which they start. */
  List<String> containers() {
    List<String> processes = new ArrayList<>();
    template.initContainers().forEach(init -> processes.add(process(init.name())));
    sidecars().forEach(sidecar -> processes.add(process(sidecar.containerName())));
    processes.add(process());
    return processes;
  }

  /** All processes that it may run: its containers', and the startup work. */
  List<String> allProcesses() {
    List<String> processes = containers();
    processes.add(startupProcess());
    return processes;
  }
}
