package dev.cascade.models.records;

/**
 * A class of log lines that differ only in their timestamp.
 *
 * @param service service that wrote the lines
 * @param name message name, such as {@code cannot_open_session}
 * @param bytes size of one line
 */
public record LineKind(String service, String name, Level level, int bytes) {
  public LineKind {
    if (bytes < 1) {
      throw new IllegalArgumentException(
          "A line of (" + name + ") has (" + bytes + ") bytes. Maybe 200?");
    }
  }
}
