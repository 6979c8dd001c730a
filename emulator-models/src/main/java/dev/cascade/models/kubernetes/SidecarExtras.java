package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.program.Containerized;
import dev.cascade.models.program.MountConfig;
import dev.cascade.models.sidecar.MeshProxy;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.WorkloadConfig;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The settings that {@link SidecarConfig} has gained since its release. */
@RecordBuilder
record SidecarExtras(
    @Scales(Scaling.UNFIT)
        @JsonPropertyDescription(
            "Makes it the proxy of a service mesh, through which the pod's inbound and outbound requests pass.")
        @Nullable MeshProxy proxy,
    @JsonPropertyDescription(
            "Model of a real program that the sidecar runs: jvm, linux or postgres. It shares the address and ports of the pod's real program.")
        @Nullable String model,
    @JsonPropertyDescription("Settings of that model, as for the pod's program.")
        @Nullable WorkloadConfig<?> config,
    @JsonPropertyDescription(
            "Time from the container's start until that program begins, as for the pod's program.")
        @Nullable Duration startTime,
    @JsonPropertyDescription("Probe of that program, which must pass for the pod to be ready.")
        @Nullable ProbeConfig readiness,
    @JsonPropertyDescription("Probe of that program, whose failure restarts the sidecar.")
        @Nullable ProbeConfig liveness,
    @JsonPropertyDescription("Probe that decides whether that program has started.")
        @Nullable ProbeConfig startupProbe,
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Time from the pod's deletion or a failed probe to that program's SIGTERM.")
        Duration preStop,
    @JsonPropertyDescription(
            "A preStop hook of that program that requests a path or runs a command.")
        @Nullable PreStopRequest preStopRequest,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether it is a native sidecar, an init container with restartPolicy: Always. Later containers wait for its startupProbe, and it gets its SIGTERM after they have ended.")
        boolean endsLast,
    @JsonPropertyDescription("Volumes in the container of that program.") List<MountConfig> mounts,
    @JsonPropertyDescription(
            "Program and arguments of a hook in the container of a Linux program. Probes and later containers wait for it, and its failure restarts the container.")
        List<String> postStart,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether it is an init container: later containers wait until it has exited with status 0.")
        boolean runsOnce) {
  SidecarExtras {
    DeploymentChecks.notNegative("startTime", startTime);
    DeploymentChecks.notNegative("preStop", preStop);
    mounts = List.copyOf(mounts);
    postStart = List.copyOf(postStart);
    if (runsOnce
        && (endsLast || Stream.of(readiness, liveness, startupProbe).anyMatch(Objects::nonNull))) {
      throw new IllegalArgumentException(
          "A container that runsOnce has no probes, and no endsLast.");
    }
    if (config != null) {
      model = config.model().name();
      if (!(config.model() instanceof Containerized) || proxy != null) {
        throw new IllegalArgumentException(
            "The model (%s) of a sidecar must be jvm, linux or postgres, and such a sidecar is no proxy of a modelled mesh."
                .formatted(model));
      }
      config.checkPods(1);
    } else if (endsLast
        || runsOnce
        || !postStart.isEmpty()
        || !mounts.isEmpty()
        || !preStop.isZero()
        || Stream.of(startTime, readiness, liveness, startupProbe, preStopRequest)
            .anyMatch(Objects::nonNull)) {
      throw new IllegalArgumentException(
          "Only a sidecar with a real program has probes, hooks, a startTime, mounts, runsOnce or endsLast. Maybe model: jvm or linux, with its config?");
    }
  }
}
