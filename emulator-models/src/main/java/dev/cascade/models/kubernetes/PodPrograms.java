package dev.cascade.models.kubernetes;

import dev.cascade.models.discovery.Upstream;
import dev.cascade.models.logs.LogAgent;
import dev.cascade.models.logs.LogConfig;
import dev.cascade.models.service.Server;
import dev.cascade.node.Address;
import dev.cascade.node.Boot;
import dev.cascade.node.ProcessSpec;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes the processes that run in the pods of one node. */
final class PodPrograms {
  private final Boot boot;
  private final Sidecars sidecars;
  private final @Nullable Address daemon;
  private final Address apiServer;
  private final Duration resync;

  /**
   * Programs of a node.
   *
   * @param boot the node's boot context, used to find other topology entries
   * @param daemon the daemon that holds the containers' logs; null if there is none
   * @param resync interval at which an ingress fetches all services
   */
  PodPrograms(
      Boot boot, Sidecars sidecars, @Nullable Address daemon, Address apiServer, Duration resync) {
    this.boot = boot;
    this.sidecars = sidecars;
    this.daemon = daemon;
    this.apiServer = apiServer;
    this.resync = resync;
  }

  ProcessSpec<?> sidecar(SidecarConfig sidecar) {
    return sidecars.container(sidecar, boot, daemon);
  }

  /** The program of a pod. */
  ProcessSpec<?> program(PodSpec pod) {
    DeploymentConfig template = pod.template();
    if (template.server() != null) {
      return Server.spec(
          pod.service(), template.server(), target -> upstream(pod, target), template.logs());
    }
    if (template.ingress() != null) {
      return IngressController.spec(template.ingress(), apiServer, resync);
    }
    throw new IllegalStateException("The pod (" + pod.name() + ") has nothing to run.");
  }

  /** Resolves a target; cluster services are reached through the local kube-proxy. */
  private Upstream upstream(PodSpec pod, String target) {
    return pod.services().contains(target)
        ? new Upstream(List.of(KubeProxy.service(boot.host().name(), target)), null)
        : Upstream.of(boot, target);
  }

  /** The agent that ships the logs of the node's pods. */
  ProcessSpec<?> logAgent(LogConfig logs) {
    return LogAgent.spec(boot, logs);
  }
}
