package dev.cascade.cli.importer.draft;

/** A file that cannot be imported. The message says what is wrong, where, and what to do. */
public final class ImportException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Reports a problem at a file, or a file and line. */
  public ImportException(String place, String problem) {
    super(place + ": " + problem);
  }
}
