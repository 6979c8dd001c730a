package dev.cascade.cli.importer.manifest;

import dev.cascade.cli.importer.draft.Clues.Clue;
import dev.cascade.cli.importer.draft.Origin;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.config.Tree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A place in a document. A missing value, or one of another type, reads as empty. */
record Node(@Nullable Tree tree, Location location) {
  static Node of(Tree tree) {
    return new Node(tree, tree.location());
  }

  Node get(String... path) {
    Node node = this;
    for (String key : path) {
      Tree child = node.tree instanceof Tree.Mapping mapping ? mapping.get(key) : null;
      node = child == null ? new Node(null, node.location) : of(child);
    }
    return node;
  }

  boolean exists() {
    return tree != null && !(tree instanceof Tree.Scalar scalar && scalar.isNull());
  }

  Node or(Node other) {
    return exists() ? this : other;
  }

  String text() {
    return tree instanceof Tree.Scalar scalar && !scalar.isNull() ? scalar.text() : "";
  }

  String text(String... path) {
    return get(path).text();
  }

  /** A name up to its first space, since YAML joins a wrongly indented line to the value before. */
  String name(String... path) {
    return text(path).split("\\s", 2)[0];
  }

  /** The value if it is a whole number from 0 to 999,999,999, else the fallback. */
  int count(int fallback) {
    return text().matches("[0-9]{1,9}") ? Integer.parseInt(text()) : fallback;
  }

  /** The items of a list; a single text counts as a list of one. */
  List<Node> items() {
    if (tree instanceof Tree.Sequence sequence) {
      return sequence.items().stream().map(Node::of).toList();
    }
    return text().isEmpty() ? List.of() : List.of(this);
  }

  List<Node> items(String... path) {
    return get(path).items();
  }

  Map<String, Node> entries() {
    Map<String, Node> entries = new LinkedHashMap<>();
    if (tree instanceof Tree.Mapping mapping) {
      mapping.entries().forEach((key, entry) -> entries.put(key, of(entry.value())));
    }
    return entries;
  }

  /** The items of a list as one line, such as a command. */
  String words() {
    return items().stream().map(Node::text).collect(Collectors.joining(" "));
  }

  String place() {
    return location.source() + ":" + location.line();
  }

  /** A text that stands here. */
  Clue clue(String name, @Nullable String text) {
    return new Clue(name, text, location.source(), location.line());
  }

  Origin origin() {
    return Origin.read(location.source(), location.line());
  }
}
