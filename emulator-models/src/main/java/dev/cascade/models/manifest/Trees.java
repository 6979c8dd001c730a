package dev.cascade.models.manifest;

import dev.cascade.scenario.Location;
import dev.cascade.scenario.config.RecordWriter;
import dev.cascade.scenario.config.Relocation;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Builds and merges settings, which keep the places that they were read from. No API. */
public final class Trees {
  private Trees() {}

  /** Sets a key to a tree, or to a plain value that was read at a node. */
  public static Mapping put(Mapping keys, String key, Object value, Node place) {
    return keys.with(key, place.location(), at(place.location(), value));
  }

  static Tree at(Location place, Object value) {
    return value instanceof Tree tree
        ? tree
        : Relocation.of(RecordWriter.write(value), any -> place);
  }

  public static Mapping empty(Node place) {
    return Tree.emptyMapping(place.location());
  }

  /** The mapping below a key; an empty one if there is none. */
  public static Mapping below(Mapping parent, String key) {
    return parent.get(key) instanceof Mapping child ? child : Tree.emptyMapping(parent.location());
  }

  /** The items below a key; none if it has no list. */
  public static List<Tree> items(Mapping parent, String key) {
    return parent.get(key) instanceof Sequence list ? list.items() : List.of();
  }

  /** Stands for a value whose error has been reported. */
  static Tree broken(Location place) {
    return Scalar.of(place, "", Tree.Kind.BROKEN);
  }

  static boolean isNull(@Nullable Tree tree) {
    return tree instanceof Scalar scalar && scalar.isNull();
  }

  /** The keys of both, also inside mappings. The upper ones win, even if they are null. */
  public static Mapping merged(Mapping lower, Mapping upper) {
    Map<String, Mapping.Entry> all = new LinkedHashMap<>(lower.entries());
    upper
        .entries()
        .forEach(
            (key, entry) ->
                all.put(
                    key,
                    entry.value() instanceof Mapping inner && lower.get(key) instanceof Mapping old
                        ? new Mapping.Entry(entry.key(), merged(old, inner))
                        : entry));
    return new Mapping(lower.location(), all);
  }

  static Mapping withoutNulls(Mapping keys) {
    Mapping inner =
        mapped(keys, (key, value) -> value instanceof Mapping child ? withoutNulls(child) : value);
    return inner.without(
        keys.entries().keySet().stream().filter(key -> isNull(keys.get(key))).toList());
  }

  /** A mapping with the same keys and other values. */
  static Mapping mapped(Mapping keys, BiFunction<String, Tree, Tree> change) {
    Map<String, Mapping.Entry> all = new LinkedHashMap<>();
    keys.entries()
        .forEach(
            (key, entry) ->
                all.put(key, new Mapping.Entry(entry.key(), change.apply(key, entry.value()))));
    return new Mapping(keys.location(), all);
  }
}
