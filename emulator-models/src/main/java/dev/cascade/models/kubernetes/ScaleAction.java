package dev.cascade.models.kubernetes;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.Operation;
import java.time.Duration;

/** An operator changes a deployment's replica count; scaling from zero models a new deployment. */
final class ScaleAction implements Action<ClusterConfig, ScaleAction.Parameters> {
  /** Parameters of the action. */
  record Parameters(
      @JsonPropertyDescription("Deployment to scale.") String deployment,
      @JsonPropertyDescription("Number of pods wanted from now on.") int replicas) {
    Parameters {
      if (replicas < 0) {
        throw new IllegalArgumentException("The replicas (" + replicas + ") cannot be negative.");
      }
    }
  }

  @Override
  public String name() {
    return "scale";
  }

  @Override
  public String summary() {
    return "Sets a deployment's replica count.";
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
        new ApiServer.ScaleDeployment(parameters.deployment(), parameters.replicas()),
        Duration.ZERO);
  }
}
