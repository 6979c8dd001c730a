package dev.cascade.models.kubernetes;

import java.util.ArrayList;
import java.util.List;

/**
 * The specification from which a kubelet runs a pod.
 *
 * @param name unique in the cluster
 * @param isOld whether the pod existed before the run began
 * @param template the pod's deployment
 * @param services the cluster services that its program calls by name
 */
record PodSpec(String name, boolean isOld, DeploymentConfig template, List<String> services) {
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

  /** The process that does the program's work before it listens. */
  String startupProcess() {
    return Kubelet.process(name) + ".startup";
  }

  /** Its containers' processes, in the order in which they start. */
  List<String> processes() {
    List<String> processes = new ArrayList<>();
    sidecars().forEach(sidecar -> processes.add(sidecar.process(name)));
    processes.add(Kubelet.process(name));
    return processes;
  }
}
