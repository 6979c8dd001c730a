package dev.cascade.run.folder;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Locale;

/** A run's folder is not there, or cannot be read or written. */
public final class RunFolderException extends RuntimeException {
  RunFolderException(String message, Throwable cause) {
    super(message, cause);
  }

  RunFolderException(String message) {
    super(message);
  }

  static RunFolderException unwritable(Path folder, IOException failed) {
    return new RunFolderException(
        "The run's folder (%s) cannot be written: %s. Maybe choose another with --out?"
            .formatted(folder, reason(failed)),
        failed);
  }

  /** Describes a failure; Java's messages often contain only the path. */
  static String reason(Exception failed) {
    if (failed instanceof FileSystemException ofFile && ofFile.getReason() != null) {
      return ofFile.getReason();
    }
    String kind = failed.getClass().getSimpleName().replaceFirst("Exception$", "");
    String words = kind.replaceAll("(?<=[a-z])(?=[A-Z])", " ").toLowerCase(Locale.ROOT);
    String message = failed.getMessage();
    return message == null || failed instanceof FileSystemException
        ? words
        : message.lines().findFirst().orElse(words);
  }
}
