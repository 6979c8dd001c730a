package dev.cascade.scenario;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.scenario.GivenValues.Leaf;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.RecordBinder;
import dev.cascade.scenario.config.RecordWriter;
import dev.cascade.scenario.config.Relocation;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.text.Masking;
import dev.cascade.text.Wrapping;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Saves scenarios with references in place of the values that programs get, and reads them back
 * (ADR 41). No API.
 */
public final class Withholding {
  /** The key beside the spec. In memory it has only {@link #FILES}; in a file, a {@link Table}. */
  public static final String KEY = "withheld";

  /** The absolute paths of the files from which a scenario in memory has such values. */
  private static final String FILES = "files";

  private static final Pattern REFERENCE = Pattern.compile("\\$\\(withheld:([\\w.-]+)\\)");
  private static final Path HERE = Path.of("").toAbsolutePath();

  /** Names in an error. */
  private static final int NAMES_MAX = 5;

  /** The files that this JVM's tests have read into builders, whose settings keep no places. */
  private static final Set<Path> READ_BY_CODE = new ConcurrentSkipListSet<>();

  private Withholding() {}

  /** Lets a file serve as the source of equal values in scenarios that are built in Java. */
  public static void noteSource(Path file) {
    READ_BY_CODE.add(file.toAbsolutePath().normalize());
  }

  /**
   * The places of a file's withheld values.
   *
   * @param digest of all values; names their file in the {@link ValueStore}
   * @param scenarioDigest of the scenario with them, which only who knows them can make
   * @param checkout the folder from which the sources' paths have started
   * @param sourcesDigest of those with a source. Without it, a scenario could read any file
   * @param sources by the names of the values; those from code or an option have none
   */
  record Table(
      String digest,
      @Nullable String scenarioDigest,
      @Nullable String checkout,
      @Nullable String sourcesDigest,
      Map<String, ValueSource> sources) {
    Table {
      if (!digest.matches("\\p{XDigit}{32}")) {
        throw new IllegalArgumentException("The digest must have 32 hexadecimal digits.");
      }
    }
  }

  /** Returns the text that a scenario has as a file, and keeps its values outside the project. */
  public static String saved(String scenario, Path file) {
    return without(GivenValues.ALL, scenario, file.toAbsolutePath().normalize());
  }

  /** The same for a download. */
  public static String saved(String scenario) {
    return saved(scenario, HERE);
  }

  /** The same for a text that the user has asked to see. It lacks only the secrets. */
  public static String printed(String scenario) {
    return without(GivenValues.OF_SECRETS, scenario, HERE);
  }

  /** Returns what a report shows of a setting, given its path and its value in YAML. */
  public static BinaryOperator<String> shownIn(ScenarioDocument scenario) {
    GivenValues given = new GivenValues(scenario.root(), GivenValues.ALL);
    return (path, value) -> {
      Tree tree = YamlParser.parse(new ScenarioSource(path, value), new Problems());
      boolean isGiven =
          tree != null
              && GivenValues.leavesOf(tree, ".spec." + path + ".").stream().anyMatch(given::has);
      return isGiven ? Masking.MASK : value;
    };
  }

  private static String without(Pattern settings, String text, Path file) {
    Mapping root = ScenarioDocument.parse("the scenario", text).root();
    Mapping bare = root.without(List.of(KEY));
    GivenValues.noteSecrets(bare);
    GivenValues given = new GivenValues(bare, settings);
    Map<String, Leaf> withheld = new LinkedHashMap<>();
    Mapping saved =
        (Mapping)
            GivenValues.replaced(
                bare, ".", leaf -> given.has(leaf) ? reference(leaf, withheld) : leaf.value());
    if (!withheld.isEmpty()) {
      Table table = kept(bare, withheld, filesOf(root).map(Path::of).toList(), file);
      saved = saved.with(KEY, root.location(), RecordWriter.record(table));
    } else if (root.get(KEY) == null) {
      return text;
    }
    return text.lines()
            .takeWhile(line -> line.startsWith("#"))
            .map(line -> Masking.masked(line) + "\n")
            .collect(Collectors.joining())
        + YamlWriter.write(saved);
  }

  private static Scalar reference(Leaf leaf, Map<String, Leaf> withheld) {
    String key = Masking.masked(leaf.path()).replaceAll("(?s).*[./](?=.)|[^\\w-]", "");
    String name = key.isEmpty() ? "value" : key;
    for (int number = 2; withheld.putIfAbsent(name, leaf) != null; number++) {
      name = key + "." + number;
    }
    return Scalar.of(leaf.value().location(), "$(withheld:" + name + ")", Tree.Kind.TEXT);
  }

