package dev.cascade.cli.audit.gate;

import dev.cascade.importer.Imported;
import dev.cascade.importer.Importer;
import dev.cascade.importer.Planned;
import dev.cascade.importer.deployment.Manifests;
import dev.cascade.importer.draft.FileInput;
import dev.cascade.importer.draft.FileView;
import dev.cascade.importer.draft.Shown;
import dev.cascade.importer.facts.CommittedFiles;
import dev.cascade.importer.repository.Repository;
import dev.cascade.run.WholeFiles;
import dev.cascade.scenario.ScenarioReader;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Tree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * A folder or a file that import reads.
 *
 * @param deployments those to take from a folder; none for production
 * @param out the folder of the import, whose name becomes the scenario's
 */
record Sources(Path path, FileView view, List<String> deployments, Path out) {
  /** Whether a path is for import, and no scenario. */
  static boolean areAt(Path path, FileView view) {
    try {
      String head = view.isFile(path) ? new FileInput(path, view).head() : "";
      return view.isFolder(path)
          || (Manifests.recognises(head) && !head.contains("kind: " + ScenarioReader.KIND));
    } catch (IOException unreadable) {
      return false; // the reader of scenarios reports it
    }
  }

  /** The name of a folder, or that of a file without its ending. */
  static String nameOf(Path path, FileView view) {
    String name = Objects.toString(path.toAbsolutePath().normalize().getFileName(), "");
    String plain = view.isFolder(path) ? name : name.replaceFirst("\\.[^.]*$", "");
    return plain.isEmpty() ? "imported" : plain;
  }

  Path values() {
    return out.resolve("values.yaml");
  }

  Importer importer(ScenarioReader reader) {
    Importer importer = new Importer(out, reader, stage -> {});
    importer.choose(deployments);
    return importer;
  }

  /** Reads them with the user's values, and with an edit of their facts. */
  Planned planned(ScenarioReader reader, Corrections corrections, UnaryOperator<Tree> facts) {
    write(corrections.text());
    return importer(reader).planned(path, view, facts);
  }

  /** Writes the scenario, and runs it for its properties. */
  Imported imported(ScenarioReader reader, Corrections corrections, Planned planned) {
    write(corrections.text());
    return importer(reader).written(planned, path);
  }

  Optional<ScenarioSource> committedValues() {
    return CommittedFiles.nearest(path, "values", view).stream()
        .findFirst()
        .flatMap(file -> CommittedFiles.read(file, view));
  }

  /** Replaces the values that the imported scenario merges in. */
  void write(String corrections) {
    new WholeFiles("free some space there")
        .makingFolders()
        .add(values(), corrections.isBlank() ? "{}\n" : corrections)
        .write();
  }

  /** The same deployment in older files, even if another looks like production there. */
  Sources at(Path old, FileView oldView, Path oldOut) throws IOException {
    if (!oldView.isFolder(old) || !view.isFolder(path) || !deployments.isEmpty()) {
      return new Sources(old, oldView, oldView.isFolder(old) ? deployments : List.of(), oldOut);
    }
    List<String> known = new Repository(oldView, old, values()).names();
    return new Sources(
        old,
        oldView,
        new Repository(view, path, values()).likeliest().filter(known::contains).stream().toList(),
        oldOut);
  }

  /** The manifests and compose files, rendered, and notes on the files that are left out. */
  Repository.Contents contents() throws IOException {
    return view.isFolder(path)
        ? new Repository(view, path, values()).read(deployments, name -> name)
        : new Repository.Contents(
            List.of(new FileInput(path, view)), List.of(), List.of(), Set.of());
  }

  /** The names of the files that import has left out as outside the view, from its folder. */
  List<String> outside() {
    Path folder =
        (view.isFolder(path) ? path : path.resolveSibling("")).toAbsolutePath().normalize();
    return view.leftOut().stream()
        .map(file -> file.toAbsolutePath().normalize())
        .map(
            file ->
                Objects.equals(file.getRoot(), folder.getRoot()) ? folder.relativize(file) : file)
        .map(file -> Shown.printable(file.toString()))
        .toList();
  }

  /** The file that {@link #imported} writes. */
  Path scenario() {
    return out.resolve("scenario.yaml");
  }

  /** The names that --deployment offers. */
  List<String> offered() throws IOException {
    return view.isFolder(path) ? new Repository(view, path, values()).names() : List.of();
  }
}
