package dev.cascade.run;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A file, folder or link cannot be written. The message names it, the reason and what to do. */
public final class WriteException extends RuntimeException {
  private final IOException failure;

  /**
   * Describes a failure.
   *
   * @param kind {@code file}, {@code folder} or {@code link}
   * @param wayOut how to write elsewhere, to follow "Maybe": {@code choose another with --out}
   */
  public WriteException(String kind, Path path, IOException failure, String wayOut) {
    super(
        "The %s (%s) cannot be written: %s. Maybe %s%s?"
            .formatted(kind, path, IoReason.of(failure), repair(failure), wayOut),
        failure);
    this.failure = failure;
  }

  private static String repair(IOException failure) {
    if (failure instanceof AccessDeniedException) {
      return "check its permissions and those of its folder, or ";
    }
    if (failure instanceof NoSuchFileException) {
      return "create its folder, or ";
    }
    if (failure instanceof FileAlreadyExistsException taken) {
      return "move (%s) away, or ".formatted(taken.getFile());
    }
    // Java has no type for a full disk. It shows while writing, or by these words while creating.
    boolean isOfOpening =
        failure instanceof FileSystemException || failure instanceof FileNotFoundException;
    return !isOfOpening || IoReason.of(failure).matches("(?i).*(space|quota).*")
        ? "free some disk space, or "
        : "";
  }

  /** The error of the file system. */
  public IOException failure() {
    return failure;
  }
}
