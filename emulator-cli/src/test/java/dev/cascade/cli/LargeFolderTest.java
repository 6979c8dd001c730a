package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.text.FolderSize;
import dev.cascade.run.folder.RunFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run names {@code --no-metric-files} once these files are large. */
class LargeFolderTest {
  @TempDir private Path folder;

  @Test
  void namesTheOptionFrom20MegabytesOfMetricFiles() throws IOException {
    assertThat(printed(false)).isEmpty();

    grow("metrics.csv", 12_000_000);
    grow("series.bin", 12_000_000);
    assertThat(printed(false)).isEmpty();

    grow("metrics.om", 9_000_000);
    assertThat(printed(false)).contains("21 MB", "--no-metric-files");
  }

  @Test
  void oneScreenNamesAnOptionThatHelpsAbove200Megabytes() throws IOException {
    grow("metrics.csv", 190_000_000);
    assertThat(printed(true)).isEmpty();

    grow("series.bin", 11_000_000);
    assertThat(printed(true)).contains("190 MB", "--no-metric-files omits");

    grow("series.bin", 201_000_000);
    assertThat(printed(true)).contains("391 MB", "--set sampling=");
  }

  @Test
  void aBatchCountsAllItsFolders() throws IOException {
    grow("series.bin", 101_000_000);
    StringWriter text = new StringWriter();

    FolderSize.print(Collections.nCopies(2, RunFolder.at(folder)), new PrintWriter(text, true));

    assertThat(text.toString()).contains("202 MB", "--no-run-folders");
  }

  @Test
  void aCoarserStepChangesOnlyTheMetricFilesAndExportGivesEveryTick() throws IOException {
    Cli cli = new Cli(folder);
    Path latest = cli.runs().resolve("queue").resolve("latest");
    cli.keeping("run", cli.queue(), "--no-report", "--no-causes");
    Path fine = latest.toRealPath();
    cli.keeping("run", cli.queue(), "--no-report", "--no-causes", "--set", "metricFilesStep=20s");

    assertThat(RunFolder.at(latest).metricFilesBytes())
        .isLessThan(RunFolder.at(fine).metricFilesBytes() / 4);

    cli.call("export", latest.toString());

    for (String name : List.of("metrics.csv", "metrics.om", "series.bin", "results.json")) {
      assertThat(latest.resolve(name)).hasSameBinaryContentAs(fine.resolve(name));
    }
  }

  private void grow(String name, long bytes) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(folder.resolve(name).toFile(), "rw")) {
      file.setLength(bytes);
    }
  }

  private String printed(boolean isOneScreen) {
    StringWriter text = new StringWriter();
    FolderSize.print(RunFolder.at(folder), isOneScreen, new PrintWriter(text, true));
    return text.toString();
  }
}
