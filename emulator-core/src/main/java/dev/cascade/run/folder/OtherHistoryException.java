package dev.cascade.run.folder;

/** The repeat of a saved run is not that run, so it cannot answer questions about it. */
public final class OtherHistoryException extends RuntimeException {
  OtherHistoryException(String message) {
    super(message);
  }
}
