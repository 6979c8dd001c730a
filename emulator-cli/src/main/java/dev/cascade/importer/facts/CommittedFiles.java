package dev.cascade.importer.facts;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.FileInput;
import dev.cascade.importer.draft.FileTree;
import dev.cascade.importer.draft.FileView;
import dev.cascade.importer.draft.Overlay;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.manifest.Documents;
import dev.cascade.scenario.ScenarioSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds and reads the files of the folder .cascade, which end in .yaml or .yml. */
public final class CommittedFiles {
  public static final String FOLDER = ".cascade";

  /** The files that are read, and those that nobody takes for settings. */
  private static final Pattern KNOWN =
      Pattern.compile("(system|values|accepted)\\.ya?ml|\\..*|README.*|.*\\.md");

  private CommittedFiles() {}

  /**
   * Names the files in a folder's .cascade that are not read, unless it holds an import's results.
   */
  static List<Draft.Note> unknownIn(Path parent, FileView view) {
    Path folder = parent.resolve(FOLDER);
    if (!view.isFolder(folder) || view.isFile(folder.resolve("import-sources.json"))) {
      return List.of();
    }
    try {
      return view.list(folder).entrySet().stream()
          .filter(entry -> entry.getValue() != FileTree.Kind.FOLDER)
          .map(Map.Entry::getKey)
          .filter(file -> !KNOWN.matcher(String.valueOf(file.getFileName())).matches())
          .map(
              file ->
                  Draft.Note.of(
                      Draft.Note.Kind.GAP,
                      "",
                      "%s is read only if an option names it. Maybe rename it to system.yaml, values.yaml or accepted.yaml?",
                      Shown.name(file.toString())))
          .toList();
    } catch (IOException unreadable) {
      return List.of(
          Draft.Note.of(
              Draft.Note.Kind.GAP,
              "",
              "The folder %s cannot be listed.",
              Shown.name(folder.toString())));
    }
  }

  /** A folder or that of a file, then those above it in its repository; none for a stream. */
  static List<Path> foldersOf(Path source, FileView view) {
    if (view.isOutside(source) || !(view.isFolder(source) || view.isFile(source))) {
      return List.of();
    }
    Path first = view.isFolder(source) ? source : source.resolveSibling("");
    int above =
        FileView.repositoryOf(first)
            .map(root -> Overlay.real(first).getNameCount() - root.getNameCount())
            .orElse(0);
    return Stream.iterate(first, folder -> folder.resolve(".."))
        .limit(1L + above)
        .map(
            folder ->
                Overlay.real(folder).equals(Overlay.real(folder.normalize()))
                    ? folder.normalize()
                    : Overlay.real(folder))
        .toList();
  }

  /** The files of a name that are nearest to a source, first that with .yaml. */
  public static List<Path> nearest(Path source, String name, FileView view) {
    return foldersOf(source, view).stream()
        .map(folder -> folder.resolve(FOLDER))
        .filter(view::isFolder)
        .map(folder -> in(folder, name, view))
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** The files of a name in one folder. */
  public static List<Path> in(Path folder, String name, FileView view) {
    return Stream.of(name + ".yaml", name + ".yml")
        .map(folder::resolve)
        .filter(view::isFile)
        .toList();
  }

  /** The text of a file; empty if it has only comments. */
  public static Optional<ScenarioSource> read(Path file, FileView view) {
    String text = Documents.text(new FileInput(file, view)).replace('\u00A0', ' ');
    return Optional.of(new ScenarioSource(file.toString(), text, file.toAbsolutePath().getParent()))
        .filter(CommittedFiles::hasContent);
  }

  /** Whether a file has more than comments. */
  public static boolean hasContent(ScenarioSource file) {
    return !file.text().lines().allMatch(line -> line.matches("(?s)(---)?\\s*(#.*)?"));
  }
}
