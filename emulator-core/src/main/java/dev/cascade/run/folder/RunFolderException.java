package dev.cascade.run.folder;

/** A run's folder is not there, or cannot be read. */
public final class RunFolderException extends RuntimeException {
  RunFolderException(String message, Throwable cause) {
    super(message, cause);
  }

  RunFolderException(String message) {
    super(message);
  }
}
