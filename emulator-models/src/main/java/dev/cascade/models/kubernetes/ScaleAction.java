package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Action;
import dev.cascade.node.Durations;
import dev.cascade.node.Operation;
import dev.cascade.node.WorkloadConfig;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An operator changes a deployment's replica count; scaling from zero models a new deployment. */
final class ScaleAction implements Action<ClusterConfig, ScaleAction.Parameters> {

  /** Pods that a gradual change may add or remove; each takes a command that waits for its time. */
  private static final int GRADUAL_MAX = 10_000;

  /** Parameters of the action. */
  record Parameters(
      @JsonPropertyDescription("Deployment to scale, unless the target names it.")
          @Nullable String deployment,
      @JsonPropertyDescription("Number of pods wanted from now on.") int replicas,
      @JsonPropertyDescription(
              "Number of pods at which a gradual change begins. Set it together with over.")
          @Nullable Integer from,
      @JsonPropertyDescription(
              "Time over which the number changes, pod by pod at equal intervals. If absent, it changes at once.")
          @Nullable Duration over) {
    Parameters {
      if (replicas < 0) {
        throw new IllegalArgumentException("The replicas (" + replicas + ") cannot be negative.");
      }
      if ((from == null) != (over == null)) {
        throw new IllegalArgumentException(
            "A gradual change needs both from and over. Maybe from: 2, over: 5m?");
      }
      if (from != null && (from < 0 || Math.abs(replicas - from) > GRADUAL_MAX)) {
        throw new IllegalArgumentException(
            "The from (%d) cannot be negative, nor differ from the replicas (%d) by more than %d."
                .formatted(from, replicas, GRADUAL_MAX));
      }
      if (over != null) {
        Durations.requirePositive("over", over);
      }
    }
  }

  @Override
  public String name() {
    return "scale";
  }

  @Override
  public String summary() {
    return "Sets a deployment's replica count, at once or gradually.";
  }

  @Override
  public Class<Parameters> parameters() {
    return Parameters.class;
  }

  @Override
  public void check(ClusterConfig config, Parameters parameters, @Nullable String service) {
    String name = Operations.requireDeployment(config, parameters.deployment(), service);
    DeploymentConfig deployment = Objects.requireNonNull(config.deployment(name));
    WorkloadConfig<?> workload = deployment.workload();
    if (workload != null) {
      int most = Math.max(parameters.replicas(), Objects.requireNonNullElse(parameters.from(), 0));
      if (deployment.hasMembers() && most > deployment.replicas()) {
        throw new IllegalArgumentException(
            "The replicas (%d) exceed the members (%d) of (%s): %s"
                .formatted(
                    most,
                    deployment.replicas(),
                    name,
                    workload.model().whyNotScaled().orElse("only these have volumes.")));
      }
      workload.checkPods(most);
    }
  }

  @Override
  public Optional<String> describe(String target, Parameters parameters) {
    Duration over = parameters.over();
    return Optional.of(
        "scaled %s to %d %s%s"
            .formatted(
                Objects.requireNonNullElse(parameters.deployment(), target),
                parameters.replicas(),
                parameters.replicas() == 1 ? "pod" : "pods",
                over == null ? "" : " over " + DurationText.format(over)));
  }

  @Override
  public void perform(Operation<ClusterConfig> operation, Parameters parameters) {
    String deployment = Operations.deployment(operation, parameters.deployment());
    Duration over = parameters.over() == null ? Duration.ZERO : parameters.over();
    int from = parameters.from() == null ? parameters.replicas() : parameters.from();
    int changes = Math.abs(parameters.replicas() - from);
    for (int i = 0; i <= changes; i++) {
      int replicas = from + i * Integer.signum(parameters.replicas() - from);
      Operations.request(
          operation,
          new ApiServer.ScaleDeployment(deployment, replicas),
          over.dividedBy(Math.max(1, changes)).multipliedBy(i));
    }
  }
}
