package dev.cascade.models;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.cascade.analysis.AnswerSearch;
import dev.cascade.run.RunResult;
import dev.cascade.run.folder.RunFolder;
import dev.cascade.run.folder.RunFolderWriter;
import dev.cascade.run.result.RunJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares the folders of runs. */
final class RunFiles {
  private RunFiles() {}

  /** Fields of {@code run.json} that describe the run's cost, not its result. */
  private static final List<String> EFFORT = List.of("events", "jvms", "lostJvms");

  /**
   * Writes a run's folder and reads all its files, except for the time and the work that the run
   * took.
   *
   * @param runs an empty folder, or one with other runs
   */
  static Map<String, String> of(RunResult result, Path runs) throws IOException {
    RunResult.End end = result.end();
    RunResult timeless =
        new RunResult(
            result.scenario(),
            result.options(),
            new RunResult.End(end.ending(), end.virtualTime(), Duration.ZERO, end.failure()),
            result.findings(),
            result.recording());
    RunFolder folder =
        RunFolderWriter.begin(runs, result.scenario(), Instant.EPOCH)
            .finish(timeless, AnswerSearch.of(timeless), "the command");
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.list(folder.path())) {
      for (Path file : all.toList()) {
        files.put(
            file.getFileName().toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    ObjectNode about = (ObjectNode) RunJson.MAPPER.readTree(files.get("run.json"));
    files.put("run.json", about.remove(EFFORT).toPrettyString());
    return files;
  }
}
