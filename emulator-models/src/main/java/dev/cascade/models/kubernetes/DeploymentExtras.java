package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The group of further settings of a {@link DeploymentConfig}. */
record DeploymentExtras(
    @JsonPropertyDescription(
            "Path that the program lists at the cluster's apiServer before it starts, such as /list. It then watches, and lists again after a restart of the API server. None if absent.")
        @Nullable String informer,
    @JsonPropertyDescription(
            "Time from the first start of a new pod's program in which the pod is not ready, as with the initial delay of a sidecar's readiness probe. None if absent.")
        @Nullable Duration readyAfter) {
  DeploymentExtras {
    if (readyAfter != null) {
      Durations.requirePositive("readyAfter", readyAfter);
    }
  }
}
