package dev.cascade.cli.text;

import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.scenario.patch.ScenarioDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A value as a scenario's file has it, without defaults. References to {@code configuration} are
 * followed.
 *
 * @param tree the value; null if the file leaves it out
 * @param path its place, as {@code --set} takes it
 * @param configuration the values that references name
 */
record FileValue(@Nullable Tree tree, String path, @Nullable Tree configuration) {
  /** The {@code spec} of a scenario, with its overrides and mitigations merged in. */
  static FileValue specOf(Scenario scenario) {
    Tree spec = ScenarioDocument.parse("the scenario", scenario.merged()).spec();
    return new FileValue(spec, "", child(spec, "configuration"));
  }

  /** The value of a key; unset if there is none. */
  FileValue get(String key) {
    FileValue here = resolved();
    return here.at(child(here.tree, key), key);
  }

  /** The value at a path of keys that are joined by dots; unset if there is none. */
  FileValue find(String keys) {
    FileValue value = this;
    for (String key : keys.split("\\.", -1)) {
      value = value.get(key);
    }
    return value;
  }

  /** The settings of a topology entry, whose paths leave out the key {@code config}. */
  FileValue config() {
    return new FileValue(get("config").tree, path, configuration);
  }

  /** The items of a list; none for other values. */
  List<FileValue> items() {
    FileValue here = resolved();
    List<FileValue> items = new ArrayList<>();
    if (here.tree instanceof Sequence list) {
      List<@Nullable String> labels = list.labels();
      for (int i = 0; i < labels.size(); i++) {
        String label = labels.get(i);
        boolean isUsable =
            label != null
                && label.matches("[^.=]+")
                && labels.indexOf(label) == labels.lastIndexOf(label);
        items.add(here.at(list.items().get(i), String.valueOf(isUsable ? label : i)));
      }
    }
    return items;
  }

  /** This value and all that it contains. */
  Stream<FileValue> descendants() {
    Stream<FileValue> children =
        resolved().tree instanceof Mapping mapping
            ? mapping.entries().keySet().stream().map(this::get)
            : items().stream();
    return Stream.concat(Stream.of(this), children.flatMap(FileValue::descendants));
  }

  boolean isSet() {
    Tree value = resolved().tree;
    return value != null && !(value instanceof Scalar scalar && scalar.isNull());
  }

  /** The text of a scalar; empty for other values. */
  String text() {
    return resolved().tree instanceof Scalar scalar ? scalar.text() : "";
  }

  /** The argument of {@code --set} that puts another value here. */
  String setting(String value) {
    return path + "=" + value;
  }

  /** Follows references; the reader has refused cycles. */
  private FileValue resolved() {
    if (tree instanceof Scalar scalar && scalar.text().matches("\\$\\([^()\\s]+\\)")) {
      String name = scalar.text().substring(2, scalar.text().length() - 1);
      return new FileValue(child(configuration, name), "configuration." + name, configuration)
          .resolved();
    }
    return this;
  }

  private FileValue at(@Nullable Tree value, String segment) {
    return new FileValue(value, path.isEmpty() ? segment : path + "." + segment, configuration);
  }

  private static @Nullable Tree child(@Nullable Tree parent, String key) {
    return parent instanceof Mapping mapping ? mapping.get(key) : null;
  }
}
