package dev.cascade.engine.check;

import dev.cascade.node.Model;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A bundled model that runs a user's whole programs; no API.
 *
 * @param <C> the model's configuration
 */
public interface ProgramModel<C> extends Model<C>, UsersWrites {
  /** The model's name in scenario files. */
  String NAME = "jvm";

  /** The setting in which a reader puts the folder of the scenario's file. */
  String FOLDER = "relativeTo";

  /**
   * A system property: the name of a command in which scenario files may name only the jars of
   * --models.
   */
  String ONLY_NAMED_JARS = "cascade.onlyNamedJars";

  /**
   * A system property: the only installations whose binaries such a command may start, as real
   * paths that are joined as in a class path.
   */
  String ALLOWED_BINARIES = "cascade.allowedBinaries";

  /** Whether the present command may run what lies at a real path. */
  static boolean isAllowed(Path real) {
    return System.getProperty(ONLY_NAMED_JARS) == null
        || Stream.of(System.getProperty(ALLOWED_BINARIES, "").split(File.pathSeparator))
            .anyMatch(folder -> !folder.isEmpty() && real.startsWith(folder));
  }

  /**
   * Readies this JVM, before each run.
   *
   * @throws IllegalStateException if it does not fit
   */
  void prepare();

  /**
   * The key below which its settings have the {@link #FOLDER}; empty if they have it themselves.
   */
  default Optional<String> programKey() {
    return Optional.empty();
  }

  /** A text that changes whenever the program's code does, and is the same for a copy of it. */
  String fingerprint(C config);

  /** The path of the real Linux binary that an entry would run on this machine, if it has one. */
  default Optional<String> binary(C config) {
    return Optional.empty();
  }

  /** The name and the digest of the image that it would run, if it has one. */
  default Optional<Map.Entry<String, String>> image(C config) {
    return Optional.empty();
  }

  /**
   * The inputs of a first start that is kept.
   *
   * @param needs the entries for which it waits
   */
  record FirstStart(List<String> needs, String fingerprint) {}

  /** Empty unless its runs begin with the disk of such a start. */
  default Optional<FirstStart> firstStart(C config) {
    return Optional.empty();
  }

  /** Returns settings without that. */
  default C fromZero(C config) {
    return config;
  }

  /** Whether its hosts have disks that only a single shard can give them. */
  default boolean needsOneShard(C config) {
    return false;
  }

  /** Whether it passes the lines that its programs print to a consumer of the test. */
  default boolean showsLines(C config) {
    return false;
  }

  /** Whether its programs are JVMs, whose threads can be stalled. */
  default boolean runsJvms() {
    return true;
  }

  /** Returns settings for cheaper runs, which may be wrong; the same if the user has chosen. */
  default C withSharedClasses(C config) {
    return config;
  }
}
