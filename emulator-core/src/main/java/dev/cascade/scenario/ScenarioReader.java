package dev.cascade.scenario;

import dev.cascade.scenario.config.HdrLogs;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.RecordBinder;
import dev.cascade.scenario.config.RecordShape;
import dev.cascade.scenario.config.Respelling;
import dev.cascade.scenario.config.SiblingFile;
import dev.cascade.scenario.config.Stacks;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.scenario.patch.PatchFormat;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads scenario files and reports all of a file's problems at once. */
public final class ScenarioReader {
  public static final String API_VERSION = "cascade/v1alpha1";
  public static final String KIND = "Scenario";
  public static final List<String> ROOT_KEYS = List.of("apiVersion", "kind", "metadata", "spec");

  /** The optional key that names a values file, which is merged before all other changes. */
  public static final String VALUES_FILE = "valuesFile";

  private final ModelCatalog catalog;

  /** Reads scenarios that name these models. */
  public ScenarioReader(ModelCatalog catalog) {
    this.catalog = catalog;
  }

  /**
   * Reads a file as it is.
   *
   * @throws ScenarioException if the scenario or one of its mitigated variants is invalid
   */
  public ScenarioFile read(Path file) {
    return read(ScenarioSource.file(file), Overrides.NONE);
  }

  /**
   * Reads only a file's metadata, for listings.
   *
   * @throws ScenarioException if that cannot be read
   */
  public static Metadata metadata(Path file) {
    Problems problems = new Problems();
    Tree tree = YamlParser.parse(ScenarioSource.file(file), problems);
    Optional<Metadata> metadata =
        tree instanceof Mapping document && document.get("metadata") instanceof Mapping mapping
            ? new RecordBinder(problems).bind(mapping, Metadata.class)
            : Optional.empty();
    if (metadata.isEmpty()) {
      problems.error(Location.of(file.toString()), "The scenario has no metadata.");
    }
    problems.throwIfAny();
    return metadata.orElseThrow();
  }

  /**
   * Names of a file's mitigations, unvalidated, for shell completion.
   *
   * @throws ScenarioException if the file is not valid YAML
   */
  public static List<String> mitigationNames(Path file) {
    return names(file, Section.MITIGATIONS);
  }

  /**
   * Names of a file's experiments, unvalidated, for shell completion.
   *
   * @throws ScenarioException if the file is not valid YAML
   */
  public static List<String> experimentNames(Path file) {
    return names(file, Section.EXPERIMENTS);
  }

  private static List<String> names(Path file, Section section) {
    Problems problems = new Problems();
    Tree tree = YamlParser.parse(ScenarioSource.file(file), problems);
    problems.throwIfAny();
    return tree instanceof Mapping document
            && document.get("spec") instanceof Mapping spec
            && spec.get(section.key) instanceof Sequence sequence
        ? sequence.names()
        : List.of();
  }

  /**
   * Reads a file with changes.
   *
   * @throws ScenarioException if the scenario or one of its mitigated variants is invalid
   */
  public ScenarioFile read(ScenarioSource source, Overrides overrides) {
    return read(source, overrides, true);
  }

  /**
   * Reads a file with changes, and checks a mitigation only when it is switched on: checking all of
   * them can take longer than a short run.
   *
   * @throws ScenarioException if it cannot be run without mitigations
   */
  public ScenarioFile readToRun(ScenarioSource source, Overrides overrides) {
    return read(source, overrides, false);
  }

  private ScenarioFile read(ScenarioSource source, Overrides overrides, boolean checksAll) {
    Problems problems = new Problems();
    Tree tree = ComposeReader.scenarioFor(source).orElseGet(() -> parse(source, problems));
    if (tree instanceof Mapping written) {
      Mapping document = Withholding.restored(written, source);
      if (document.get("spec") instanceof Mapping spec) {
        document =
            document.with(
                "spec",
                document.keyLocation("spec"),
                ComposeReader.expanded(spec, source, problems));
      }
      Path folder = source.directory();
      Mapping respelt =
          respelt(
              folder == null ? document : new ProgramFolders(folder, catalog).in(document),
              problems);
      checkEnvelope(respelt, problems);
      ScenarioDocument changed =
          new ScenarioDocument(respelt.without(List.of(VALUES_FILE)))
              .patched(ownValues(respelt, source, problems), problems)
              .patched(patch(overrides, problems), problems);
      ScenarioFile file =
          new ScenarioFile(withFiles(changed, source, problems), catalog, problems, checksAll);
      problems.throwIfAny();
      return file;
    }
    if (tree != null) {
      problems.error(
          tree.location(), "This is " + tree.kind() + ", but a scenario is a mapping with a spec.");
    }
    problems.throwIfAny();
    throw new IllegalStateException(
        "No problem was reported for a document that is not a mapping.");
  }

  private static ScenarioDocument withFiles(
      ScenarioDocument document, ScenarioSource source, Problems problems) {
    Mapping root = document.root();
    for (Shorthand shorthand : Shorthand.ALL) {
      if (root.get("spec") instanceof Mapping spec) {
        root =
            root.with(
                "spec", root.keyLocation("spec"), shorthand.withFiles(spec, source, problems));
      }
    }
    return new ScenarioDocument(Withholding.withSources(root));
  }

