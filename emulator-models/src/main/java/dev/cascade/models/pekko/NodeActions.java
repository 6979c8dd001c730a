package dev.cascade.models.pekko;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Action;
import dev.cascade.node.JoinHost;
import dev.cascade.node.Operation;
import dev.cascade.node.RollingRestart;
import dev.cascade.node.WireMessage;
import dev.cascade.os.RestartOrder;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Operator actions on Pekko nodes. */
public final class NodeActions {
  /** The keys of an action that has none. */
  public record None() {}

  /** The keys of the action behind {@link PekkoNodes#ask}. */
  public record Asking(@JsonPropertyDescription("Number of the test's question.") int question) {}

  private record Simple<P>(
      String name,
      String summary,
      String verb,
      Class<P> parameters,
      BiConsumer<Operation<PekkoConfig>, P> deed)
      implements Action<PekkoConfig, P> {
    @Override
    public Optional<String> describe(String target, P keys) {
      return Optional.of(verb + " " + target);
    }

    @Override
    public boolean takesHosts() {
      return true;
    }

    @Override
    public void perform(Operation<PekkoConfig> operation, P keys) {
      deed.accept(operation, keys);
    }
  }

  public static final Action<PekkoConfig, None> LEAVE =
      new Simple<>(
          "leave",
          "Sends SIGTERM to nodes, which then stay down.",
          "sent SIGTERM to",
          None.class,
          (operation, none) -> tell(operation, new NodeProcess.Leave()));

  public static final Action<PekkoConfig, RollingRestart.Keys> ROLLING_RESTART = new Rolling();

  public static final Action<PekkoConfig, JoinHost.Keys> JOIN = new JoinHost<>(PekkoModel.TEMPLATE);

  static final Action<PekkoConfig, Asking> ASK =
      new Simple<>(
          "ask",
          "Runs code of a test in nodes.",
          "ran code of the test in",
          Asking.class,
          (operation, keys) -> tell(operation, new NodeProcess.Question(keys.question())));

  private NodeActions() {}

  private static void tell(Operation<PekkoConfig> operation, WireMessage command) {
    operation
        .programs(operation.entry())
        .forEach(node -> operation.command(node, command, Duration.ZERO));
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
      RestartOrder.begin(operation, keys, NodeProcess.Restart::new);
    }
  }
}
