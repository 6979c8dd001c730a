package dev.cascade.models.coreos;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Action;
import dev.cascade.node.Address;
import dev.cascade.node.HostInfo;
import dev.cascade.node.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Operator action that runs commands on one machine after the other. */
final class RunAction implements Action<MachineConfig, RunAction.Parameters> {
  /** Parameters of the scenario step. */
  record Parameters(
      @JsonPropertyDescription(
              "Command lines that each machine's console runs, one after the other.")
          List<String> commands,
      @JsonPropertyDescription(
              "Machines of the target that run the commands. If absent, all of them do.")
          List<String> hosts,
      @JsonPropertyDescription("Machines that do not run the commands.") List<String> except,
      @JsonPropertyDescription("Delay between two machines, from start to start.")
          @JsonProperty(defaultValue = "0s")
          Duration gap) {
    Parameters {
      commands = List.copyOf(commands);
      hosts = List.copyOf(hosts);
      except = List.copyOf(except);
      commands.forEach(ShellCommand::parse);
      if (commands.isEmpty()) {
        throw new IllegalArgumentException(
            "The commands (none) must be at least one. Maybe systemctl restart systemd-journald?");
      }
      if (gap.isNegative()) {
        throw new IllegalArgumentException("The gap (" + gap + ") cannot be negative.");
      }
    }
  }

  @Override
  public String name() {
    return "run";
  }

  @Override
  public String summary() {
    return "Runs commands on one machine after the other.";
  }

  @Override
  public Class<Parameters> parameters() {
    return Parameters.class;
  }

  @Override
  public void check(MachineConfig config, Parameters parameters) {
    parameters.commands().forEach(line -> config.check(ShellCommand.parse(line)));
  }

  @Override
  public Optional<String> describe(String target, Parameters parameters) {
    int more = parameters.commands().size() - 1;
    return Optional.of(
        "ran `%s`%s on %s"
            .formatted(
                parameters.commands().get(0),
                more == 0
                    ? ""
                    : " %s `%s`"
                        .formatted(more == 1 ? "and" : "…", parameters.commands().getLast()),
                parameters.hosts().isEmpty()
                    ? target
                        + (parameters.except().isEmpty()
                            ? ""
                            : ", except %d of its hosts".formatted(parameters.except().size()))
                    : String.join(", ", parameters.hosts())));
  }

  @Override
  public void perform(Operation<MachineConfig> operation, Parameters parameters) {
    List<ShellCommand> commands = parameters.commands().stream().map(ShellCommand::parse).toList();
    Duration after = Duration.ZERO;
    for (HostInfo host : operation.hosts()) {
      boolean meant = parameters.hosts().isEmpty() || parameters.hosts().contains(host.name());
      if (meant && !parameters.except().contains(host.name())) {
        operation.command(
            Address.of(host.name(), Console.PROCESS), new Console.Type(commands), after);
        after = after.plus(parameters.gap());
      }
    }
  }
}
