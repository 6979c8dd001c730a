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
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps the withheld values of saved scenarios in a folder that only their user can read. */
final class ValueStore {
  /** The variable that names another folder. */
  static final String VARIABLE = "CASCADE_VALUES";

  /** The system property for the same, which wins. */
  private static final String PROPERTY = "cascade.values";

  private static final String VALUES = "values";

  /** The secrets among them: the JVM that reads them may have another environment. */
  private static final String MASKED = "masked";

  /** The saved scenarios that need them, or folders above these. */
  private static final String PLACES = "places";

  private static final int PLACES_MAX = 16;

  /** How long values outlast those, for a moved run: the default of GitHub's artifacts. */
  static final Duration KEPT = Duration.ofDays(90);

  /** The folders in which this JVM has looked for old files. */
  private static final Set<Path> PRUNED = new ConcurrentSkipListSet<>();

  private ValueStore() {}

  static Path folder() {
    String named = System.getProperty(PROPERTY, System.getenv().getOrDefault(VARIABLE, ""));
    String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
    return named.isEmpty() ? Path.of(home, ".cascade", VALUES) : Path.of(named).toAbsolutePath();
  }

  static String digestOf(Map<String, ? extends Tree> values) {
    return digestOf(RecordWriter.mapping(new TreeMap<>(values)));
  }

  static String digestOf(Tree tree) {
    return TreeHash.of(tree).substring(0, 32);
  }

  static String nameOf(String digest) {
    return digest + ".yaml";
  }

  static synchronized void keep(Map<String, Scalar> values, Path saved) throws IOException {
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
    Path file = folder.resolve(nameOf(digestOf(values)));
    content.put(PLACES, with(placesIn(file), saved));
    Path partial = Files.createTempFile(folder, null, ".partial"); // has the mode 600
    try {
      Files.writeString(partial, YamlWriter.write(RecordWriter.mapping(content)));
      Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(partial);
    }
    if (PRUNED.add(folder)) {
      prune(folder.toFile(), file.toFile().lastModified() - KEPT.toMillis());
    }
  }

  /** Too many places give way to their folders, which exist for at least as long. */
  private static List<String> with(List<String> places, Path saved) {
    if (places.stream()
        .anyMatch(place -> (saved + File.separator).startsWith(place + File.separator))) {
      return places;
    }
    return Stream.concat(places.stream(), Stream.of(saved.toString()))
        .map(
            place ->
                places.size() < PLACES_MAX
                    ? place
                    : Objects.requireNonNullElse(new File(place).getParent(), place))
        .distinct()
        .toList();
  }

  /** A test with a random value leaves a new file at each failure. */
  private static void prune(File folder, long beforeMillis) {
    for (File file : Objects.requireNonNullElse(folder.listFiles(), new File[0])) {
      if (file.lastModified() < beforeMillis && file.getName().matches("\\p{XDigit}{32}\\.yaml")) {
        List<String> places = placesIn(file.toPath());
        if (!places.isEmpty() && places.stream().noneMatch(place -> new File(place).exists())) {
          file.delete();
        }
      }
    }
  }

  private static List<String> placesIn(Path file) {
    return contentOf(file).map(content -> textsOf(content.get(PLACES))).orElse(List.of());
  }

  private static List<String> textsOf(@Nullable Tree list) {
    return Stream.ofNullable(list)
        .flatMap(tree -> GivenValues.leavesOf(tree, ".").stream())
        .map(leaf -> leaf.value().text())
        .toList();
  }

  private static Optional<Mapping> contentOf(Path file) {
    try {
      return Files.isReadable(file)
              && YamlParser.parse(ScenarioSource.file(file), new Problems()) instanceof Mapping all
          ? Optional.of(all)
          : Optional.empty();
    } catch (ScenarioException damagedOrGone) {
      return Optional.empty();
    }
  }

  /** Returns values by their names, and masks the secrets among them; empty if they are damaged. */
  static Optional<Map<String, Tree>> find(String digest) {
    Mapping content = contentOf(folder().resolve(nameOf(digest))).orElse(null);
    if (content == null || !(content.get(VALUES) instanceof Mapping kept)) {
      return Optional.empty();
    }
    Map<String, Tree> values = new TreeMap<>();
    kept.entries().forEach((name, entry) -> values.put(name, entry.value()));
    textsOf(content.get(MASKED)).forEach(Masking::hide);
    return Optional.of(values).filter(all -> digestOf(all).equals(digest));
  }
}
