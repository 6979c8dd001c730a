package dev.cascade.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.metrics.SeriesFile;
import dev.cascade.metrics.SeriesStore;
import dev.cascade.node.MetricInfo;
import dev.cascade.run.result.ResultMapper;
import dev.cascade.run.result.RunInfo;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Scenario;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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

  public void write(Path folder, Scenario scenario, String command) throws IOException {
    replace(folder, "series.bin", out -> SeriesFile.write(series, metrics, out));
    replace(
        folder,
        "journal.jsonl",
        out -> {
          for (JournalEntry entry : journal) {
            out.write(RunJson.line(RunJson.journal(entry)).getBytes(StandardCharsets.UTF_8));
          }
        });
    ObjectNode about =
        ResultMapper.tree(RunInfo.unfinished(scenario, Duration.ofNanos(timeNanos), command));
    replace(
        folder, "run.json", out -> out.write(RunJson.text(about).getBytes(StandardCharsets.UTF_8)));
  }

  private interface Content {
    void write(OutputStream out) throws IOException;
  }

  /** Replaces a file atomically, because the process may be killed while writing. */
  private static void replace(Path folder, String name, Content content) throws IOException {
    Path next = folder.resolve(name + ".next");
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(next))) {
      content.write(out);
    }
    Files.move(next, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
  }
}
