package dev.cascade.importer.compose;

import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Input;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.manifest.Documents;
import dev.cascade.importer.manifest.Notes;
import dev.cascade.models.compose.ProjectFiles;
import dev.cascade.models.manifest.Node;
import dev.cascade.scenario.Location;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files of a compose project for the importer, which notes a missing one and goes on. */
public record ComposeInputs(Notes notes) implements ProjectFiles<Input> {
  @Override
  public String name(Input file) {
    return file.name();
  }

  @Override
  public String folderName(Input file) {
    return file.folderName();
  }

  @Override
  public String text(Input file) {
    return Documents.text(file);
  }

  @Override
  public List<Node> documents(Input file) {
    return Documents.parse(file.name(), text(file));
  }

  @Override
  public @Nullable Input sibling(Input file, String path) {
    return file.sibling(path);
  }

  /** A file of variables, or the example that repositories have in its place. */
  @Override
  public @Nullable Input variablesAt(Input beside, String path) {
    Stream<String> examples =
        Stream.of("example", "sample", "template", "dist")
            .flatMap(
                word ->
                    Stream.of(
                        path + "." + word + "_docker",
                        path + ".docker." + word,
                        path + "." + word,
                        path + "-" + word,
                        path + "_" + word,
                        path.replaceFirst("(^|/)\\.env$", "$1" + word + ".env"),
                        path.replaceFirst("(^|/)\\.env$", "$1env." + word)));
    return Stream.concat(Stream.of(path), examples)
        .flatMap(one -> Stream.ofNullable(beside.sibling(one)))
        .findFirst()
        .orElse(null);
  }

  @Override
  public void stoodIn(Input file) {
    notes.gap(
        new Node(null, Location.of(file.name(), 1, 1)),
        "A file of variables is not there, so its example is read",
        Shown.name(file.name().replaceFirst(".*[/\\\\]", "")));
  }

  @Override
  public Optional<Map<String, String>> environment() {
    return Optional.empty();
  }

  @Override
  public void missing(Missing kind, Node place, String service) {
    String leftOut = "Files that are not there are left out";
    switch (kind) {
      case ENV_FILE ->
          notes.gap(
              place, "Calls may be missing, as an env_file is not there", Shown.name(service));
      case INCLUDE -> notes.gap(place, leftOut, Shown.of("include"));
      case EXTENDS -> notes.gap(place, leftOut, Shown.of("extends"));
    }
  }

  @Override
  public RuntimeException failure(String place, String reason) {
    return ImportException.of(place, reason);
  }
}
