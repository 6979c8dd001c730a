package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scenarios of 0.1 (commit b488426), and a run folder that it wrote, open unchanged. */
class ReleasedFilesTest {
  private static final Path SAMPLES = Path.of("src/test/resources/released/0.1.zip");

  @TempDir private Path folder;

  @Test
  void itsScenariosAreValid() throws IOException {
    try (Stream<Path> files = Files.list(unpack("scenarios"))) {
      assertThat(files).hasSize(15).allSatisfy(file -> call("validate", file.toString()));
    }
  }

  @Test
  void itsRunIsQueriedReportedAndReplayed() throws IOException {
    String run = unpack("run").toString();

    assertThat(call("query", run, "sum(total('http_client_requests_total'))")).isEqualTo("488");
    assertThat(call("report", run)).endsWith("report.html");
    assertThat(call("replay", run)).contains("8 checkpoints agree, trace 35ed7fbc5fa16319");
  }

  private String call(String... arguments) {
    Cli.Said said = new Cli(folder).call(arguments);
    assertThat(said.code()).as("%s: %s", String.join(" ", arguments), said).isZero();
    return said.out().strip();
  }

  private Path unpack(String name) throws IOException {
    Path target = Files.createDirectory(folder.resolve(name));
    try (FileSystem zip = FileSystems.newFileSystem(SAMPLES);
        Stream<Path> files = Files.list(zip.getPath(name))) {
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(file.getFileName().toString()));
      }
    }
    return target;
  }
}
