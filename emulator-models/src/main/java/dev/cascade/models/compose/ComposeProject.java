package dev.cascade.models.compose;

import dev.cascade.models.manifest.Node;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.config.Tree;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The files of a compose project as one: interpolated, included, extended and overridden. No API.
 *
 * @param <F> a file
 */
public class ComposeProject<F> {
  /** Bounds the files that include or extend each other, and the length of such chains. */
  private static final int MAX_FILES = 200;

  private static final int MAX_CHAIN = 20;

  /**
   * The folder that a file's paths start from, and the variables for its text.
   *
   * @param prefix leads from the anchor's folder to that folder
   */
  private record Scope<F>(F anchor, String prefix, Variables variables) {}

  /** The keys that are read. The importer needs no volumes and secrets. */
  private static final List<String> KEYS =
      List.of("name", "include", "services", "configs", "volumes", "secrets");

  /** Keys that may be a list of names, with or without values, or a mapping. */
  private static final List<String> NAMED =
      List.of("environment", "labels", "depends_on", "networks");

  private final ProjectFiles<F> reader;

  /** Whether it is read as Compose would on this machine. */
  private final boolean isExact;

  private final Set<String> valuesFromFiles = new TreeSet<>();
  private final List<Variables> allVariables = new ArrayList<>();
  private final Map<String, Scope<F>> scopes = new LinkedHashMap<>();
  private final Map<String, Node> parsed = new LinkedHashMap<>();
  private final Set<String> merged = new TreeSet<>();
  private Tree project;
  private boolean isRendered;

  private final Variables variables;

  /** Takes files of which later ones override earlier ones. A usual main file brings its own. */
  public ComposeProject(ProjectFiles<F> reader, List<F> files) {
    this.reader = reader;
    this.isExact = reader.environment().isPresent();
    this.variables = variablesWith(reader.environment().orElse(Map.of()));
    F first = files.getFirst();
    List<F> ordered =
        files.size() == 1 && ComposeDefaults.isMain(reader.name(first))
            ? ComposeDefaults.with(reader, first)
            : files;
    project = Tree.emptyMapping(Location.of(reader.name(first), 1, 1));
    Scope<F> scope = new Scope<>(ordered.get(0), "", variables);
    Map<String, Node> read = new LinkedHashMap<>();
    // Compose reads its own settings first, so that any line can use them.
    ComposeDefaults.settings(reader, first)
        .forEach((name, value) -> setUnlessInherited(name, value));
    readVariables(new Scope<>(first, "", variables), ".env", read);
    read.forEach((name, value) -> setUnlessInherited(name, value));
    variables.values.putIfAbsent("COMPOSE_PROJECT_NAME", projectName(ordered));
    ordered.forEach(file -> add(file, scope));
    if (services().isEmpty()) {
      throw reader.failure(
          reader.name(first), "The compose file has no services. Maybe it is cut off?");
    }
  }

