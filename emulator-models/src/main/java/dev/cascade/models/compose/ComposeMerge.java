package dev.cascade.models.compose;

import dev.cascade.models.manifest.Node;
import dev.cascade.scenario.config.Tree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Puts one compose file or service over another (compose-go e70e961, package override). */
final class ComposeMerge {
  private ComposeMerge() {}

  /** Merges mappings by key, and lists by appending, except for commands. */
  static Tree merge(@Nullable Tree base, Tree other, String key) {
    if (other instanceof Tree.Mapping mapping) {
      Tree replacement = mapping.get("!override");
      if (replacement != null) {
        return replacement;
      }
      Tree.Mapping before =
          base instanceof Tree.Mapping known ? known : Tree.emptyMapping(other.location());
      Map<String, Tree.Mapping.Entry> entries = new LinkedHashMap<>(before.entries());
      mapping
          .entries()
          .forEach(
              (name, entry) -> {
                if (entry.value() instanceof Tree.Mapping tagged && tagged.get("!reset") != null) {
                  entries.remove(name);
                } else {
                  entries.put(
                      name,
                      new Tree.Mapping.Entry(
                          entry.key(), merge(before.get(name), entry.value(), name)));
                }
              });
      return new Tree.Mapping(before.location(), entries);
    }
    if (base instanceof Tree.Sequence first
        && other instanceof Tree.Sequence second
        && !key.matches("command|entrypoint|test")) {
      Map<Object, Tree> items = new LinkedHashMap<>();
      Stream.concat(first.items().stream(), second.items().stream())
          .forEach(item -> items.put(identity(Node.of(item), key), item));
      return new Tree.Sequence(first.location(), List.copyOf(items.values()));
    }
    return base instanceof Tree.Mapping && !Node.of(other).exists() ? base : other;
  }

  /** An item of a list replaces an earlier one with the same identity. */
  private static Object identity(Node item, String key) {
    String[] parts = item.text().split(":", 3);
    String target = item.text("target");
    return switch (key) {
      case "volumes" -> target.isEmpty() ? parts[Math.min(1, parts.length - 1)] : target;
      case "configs" -> target.isEmpty() ? "/" + item.get("source").or(item).text() : target;
      default -> item.text().isEmpty() || key.equals("env_file") ? item.location() : item.text();
    };
  }
}
