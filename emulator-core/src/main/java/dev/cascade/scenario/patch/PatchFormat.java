package dev.cascade.scenario.patch;

import dev.cascade.scenario.Forms;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.Rendering;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.RecordBinder;
import dev.cascade.scenario.config.RecordWriter;
import dev.cascade.scenario.config.Relocation;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Kind;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.scenario.patch.Change.Operation;
import dev.cascade.text.Masking;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads patches from files and options, keeping their locations for errors, and writes them. */
public final class PatchFormat {
  private PatchFormat() {}

  /** Reads a mapping of paths to new values, such as {@code set}; anything else sets nothing. */
  public static ScenarioPatch settings(@Nullable Tree settings) {
    return settings instanceof Mapping mapping ? each(Operation.SET, mapping) : ScenarioPatch.EMPTY;
  }

  /** Reads a values file, which is merged into the spec. */
  public static ScenarioPatch values(Mapping values) {
    return each(Operation.MERGE, values);
  }

  private static ScenarioPatch each(Operation operation, Mapping mapping) {
    List<Change> changes = new ArrayList<>();
    mapping
        .entries()
        .forEach(
            (path, entry) -> changes.add(new Change(operation, path, entry.value(), entry.key())));
    return new ScenarioPatch(changes);
  }

  /** Reads the argument of {@code --set}: {@code path=value}. */
  public static ScenarioPatch option(String setting, Problems problems) {
    Location at = locationOf(setting);
    int equals = setting.indexOf('=');
    if (equals < 1) {
      problems.error(at, "A setting is path=value. Maybe configuration.rate=200/s?");
      return ScenarioPatch.EMPTY;
    } else if (setting.startsWith(Masking.MASK, equals + 1)
        || setting.substring(0, equals).contains(Masking.MASK)) {
      problems.error(
          at, "The stars stand for a withheld value.\n  Maybe write that value in their place?");
      return ScenarioPatch.EMPTY;
    }
    Tree value = yaml(setting.substring(equals + 1), at, problems);
    return value == null
        ? ScenarioPatch.EMPTY
        : new ScenarioPatch(
            List.of(new Change(Operation.SET, setting.substring(0, equals), value, at)));
  }

  /** The location of the values that an argument of {@code --set} has. */
  public static Location locationOf(String setting) {
    return Location.of("--set " + setting);
  }

  /** Returns such an argument with a mask in place of its value. */
  public static String masked(String setting) {
    return setting.split("=", 2)[0] + "=" + Masking.MASK;
  }

  /** Reads the changes of a valid mitigation: its {@code set}, then its {@code patch}. */
  public static ScenarioPatch mitigation(Mapping mitigation, Problems problems) {
    List<Change> changes = new ArrayList<>();
    if (mitigation.get("patch") instanceof Sequence list) {
      for (Tree item : list.items()) {
        Forms.Change form =
            new RecordBinder(new Problems()).bind(item, Forms.Change.class).orElseThrow();
        Location at = ((Mapping) item).valueLocation("path");
        Tree value = ((Mapping) item).get("value"); // unlike the form's, it may be YAML's null
        if (value == null && form.op() != Forms.Change.Op.REMOVE) {
          problems.error(item.location(), "The change has no value. Maybe add the key value?");
          continue;
        }
        value = Objects.requireNonNullElse(value, Tree.emptyMapping(at));
        changes.add(new Change(Operation.valueOf(form.op().name()), form.path(), value, at));
      }
    }
    return settings(mitigation.get("set")).then(new ScenarioPatch(changes));
  }

  /** Writes a mitigation that consists of a patch. */
  public static Tree mitigation(String name, ScenarioPatch patch) {
    List<Tree> items = new ArrayList<>();
    for (Change change : patch.changes()) {
      Map<String, @Nullable Object> item = new LinkedHashMap<>();
      item.put("op", change.operation().word());
      item.put("path", change.path());
      item.put("value", change.operation() == Operation.REMOVE ? null : change.value());
      items.add(RecordWriter.mapping(item));
    }
    Map<String, Object> mitigation = new LinkedHashMap<>();
    mitigation.put("name", name);
    mitigation.put("patch", RecordWriter.list(items));
    return Relocation.of(
        RecordWriter.mapping(mitigation), any -> Location.of("mitigation " + name));
  }

  /** The values that a patch puts into a scenario. */
  public static List<Tree> valuesOf(ScenarioPatch patch) {
    return patch.changes().stream().map(Change::value).toList();
  }

  /** A value that is given in Java. A tree from a file keeps its locations. */
  static Tree value(Object value, Location at) {
    if (value instanceof Tree tree) {
      return tree;
    }
    if (!(value instanceof String text)) {
      return Relocation.of(Rendering.value(value), any -> at);
    }
    Problems problems = new Problems();
    Tree tree = yaml(text, at, problems);
    problems.throwIfAny();
    return Objects.requireNonNull(tree);
  }

  private static @Nullable Tree yaml(String text, Location at, Problems problems) {
    Tree value =
        text.isBlank()
            ? Scalar.of(at, "", Kind.TEXT)
            : YamlParser.parse(new ScenarioSource(at.source(), text), problems);
    return value == null ? null : Relocation.of(value, any -> at);
  }
}
