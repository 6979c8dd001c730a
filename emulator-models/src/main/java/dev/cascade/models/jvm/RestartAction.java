package dev.cascade.models.jvm;

import dev.cascade.node.Address;
import dev.cascade.node.Caption;
import dev.cascade.node.Operation;
import dev.cascade.node.RollingRestart;
import dev.cascade.os.RestartOrder;
import java.time.Duration;
import java.util.List;

/** The rolling restart of JVM programs, which is also their upgrade. */
record RestartAction() implements RollingRestart<JvmConfig> {
  record Restart(List<Address> next, long untilNanos) implements RestartOrder {
    @Override
    public Caption caption() {
      return Caption.folded("SIGTERM");
    }
  }

  @Override
  public String summary() {
    return "Sends SIGTERM to one JVM after the other, and starts it again, with the jars of upgradeTo if there are any.";
  }

  @Override
  public Duration downtime(JvmConfig config) {
    return config.grace().plus(config.restartAfter()).plusNanos(JvmProcess.SPREAD_NANOS);
  }

  @Override
  public void perform(Operation<JvmConfig> operation, RollingRestart.Keys keys) {
    RestartOrder.begin(operation, keys, Restart::new);
  }
}