  private static Table kept(
      Mapping whole, Map<String, Leaf> withheld, List<Path> files, Path saved) {
    Path checkout = checkoutOf(files, saved);
    var index =
        new ValueSource.Index(
            checkout,
            (files.isEmpty() ? READ_BY_CODE : files)
                .stream()
                    .filter(one -> one.startsWith(checkout))
                    .map(one -> checkout.relativize(one).toString()));
    Map<String, Scalar> values = new TreeMap<>();
    Map<String, ValueSource> sources = new LinkedHashMap<>();
    withheld.forEach(
        (name, leaf) -> {
          values.put(name, leaf.value());
          index.sourceOf(leaf).ifPresent(source -> sources.put(name, source));
        });
    try {
      ValueStore.keep(values, saved);
    } catch (IOException failed) {
      if (sources.size() < values.size()) {
        Wrapping.ofMessage(
                "warning: The saved scenario cannot be run again, as its programs' values are not kept: %s. Maybe set %s to a folder of your own?"
                    .formatted(failed, ValueStore.VARIABLE))
            .forEach(System.err::println);
      }
    }
    String digest = ValueStore.digestOf(values);
    values.keySet().retainAll(sources.keySet());
    return sources.isEmpty()
        ? new Table(digest, ValueStore.digestOf(whole), null, null, sources)
        : new Table(
            digest,
            ValueStore.digestOf(whole),
            checkout.toString(),
            ValueStore.digestOf(values),
            sources);
  }

  /** The top of the repository, or else the working directory, or else a folder above the file. */
  private static Path checkoutOf(List<Path> files, Path saved) {
    return Stream.of(
            foldersAbove(HERE).filter(folder -> Files.exists(folder.resolve(".git"))),
            Stream.of(HERE),
            foldersAbove(saved))
        .flatMap(folders -> folders)
        .filter(folder -> files.stream().allMatch(file -> file.startsWith(folder)))
        .findFirst()
        .orElse(HERE);
  }

  private static Stream<Path> foldersAbove(@Nullable Path start) {
    return Stream.iterate(start, Objects::nonNull, Path::getParent);
  }

  private static Stream<String> filesOf(Mapping root) {
    return Stream.ofNullable(root.at(KEY + "." + FILES))
        .flatMap(files -> GivenValues.leavesOf(files, ".").stream())
        .map(leaf -> leaf.value().text());
  }

  private static Mapping withFiles(Mapping root, Stream<String> files) {
    List<String> all = files.distinct().sorted().toList();
    return all.isEmpty()
        ? root.without(List.of(KEY))
        : root.with(KEY, root.location(), RecordWriter.mapping(Map.of(FILES, all)));
  }

  /** Notes the files in which a document's values were written; its text will not know them. */
  static Mapping withSources(Mapping root) {
    Stream<String> found =
        new GivenValues(root, GivenValues.ALL)
            .all().stream()
                .map(leaf -> leaf.value().location())
                .filter(place -> place.line() > 0)
                .map(Location::source)
                .distinct()
                .flatMap(name -> fileOf(name).stream())
                .map(file -> file.toPath().toAbsolutePath().normalize().toString());
    return withFiles(root, Stream.concat(filesOf(root), found));
  }

  /** A source's file, which for a test may be a resource. */
  private static Optional<File> fileOf(String source) {
    return Optional.of(new File(source))
        .filter(File::isFile)
        .or(
            () ->
                Optional.ofNullable(Thread.currentThread().getContextClassLoader())
                    .map(loader -> loader.getResource(source))
                    .map(URL::toString)
                    .filter(url -> url.startsWith("file:"))
                    .map(url -> new File(URI.create(url))));
  }

  /**
   * Returns the text of a saved scenario with its values.
   *
   * @throws ScenarioException if they cannot be found
   */
  public static String restored(ScenarioSource saved) {
    return YamlWriter.write(
        restored(ScenarioDocument.parse(saved.name(), saved.text()).root(), saved));
  }

  /**
   * The same for an audit's baseline, which need not be a saved scenario. A stranger may have
   * written it, so it gets values only if it is as it was saved with them.
   */
  public static String restoredIfUnchanged(ScenarioSource saved) {
    if (!REFERENCE.matcher(saved.text()).find()) {
      return saved.text();
    }
    Mapping root = ScenarioDocument.parse(saved.name(), saved.text()).root();
    return YamlWriter.write(withValues(root, saved, true));
  }

  /** The same for a document, which need not be a saved one. */
  static Mapping restored(Mapping root, ScenarioSource saved) {
    String command = System.getProperty(ProgramModel.ONLY_NAMED_JARS);
    if (command != null && root.get(KEY) instanceof Mapping table && table.get(FILES) == null) {
      Problems problems = new Problems();
      problems.error(
          root.keyLocation(KEY),
          "The command %s reads no withheld values, as its scenario may be a stranger's. Maybe give it the original scenario?"
              .formatted(command));
      problems.throwIfAny();
    }
    return withValues(root, saved, false);
  }

