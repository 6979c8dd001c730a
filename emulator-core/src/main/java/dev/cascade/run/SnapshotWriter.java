package dev.cascade.run;

import dev.cascade.scenario.Scenario;
import java.nio.file.Path;

/** Stores a {@link Snapshot}. The package of run folders, which builds on this one, provides it. */
public interface SnapshotWriter {
  /**
   * Writes the files of an unfinished run into an existing folder.
   *
   * @throws WriteException if they cannot be written; the earlier ones stay
   */
  void write(Snapshot snapshot, Path folder, Scenario scenario, String command);
}
