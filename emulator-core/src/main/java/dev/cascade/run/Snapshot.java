package dev.cascade.run;

import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.MetricInfo;
import dev.cascade.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;

/**
 * A run's measurements so far. They are written periodically to the run's unfinished folder, so
 * that {@code query} can read them if the process is killed.
 *
 * @param timeNanos virtual time
 * @param series all series up to that time
 * @param metrics metadata of the metrics
 * @param journal the journal entries up to that time
 */
public record Snapshot(
    long timeNanos, SeriesStore series, List<MetricInfo> metrics, List<JournalEntry> journal) {

  /**
   * Writes {@code series.bin}, {@code journal.jsonl} and {@code run.json} into an existing folder.
   *
   * @param command the command that reproduces the run
   */
  public void write(Path folder, Scenario scenario, String command) throws IOException {
    try {
      ServiceLoader.load(SnapshotWriter.class, Snapshot.class.getClassLoader())
          .findFirst()
          .orElseThrow()
          .write(this, folder, scenario, command);
    } catch (WriteException failed) {
      throw new IOException(failed.getMessage(), failed);
    }
  }
}
