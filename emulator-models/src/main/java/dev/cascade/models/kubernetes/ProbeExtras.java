package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.http.Headers;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings that {@link ProbeConfig} has gained since its release. */
record ProbeExtras(
    @JsonPropertyDescription(
            "Port of a real program that the probe asks. If absent, the pod's httpPort.")
        @Nullable Integer port,
    @JsonPropertyDescription("Headers of an HTTP probe's request.") Map<String, String> headers,
    @JsonPropertyDescription(
            "Program and arguments that an exec probe runs in the container of a Linux program.")
        List<String> command) {
  ProbeExtras {
    DeploymentChecks.port(port);
    command = List.copyOf(command);
    headers = Headers.of(headers);
  }
}