  /** Parses a file and inlines the histogram logs and the stacks that it references. */
  private static @Nullable Tree parse(ScenarioSource source, Problems problems) {
    Tree tree = YamlParser.parse(source, problems);
    if (tree instanceof Mapping document) {
      tree =
          document.get("spec") instanceof Mapping spec
              ? document.with(
                  "spec", document.keyLocation("spec"), withStacks(spec, source, problems))
              : withStacks(document, source, problems);
    }
    return tree == null ? null : new HdrLogs(source.directory(), problems).in(tree);
  }

  private static Mapping respelt(Mapping document, Problems problems) {
    Mapping respelt =
        Respelling.of(
            document,
            Stream.concat(ROOT_KEYS.stream(), Stream.of(VALUES_FILE, Withholding.KEY)).toList(),
            problems);
    if (!(respelt.get("spec") instanceof Mapping spec)) {
      return respelt;
    }
    List<String> known = new ArrayList<>(RecordShape.of(Timing.class).names());
    known.addAll(Section.keys());
    return respelt.with("spec", respelt.keyLocation("spec"), Respelling.of(spec, known, problems));
  }

  private static void checkEnvelope(Mapping document, Problems problems) {
    checkWord(document, "apiVersion", API_VERSION, problems);
    checkWord(document, "kind", KIND, problems);
    for (String key : List.of("metadata", "spec")) {
      if (!(document.get(key) instanceof Mapping)) {
        problems.error(
            document.valueLocation(key), "The key (%s) must hold a mapping.".formatted(key));
      }
    }
  }

  private static void checkWord(Mapping document, String key, String due, Problems problems) {
    String word = document.text(key);
    if (!due.equals(word)) {
      problems.error(
          document.valueLocation(key),
          "The %s (%s) must be %s.".formatted(key, word == null ? "missing" : word, due));
    }
  }

  private static ScenarioPatch ownValues(
      Mapping document, ScenarioSource source, Problems problems) {
    if (document.get(VALUES_FILE) == null) {
      return ScenarioPatch.EMPTY;
    }
    if (document.get(VALUES_FILE) instanceof Tree.Sequence names) {
      return names.items().stream()
          .map(one -> ownValues(document.with(VALUES_FILE, one.location(), one), source, problems))
          .reduce(ScenarioPatch.EMPTY, ScenarioPatch::then);
    }
    String name = document.text(VALUES_FILE);
    Location at = document.valueLocation(VALUES_FILE);
    Path directory = source.directory();
    if (name == null || directory == null) {
      problems.error(
          at, "The valuesFile must be the name of a file beside the scenario's own file.");
      return ScenarioPatch.EMPTY;
    }
    ScenarioSource file = sibling(document, VALUES_FILE, source, directory, problems);
    return file == null ? ScenarioPatch.EMPTY : values(file, problems);
  }

  /**
   * Replaces the name of a file of stacks with its rows. They become part of the scenario and its
   * run folder, so a replay does not need the file.
   *
   * @param spec a scenario's spec, or a values file
   */
  private static Mapping withStacks(Mapping spec, ScenarioSource source, Problems problems) {
    Path directory = source.directory();
    if (spec.text(Stacks.KEY) == null || directory == null) {
      return spec;
    }
    ScenarioSource file = sibling(spec, Stacks.KEY, source, directory, problems);
    Tree rows = file == null ? null : YamlParser.parse(file, problems);
    return rows == null
        ? spec.without(List.of(Stacks.KEY))
        : spec.with(Stacks.KEY, spec.keyLocation(Stacks.KEY), rows);
  }

  /** Reads the file that a key names; null if that fails. */
  private static @Nullable ScenarioSource sibling(
      Mapping mapping, String key, ScenarioSource source, Path directory, Problems problems) {
    String name = String.valueOf(mapping.text(key));
    try {
      String text = ScenarioSource.file(SiblingFile.of(name, directory)).text();
      return new ScenarioSource(
          Path.of(source.name()).resolveSibling(name).toString(), text, directory);
    } catch (IOException | IllegalArgumentException unusable) {
      String message = String.valueOf(unusable.getMessage());
      problems.error(
          mapping.valueLocation(key),
          message.endsWith("?")
              ? message
              : message + " Maybe copy it there, or remove the key " + key + "?");
      return null;
    }
  }

  private static ScenarioPatch values(ScenarioSource source, Problems problems) {
    if (source.text().strip().startsWith("#")
        && source
            .text()
            .lines()
            .map(String::strip)
            .allMatch(line -> line.isEmpty() || line.startsWith("#"))) {
      return ScenarioPatch.EMPTY;
    }
    Tree values = parse(source, problems);
    if (values instanceof Mapping mapping) {
      return PatchFormat.values(mapping);
    }
    if (values != null) {
      problems.error(
          values.location(),
          "This is " + values.kind() + ", but values are a mapping of paths to values.");
    }
    return ScenarioPatch.EMPTY;
  }

  private static ScenarioPatch patch(Overrides overrides, Problems problems) {
    ScenarioPatch patch = ScenarioPatch.EMPTY;
    for (ScenarioSource source : overrides.values()) {
      patch = patch.then(values(source, problems));
    }
    for (String setting : overrides.settings()) {
      patch = patch.then(PatchFormat.option(setting, problems));
    }
    return patch;
  }
}
