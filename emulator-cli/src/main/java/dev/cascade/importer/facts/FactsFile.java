package dev.cascade.importer.facts;

import dev.cascade.importer.draft.Clues.Clue;
import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.FileInput;
import dev.cascade.importer.draft.FileView;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Overlay;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.manifest.Documents;
import dev.cascade.importer.stack.ConfigFile;
import dev.cascade.importer.stack.StackReader;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.ScenarioProblem;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Located;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.RecordBinder;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.YamlParser;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The facts of one import. It resolves their values, and collects the warnings about them. */
public final class FactsFile {
  public static final String NAME = "system.yaml";

  /** Its place in a repository. */
  public static final String COMMITTED = CommittedFiles.FOLDER + "/" + NAME;

  private static final String STEM = "system";

  /** An estimate may be off by this factor either way, a guess. */
  private static final double ESTIMATE_FACTOR = 2;

  public final Facts facts;

  /** The facts as they are written. */
  public final Tree tree;

  /** Null if there is no file, or it has only comments. */
  public final @Nullable ScenarioSource source;

  private final Set<Draft.Note> warnings = new LinkedHashSet<>();
  private final List<Path> folders;
  private final FileView view;
  private final Overlay overlay;

  /**
   * Reads the file that is among the sources, or else committed nearest to one, or else the other.
   *
   * @param edit changes the facts of a valid file
   * @throws ImportException if it is invalid
   */
  public FactsFile(
      List<Path> sources,
      @Nullable ScenarioSource other,
      FileView view,
      Overlay overlay,
      UnaryOperator<Tree> edit) {
    this.view = view;
    this.overlay = overlay;
    Map<Path, Path> files = new LinkedHashMap<>();
    Stream.concat(
            sources.stream().filter(one -> isNamedBy(one, view)),
            sources.stream().flatMap(one -> CommittedFiles.nearest(one, STEM, view).stream()))
        .forEach(file -> files.putIfAbsent(Overlay.real(file), file));
    List<ScenarioSource> texts =
        Stream.concat(
                files.values().stream().flatMap(file -> CommittedFiles.read(file, view).stream()),
                Stream.ofNullable(other))
            .toList();
    source = texts.isEmpty() ? null : texts.get(0);
    Problems problems = new Problems();
    Tree written =
        source == null
            ? Tree.emptyMapping(Location.of(COMMITTED))
            : YamlParser.parse(source, problems);
    Facts own = bound(written, problems);
    tree = edit.apply(Objects.requireNonNull(written));
    facts = tree.equals(written) ? own : bound(tree, problems);
    texts.stream()
        .filter(one -> !one.text().equals(texts.get(0).text()))
        .forEach(
            one ->
                warn(
                    Location.of(one.name(), 1, 1),
                    "This file is left out, as %s has the facts. Maybe merge the two?",
                    Shown.name(texts.get(0).name())));
    folders =
        Stream.concat(
                files.values().stream().limit(1).map(file -> file.resolveSibling("..").normalize()),
                sources.stream())
            .flatMap(one -> CommittedFiles.foldersOf(one, view).stream())
            .distinct()
            .toList();
    folders.forEach(folder -> warnings.addAll(CommittedFiles.unknownIn(folder, view)));
  }

  /** Whether a source of an import is a file of facts. */
  public static boolean isNamedBy(Path source, FileView view) {
    Path whole = source.toAbsolutePath();
    return (whole.endsWith(COMMITTED) || whole.endsWith(COMMITTED.replace(".yaml", ".yml")))
        && view.isFile(source);
  }

  /** The file in the folder of an import's results; null if that has no facts. */
  public static @Nullable ScenarioSource in(Path out, FileView view) {
    return CommittedFiles.in(out, STEM, view).stream()
        .flatMap(file -> CommittedFiles.read(file, view).stream())
        .findFirst()
        .orElse(null);
  }

  private static Facts bound(@Nullable Tree tree, Problems problems) {
    Optional<Facts> bound = Optional.empty();
    if (tree instanceof Tree.Mapping) {
      bound = new RecordBinder(problems).bind(tree, Facts.class);
    } else if (tree != null) {
      problems.error(tree.location(), "Expected a mapping with a key such as services.");
    }
    List<ScenarioProblem> errors = problems.errors();
    if (!errors.isEmpty()) {
      throw error(
          errors.get(0).location(),
          "%s%s",
          Shown.name(errors.get(0).message()),
          Shown.trusted(
              errors.stream()
                  .skip(1)
                  .map(one -> "\n" + Shown.printable(one.toString()))
                  .collect(Collectors.joining())));
    }
    return bound.orElseThrow();
  }

  /** The error of a fact that is invalid for any system. */
  public static ImportException error(Location at, String format, Object... parts) {
    return new ImportException(at.toString(), format, parts);
  }

  public static Origin origin(Location at) {
    return Origin.read(at.source(), at.line());
  }

  /** Reports a fact that does not fit this system. */
  public void warn(Location at, String format, Object... parts) {
    warnings.add(Draft.Note.of(Draft.Note.Kind.DEFECT, origin(at).place(), format, parts));
  }

