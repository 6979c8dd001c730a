package dev.cascade.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.metrics.SeriesFile;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.MetricInfo;
import dev.cascade.run.result.ResultMapper;
import dev.cascade.run.result.RunInfo;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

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

  /** Replaces the earlier snapshot in a folder. */
  public void write(Path folder, Scenario scenario, String command) throws IOException {
    ObjectNode about =
        ResultMapper.tree(RunInfo.unfinished(scenario, Duration.ofNanos(timeNanos), command));
    try {
      new WholeFiles(WholeFiles.OTHER_OUT)
          .addBytes(folder.resolve("series.bin"), out -> SeriesFile.write(series, metrics, out))
          .addText(
              folder.resolve("journal.jsonl"),
              out -> {
                for (JournalEntry entry : journal) {
                  out.write(RunJson.line(RunJson.journal(entry)));
                }
              })
          .add(folder.resolve("run.json"), RunJson.text(about))
          .write();
    } catch (WriteException failed) {
      throw failed.failure();
    }
  }
}
