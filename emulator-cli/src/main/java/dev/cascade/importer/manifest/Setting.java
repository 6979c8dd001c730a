package dev.cascade.importer.manifest;

import dev.cascade.importer.draft.Clues.Clue;
import dev.cascade.importer.draft.Shown;
import dev.cascade.models.compose.Variables;
import dev.cascade.models.manifest.Node;
import dev.cascade.scenario.Location;
import org.jspecify.annotations.Nullable;

/**
 * A variable, command line or configuration file of a program.
 *
 * @param value null if it comes from a Secret or ConfigMap that the files lack
 * @param isDeclared whether the program's source has its key, so that it is meant for this program
 */
public record Setting(
    String key, @Nullable String value, Node place, Kind kind, boolean isDeclared) {
  public Setting(String key, @Nullable String value, Node place, Kind kind) {
    this(key, value, place, kind, false);
  }

  /** A variable or property of the program's source. */
  public static Setting declared(Clue clue) {
    return new Setting(
        clue.name(),
        clue.text(),
        new Node(null, Location.of(clue.file(), clue.line(), 1)),
        Kind.VARIABLE,
        true);
  }

  /** The forms of a setting. */
  public enum Kind {
    VARIABLE,
    COMMAND,
    FILE
  }

  /** The key for notes. In a broken file it may be a piece of a value. */
  public Shown title() {
    return Shown.ifName(key, Variables.UNUSUAL_NAME);
  }

  public Clue clue(String name) {
    return Nodes.clue(place, name, value);
  }

  @Override
  public String toString() {
    return key;
  }
}
