package dev.cascade.models.program;

import dev.cascade.node.Address;
import dev.cascade.node.Caption;
import dev.cascade.node.Operation;
import dev.cascade.node.RollingRestart;
import dev.cascade.os.RestartOrder;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;

/**
 * The rolling restart of supervised programs, which is also their upgrade.
 *
 * @param <C> the model's configuration
 */
public record RestartAction<C extends ProgramConfig>(ProgramKind kind, String summary)
    implements RollingRestart<C> {
  record Restart(List<Address> next, long untilNanos, String signal) implements RestartOrder {
    @Override
    public Caption caption() {
      return Caption.folded(signal);
    }
  }

  static BiFunction<List<Address>, Long, RestartOrder> ordersOf(ProgramKind kind) {
    return (next, untilNanos) -> new Restart(next, untilNanos, kind.stopSignal());
  }

  @Override
  public Duration downtime(C config) {
    Lifecycle lifecycle = Objects.requireNonNull(config.lifecycle());
    return lifecycle.grace().plus(lifecycle.restartAfter()).plusNanos(Supervisor.SPREAD_NANOS);
  }

  @Override
  public void perform(Operation<C> operation, RollingRestart.Keys keys) {
    RestartOrder.begin(operation, keys, ordersOf(kind));
  }
}
