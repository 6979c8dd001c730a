package dev.cascade.run.folder;

import dev.cascade.metrics.SeriesFile;
import dev.cascade.run.Snapshot;
import dev.cascade.run.SnapshotWriter;
import dev.cascade.run.WholeFiles;
import dev.cascade.run.result.ResultMapper;
import dev.cascade.run.result.RunInfo;
import dev.cascade.run.result.RunJson;
import dev.cascade.scenario.Scenario;
import java.nio.file.Path;
import java.time.Duration;

/** Writes the series, the journal and {@code run.json} of a run that has not ended. */
public final class SnapshotFiles implements SnapshotWriter {
  @Override
  public void write(Snapshot snapshot, Path folder, Scenario scenario, String command) {
    RunInfo about = RunInfo.unfinished(scenario, Duration.ofNanos(snapshot.timeNanos()), command);
    new WholeFiles(WholeFiles.OTHER_OUT)
        .addBytes(
            folder.resolve("series.bin"),
            out -> SeriesFile.write(snapshot.series(), snapshot.metrics(), out))
        .addText(folder.resolve("journal.jsonl"), RunFolderWriter.lines(snapshot.journal()))
        .add(folder.resolve("run.json"), RunJson.text(ResultMapper.tree(about)))
        .write();
  }
}
