package dev.cascade.models.program;

import dev.cascade.node.Address;
import dev.cascade.node.Caption;
import dev.cascade.node.Operation;
import dev.cascade.node.RollingRestart;
import dev.cascade.os.RestartOrder;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * The rolling restart of supervised programs, which is also their upgrade.
 *
 * @param <C> the model's configuration
 */
public record RestartAction<C extends ProgramConfig>(String summary) implements RollingRestart<C> {
  record Restart(List<Address> next, long untilNanos) implements RestartOrder {
    @Override
    public Caption caption() {
      return Caption.folded("SIGTERM");
    }
  }

  @Override
  public Duration downtime(C config) {
    Lifecycle lifecycle = Objects.requireNonNull(config.lifecycle());
    return lifecycle.grace().plus(lifecycle.restartAfter()).plusNanos(Supervisor.SPREAD_NANOS);
  }

  @Override
  public void perform(Operation<C> operation, RollingRestart.Keys keys) {
    RestartOrder.begin(operation, keys, Restart::new);
  }
}
