package dev.cascade.node.internal;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Action;
import dev.cascade.node.Guess;
import java.time.Duration;
import java.util.Optional;

/**
 * The action that a search draws for the kind {@code failover}. The run cuts the power of the host
 * that has the entry's {@link MovingName}, and moves the name; {@link #perform} then tells the
 * hosts.
 *
 * @param <C> the model's configuration
 */
public interface Failover<C> extends Action<C, Failover.Keys> {
  /** The keys of its step. */
  record Keys(
      @JsonPropertyDescription("Time after which the former primary boots again.")
          @Guess("the boot of a virtual machine")
          @JsonProperty(defaultValue = "10s")
          Duration duration) {
    public Keys {
      if (duration.toNanos() <= 0) {
        throw new IllegalArgumentException("The duration must be longer than zero.");
      }
    }
  }

  @Override
  default String name() {
    return "failover";
  }

  @Override
  default Optional<String> describe(String target, Keys keys) {
    return Optional.of("failed " + target + " over to a standby");
  }

  @Override
  default Class<Keys> parameters() {
    return Keys.class;
  }
}
