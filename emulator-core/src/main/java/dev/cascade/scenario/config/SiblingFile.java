package dev.cascade.scenario.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * A file that a scenario names. Scenarios may be untrusted, so it must lie beside them or below.
 */
public final class SiblingFile {
  private SiblingFile() {}

  /**
   * Finds the file.
   *
   * @throws IllegalArgumentException if it is missing or lies elsewhere
   */
  public static Path of(String file, Path directory) throws IOException {
    Path relative;
    try {
      relative = Path.of(file);
    } catch (InvalidPathException noPath) {
      throw new IllegalArgumentException("The file (%s) is not a path.".formatted(file), noPath);
    }
    Path named = directory.resolve(relative).normalize();
    if (relative.isAbsolute() || !named.startsWith(directory.normalize())) {
      throw new IllegalArgumentException(
          "The file (%s) must lie beside the scenario or below. Maybe copy it there?"
              .formatted(file));
    }
    if (!Files.isRegularFile(named)) {
      throw new IllegalArgumentException(
          "The file (%s) does not exist beside the scenario.".formatted(file));
    }
    if (!named.toRealPath().startsWith(directory.toRealPath())) {
      throw new IllegalArgumentException(
          ("The file (%s) is a link that points outside the scenario's directory. Maybe copy it"
                  + " there?")
              .formatted(file));
    }
    return named;
  }
}
