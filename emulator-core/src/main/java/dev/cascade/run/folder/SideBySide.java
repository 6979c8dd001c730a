package dev.cascade.run.folder;

import dev.cascade.run.WholeFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Writes files in the background. */
public final class SideBySide {
  /** Writes a file. */
  public interface Writing {
    /** Writes the file. */
    void write() throws IOException;
  }

  private final List<CompletableFuture<Void>> begun = new ArrayList<>();

  /** Starts writing a file. */
  public void begin(Writing file) {
    begun.add(
        CompletableFuture.runAsync(
            () -> {
              try {
                file.write();
              } catch (IOException failed) {
                throw new UncheckedIOException(failed);
              }
            }));
  }

  /**
   * Starts writing a file of an unfinished folder. It is there at once, empty, for the page that
   * lists the folder.
   */
  public void begin(Path file, WholeFiles content) {
    new WholeFiles(WholeFiles.OTHER_OUT).add(file, "").write();
    begin(content::write);
  }

  /** Waits for the writes in order and rethrows the first failure. */
  public void await() throws IOException {
    for (CompletableFuture<Void> file : begun) {
      try {
        file.join();
      } catch (CompletionException failed) {
        if (failed.getCause() instanceof UncheckedIOException unwritten) {
          throw unwritten.getCause();
        }
        if (failed.getCause() instanceof RuntimeException defect) {
          throw defect;
        }
        throw failed;
      }
    }
  }

  /** Waits for all writes and ignores failures. */
  public void end() {
    begun.forEach(file -> file.exceptionally(failed -> null).join());
  }
}
