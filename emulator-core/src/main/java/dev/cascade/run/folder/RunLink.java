package dev.cascade.run.folder;

import dev.cascade.run.WholeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * A name for the newest run of a scenario. It also works where symbolic links do not.
 *
 * <p>The runs of a batch end on several threads. They move the links one at a time, or the two
 * links could name different finished runs.
 */
enum RunLink {
  /** The newest finished run. */
  LATEST,
  /** The newest run, finished or not. */
  CURRENT;

  /** Returns the link's path in the folder of a scenario's runs. */
  Path in(Path scenario) {
    return scenario.resolve(fileName());
  }

  private Path beside(Path run) {
    return run.resolveSibling(fileName());
  }

  private String fileName() {
    return name().toLowerCase(Locale.ROOT);
  }

  private void pointAt(Path run) {
    WholeFiles.link(beside(run), run, WholeFiles.OTHER_OUT);
  }

  /** Points {@code current} at a run that has begun. */
  static synchronized void begun(Path partial) {
    CURRENT.pointAt(partial);
  }

  /** Points both links at a run that has finished. */
  static synchronized void finished(Path run) {
    LATEST.pointAt(run);
    CURRENT.pointAt(run);
  }

  /** Takes {@code current} back to the latest run, if it named a folder that is removed. */
  static synchronized void discarded(Path partial) throws IOException {
    Path current = CURRENT.beside(partial);
    if (Files.isSymbolicLink(current) && !Files.exists(current)) {
      Files.delete(current);
      Path latest = LATEST.beside(partial);
      if (Files.isSymbolicLink(latest)) {
        CURRENT.pointAt(latest.resolveSibling(Files.readSymbolicLink(latest)));
      }
    }
  }

  /** Returns the run that a missing link stands for, or else the path itself. */
  static Path resolve(Path path) {
    for (RunLink link : values()) {
      if (path.endsWith(link.fileName()) && !Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
        return RunFolders.children(path.resolveSibling(".")).stream()
            .filter(link::mayPointAt)
            .map(run -> Map.entry(run, startOf(run)))
            .max(Map.Entry.<Path, Instant>comparingByValue().thenComparing(Map.Entry::getKey))
            .map(Map.Entry::getKey)
            .orElse(path);
      }
    }
    return path;
  }

  private boolean mayPointAt(Path folder) {
    return folder.toString().endsWith(RunFolder.PARTIAL)
        ? this == CURRENT
        : !Files.isSymbolicLink(folder) && Files.isRegularFile(folder.resolve("run.json"));
  }

  /** A folder's name has only whole seconds, and a copy changes the times of its files. */
  private static Instant startOf(Path run) {
    try {
      return Instant.parse(Objects.requireNonNullElse(RunFolder.at(run).about().start(), ""));
    } catch (RunFolderException | DateTimeParseException unfinishedOrDamaged) {
      return Instant.ofEpochMilli(run.resolve("scenario.yaml").toFile().lastModified());
    }
  }
}
