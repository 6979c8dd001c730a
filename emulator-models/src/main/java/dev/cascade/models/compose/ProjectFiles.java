package dev.cascade.models.compose;

import dev.cascade.models.manifest.Node;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The way to the files of a compose project. No API.
 *
 * @param <F> a file
 */
public interface ProjectFiles<F> {
  /** The kinds of file that a project may name in vain. */
  enum Missing {
    ENV_FILE,
    INCLUDE,
    EXTENDS
  }

  /** The name for messages. */
  String name(F file);

  String folderName(F file);

  String text(F file);

  /** Those that are not empty. */
  List<Node> documents(F file);

  /** The file at a path from the folder of another; null if there is none. */
  @Nullable F sibling(F file, String path);

  /** The same for a file of variables, for which another may stand in. */
  default @Nullable F variablesAt(F file, String path) {
    return sibling(file, path);
  }

  /** Notes that a file was read in place of a missing one. */
  default void stoodIn(F file) {}

  /** The variables of Compose's own process; empty to read the files as far as they tell alone. */
  Optional<Map<String, String>> environment();

  /** Takes the place that names a missing file, and the service of an env_file. */
  void missing(Missing kind, Node place, String service);

  /** Takes a file, or a file and a line, and a text that quotes nothing of it. */
  RuntimeException failure(String place, String reason);
}
