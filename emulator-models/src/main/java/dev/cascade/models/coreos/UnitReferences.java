package dev.cascade.models.coreos;

import dev.cascade.models.docker.Dockerd;
import dev.cascade.models.systemd.Journald;
import dev.cascade.node.Suggestion;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Checks that units and commands refer only to existing units. */
final class UnitReferences {
  private final List<UnitConfig> units;
  private final boolean cluster;

  UnitReferences(List<UnitConfig> units, boolean cluster) {
    this.units = units;
    this.cluster = cluster;
  }

  /**
   * Validates a unit's references to other units.
   *
   * @throws IllegalArgumentException if a referenced unit does not exist or has no fixed address
   */
  void check(UnitConfig unit) {
    if (units.stream().filter(other -> other.name().equals(unit.name())).count() > 1) {
      throw new IllegalArgumentException(
          "The name (" + unit.name() + ") of a unit is used twice. Maybe rename one?");
    }
    if (unit.consul() != null) {
      requirePlace(unit, "other servers");
    }
    UnitConfig.SettingsConfig settings = unit.settings();
    if (settings != null) {
      List<String> known =
          units.stream().filter(other -> other.consul() != null).map(UnitConfig::name).toList();
      if (!known.contains(settings.consul())) {
        throw new IllegalArgumentException(
            "The settings of (%s) are to come from (%s), which is not a unit with consul.%s"
                .formatted(
                    unit.name(), settings.consul(), Suggestion.maybe(settings.consul(), known)));
      }
    }
    for (UnitConfig other : units) {
      if (other.name().equals(unit.from())) {
        if (other.registry() == null) {
          throw new IllegalArgumentException(
              "The unit (%s), from which (%s) has its image, is not a registry. Maybe registry: {}?"
                  .formatted(other.name(), unit.name()));
        }
        requirePlace(other, "units that pull from it");
      }
    }
  }

  private static void requirePlace(UnitConfig unit, String who) {
    if (unit.machines().isEmpty()) {
      throw new IllegalArgumentException(
          "The unit (%s) needs machines, or %s could not find it. Maybe machines: [1]?"
              .formatted(unit.name(), who));
    }
  }

  /**
   * Validates a console command.
   *
   * @throws IllegalArgumentException if it refers to something that the machines do not have
   */
  void check(ShellCommand command) {
    switch (command.verb()) {
      case START, STOP, RESTART, RESET_FAILED -> requireUnit(command);
      case RESTART_FAILED -> requireBeginning(command, own());
      case LAUNCH -> {
        if (!cluster) {
          throw new IllegalArgumentException(
              "The command (" + command.text() + ") needs fleet. Maybe cluster: {}?");
        }
        requireBeginning(command, own());
      }
      case PUT -> {
        if (units.stream().allMatch(unit -> unit.consul() == null)) {
          throw new IllegalArgumentException(
              "The command (" + command.text() + ") needs Consul. Maybe a unit with consul: {}?");
        }
      }
      case REMOVE_CONTAINER, LIST_CONTAINERS, DELETE_JOURNALS -> {
        // Docker reports missing containers at run time.
      }
    }
  }

  private Set<String> own() {
    TreeSet<String> names = new TreeSet<>();
    units.forEach(unit -> names.addAll(unit.instances()));
    return names;
  }

  private void requireUnit(ShellCommand command) {
    Set<String> known = own();
    known.add(Journald.PROCESS);
    known.add(Dockerd.PROCESS);
    if (cluster) {
      known.add(UnitFiles.ETCD);
      known.add(UnitFiles.FLEET);
    }
    if (!known.contains(command.object())) {
      throw unknown(command, "which is not a unit on these machines", known);
    }
  }

  private static void requireBeginning(ShellCommand command, Set<String> known) {
    if (known.stream().noneMatch(name -> name.startsWith(command.object()))) {
      throw unknown(command, "which is not a prefix of any unit name", known);
    }
  }

  private static IllegalArgumentException unknown(
      ShellCommand command, String what, Set<String> known) {
    return new IllegalArgumentException(
        "The command (%s) refers to (%s), %s.%s"
            .formatted(
                command.text(), command.object(), what, Suggestion.maybe(command.object(), known)));
  }
}
