package dev.cascade.models.database;

import dev.cascade.models.database.ReplicationWire.Switchover;
import dev.cascade.node.Action;
import dev.cascade.node.Operation;
import java.time.Duration;
import java.util.Optional;

/** A planned change of the primary, as {@code patronictl switchover}. */
final class SwitchoverAction implements Action<DatabaseConfig, SwitchoverAction.Parameters> {
  /** The action has no keys of its own. */
  public record Parameters() {}

  @Override
  public String name() {
    return "switchover";
  }

  @Override
  public String summary() {
    return "Stops the primary and lets a replica take over at once, if one may be promoted.";
  }

  @Override
  public Class<Parameters> parameters() {
    return Parameters.class;
  }

  @Override
  public void check(DatabaseConfig config, Parameters parameters) {
    if (config.replication() == null || config.replication().failover() == null) {
      throw new IllegalArgumentException(
          "A switchover needs a database with failover. Maybe add replication: {failover: {}}?");
    }
  }

  @Override
  public Optional<String> describe(String target, Parameters parameters) {
    return Optional.of("began a switchover of the primary of " + target);
  }

  @Override
  public void perform(Operation<DatabaseConfig> operation, Parameters parameters) {
    operation
        .programs(DatabaseModel.PROCESS)
        .forEach(
            server ->
                operation.command(
                    Member.address(MemberNames.of(server)), new Switchover(), Duration.ZERO));
  }
}
