package dev.cascade.importer.facts;

import dev.cascade.scenario.Location;
import dev.cascade.scenario.config.Tree;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Edits files of facts statement by statement. Keys and names alternate along a path. */
public final class FactTrees {
  /** The keys whose values can also stand in the deployment's files. */
  private static final String LIMITS =
      "replicas|processes|threads|workerTimeout|timeout|retries|pool|failures|window|openFor";

  private record Item(String name, Tree value) {}

  private FactTrees() {}

  /** The entries of a mapping, or of a list of names with or without values. */
  private static List<Item> items(Tree tree) {
    List<Item> items = new ArrayList<>();
    if (tree instanceof Tree.Mapping mapping) {
      mapping.entries().forEach((name, entry) -> items.add(new Item(name, entry.value())));
    } else if (tree instanceof Tree.Sequence list) {
      list.items()
          .forEach(
              one ->
                  items.addAll(
                      one instanceof Tree.Scalar name
                          ? List.of(new Item(name.text(), Tree.emptyMapping(one.location())))
                          : items(one)));
    }
    return items;
  }

  private static Tree tree(List<Item> items, List<String> path, Location at) {
    Tree.Mapping keys = Tree.emptyMapping(at);
    List<Tree> names = new ArrayList<>();
    for (Item one : items) {
      keys = keys.with(one.name(), at, one.value());
      names.add(
          items(one.value()).isEmpty()
              ? Tree.Scalar.of(at, one.name(), Tree.Kind.TEXT)
              : keys.only(List.of(one.name())));
    }
    return path.size() % 2 == 0 || path.get(path.size() - 1).equals("breaker")
        ? keys
        : new Tree.Sequence(at, names);
  }

  private static List<String> and(List<String> path, String... more) {
    return Stream.concat(path.stream(), Stream.of(more)).toList();
  }

  /** All nodes by their paths, as they are written. */
  public static Map<List<String>, Tree> nodes(Tree facts) {
    Map<List<String>, Tree> nodes = new LinkedHashMap<>();
    collect(facts, List.of(), nodes);
    return nodes;
  }

  private static void collect(Tree tree, List<String> path, Map<List<String>, Tree> nodes) {
    nodes.put(path, tree);
    items(tree).forEach(one -> collect(one.value(), and(path, one.name()), nodes));
  }

  /** A path with one spelling for the keys that state the same. */
  public static List<String> subject(List<String> path) {
    return path.stream()
        .map(key -> key.equals("add") ? "services" : key.equals("onlyCalls") ? "calls" : key)
        .toList();
  }

  /** The old facts, and those of the new ones about which they say nothing. */
  public static Tree completed(Tree old, Tree now) {
    return completed(old, now, List.of(), nodes(old).keySet());
  }

  private static Tree completed(Tree old, Tree now, List<String> path, Set<List<String>> stated) {
    if (items(now).isEmpty() || (path.equals(List.of("users")) && stated.contains(path))) {
      return old;
    }
    List<Item> rest = items(now);
    List<Item> all = new ArrayList<>();
    for (Item own : items(old)) {
      int same = rest.stream().map(Item::name).toList().indexOf(own.name());
      all.add(
          same < 0
              ? own
              : new Item(
                  own.name(),
                  completed(
                      own.value(), rest.remove(same).value(), and(path, own.name()), stated)));
    }
    for (Item one : rest) {
      List<String> own = and(path, one.name());
      Tree value = one.value();
      if (value instanceof Tree.Scalar
          ? stated.stream().map(FactTrees::subject).noneMatch(subject(own)::equals)
          : !contradicts(own, stated)) {
        all.add(
            new Item(
                one.name(),
                items(value).isEmpty()
                    ? value
                    : completed(Tree.emptyMapping(value.location()), value, own, stated)));
      }
    }
    return tree(all, path, old.location());
  }

  /** Whether a path states a call that the others rule out, or rules out one that they state. */
  private static boolean contradicts(List<String> path, Set<List<String>> stated) {
    if (path.size() < 4 || path.size() % 2 == 1) {
      return false;
    }
    List<String> owner = path.subList(0, path.size() - 2);
    String target = path.get(path.size() - 1);
    boolean isCalled =
        stated.stream()
            .map(FactTrees::subject)
            .anyMatch(
                one ->
                    Collections.indexOfSubList(one, subject(owner)) == 0
                        && Collections.indexOfSubList(one, List.of("calls", target)) > 0);
    return switch (path.get(owner.size())) {
      case "neverCalls" -> isCalled;
      case "calls", "onlyCalls" ->
          (!isCalled && stated.contains(and(owner, "onlyCalls")))
              || Stream.of(owner, path.subList(0, 2))
                  .anyMatch(one -> stated.contains(and(one, "neverCalls", target)));
      default -> false;
    };
  }

  /** The facts without the limits that are bound to no variable or file. */
  public static Tree withoutLiterals(Tree facts) {
    if (facts instanceof Tree.Sequence list) {
      return new Tree.Sequence(
          list.location(), list.items().stream().map(FactTrees::withoutLiterals).toList());
    }
    if (!(facts instanceof Tree.Mapping all)) {
      return facts;
    }
    Tree.Mapping rest = all;
    for (Item one : items(all)) {
      String text = one.name().matches(LIMITS) ? all.text(one.name()) : null;
      rest =
          text != null && Value.parse(text).key().isEmpty()
              ? rest.without(List.of(one.name()))
              : rest.with(one.name(), all.keyLocation(one.name()), withoutLiterals(one.value()));
    }
    return rest;
  }
}
