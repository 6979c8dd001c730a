package dev.cascade.importer.compose;

import dev.cascade.importer.draft.Clues.Clue;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Input;
import dev.cascade.importer.manifest.Documents;
import dev.cascade.importer.manifest.Notes;
import dev.cascade.importer.source.SourceTree;
import dev.cascade.models.compose.ComposeDefaults;
import dev.cascade.models.compose.ComposeProject;
import dev.cascade.models.manifest.Node;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A compose project with the other files that it names, as the importer reads them. */
public final class ComposeFiles extends ComposeProject<Input> {
  public ComposeFiles(List<Input> files, Notes notes) {
    super(new ComposeInputs(notes), ordered(files));
  }

  /** A shell's pattern puts compose.override.yaml first. */
  private static List<Input> ordered(List<Input> files) {
    return ComposeDefaults.isMain(files.getFirst().name())
        ? files
        : files.stream()
            .sorted(
                Comparator.comparing((Input file) -> !ComposeDefaults.isMain(file.name()))
                    .thenComparing(file -> file.name().contains(".override.")))
            .toList();
  }

  /** The text of a file that a place names, under a name; empty if it has none. */
  Optional<Clue> clue(Node place, String path, String name) {
    try {
      return Optional.ofNullable(file(place, path))
          .map(input -> new Clue(name, Documents.text(input), input.name(), 0));
    } catch (ImportException noText) {
      return Optional.empty();
    }
  }

  /** The path that a place names, which need not exist. */
  Path path(Node place, String path) {
    return SourceTree.resolve(
        Path.of(""), isOwn(place) ? anchor(place).name() + "/../" + prefix(place) + path : path);
  }

  /** The files of a folder that a place names, by their paths within it. */
  Map<String, Input> folder(Node place, String path) {
    return isOwn(place) && path.startsWith(".")
        ? anchor(place).folder(prefix(place) + path)
        : Map.of();
  }
}
