package dev.cascade.scenario.patch;

import dev.cascade.scenario.Location;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.patch.Change.Operation;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An immutable list of changes to a scenario, applied in order.
 *
 * <pre>{@code
 * ScenarioPatch.EMPTY
 *     .set("load.users.rate", "200/s")
 *     .add("method", "{name: crash-db, at: 30s, action: crash, target: db}")
 *     .remove("method.restart")
 * }</pre>
 *
 * <p>Paths are those of {@code --set}. List items are addressed by name or, without one, by target,
 * path or zero-based index. Paths into a topology entry may omit {@code config}. A path is checked
 * when the patch is applied.
 *
 * <p>A string value is YAML, as in {@code --set}. Other values are written as a file has them:
 * numbers, booleans, durations, lists, maps, records of settings, steps, entries and link rules.
 */
public final class ScenarioPatch {
  /** The patch that changes nothing. */
  public static final ScenarioPatch EMPTY = new ScenarioPatch(List.of());

  private final List<Change> changes;

  ScenarioPatch(List<Change> changes) {
    this.changes = List.copyOf(changes);
  }

  /**
   * Also replaces the value at a path, or sets one that the scenario leaves at its default.
   *
   * @throws dev.cascade.scenario.ScenarioException if the value is a string but not YAML
   */
  public ScenarioPatch set(String path, Object value) {
    return and(Operation.SET, path, value);
  }

  /**
   * Also appends an item to the list at a path. A list that the scenario leaves out starts empty.
   *
   * @throws dev.cascade.scenario.ScenarioException if the value is a string but not YAML
   */
  public ScenarioPatch add(String path, Object value) {
    return and(Operation.ADD, path, value);
  }

  /**
   * Also removes the list item or key at a path, which must exist; a removed setting has its
   * default. To leave out a step that a property names, set its {@code enabled} to false instead.
   */
  public ScenarioPatch remove(String path) {
    return and(Operation.REMOVE, path, Tree.emptyMapping(Location.of(path)));
  }

  /** The changes of this patch, followed by those of another. */
  public ScenarioPatch then(ScenarioPatch next) {
    return new ScenarioPatch(Stream.concat(changes.stream(), next.changes.stream()).toList());
  }

  /** The path of each change, in order. */
  public List<String> paths() {
    return changes.stream().map(Change::path).toList();
  }

  List<Change> changes() {
    return changes;
  }

  private ScenarioPatch and(Operation operation, String path, Object value) {
    Location at = Location.of("patch (%s %s)".formatted(operation.word(), path));
    Change change = new Change(operation, path, PatchFormat.value(value, at), at);
    return then(new ScenarioPatch(List.of(change)));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ScenarioPatch patch && changes.equals(patch.changes);
  }

  @Override
  public int hashCode() {
    return changes.hashCode();
  }

  /** The changes in one line: {@code set duration=2m, remove method.restart}. */
  @Override
  public String toString() {
    return changes.stream().map(Change::toString).collect(Collectors.joining(", "));
  }
}
