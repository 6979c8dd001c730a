package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import dev.cascade.node.PathPattern;
import dev.cascade.node.Suggestion;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** An admission webhook, which must approve writes to the API server. */
public record WebhookConfig(
    @JsonPropertyDescription("Deployment whose ready pods answer the reviews.") String deployment,
    @JsonProperty(defaultValue = "/") @JsonPropertyDescription("HTTP path that a review requests.")
        String path,
    @JsonProperty(defaultValue = "10s")
        @JsonPropertyDescription(
            "Timeout of a review. The default is Kubernetes' (timeoutSeconds); it was 30s in v1beta1.")
        Duration timeout,
    @JsonProperty(defaultValue = "fail")
        @JsonPropertyDescription(
            "Result of a write whose review fails or times out. The default is Kubernetes'.")
        FailurePolicy failurePolicy,
    @JsonPropertyDescription(
            "Deployments whose pods are created without a review, as with a namespaceSelector.")
        List<String> except,
    @JsonProperty(defaultValue = "false")
        @JsonPropertyDescription(
            "Also reviews the ConfigMap in kube-system that an API server must write before it is healthy, as in Kubernetes of 2019 (ca-registration).")
        boolean kubeSystem) {

  /** The result of a write whose review has failed. */
  public enum FailurePolicy {
    /** It is refused. */
    FAIL,
    /** It is admitted. */
    IGNORE
  }

  public WebhookConfig {
    except = List.copyOf(except);
    Durations.requirePositive("timeout", timeout);
  }

  /** Checks the names and the path against the cluster's deployments. */
  void check(List<DeploymentConfig> deployments) {
    List<String> names = deployments.stream().map(DeploymentConfig::name).toList();
    for (String name : Stream.concat(Stream.of(deployment), except.stream()).toList()) {
      if (!names.contains(name)) {
        throw new IllegalArgumentException(
            "The webhook names a deployment (%s) that does not exist.%s"
                .formatted(name, Suggestion.maybe(name, names)));
      }
    }
    List<String> paths = deployments.get(names.indexOf(deployment)).paths();
    if (PathPattern.first(paths, path) == null) {
      throw new IllegalArgumentException(
          "The webhook needs a server in %s with an endpoint for its path (%s).%s"
              .formatted(deployment, path, Suggestion.maybe(path, paths)));
    }
  }
}
