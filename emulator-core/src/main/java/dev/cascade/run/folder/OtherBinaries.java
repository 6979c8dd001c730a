package dev.cascade.run.folder;

import dev.cascade.engine.UsedBinaries;
import dev.cascade.run.Design;
import dev.cascade.scenario.Scenario;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares the binaries that a saved run has recorded with those of this machine. */
public final class OtherBinaries {
  private OtherBinaries() {}

  /**
   * Returns a sentence if a repeat would run others. It starts nothing.
   *
   * @param scenario the scenario read from the folder
   */
  public static Optional<String> of(RunFolder folder, Scenario scenario) {
    Map<String, String> recorded = folder.about().binaries();
    return Design.binaries(scenario).stream()
        .filter(path -> !recorded.containsKey(path))
        .flatMap(path -> replaced(recorded, path).stream())
        .findFirst()
        .or(() -> changed(recorded, Design.images(scenario)))
        .map("The run was made with other binaries: %s."::formatted);
  }

  private static Optional<String> replaced(Map<String, String> recorded, String path) {
    String name = new File(path).getName();
    return recorded.keySet().stream()
        .filter(old -> new File(old).getName().equals(name))
        .findFirst()
        .map(old -> "it used %s, and now that is %s".formatted(old, path));
  }

  private static Optional<String> changed(
      Map<String, String> recorded, Map<String, String> images) {
    List<String> paths =
        recorded.keySet().stream()
            .filter(
                path ->
                    !Optional.ofNullable(images.get(path))
                        .or(() -> UsedBinaries.hashOf(path))
                        .orElse("")
                        .equals(recorded.get(path)))
            .toList();
    return paths.stream()
        .findFirst()
        .map(
            first ->
                paths.size() == 1
                    ? first + " has changed or is missing"
                    : "%s and %d more have changed or are missing"
                        .formatted(first, paths.size() - 1));
  }
}
