package dev.cascade.models.compose;

import dev.cascade.models.jvm.JvmProgram;
import dev.cascade.models.linux.LinuxConfig;
import dev.cascade.models.linux.LinuxModel;
import dev.cascade.models.manifest.Node;
import dev.cascade.models.manifest.Trees;
import dev.cascade.models.program.Lists;
import dev.cascade.node.Suggestion;
import dev.cascade.oci.ImageStore;
import dev.cascade.scenario.ComposeReader;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioBuilder;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.RecordBinder;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The services of a compose file, as programs from their images. It is experimental, and needs
 * Linux on x86-64. Immutable.
 *
 * <pre>{@code
 * static ScenarioBuilder system() {
 *   return Compose.file("compose.yaml").replacing(JvmProgram.of("web", 1).main(Shop.class)).system();
 * }
 * }</pre>
 */
public final class Compose {
  private final List<String> files;
  private final List<String> profiles;
  private final List<JvmProgram> programs;

  private Compose(List<String> files, List<String> profiles, List<JvmProgram> programs) {
    this.files = files;
    this.profiles = profiles;
    this.programs = programs;
  }

  /** Takes a file, and any that override it. One alone gets its compose.override.yaml too. */
  public static Compose file(String path, String... overrides) {
    return new Compose(Lists.plus(List.of(path), List.of(overrides)), List.of(), List.of());
  }

  /** Switches profiles on, in place of those in COMPOSE_PROFILES. */
  public Compose profiles(String... names) {
    return new Compose(files, Lists.plus(profiles, List.of(names)), programs);
  }

  /**
   * Puts a program in place of the service with its name. It gets that service's names, and its
   * variables unless it has its own values. It waits until those are ready that the service needs.
   */
  public Compose replacing(JvmProgram program) {
    return new Compose(files, profiles, Lists.plus(programs, List.of(program)));
  }

  /**
   * Reads the files, and returns a scenario to which faults, loads and further entries can be
   * added.
   *
   * @throws dev.cascade.scenario.ScenarioException if they cannot run here
   */
  public ScenarioBuilder system() {
    List<TopologyEntry<?>> services = services();
    ScenarioBuilder system = Scenario.named(ComposeReader.KEY);
    for (TopologyEntry<?> service : services) {
      system =
          system.entry(
              programs.stream()
                  .filter(one -> one.entry().name().equals(service.name()))
                  .findFirst()
                  .<TopologyEntry<?>>map(one -> inPlaceOf((LinuxConfig) service.config(), one))
                  .orElse(service));
    }
    return system;
  }

  /** No image is opened yet, as a replaced service needs none. */
  private List<TopologyEntry<?>> services() {
    Problems problems = new Problems();
    Map<String, Tree.Mapping> found =
        Services.of(files.stream().map(Path::of).toList(), profiles, Map.of(), problems);
    problems.throwIfAny();
    for (JvmProgram program : programs) {
      String name = program.entry().name();
      if (!found.containsKey(name)) {
        throw new IllegalArgumentException(
            "The compose file has no service (%s) to replace.%s"
                .formatted(name, Suggestion.maybe(name, List.copyOf(found.keySet()))));
      }
    }
    List<TopologyEntry<?>> entries = new ArrayList<>();
    Substitution plain =
        new Substitution(Tree.emptyMapping(Location.of(files.getFirst())), problems);
    found.forEach(
        (name, entry) ->
            new RecordBinder(problems)
                .bind(plain.in(Trees.below(entry, "config")), LinuxConfig.class)
                .ifPresent(
                    config ->
                        entries.add(
                            new TopologyEntry<>(
                                name,
                                new LinuxModel(),
                                config,
                                Node.of(entry).get("replicas").count(1),
                                List.of(),
                                new TreeMap<>()))));
    problems.throwIfAny();
    problems.warnings().forEach(one -> ImageStore.tell(one.message()));
    return entries;
  }

  private static TopologyEntry<?> inPlaceOf(LinuxConfig service, JvmProgram given) {
    JvmProgram program =
        given
            .dependsOn(service.lifecycle().needs().toArray(String[]::new))
            .aliases(service.otherNames().toArray(String[]::new));
    Map<String, String> own = given.entry().config().environment();
    for (Map.Entry<String, String> variable : service.environment().entrySet()) {
      program =
          program.environment(
              variable.getKey(), own.getOrDefault(variable.getKey(), variable.getValue()));
    }
    return program.entry();
  }
}
