package dev.cascade.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cascade.cli.text.Summary;
import dev.cascade.run.folder.RunFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run names {@code --no-metric-files} once these files are large. */
class LargeFolderTest {
  @TempDir private Path folder;

  @Test
  void namesTheOptionFrom20MegabytesOfMetricFiles() throws IOException {
    assertThat(printed()).isEmpty();

    grow("metrics.csv", 12_000_000);
    grow("series.bin", 12_000_000);
    assertThat(printed()).isEmpty();

    grow("metrics.om", 9_000_000);
    assertThat(printed()).contains("21 MB", "--no-metric-files");
  }

  private void grow(String name, long bytes) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(folder.resolve(name).toFile(), "rw")) {
      file.setLength(bytes);
    }
  }

  private String printed() {
    StringWriter text = new StringWriter();
    Summary.printSize(RunFolder.at(folder), new PrintWriter(text, true));
    return text.toString();
  }
}
