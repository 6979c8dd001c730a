package dev.cascade.run.folder;

import dev.cascade.run.WallClock;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.WriteException;
import dev.cascade.scenario.Scenario;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The folder for a result that spans many runs, next to those of a scenario's runs: {@code
 * <scenario>/<time>-<kind>}.
 */
public final class StudyFolder {
  private final Path path;

  private StudyFolder(Path path) {
    this.path = path;
  }

  /**
   * Chooses an unused name and creates the folder. If that fails, only {@link #write} reports it,
   * so that the result can be printed first.
   *
   * @param runs the folder of all runs
   * @param kind the kind of analysis, such as {@code sweep}
   */
  public static StudyFolder reserve(Path runs, Scenario scenario, String kind) {
    String name = RunFolderWriter.TIME.format(WallClock.date()) + "-" + kind;
    Path parent = runs.resolve(scenario.metadata().name());
    Path path = parent.resolve(name);
    try {
      Files.createDirectories(parent);
      for (int number = 2; !isCreated(path); number++) {
        path = parent.resolve(name + "." + number);
      }
    } catch (IOException unwritable) {
      // write tries again
    }
    return new StudyFolder(path);
  }

  private static boolean isCreated(Path folder) throws IOException {
    try {
      Files.createDirectory(folder);
      return true;
    } catch (FileAlreadyExistsException takenInTheSameSecond) {
      return false;
    }
  }

  /** The folder's path. */
  public Path path() {
    return path;
  }

  /**
   * Writes files of this folder.
   *
   * @throws WriteException if they cannot be written; an empty folder is then removed
   */
  public void write(WholeFiles files) {
    try {
      files.makingFolders().write();
    } catch (WriteException failed) {
      try {
        Files.deleteIfExists(path);
      } catch (IOException notEmpty) {
        // it keeps the files that were written before
      }
      throw failed;
    }
  }
}
