package dev.cascade.models.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.kubernetes.NodeGroup;
import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.Operation;
import java.time.Duration;
import java.util.Optional;

/** Operator action that sets the desired number of instances. */
final class ResizeAction implements Action<ScalingGroupConfig, ResizeAction.Parameters> {
  /** Parameters of the scenario step. */
  record Parameters(
      @JsonPropertyDescription(
              "Number of instances that the group should have, within its min and max.")
          int desired) {}

  @Override
  public String name() {
    return "resize";
  }

  @Override
  public String summary() {
    return "Sets the desired number of instances.";
  }

  @Override
  public Class<Parameters> parameters() {
    return Parameters.class;
  }

  /** Rejects a count outside min and max, as AWS does with a validation error. */
  @Override
  public void check(ScalingGroupConfig config, Parameters parameters) {
    if (parameters.desired() < config.min() || parameters.desired() > config.max()) {
      throw new IllegalArgumentException(
          "The desired (%d) must lie between the min (%d) and the max (%d) of the group. Maybe %s?"
              .formatted(
                  parameters.desired(),
                  config.min(),
                  config.max(),
                  parameters.desired() > config.max() ? "raise the max" : "lower the min"));
    }
  }

  @Override
  public Optional<String> describe(String target, Parameters parameters) {
    return Optional.of("set the size of %s to %d".formatted(target, parameters.desired()));
  }

  @Override
  public void perform(Operation<ScalingGroupConfig> operation, Parameters parameters) {
    operation.command(
        Address.of(ScalingGroupModel.groupHost(operation.entry()), ScalingGroup.PROCESS),
        new NodeGroup.SetDesired(parameters.desired()),
        Duration.ZERO);
  }
}
