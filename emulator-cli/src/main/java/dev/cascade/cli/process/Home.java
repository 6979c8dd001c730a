package dev.cascade.cli.process;

import dev.cascade.node.Suggestion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Locates Cascade's installation folder and bundled scenarios. */
public final class Home {
  private static final String YAML = ".yaml";
  private static final String RECIPE = "cookbook/";

  private Home() {}

  private static Path config() {
    return Path.of(System.getProperty("cascade.home", "."), "config");
  }

  /** The Maven repository with the test kit; only the zip has one. */
  public static Path repository() {
    return config().resolveSibling("repository");
  }

  /** The index page of the cookbook. */
  public static Path cookbook() {
    return manual().resolve("cookbook").resolve("README.md");
  }

  /** The folder of the manual. */
  public static Path manual() {
    return config().resolveSibling("docs").toAbsolutePath().normalize();
  }

  private static Path scenarios() {
    return config().resolve("scenarios");
  }

  /** The schema of scenario files. */
  public static Path schema() {
    return config().resolve("schema").resolve("scenario-v1alpha1.schema.json");
  }

  /** The scenarios that come with Cascade, by the names that commands take. */
  public static List<String> scenarioNames() {
    return namesIn(scenarios());
  }

  private static List<String> namesIn(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> String.valueOf(file.getFileName()))
          .filter(name -> name.endsWith(YAML))
          .map(name -> name.substring(0, name.length() - YAML.length()))
          .sorted()
          .toList();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  public static Path scenario(String name) {
    return scenarios().resolve(name + YAML);
  }

  /** Resolves a path, the name of a bundled scenario or {@code cookbook/NAME} to a file. */
  public static Path find(String scenario) {
    Path path = Path.of(scenario);
    Path known = scenario(scenario);
    boolean isName = scenario.indexOf('/') < 0 && !scenario.isEmpty() && Files.exists(known);
    boolean isPath = scenario.endsWith(YAML) || scenario.endsWith(".yml") || Files.exists(path);
    if (isPath && !scenario.isEmpty() && !(isName && Files.isDirectory(path))) {
      return path;
    }
    if (!isName && Files.exists(Path.of(scenario + YAML))) {
      return Path.of(scenario + YAML);
    }
    if (scenario.startsWith(RECIPE)) {
      return recipe(scenario.substring(RECIPE.length()));
    }
    if (!isName) {
      throw new UsageException(
          "There is no scenario (%s), neither as a file nor in %s.%s"
              .formatted(scenario, scenarios(), Suggestion.maybe(scenario, scenarioNames())));
    }
    return known;
  }

  private static Path recipe(String name) {
    Path folder = config().resolveSibling("examples").resolve(RECIPE);
    List<String> names = namesIn(folder);
    if (!names.contains(name)) {
      throw new UsageException(
          "There is no recipe (%s) in %s.%s"
              .formatted(name, folder, Suggestion.maybe(name, names)));
    }
    return folder.resolve(name + YAML);
  }
}
