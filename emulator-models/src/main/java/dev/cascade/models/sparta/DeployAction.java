package dev.cascade.models.sparta;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Operators replace components, one instance after the other. Sessions live through it, and all
 * other parameters stay as they are.
 */
final class DeployAction implements Action<SpartaConfig, DeployAction.Parameters> {
  /** Parameters of the action. */
  record Parameters(
      @JsonPropertyDescription(
              "New policy by which workers commit their results. If absent, the policy does not change.")
          @Nullable CommitPolicy commit,
      @JsonPropertyDescription(
              "New reaction of handlers to a client that knows of a newer version. If absent, the reaction does not change.")
          @Nullable Recovery recovery,
      @JsonPropertyDescription("Delay between two instances.") @JsonProperty(defaultValue = "0s")
          Duration gap) {
    Parameters {
      if (commit == null && recovery == null) {
        throw new IllegalArgumentException(
            "A deploy needs a component, commit or recovery. Maybe recovery: retry?");
      }
      if (gap.isNegative()) {
        throw new IllegalArgumentException("The gap (" + gap + ") cannot be negative.");
      }
    }
  }

  @Override
  public String name() {
    return "deploy";
  }

  @Override
  public String summary() {
    return "Replaces components of instances by others, one instance after the other.";
  }

  @Override
  public Optional<String> describe(String target, Parameters parameters) {
    List<String> parts = new ArrayList<>();
    if (parameters.commit() != null) {
      parts.add("the commit policy " + AllocatorMeter.word(parameters.commit()));
    }
    if (parameters.recovery() != null) {
      parts.add("the recovery " + AllocatorMeter.word(parameters.recovery()));
    }
    return Optional.of("gave %s %s".formatted(target, String.join(" and ", parts)));
  }

  @Override
  public Class<Parameters> parameters() {
    return Parameters.class;
  }

  @Override
  public void perform(Operation<SpartaConfig> operation, Parameters parameters) {
    Duration after = Duration.ZERO;
    for (HostInfo host : operation.hosts()) {
      operation.command(
          Address.of(host.name(), SpartaModel.ALLOCATOR),
          new Allocator.Replace(parameters.commit(), parameters.recovery()),
          after);
      after = after.plus(parameters.gap());
    }
  }
}
