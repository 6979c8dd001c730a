package dev.cascade.models.kubernetes;

import java.util.ArrayList;
import java.util.List;

/**
 * What a kubelet needs to know to run a pod.
 *
 * @param name unique in the cluster
 * @param isOld whether it is one of those that were there before the run
 * @param template what it is made from
 * @param services of the cluster that its program calls by their names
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
