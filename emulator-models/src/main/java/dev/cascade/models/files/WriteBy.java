package dev.cascade.models.files;

/** How a file gets its new contents. */
public enum WriteBy {
  /** Truncates the file and writes it block by block; concurrent readers see partial contents. */
  IN_PLACE,
  /** Writes a temporary file and renames it; readers see either the old or the new contents. */
  RENAME
}
