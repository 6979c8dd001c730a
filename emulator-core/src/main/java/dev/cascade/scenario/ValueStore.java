package dev.cascade.scenario;

import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.RecordWriter;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.TreeHash;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.text.Masking;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Keeps the withheld values of saved scenarios in a folder that only their user can read. */
final class ValueStore {
  /** The variable that names another folder. */
  static final String VARIABLE = "CASCADE_VALUES";

  /** The system property for the same, which wins. */
  private static final String PROPERTY = "cascade.values";

  private static final String VALUES = "values";

  /** The secrets among them: the JVM that reads them may have another environment. */
  private static final String MASKED = "masked";

  private ValueStore() {}

  static Path folder() {
    String named = System.getProperty(PROPERTY, System.getenv().getOrDefault(VARIABLE, ""));
    String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
    return named.isEmpty() ? Path.of(home, ".cascade", VALUES) : Path.of(named).toAbsolutePath();
  }

  static String digestOf(Map<String, ? extends Tree> values) {
    return TreeHash.of(RecordWriter.mapping(new TreeMap<>(values))).substring(0, 32);
  }

  static String nameOf(String digest) {
    return digest + ".yaml";
  }

  static void keep(Map<String, Scalar> values) throws IOException {
    Path folder = folder();
    if (!folder.isAbsolute()) { // it would lie in the project
      throw new IOException("This user has no home folder");
    }
    if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.createDirectories(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    } else {
      Files.createDirectories(folder);
    }
    Set<String> masked = new TreeSet<>();
    values.values().forEach(value -> masked.addAll(Masking.secretsIn(value.text())));
    Map<String, Object> content = new TreeMap<>();
    content.put(VALUES, RecordWriter.mapping(values));
    content.put(MASKED, masked);
    Path partial = Files.createTempFile(folder, null, ".partial"); // has the mode 600
    try {
      Files.writeString(partial, YamlWriter.write(RecordWriter.mapping(content)));
      Files.move(partial, folder.resolve(nameOf(digestOf(values))), StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  /** Returns values by their names, and masks the secrets among them; empty if they are damaged. */
  static Optional<Map<String, Tree>> find(String digest) {
    Path file = folder().resolve(nameOf(digest));
    if (!Files.isReadable(file)
        || !(YamlParser.parse(ScenarioSource.file(file), new Problems()) instanceof Mapping content
            && content.get(VALUES) instanceof Mapping kept
            && content.get(MASKED) instanceof Tree.Sequence masked)) {
      return Optional.empty();
    }
    Map<String, Tree> values = new TreeMap<>();
    kept.entries().forEach((name, entry) -> values.put(name, entry.value()));
    GivenValues.leavesOf(masked, ".").forEach(secret -> Masking.hide(secret.value().text()));
    return Optional.of(values).filter(all -> digestOf(all).equals(digest));
  }
}
