package dev.cascade.cli.audit.gate;

import dev.cascade.importer.draft.FileView;
import dev.cascade.importer.draft.TemporaryFolder;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.text.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Copies an old scenario with the files that it names, since its reader takes them from disk. */
final class ScenarioCopy {
  private final FileView view;
  private final TemporaryFolder temporary;
  private final Set<Path> copies = new TreeSet<>();

  ScenarioCopy(FileView view, TemporaryFolder temporary) {
    this.view = view;
    this.temporary = temporary;
  }

  /** Copies a file, and each file beside or below it whose name is one of its values. */
  void copy(Path file, Path target) throws IOException {
    if (!view.isFile(file) || !copies.add(target)) {
      return;
    }
    byte[] content;
    try (InputStream bytes = view.open(file)) {
      content =
          bytes.readNBytes(ScenarioSource.MAX_BYTES + 1); // the readers refuse a file of that size
    }
    temporary.write(target, content);
    Tree tree =
        content.length > ScenarioSource.MAX_BYTES
            ? null
            : YamlParser.parse(
                new ScenarioSource("", FileText.ofStart(content).replace('\u00A0', ' ')),
                new Problems());
    for (Path name : Stream.ofNullable(tree).flatMap(ScenarioCopy::paths).distinct().toList()) {
      copy(file.resolveSibling(name), target.resolveSibling(name));
    }
  }

  private static Stream<Path> paths(Tree tree) {
    if (tree instanceof Tree.Mapping mapping) {
      return mapping.entries().values().stream().flatMap(entry -> paths(entry.value()));
    }
    if (tree instanceof Tree.Sequence list) {
      return list.items().stream().flatMap(ScenarioCopy::paths);
    }
    try {
      return Stream.of(Path.of(((Tree.Scalar) tree).text()).normalize())
          .filter(path -> path.getRoot() == null && !path.startsWith(".."));
    } catch (InvalidPathException noPath) {
      return Stream.empty();
    }
  }
}
