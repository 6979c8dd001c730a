package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.program.MountConfig;
import dev.cascade.node.Durations;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The group of further settings of a {@link DeploymentConfig}. */
record DeploymentExtras(
    @JsonPropertyDescription(
            "Path that the program lists at the cluster's apiServer before it starts, such as /list. It then watches, and lists again after a restart of the API server. None if absent.")
        @Nullable String informer,
    @JsonPropertyDescription(
            "Time from the first start of a new pod's program in which the pod is not ready, as with the initial delay of a sidecar's readiness probe. None if absent.")
        @Nullable Duration readyAfter,
    @JsonPropertyDescription(
            "Time from a container's start until its real program begins, whose own code takes no time. If absent, 10s for a JVM and 1s for a Linux program, which are guesses, or none after startup work.")
        @Nullable Duration startTime,
    @JsonPropertyDescription(
            "A preStop hook that requests a path or runs a command, in place of one that sleeps. The SIGTERM follows its answer.")
        @Nullable PreStopRequest preStopRequest,
    @JsonPropertyDescription(
            "The real program's port for each port of its services, as {80: 8080}; 0 refuses. If absent, a service passes each port on as it is.")
        Map<String, Integer> ports,
    @JsonPropertyDescription(
            "The real program's port to which its services lead the requests of models, and each node port that ports does not name; 0 refuses them. If absent, the httpPort.")
        @Nullable Integer targetPort,
    @JsonProperty(defaultValue = "true")
        @JsonPropertyDescription(
            "Whether the service of its name selects its pods. Otherwise that refuses all connections, as with a wrong selector.")
        boolean selected,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Whether real programs that look up its service get the addresses of the ready pods, as with clusterIP: None.")
        boolean headless,
    @JsonPropertyDescription("Volumes in the container of its real program.")
        List<MountConfig> mounts,
    @JsonPropertyDescription(
            "Program and arguments of a hook in the container of a Linux program. Probes and later containers wait for it, and its failure restarts the container.")
        List<String> postStart) {
  DeploymentExtras {
    if (readyAfter != null) {
      Durations.requirePositive("readyAfter", readyAfter);
    }
    DeploymentChecks.notNegative("startTime", startTime);
    checkTarget(targetPort);
    postStart = List.copyOf(postStart);
    mounts = List.copyOf(mounts);
    ports = Collections.unmodifiableMap(new TreeMap<>(ports));
    for (Map.Entry<String, Integer> port : ports.entrySet()) {
      if (!port.getKey().matches("[1-9][0-9]{0,4}")) {
        throw new IllegalArgumentException(
            "The key (%s) of the ports must be the number of a service's port. Maybe {80: 8080}?"
                .formatted(port.getKey()));
      }
      DeploymentChecks.port(Integer.valueOf(port.getKey()));
      checkTarget(port.getValue());
    }
  }

  /** 0 stands for a targetPort whose name no container has. */
  private static void checkTarget(@Nullable Integer port) {
    if (port != null && port != 0) {
      DeploymentChecks.port(port);
    }
  }

  Map<Integer, Integer> portsByNumber() {
    Map<Integer, Integer> all = new TreeMap<>();
    ports.forEach((key, port) -> all.put(Integer.valueOf(key), port));
    return all;
  }
}
