package dev.cascade.scenario;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.scenario.config.RecordWriter;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import java.nio.file.Path;

/**
 * Writes the folder of a file into its entries of programs, so that a copy of it finds their jars
 * too.
 */
record ProgramFolders(Path folder, ModelCatalog catalog) {
  Tree.Mapping in(Tree.Mapping document) {
    String key = Section.TOPOLOGY.key;
    if (!(document.get("spec") instanceof Tree.Mapping spec
        && spec.get(key) instanceof Tree.Sequence entries)) {
      return document;
    }
    Tree placed =
        new Tree.Sequence(entries.location(), entries.items().stream().map(this::inEntry).toList());
    return document.with(
        "spec", document.keyLocation("spec"), spec.with(key, spec.keyLocation(key), placed));
  }

  private Tree inEntry(Tree item) {
    if (item instanceof Tree.Mapping entry
        && catalog.find(String.valueOf(entry.text("model"))).orElse(null) instanceof ProgramModel
        && entry.get("config") instanceof Tree.Mapping config
        && config.get(ProgramModel.FOLDER) == null) {
      Tree value =
          Substitution.escaped(RecordWriter.write(folder.toAbsolutePath().normalize().toString()));
      return entry.with(
          "config",
          entry.keyLocation("config"),
          config.with(ProgramModel.FOLDER, config.location(), value));
    }
    return item;
  }
}
