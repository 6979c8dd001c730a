package dev.cascade.models.pekko;

import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.Caption;
import dev.cascade.node.JoinHost;
import dev.cascade.node.Operation;
import dev.cascade.node.RollingRestart;
import dev.cascade.node.WireMessage;
import dev.cascade.os.RestartOrder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Operator actions on Pekko nodes. */
public final class NodeActions {
  /** The keys of an action that has none. */
  public record None() {}

  private interface Sigterm extends WireMessage {
    @Override
    default Caption caption() {
      return Caption.folded("SIGTERM");
    }
  }

  /** SIGTERM, for good. */
  record Leave() implements Sigterm {}

  private record Restart(List<Address> next, long untilNanos) implements Sigterm, RestartOrder {}

  public static final Action<PekkoConfig, None> LEAVE = new Leaving();

  public static final Action<PekkoConfig, RollingRestart.Keys> ROLLING_RESTART = new Rolling();

  public static final Action<PekkoConfig, JoinHost.Keys> JOIN = new JoinHost<>(PekkoModel.TEMPLATE);

  private NodeActions() {}

  private record Leaving() implements Action<PekkoConfig, None> {
    @Override
    public String name() {
      return "leave";
    }

    @Override
    public String summary() {
      return "Sends SIGTERM to nodes, which then stay down.";
    }

    @Override
    public Class<None> parameters() {
      return None.class;
    }

    @Override
    public Optional<String> describe(String target, None keys) {
      return Optional.of("sent SIGTERM to " + target);
    }

    @Override
    public boolean takesHosts() {
      return true;
    }

    @Override
    public void perform(Operation<PekkoConfig> operation, None keys) {
      operation
          .programs(operation.entry())
          .forEach(node -> operation.command(node, new Leave(), Duration.ZERO));
    }
  }

  private record Rolling() implements RollingRestart<PekkoConfig> {
    @Override
    public String summary() {
      return "Sends SIGTERM to one node after the other, each when the one before is Up again.";
    }

    @Override
    public Duration downtime(PekkoConfig config) {
      return config
          .grace()
          .plus(config.restartAfter())
          .plusSeconds(1); // JVMs start within a second
    }

    @Override
    public void perform(Operation<PekkoConfig> operation, Keys keys) {
      RestartOrder.begin(operation, keys, Restart::new);
    }
  }
}