  public List<Draft.Note> warnings() {
    return List.copyOf(warnings);
  }

  /** Runs a step on a system that is not complete yet, and drops its warnings. */
  public void quietly(Runnable step) {
    List<Draft.Note> before = warnings();
    step.run();
    warnings.retainAll(before);
  }

  /** The file or folder that a fact names. */
  private Optional<Path> find(String name) {
    try {
      return folders.stream()
          .map(folder -> folder.resolve(name).normalize())
          .filter(path -> view.isFile(path) || view.isFolder(path))
          .findFirst();
    } catch (InvalidPathException noPath) {
      return Optional.empty();
    }
  }

  /** The stated folders of source, by the names of their services. */
  public Map<String, Path> sourceFolders() {
    Map<String, Path> found = new LinkedHashMap<>();
    for (var item : facts.parts()) {
      Located<String> folder = item.value().folder();
      if (folder != null) {
        find(folder.value())
            .filter(view::isFolder)
            .ifPresentOrElse(
                path -> found.put(item.name().value(), path),
                () ->
                    warn(
                        folder.tree().location(),
                        "The folder does not exist. Its path begins beside .cascade."));
      }
    }
    return found;
  }

  /** Warns if the file that a fact cites is gone. */
  public void checkSource(@Nullable Located<String> cited) {
    if (cited != null
        && !folders.isEmpty()
        && find(cited.value().replaceFirst(":[0-9].*", "")).isEmpty()) {
      warn(
          cited.tree().location(),
          "The file under source does not exist. Maybe check that the fact still holds?");
    }
  }

  /**
   * A value of a service; empty if it is absent, or bound to nothing usable.
   *
   * @param name that of the assumption, if the value is an estimate
   */
  public Optional<Keys.Setting> resolve(
      Service service, @Nullable Located<Value> given, Dimension dimension, String name) {
    if (given == null) {
      return Optional.empty();
    }
    Value value = given.value();
    if ((!value.literal().isEmpty() && dimension.read(value.literal(), 1).isEmpty())
        || (!value.unit().isEmpty() && dimension.read(1 + value.unit(), 1).isEmpty())
        || (value.isEstimate()
            && (dimension == Dimension.COUNT || dimension == Dimension.RETRIES))) {
      throw error(given.tree().location(), "Expected %s.", dimension.expected);
    }
    Optional<Clue> bound =
        value.key().isEmpty()
            ? Optional.empty()
            : lookUp(service, given).filter(clue -> !"".equals(clue.text()));
    String text =
        bound
            .map(clue -> clue.known().strip())
            .map(read -> read.matches("[0-9.]+") ? read + value.unit() : read)
            .orElse(value.literal());
    Optional<Object> read = dimension.read(text, 1);
    if (read.isEmpty()) {
      warn(
          given.tree().location(),
          "%s of %s %s",
          Shown.ifName(value.key(), "The key"),
          Shown.name(service.name),
          bound.isEmpty()
              ? "is not set, so this value is left out. Maybe add its default, as in $NAME or 2s?"
              : bound.get().text() == null
                  ? "has a value that the files lack. Maybe state the value itself?"
                  : Shown.of(
                      "is not %s, so it is left out. Maybe add its unit, as in $NAME ms?",
                      dimension.expected));
      return Optional.empty();
    }
    if (!value.isEstimate()) {
      return Optional.of(
          new Keys.Setting(
              read.get(), bound.map(Clue::origin).orElse(origin(given.tree().location()))));
    }
    List<Object> others =
        Stream.of(1 / ESTIMATE_FACTOR, ESTIMATE_FACTOR)
            .flatMap(factor -> dimension.read(text, factor).stream())
            .filter(other -> !other.equals(read.get()))
            .toList();
    return Optional.of(
        new Keys.Setting(
            new Keys.Guess(name, read.get(), others), Origin.guessed("an estimate in %s", NAME)));
  }

  private Optional<Clue> lookUp(Service service, Located<Value> given) {
    Value value = given.value();
    if (value.file().isEmpty()) {
      return Optional.ofNullable(service.clues.variables.get(value.key()))
          .or(
              () ->
                  new StackReader(StackTable.BUNDLED, service, new ArrayList<>())
                      .properties(value.key()).stream().findFirst());
    }
    Optional<Clue> file =
        find(value.file())
            .filter(view::isFile)
            .map(
                path ->
                    new Clue(
                        value.file(),
                        Documents.text(overlay.over(new FileInput(path, view))),
                        path.toString(),
                        0));
    if (file.isEmpty()) {
      warn(
          given.tree().location(),
          "The file (%s) does not exist in the repository. Its path begins at the folder with .cascade.",
          Shown.name(value.file()));
    }
    return file.stream()
        .flatMap(one -> ConfigFile.properties(one, service.clues.variables).stream())
        .filter(one -> one.name().replace(':', '.').equals(value.key().replace(':', '.')))
        .findFirst();
  }
}
