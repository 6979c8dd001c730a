package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.Operation;
import java.time.Duration;

/** An operator replaces all pods of a deployment, as {@code kubectl rollout restart} does. */
final class RollOutAction implements Action<ClusterConfig, RollOutAction.Parameters> {
  /** Parameters of the action. */
  record Parameters(
      @JsonPropertyDescription("Deployment whose pods are replaced.") String deployment) {}

  @Override
  public String name() {
    return "rollout";
  }

  @Override
  public String summary() {
    return "Replaces all pods of a deployment by a rolling update.";
  }

  @Override
  public Class<Parameters> parameters() {
    return Parameters.class;
  }

  @Override
  public void check(ClusterConfig config, Parameters parameters) {
    config.requireDeployment(parameters.deployment());
  }

  @Override
  public void perform(Operation<ClusterConfig> operation, Parameters parameters) {
    operation.command(
        Address.of(KubernetesModel.controlHost(operation.entry()), ApiServer.PROCESS),
        new ApiServer.RollOutDeployment(parameters.deployment()),
        Duration.ZERO);
  }
}
