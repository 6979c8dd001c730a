package dev.cascade.models.coreos;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.cascade.models.docker.DockerConfig;
import dev.cascade.models.systemd.JournaldConfig;
import dev.cascade.node.Guess;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Settings of the machines and their systemd units. */
public record MachineConfig(
    @Guess("a medium-sized instance")
        @JsonProperty(defaultValue = "4")
        @JsonPropertyDescription("Number of CPU cores of each machine.")
        int cores,
    @JsonProperty(defaultValue = "{}") @JsonPropertyDescription("Journal of each machine.")
        JournaldConfig journald,
    @JsonProperty(defaultValue = "{}") @JsonPropertyDescription("Docker daemon of each machine.")
        DockerConfig docker,
    @JsonPropertyDescription("Cluster of etcd and fleet. If absent, the machines run neither.")
        @Nullable ClusterConfig cluster,
    @JsonPropertyDescription("Units that run on the machines.") List<UnitConfig> units,
    @JsonPropertyDescription("Commands that set up the cluster in its first minutes.")
        List<Provision> provision) {
  public MachineConfig {
    units = List.copyOf(units);
    provision = List.copyOf(provision);
    if (cores < 1) {
      throw new IllegalArgumentException("The cores (" + cores + ") must be at least 1. Maybe 4?");
    }
    UnitReferences references = new UnitReferences(units, cluster != null);
    units.forEach(references::check);
    provision.forEach(each -> each.parsed().forEach(references::check));
  }

  /**
   * Validates a console command.
   *
   * @throws IllegalArgumentException if it refers to something that the machines do not have
   */
  void check(ShellCommand command) {
    new UnitReferences(units, cluster != null).check(command);
  }
}
