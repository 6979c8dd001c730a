package dev.cascade.models.kubernetes;

import dev.cascade.node.Resources;
import dev.cascade.node.WorkloadConfig;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a pod's program and a sidecar with a real program both have.
 *
 * @param name as {@code web} for the program of that deployment, or {@code web.proxy}
 * @param program null for a server or an ingress
 */
record ContainerSettings(
    String name,
    @Nullable WorkloadConfig<?> program,
    @Nullable Resources resources,
    @Nullable Duration statedStartTime,
    @Nullable ProbeConfig startupProbe,
    @Nullable ProbeConfig readiness,
    @Nullable ProbeConfig liveness,
    Duration preStop,
    @Nullable PreStopRequest preStopRequest,
    List<String> postStart) {
  static ContainerSettings of(DeploymentConfig deployment) {
    Duration startTime = deployment.extras().startTime();
    return new ContainerSettings(
        deployment.name(),
        deployment.config(),
        deployment.resources(),
        startTime == null && deployment.startup() != null ? Duration.ZERO : startTime,
        deployment.startupProbe(),
        deployment.readiness(),
        deployment.liveness(),
        deployment.preStop(),
        deployment.extras().preStopRequest(),
        deployment.extras().postStart());
  }

  static ContainerSettings of(String deployment, SidecarConfig sidecar) {
    SidecarExtras own = sidecar.extras();
    return new ContainerSettings(
        deployment + "." + sidecar.containerName(),
        own.config(),
        sidecar.resources(),
        own.startTime(),
        own.startupProbe(),
        own.readiness(),
        own.liveness(),
        own.preStop(),
        own.preStopRequest(),
        own.postStart());
  }

  /** Returns the containers of a deployment that run real programs, the pod's own first. */
  static List<ContainerSettings> realOf(DeploymentConfig deployment) {
    return Stream.concat(
            Stream.of(of(deployment)),
            deployment.sidecars().stream().map(sidecar -> of(deployment.name(), sidecar)))
        .filter(one -> one.real().isPresent())
        .toList();
  }

  /**
   * Returns the port of a deployment's pods that takes the requests of models; null if none does.
   */
  static @Nullable Integer httpPortOf(DeploymentConfig deployment) {
    return realOf(deployment).stream()
        .flatMap(one -> Stream.ofNullable(one.real().orElseThrow().httpPort()))
        .findFirst()
        .orElse(null);
  }

  Optional<RealProgram<?>> real() {
    return RealProgram.of(program);
  }

  List<ProbeConfig> probes() {
    return Stream.of(startupProbe, readiness, liveness).filter(Objects::nonNull).toList();
  }

  /** Whether a probe or a hook runs a command in it. */
  boolean runsCommands() {
    return !postStart.isEmpty()
        || (preStopRequest != null && preStopRequest.path() == null)
        || probes().stream().anyMatch(probe -> !probe.extras().command().isEmpty());
  }

  /** The time from the container's start until its program begins; none for a model. */
  Duration startTime() {
    return real()
        .map(one -> Objects.requireNonNullElse(statedStartTime, one.model().startTime()))
        .orElse(Duration.ZERO);
  }

  double cpuLimitCores() {
    return resources == null ? Double.POSITIVE_INFINITY : resources.cpuLimitCores();
  }
}
