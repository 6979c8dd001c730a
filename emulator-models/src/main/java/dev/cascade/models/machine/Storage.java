package dev.cascade.models.machine;

import java.util.List;
import java.util.Optional;

/**
 * Text files that live as long as a container's file system, a volume, or a machine's disk. Writes
 * are synchronous; the program includes their cost in its message's cost.
 */
public interface Storage {
  /** Returns a file's content, if the file exists. */
  Optional<String> read(String file);

  /** Creates or overwrites a file. */
  void write(String file, String text);

  /** Removes a file, if there is one. */
  void delete(String file);

  /** The names of all files, in order. */
  List<String> files();
}
