package dev.cascade.scenario.config;

import dev.cascade.scenario.Location;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the source locations of a scenario's parts. For a scenario built in Java, the location is
 * just the scenario's name.
 */
public final class SourceLocations {
  private final Location fallback;
  private final @Nullable Tree spec;

  private SourceLocations(Location fallback, @Nullable Tree spec) {
    this.fallback = fallback;
    this.spec = spec;
  }

  /** Locations in the spec of a file. */
  public static SourceLocations in(Tree spec) {
    return new SourceLocations(spec.location(), spec);
  }

  /** Locations for a scenario built in Java. */
  public static SourceLocations unknown(String scenario) {
    return new SourceLocations(Location.of("scenario " + scenario), null);
  }

  /**
   * The location of the value at a path of keys and item names, or at the path's longest existing
   * prefix.
   */
  public Location of(String... path) {
    return find(path).map(Tree::location).orElse(fallback);
  }

  /** The location of a key in the mapping at a path. */
  public Location keyOf(String key, String... path) {
    return find(path).orElse(null) instanceof Mapping mapping ? mapping.keyLocation(key) : of(path);
  }

  /** The location of the first scalar below a path that equals this word. */
  public Location ofWord(String word, String... path) {
    Tree start = find(path).orElse(null);
    Location found = start == null ? null : search(start, word);
    return found == null ? of(path) : found;
  }

  /**
   * The location of a key at any depth of the mapping that has the word as a value; falls back to
   * the word.
   */
  public Location ofKeyBeside(String key, String word, String... path) {
    return find(path).stream()
        .flatMap(SourceLocations::mappings)
        .filter(
            mapping ->
                mapping.entries().keySet().stream().anyMatch(any -> word.equals(mapping.text(any))))
        .flatMap(SourceLocations::mappings)
        .filter(mapping -> mapping.get(key) != null)
        .map(mapping -> mapping.keyLocation(key))
        .findFirst()
        .orElseGet(() -> ofWord(word, path));
  }

  /**
   * The location of a value or key in the named item below a path, best one with replicas; falls
   * back to the item, then to the path.
   */
  public Location inItem(String name, String word, String... path) {
    Mapping item = item(name, path);
    if (item == null) {
      return ofWord(word, path);
    }
    Location value = search(item, word);
    return value != null
        ? value
        : mappings(item)
            .filter(mapping -> mapping.get(word) != null)
            .map(mapping -> mapping.valueLocation(word))
            .findFirst()
            .orElse(item.location());
  }

  private @Nullable Mapping item(String name, String... path) {
    return find(path).stream()
        .flatMap(SourceLocations::mappings)
        .skip(1)
        .filter(mapping -> name.equals(mapping.text("name")))
        .max(Comparator.comparing(mapping -> mapping.get("replicas") != null))
        .orElse(null);
  }

  /** The locations below a path, or only those of the named item there. */
  public SourceLocations part(@Nullable String item, String... path) {
    if (!has(path)) {
      return new SourceLocations(fallback, null);
    }
    return new SourceLocations(fallback, item == null ? find(path).orElse(null) : item(item, path));
  }

  /** The mappings with this target, which a pod may write without the name of its cluster. */
  public List<SourceLocations> callsTo(String target) {
    return find().stream()
        .flatMap(SourceLocations::mappings)
        .filter(
            call ->
                call.text("target") != null && ("/" + target).endsWith("/" + call.text("target")))
        .map(SourceLocations::in)
        .toList();
  }

  /** The location of a key's value at any depth, but not in lists, whose items are other parts. */
  public Optional<Location> ofOwn(String key) {
    if (!(spec instanceof Mapping mapping)) {
      return Optional.empty();
    }
    return mapping.get(key) != null
        ? Optional.of(mapping.valueLocation(key))
        : mapping.entries().values().stream()
            .flatMap(entry -> in(entry.value()).ofOwn(key).stream())
            .findFirst();
  }

  private static Stream<Mapping> mappings(Tree tree) {
    if (tree instanceof Mapping mapping) {
      return Stream.concat(
          Stream.of(mapping),
          mapping.entries().values().stream().flatMap(entry -> mappings(entry.value())));
    }
    return tree instanceof Sequence sequence
        ? sequence.items().stream().flatMap(SourceLocations::mappings)
        : Stream.empty();
  }

  /**
   * The location of a character of the expression at a path; falls back to the expression's start.
   *
   * @param line counted from 1
   * @param column counted from 1
   * @param key the expression's key in the mapping at the path; empty if the path leads to the
   *     expression itself
   */
  public Location ofCharacter(int line, int column, String key, String... path) {
    Tree tree = find(path).orElse(null);
    if (!key.isEmpty() && tree instanceof Mapping mapping && mapping.get(key) != null) {
      tree = mapping.get(key);
    }
    if (tree == null) {
      return fallback;
    }
    return tree instanceof Scalar scalar && line == 1
        ? scalar.location(column - 1)
        : tree.location();
  }

  /** The names of the items of the list at a path, also of those that could not be read. */
  public List<String> names(String... path) {
    return find(path).orElse(null) instanceof Sequence sequence ? sequence.names() : List.of();
  }

  /** How many items the list at a path has. */
  public int size(String... path) {
    return has(path) && find(path).orElse(null) instanceof Sequence sequence
        ? sequence.items().size()
        : 0;
  }

  /** The text at a path; empty if there is none. */
  public Optional<String> text(String... path) {
    return has(path)
            && find(path).orElse(null) instanceof Scalar scalar
            && !scalar.isNull()
            && !scalar.isBroken()
        ? Optional.of(scalar.text())
        : Optional.empty();
  }

  /** The keys of the mapping at a path. */
  public Collection<String> keys(String key) {
    return spec instanceof Mapping mapping && mapping.get(key) instanceof Mapping inner
        ? inner.entries().keySet()
        : List.of();
  }

  /** The location of the second item with this name in the list at a path. */
  public Location ofSecond(String name, String... path) {
    boolean again = false;
    if (find(path).orElse(null) instanceof Sequence sequence) {
      for (Tree item : sequence.items()) {
        if (item instanceof Mapping mapping && name.equals(mapping.text("name"))) {
          if (again) {
            return mapping.valueLocation("name");
          }
          again = true;
        }
      }
    }
    return of(path);
  }

  /** Whether a path exists. */
  public boolean has(String... path) {
    Tree tree = spec;
    for (String segment : path) {
      tree = child(tree, segment);
    }
    return tree != null;
  }

  private Optional<Tree> find(String... path) {
    Tree tree = spec;
    for (String segment : path) {
      Tree child = child(tree, segment);
      if (child == null) {
        break;
      }
      tree = child;
    }
    return Optional.ofNullable(tree);
  }

  private static @Nullable Tree child(@Nullable Tree tree, String segment) {
    if (tree instanceof Mapping mapping) {
      return mapping.get(segment);
    }
    if (tree instanceof Sequence sequence) {
      int index = sequence.find(segment);
      return index >= 0 ? sequence.items().get(index) : null;
    }
    return null;
  }

  private static @Nullable Location search(Tree tree, String word) {
    if (tree instanceof Scalar scalar) {
      return scalar.text().equals(word) ? scalar.location() : null;
    }
    Iterable<Tree> children =
        tree instanceof Sequence sequence
            ? sequence.items()
            : ((Mapping) tree).entries().values().stream().map(Mapping.Entry::value).toList();
    for (Tree child : children) {
      Location found = search(child, word);
      if (found != null) {
        return found;
      }
    }
    return null;
  }
}
