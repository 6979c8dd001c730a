package dev.cascade.models.coreos;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.node.Durations;
import java.time.Duration;
import java.util.List;

/** Commands by which a cluster is put together, at the console of one of its machines. */
public record Provision(
    @JsonProperty(defaultValue = "1")
        @JsonPropertyDescription("Number of the machine whose console runs the commands.")
        int machine,
    @JsonPropertyDescription("Delay from the first boot of the machine to the commands.")
        Duration after,
    @JsonPropertyDescription("Command lines that the console runs, one after the other.")
        List<String> commands) {
  public Provision {
    Durations.requirePositive("after", after);
    commands = List.copyOf(commands);
    commands.forEach(ShellCommand::parse);
  }

  /** Returns the parsed commands. */
  List<ShellCommand> parsed() {
    return commands.stream().map(ShellCommand::parse).toList();
  }
}
