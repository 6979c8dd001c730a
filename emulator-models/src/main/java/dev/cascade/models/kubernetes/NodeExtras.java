package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/** The settings that {@link NodeConfig} has gained since its release. */
@RecordBuilder
record NodeExtras(
    @JsonProperty(defaultValue = "0s")
        @JsonPropertyDescription(
            "Time that kube-proxy needs to rewrite its rules, which grows with the cluster (kubeproxy_sync_proxy_rules_duration_seconds). Until then connections follow the old rules.")
        Duration proxySyncTime) {
  NodeExtras {
    if (proxySyncTime.isNegative()) {
      throw new IllegalArgumentException(
          "The proxySyncTime (" + proxySyncTime + ") cannot be negative.");
    }
  }
}