  private static Mapping withValues(Mapping root, ScenarioSource saved, boolean onlyUnchanged) {
    if (!(root.get(KEY) instanceof Mapping written)) {
      return root;
    } else if (written.get(FILES) != null) { // no file may name others for a look-up
      return saved.directory() == null ? root : root.without(List.of(KEY));
    }
    Problems problems = new Problems();
    Optional<Table> bound = new RecordBinder(problems).bind(written, Table.class);
    problems.throwIfAny();
    Table table = bound.orElseThrow();
    Optional<Checkout> checkout =
        Stream.of(foldersAbove(HERE), foldersAbove(saved.directory()))
            .flatMap(folders -> folders)
            .distinct()
            .flatMap(folder -> Checkout.at(folder, table).stream())
            .findFirst();
    Map<String, Tree> values =
        ValueStore.find(table.digest).or(() -> checkout.map(Checkout::values)).orElse(Map.of());
    Map<String, Location> missing = new LinkedHashMap<>();
    Tree whole =
        GivenValues.replaced(
            root.without(List.of(KEY)),
            ".",
            leaf -> {
              Matcher name = REFERENCE.matcher(leaf.value().text());
              if (!name.matches()) {
                return leaf.value();
              }
              Tree value = values.get(name.group(1));
              if (value == null) {
                missing.put(name.group(1), leaf.value().location());
                return leaf.value();
              }
              return Relocation.of(value, _ -> Location.of(saved.name()));
            });
    if (!missing.isEmpty()) {
      problems.error(
          missing.values().iterator().next(), lack(List.copyOf(missing.keySet()), table));
    } else if (onlyUnchanged && !ValueStore.digestOf(whole).equals(table.scenarioDigest)) {
      problems.error(
          root.keyLocation(KEY),
          "This saved scenario was edited, so it gets no withheld values. Maybe name the original scenario?");
    }
    problems.throwIfAny();
    Tree moved =
        checkout.map(found -> GivenValues.replaced(whole, ".", found::moved)).orElse(whole);
    return withFiles((Mapping) moved, checkout.stream().flatMap(Checkout::files));
  }

  /** A folder whose files have the values that a table expects there. */
  private record Checkout(Path folder, Table table, Map<String, Tree> values) {
    static Optional<Checkout> at(Path folder, Table table) {
      var index =
          new ValueSource.Index(folder, table.sources.values().stream().map(ValueSource::file));
      Map<String, Tree> values = new TreeMap<>();
      table.sources.forEach(
          (name, source) -> index.valueAt(source).ifPresent(value -> values.put(name, value)));
      return Optional.of(new Checkout(folder, table, values))
          .filter(_ -> ValueStore.digestOf(values).equals(table.sourcesDigest));
    }

    Stream<String> files() {
      return table.sources.values().stream().map(one -> folder.resolve(one.file()).toString());
    }

    /** Lets the paths of a program's code start here, if this machine lacks their folder. */
    Scalar moved(Leaf leaf) {
      String text = leaf.value().text();
      String before = String.valueOf(table.checkout);
      return leaf.path().endsWith("." + ProgramModel.FOLDER + ".")
              && text.startsWith(before)
              && !new File(text).exists()
          ? Scalar.of(
              leaf.value().location(),
              new File(folder.toFile(), text.substring(before.length())).getPath(),
              Tree.Kind.TEXT)
          : leaf.value();
    }
  }

  private static String lack(List<String> names, Table table) {
    List<String> files =
        names.stream()
            .flatMap(name -> Stream.ofNullable(table.sources.get(name)))
            .map(ValueSource::file)
            .distinct()
            .toList();
    List<String> ofCode = names.stream().filter(name -> !table.sources.containsKey(name)).toList();
    String text =
        "This saved scenario lacks values of its programs."
            + (files.isEmpty()
                ? ""
                : "\nSome are from files (%s) that are missing here, or have changed. Maybe run this in a checkout of the run's commit?"
                    .formatted(some(files)))
            + (ofCode.isEmpty()
                ? ""
                : "\nSome (%s) are from a test's code or an option. Maybe repeat that test or command, or write them in place of their references?"
                    .formatted(some(ofCode)))
            + "\nOr copy %s from the run's machine into %s. It stays there for %d days, and while the run is where it was saved."
                .formatted(
                    ValueStore.nameOf(table.digest), ValueStore.folder(), ValueStore.KEPT.toDays());
    return text.lines()
        .flatMap(line -> Wrapping.of(line, 0, Wrapping.COLUMNS - 2).stream())
        .collect(Collectors.joining("\n  "));
  }

  private static String some(List<String> names) {
    return String.join(", ", names.subList(0, Math.min(names.size(), NAMES_MAX)))
        + (names.size() > NAMES_MAX ? " and %d more".formatted(names.size() - NAMES_MAX) : "");
  }
}
