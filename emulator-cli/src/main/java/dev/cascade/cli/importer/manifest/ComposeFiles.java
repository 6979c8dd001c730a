package dev.cascade.cli.importer.manifest;

import dev.cascade.cli.importer.draft.ImportException;
import dev.cascade.cli.importer.draft.Input;
import dev.cascade.cli.importer.draft.Shown;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.config.Tree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files of a compose project as one: interpolated, included, extended and overridden. */
final class ComposeFiles {
  /** Bounds the files that include or extend each other, and the length of such chains. */
  private static final int MAX_FILES = 200;

  private static final int MAX_CHAIN = 20;
  private static final Pattern BASE =
      Pattern.compile("(?:.*[/\\\\])?((?:docker-)?compose)(\\.ya?ml)");

  /** Keys that may be a list of names, with or without values, or a mapping. */
  private static final List<String> NAMED =
      List.of("environment", "labels", "depends_on", "networks");

  private final Notes notes;
  private final Map<String, Input> inputs = new LinkedHashMap<>();
  private final Map<String, Node> parsed = new LinkedHashMap<>();
  private final Set<String> merged = new TreeSet<>();
  private Tree project;

  final Variables variables = new Variables();

  ComposeFiles(List<Input> files, Notes notes) {
    this.notes = notes;
    List<Input> ordered = new ArrayList<>(files);
    ordered.sort(
        Comparator.comparing((Input file) -> !BASE.matcher(file.name()).matches())
            .thenComparing(file -> file.name().contains(".override.")));
    Input first = ordered.get(0);
    Matcher base = BASE.matcher(first.name());
    Input override =
        files.size() == 1 && base.matches()
            ? first.sibling(base.group(1) + ".override" + base.group(2))
            : null;
    if (override != null) {
      ordered.add(override);
    }
    Input source = first.sibling(".env");
    if (source != null) {
      variables.read(source).forEach((name, value) -> variables.values.put(name, value.text()));
    }
    project = Tree.emptyMapping(Location.of(first.name(), 1, 1));
    ordered.forEach(this::add);
    if (services().isEmpty()) {
      throw new ImportException(
          first.name(), "The compose file has no services. Maybe it is cut off?");
    }
  }

  Node project() {
    return Node.of(project);
  }

  Map<String, Node> services() {
    return project().get("services").entries();
  }

  /** The file that a path means, relative to the file that has the path; null if there is none. */
  @Nullable Input file(Node place, String path) {
    Input owner = inputs.get(place.location().source());
    boolean isRelative =
        !path.isEmpty() && !path.startsWith("/") && path.chars().noneMatch(Character::isISOControl);
    return owner == null || !isRelative ? null : owner.sibling(path);
  }

  /** The files of a folder that a place names, by their paths within it. */
  Map<String, Input> folder(Node place, String path) {
    Input owner = inputs.get(place.location().source());
    return owner == null || !path.startsWith(".") ? Map.of() : owner.folder(path);
  }

  private void add(Input file) {
    if (!merged.add(file.name())) {
      return;
    }
    Node document = parse(file);
    for (Node include : document.items("include")) {
      for (Node path : include.get("path").or(include).items()) {
        Input included = file(path, path.text());
        if (included == null) {
          notes.add(path, "Files that are not there are left out", Shown.of("include"));
        } else {
          add(included);
        }
      }
    }
    Map<String, Tree.Mapping.Entry> services = new LinkedHashMap<>();
    document
        .get("services")
        .entries()
        .forEach(
            (name, service) ->
                services.put(
                    name,
                    new Tree.Mapping.Entry(service.location(), extended(service, document, 0))));
    if (document.tree() instanceof Tree.Mapping mapping) {
      Location location = document.location();
      project =
          merge(
              project,
              mapping.with("services", location, new Tree.Mapping(location, services)),
              "");
    }
  }

  private Node parse(Input file) {
    Node known = parsed.get(file.name());
    if (known != null) {
      return known;
    }
    if (inputs.size() >= MAX_FILES) {
      throw new ImportException(
          file.name(), "The project has more than 200 files. Maybe they include each other?");
    }
    inputs.put(file.name(), file);
    Tree whole = Tree.emptyMapping(Location.of(file.name(), 1, 1));
    for (Node document : Documents.parse(file.name(), Documents.text(file))) {
      if (document.tree() instanceof Tree.Mapping mapping) {
        Tree own =
            interpolated(mapping.only(List.of("name", "include", "services", "configs")), "");
        whole = Node.of(whole).entries().isEmpty() ? own : merge(whole, own, "");
      }
    }
    parsed.put(file.name(), Node.of(whole));
    return Node.of(whole);
  }

  /** Substitutes variables, and writes lists of names as mappings. */
  private Tree interpolated(Tree tree, String key) {
    Location location = tree.location();
    if (tree instanceof Tree.Scalar scalar) {
      return scalar.text().contains("$")
          ? Tree.Scalar.of(location, variables.expand(scalar.text(), Node.of(tree)), Tree.Kind.TEXT)
          : tree;
    }
    Map<String, Tree.Mapping.Entry> entries = new LinkedHashMap<>();
    if (tree instanceof Tree.Sequence sequence) {
      List<Tree> items = sequence.items().stream().map(item -> interpolated(item, "")).toList();
      if (!NAMED.contains(key)) {
        return new Tree.Sequence(location, items);
      }
      for (Tree item : items) {
        String[] pair = Node.of(item).text().split("=", 2);
        Tree value =
            Tree.Scalar.of(
                item.location(),
                pair.length > 1 ? pair[1] : "",
                pair.length > 1 ? Tree.Kind.TEXT : Tree.Kind.NULL);
        entries.put(pair[0], new Tree.Mapping.Entry(item.location(), value));
      }
    } else if (tree instanceof Tree.Mapping mapping) {
      mapping
          .entries()
          .forEach(
              (name, entry) ->
                  entries.put(
                      name,
                      new Tree.Mapping.Entry(
                          entry.key(),
                          interpolated(entry.value(), name.startsWith("!") ? key : name))));
    }
    return new Tree.Mapping(location, entries);
  }

  private Tree extended(Node service, Node document, int depth) {
    Tree own = Objects.requireNonNull(service.tree());
    Node parent = service.get("extends");
    if (!parent.exists()) {
      return own;
    }
    if (depth > MAX_CHAIN) {
      throw new ImportException(
          parent.place(), "This service extends itself. Maybe remove one extends?");
    }
    Node source = document;
    if (parent.get("file").exists()) {
      Input file = file(parent, parent.text("file"));
      source = file == null ? parent.get("file") : parse(file);
    }
    Node base = source.get("services", parent.get("service").or(parent).text());
    if (!base.exists()) {
      notes.add(parent, "Files that are not there are left out", Shown.of("extends"));
      return own;
    }
    Tree both = merge(extended(base, source, depth + 1), own, "");
    return both instanceof Tree.Mapping mapping
        ? new Tree.Mapping(own.location(), mapping.entries())
        : both;
  }

  /** Merges as compose does: mappings by key, and lists by appending, except for commands. */
  private static Tree merge(@Nullable Tree base, Tree other, String key) {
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
      return new Tree.Sequence(
          first.location(),
          Stream.concat(first.items().stream(), second.items().stream()).toList());
    }
    return base instanceof Tree.Mapping && !Node.of(other).exists() ? base : other;
  }
}
