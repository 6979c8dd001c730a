package dev.cascade.importer.draft;

/** A file that cannot be imported. The message says what is wrong, where, and what to do. */
public final class ImportException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /**
   * Reports a problem at a file, or a file and line: a literal, and parts that may be {@link
   * Shown}.
   */
  public ImportException(String place, String format, Object... parts) {
    super(Shown.printable(place) + ": " + Shown.of(format, parts));
  }

  private ImportException(ImportException first, Shown more) {
    super(first.getMessage() + more);
  }

  /** The same problem, with further advice. */
  public ImportException followedBy(Shown advice) {
    return new ImportException(this, advice);
  }

  /** Takes the reason of a reader in the models, which quotes nothing of a file. */
  public static ImportException of(String place, String reason) {
    return new ImportException(place, "%s", Shown.trusted(reason));
  }
}
