package dev.cascade.scenario;

import dev.cascade.engine.check.ProgramModel;
import dev.cascade.scenario.config.RecordWriter;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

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
        && catalog.find(String.valueOf(entry.text("model"))).orElse(null)
            instanceof ProgramModel<?> model) {
      return below(
          entry,
          "config",
          config ->
              model
                  .programKey()
                  .map(key -> below(config, key, this::withFolder))
                  .orElseGet(() -> withFolder(config)));
    }
    return item;
  }

  private static Tree.Mapping below(
      Tree.Mapping parent, String key, UnaryOperator<Tree.Mapping> change) {
    return parent.get(key) instanceof Tree.Mapping child
        ? parent.with(key, parent.keyLocation(key), change.apply(child))
        : parent;
  }

  private Tree.Mapping withFolder(Tree.Mapping config) {
    Tree value =
        Substitution.escaped(RecordWriter.write(folder.toAbsolutePath().normalize().toString()));
    return config.get(ProgramModel.FOLDER) != null
        ? config
        : config.with(ProgramModel.FOLDER, config.location(), value);
  }
}