  private String projectName(List<F> files) {
    String name = reader.folderName(files.getFirst());
    for (F file : files) {
      for (Node document : reader.documents(file)) {
        String given = variables.expand(document.text("name"), document);
        name = given.isEmpty() ? name : given;
      }
    }
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_-]", "").replaceFirst("^[_-]+", "");
  }

  /** Returns false if neither the file nor an example of it is there. */
  private boolean readVariables(Scope<F> scope, String path, Map<String, Node> read) {
    F file = canFollow(path) ? reader.variablesAt(scope.anchor(), within(scope, path)) : null;
    if (file == null) {
      return false;
    }
    if (reader.sibling(scope.anchor(), within(scope, path)) == null) {
      reader.stoodIn(file);
    }
    scope.variables().read(reader.name(file), reader.text(file), read);
    read.values().forEach(value -> valuesFromFiles.add(value.text()));
    return true;
  }

  /** The variables of a service's containers. */
  public Map<String, Node> environment(String name, Node service) {
    Map<String, Node> given = new LinkedHashMap<>();
    Variables known = variablesWith(variables.values);
    service
        .get("environment")
        .entries()
        .forEach(
            (key, value) -> {
              String text = value.exists() ? value.text() : variables.values.get(key);
              if (text != null) {
                known.values.putIfAbsent(key, text);
              } else if (isExact) {
                return;
              }
              given.put(
                  key,
                  Node.of(
                      Tree.Scalar.of(value.location(), text == null ? "" : text, Tree.Kind.TEXT)));
            });
    Map<String, Node> environment = new LinkedHashMap<>();
    Set<String> seen = new TreeSet<>();
    for (Node entry : service.items("env_file")) {
      Scope<F> scope = new Scope<>(scope(entry).anchor(), scope(entry).prefix(), known);
      String path = entry.get("path").or(entry).text();
      F file = file(entry, path);
      boolean isRequired = !entry.text("required").equals("false");
      if ((file == null || seen.add(reader.name(file)))
          && !readVariables(scope, path, environment)
          && isRequired) {
        reader.missing(ProjectFiles.Missing.ENV_FILE, entry, name);
      }
    }
    environment.putAll(given);
    return environment;
  }

  /** The variables that the files use without a value or a default. */
  public Map<String, Node> unset() {
    Map<String, Node> unset = new LinkedHashMap<>();
    scopes.values().forEach(scope -> unset.putAll(scope.variables().unset));
    return unset;
  }

  /** Whether a service has no profile, or one that is switched on. */
  public boolean isActive(Node service) {
    List<String> active =
        List.of(variables.values.getOrDefault("COMPOSE_PROFILES", "").split(" *, *", -1));
    List<String> profiles = service.items("profiles").stream().map(Node::text).toList();
    return profiles.isEmpty()
        || active.contains("*")
        || profiles.stream().anyMatch(active::contains)
        || isRendered;
  }

  /**
   * Whether docker compose config wrote this: it names project and networks, and sorts services.
   */
  private static boolean isRendered(Node document) {
    Map<String, Node> services = document.get("services").entries();
    Collection<Node> networks = document.get("networks").entries().values();
    return document.get("name").exists()
        && !networks.isEmpty()
        && networks.stream().allMatch(network -> network.get("name").exists())
        && List.copyOf(services.keySet()).equals(services.keySet().stream().sorted().toList())
        && services.values().stream()
            .allMatch(
                service ->
                    !service.get("networks").entries().isEmpty()
                        || service.get("network_mode").exists());
  }

  public Node project() {
    return Node.of(project);
  }

  public Map<String, Node> services() {
    return project().get("services").entries();
  }

  private Scope<F> scope(Node place) {
    return Objects.requireNonNull(scopes.get(place.location().source()));
  }

  private boolean canFollow(String path) {
    return !path.isEmpty()
        && (isExact || !path.startsWith("/"))
        && path.chars().noneMatch(Character::isISOControl);
  }

  /** The file that a path means at this place; null if there is none. */
  public @Nullable F file(Node place, String path) {
    Scope<F> scope = scopes.get(place.location().source());
    return scope == null || !canFollow(path)
        ? null
        : reader.sibling(scope.anchor(), within(scope, path));
  }

  /** An included project has its own folder, and variables that those of its owner override. */
  private void include(Node include, Scope<F> owner) {
    List<F> files = new ArrayList<>();
    for (Node path : include.get("path").or(include).items()) {
      F included = file(path, path.text());
      if (included == null) {
        reader.missing(ProjectFiles.Missing.INCLUDE, path, "");
      } else {
        files.add(included);
      }
    }
    if (files.isEmpty()) {
      return;
    }
    Variables own = variablesWith(owner.variables().values);
    String folder = include.text("project_directory");
    Scope<F> scope =
        canFollow(folder)
            ? new Scope<>(owner.anchor(), within(owner, folder) + "/", own)
            : new Scope<>(files.get(0), "", own);
    Map<String, Node> read = new LinkedHashMap<>();
    include.items("env_file").forEach(path -> readVariables(owner, path.text(), read));
    if (!include.get("env_file").exists()) {
      readVariables(scope, ".env", read);
    }
    read.forEach((name, value) -> own.values.putIfAbsent(name, value.text()));
    files.forEach(file -> add(file, scope));
  }

  private void add(F file, Scope<F> scope) {
    if (!merged.add(reader.name(file))) {
      return;
    }
    Node document = parse(file, scope);
    document.items("include").forEach(include -> include(include, scope));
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
          ComposeMerge.merge(
              project,
              mapping.with("services", location, new Tree.Mapping(location, services)),
              "");
    }
  }

  private Node parse(F file, Scope<F> scope) {
    Node known = parsed.get(reader.name(file));
    if (known != null) {
      return known;
    }
    if (scopes.size() >= MAX_FILES) {
      throw reader.failure(
          reader.name(file), "The project has more than 200 files. Maybe they include each other?");
    }
    scopes.put(reader.name(file), scope);
    Tree whole = Tree.emptyMapping(Location.of(reader.name(file), 1, 1));
    for (Node document : reader.documents(file)) {
      if (document.tree() instanceof Tree.Mapping mapping) {
        isRendered = !isExact && scopes.size() == 1 && isRendered(document);
        Tree own = interpolated(mapping.only(isExact ? KEYS : KEYS.subList(0, 4)), "");
        whole = Node.of(whole).entries().isEmpty() ? own : ComposeMerge.merge(whole, own, "");
      }
    }
    parsed.put(reader.name(file), Node.of(whole));
    return Node.of(whole);
  }

  /** Substitutes variables, and writes lists of names as mappings. */
  private Tree interpolated(Tree tree, String key) {
    Location location = tree.location();
    if (tree instanceof Tree.Scalar scalar) {
      return scalar.text().contains("$")
          ? Tree.Scalar.of(
              location,
              scope(Node.of(tree)).variables().expand(scalar.text(), Node.of(tree)),
              Tree.Kind.TEXT)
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
        String inherited =
            key.equals("environment") ? scope(Node.of(item)).variables().values.get(pair[0]) : null;
        String text = pair.length > 1 ? pair[1] : inherited;
        Tree value =
            Tree.Scalar.of(
                item.location(),
                text == null ? "" : text,
                text == null ? Tree.Kind.NULL : Tree.Kind.TEXT);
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

  /** Expands the short forms of build and env_file, which merge as their long forms do. */
  private static Tree inLongForm(Tree tree) {
    if (!(tree instanceof Tree.Mapping written)) {
      return tree;
    }
    Tree.Mapping service = written;
    if (service.get("build") instanceof Tree.Scalar context && !context.isNull()) {
      Location at = context.location();
      service = service.with("build", at, Tree.emptyMapping(at).with("context", at, context));
    }
    if (service.get("env_file") instanceof Tree.Scalar path && !path.isNull()) {
      service =
          service.with(
              "env_file", path.location(), new Tree.Sequence(path.location(), List.of(path)));
    }
    return service;
  }

  private Tree extended(Node service, Node document, int depth) {
    Tree own = inLongForm(Objects.requireNonNull(service.tree()));
    Node parent = service.get("extends");
    if (!parent.exists()) {
      return own;
    }
    if (depth > MAX_CHAIN) {
      throw reader.failure(
          parent.place(), "This service extends itself. Maybe remove one extends?");
    }
    Node source = document;
    if (parent.get("file").exists()) {
      F file = file(parent, parent.text("file"));
      source =
          file == null
              ? parent.get("file")
              : parse(file, new Scope<>(file, "", scope(parent).variables()));
    }
    Node base = source.get("services", parent.get("service").or(parent).text());
    if (!base.exists()) {
      reader.missing(ProjectFiles.Missing.EXTENDS, parent, "");
      return own;
    }
    Tree both = ComposeMerge.merge(extended(base, source, depth + 1), own, "");
    return both instanceof Tree.Mapping mapping
        ? new Tree.Mapping(own.location(), mapping.entries())
        : both;
  }

  private Variables variablesWith(Map<String, String> values) {
    allVariables.add(Variables.ofCompose(values, reader::failure));
    return allVariables.getLast();
  }

  private void setUnlessInherited(String name, Node value) {
    if (!reader.environment().orElse(Map.of()).containsKey(name)) {
      variables.values.put(name, value.text());
    }
  }

  private static String within(Scope<?> scope, String path) {
    return path.startsWith("/") ? path : scope.prefix() + path;
  }

  /** Whether a place is in one of its compose files. */
  protected boolean isOwn(Node place) {
    return scopes.containsKey(place.location().source());
  }

  /** The file from whose folder the paths at such a place start, with their {@link #prefix}. */
  protected F anchor(Node place) {
    return scope(place).anchor();
  }

  protected String prefix(Node place) {
    return scope(place).prefix();
  }

  String name() {
    return variables.values.getOrDefault("COMPOSE_PROJECT_NAME", "");
  }

  Optional<String> variable(String name) {
    return Optional.ofNullable(variables.values.get(name));
  }

  /** The variables that are marked as required and lack a value, with their places. */
  Map<String, Node> required() {
    Map<String, Node> all = new LinkedHashMap<>();
    allVariables.forEach(one -> all.putAll(one.required));
    return all;
  }

  /** The values that its files of variables have given so far. */
  Set<String> valuesFromFiles() {
    return valuesFromFiles;
  }
}
