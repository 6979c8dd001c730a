package dev.cascade.run.folder;

import dev.cascade.run.IoReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds saved runs in the folder of all runs. */
public final class RunFolders {
  private RunFolders() {}

  /**
   * Finds a run by its path, or by {@code scenario} or {@code scenario/name} below the folder of
   * all runs; a scenario name alone selects its latest run.
   *
   * @throws RunFolderException if there is none
   */
  public static RunFolder find(Path runs, String name) {
    for (Path candidate : List.of(Path.of(name), runs.resolve(name))) {
      for (Path path : List.of(candidate, RunLink.LATEST.in(candidate))) {
        Path folder = RunLink.resolve(path);
        if (Files.isRegularFile(folder.resolve("run.json"))) {
          try {
            return RunFolder.at(folder.toRealPath());
          } catch (IOException failed) {
            throw new RunFolderException(
                "The folder (%s) cannot be read: %s.".formatted(folder, IoReason.of(failed)),
                failed);
          }
        }
      }
    }
    throw new RunFolderException(
        "There is no run (%s), neither as a folder nor below %s. Maybe see: ./cascade list runs --runs %s"
            .formatted(name, runs, runs));
  }

  /** All run folders that have a {@code run.json}, sorted by path. */
  public static List<RunFolder> list(Path runs) {
    List<RunFolder> found = new ArrayList<>();
    for (Path scenario : children(runs)) {
      for (Path run : children(scenario)) {
        if (!Files.isSymbolicLink(run) && Files.isRegularFile(run.resolve("run.json"))) {
          found.add(RunFolder.at(run));
        }
      }
    }
    return found;
  }

  static List<Path> children(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    return content(folder).stream().filter(Files::isDirectory).toList();
  }

  static List<Path> content(Path folder) {
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    } catch (NoSuchFileException gone) {
      return List.of();
    } catch (IOException failed) {
      throw new RunFolderException(
          "The folder (%s) cannot be read: %s.".formatted(folder, IoReason.of(failed)), failed);
    }
  }
}
