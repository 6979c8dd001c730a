package dev.cascade.models.load;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Operation;
import dev.cascade.node.Rate;
import dev.cascade.random.DurationText;
import java.time.Duration;
import java.util.Optional;

/** Operator action that changes the rate of a load. */
final class RateChange implements Action<LoadConfig, RateChange.To> {
  /** The new rate. */
  record To(
      @JsonPropertyDescription(
              "New rate of all hosts together, as in 300/s, or a multiple of the rate that the load's settings give it at that time, as in 2x.")
          NewRate rate,
      @JsonProperty(defaultValue = "0s")
          @JsonPropertyDescription("Time that the change takes; 0s is a step.")
          Duration over) {
    To {
      if (over.isNegative()) {
        throw new IllegalArgumentException("The over (" + over + ") cannot be negative.");
      }
    }
  }

  @Override
  public String name() {
    return "change-rate";
  }

  @Override
  public String summary() {
    return "Changes the rate of a load that has one; virtual users are left as they are.";
  }

  @Override
  public Class<To> parameters() {
    return To.class;
  }

  @Override
  public void check(LoadConfig config, To to) {
    config.requireEmulated();
    if (to.rate().isFactor() && !config.isOpen()) {
      throw new IllegalArgumentException(
          "The rate (%s) is a multiple, but a load of virtual users or timers has no rate. Maybe executor: constant-arrival-rate?"
              .formatted(to.rate()));
    }
    new Rate(to.rate().perSecond(config.peakPerSecond())); // validates the product
  }

  @Override
  public Optional<String> describe(String target, To to) {
    return Optional.of(
        "set the rate of %s to %s%s"
            .formatted(
                target,
                to.rate(),
                to.over().isZero() ? "" : " over " + DurationText.format(to.over())));
  }

  @Override
  public void perform(Operation<LoadConfig> operation, To to) {
    for (HostInfo host : operation.hosts()) {
      operation.command(
          Address.of(host.name(), LoadModel.PROCESS),
          new Client.ChangeRate(to.rate().value(), to.rate().isFactor(), to.over().toNanos()),
          Duration.ZERO);
    }
  }
}
