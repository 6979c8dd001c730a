package dev.cascade.run.folder;

import java.io.IOException;
import java.io.UncheckedIOException;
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
