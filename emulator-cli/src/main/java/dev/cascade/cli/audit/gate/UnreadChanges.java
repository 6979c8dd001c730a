package dev.cascade.cli.audit.gate;

import dev.cascade.importer.Planned;
import dev.cascade.importer.draft.Clues.Clue;
import dev.cascade.importer.draft.FileInput;
import dev.cascade.importer.draft.FileView;
import dev.cascade.importer.draft.ImportException;
import dev.cascade.importer.draft.Input;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Overlay;
import dev.cascade.importer.draft.Rendered;
import dev.cascade.importer.manifest.Documents;
import dev.cascade.importer.manifest.Field;
import dev.cascade.importer.manifest.Harmless;
import dev.cascade.importer.manifest.Harmless.Listed;
import dev.cascade.importer.manifest.ManifestFields;
import dev.cascade.importer.manifest.ManifestFields.Owner;
import dev.cascade.importer.repository.Repository;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.study.audit.system.Phrases;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the changes of the user's files that did not reach the scenario. It quotes no value. */
final class UnreadChanges {
  /** Files of settings, of which import reads at most some lines. */
  private static final Pattern SETTINGS =
      Pattern.compile(
          "(?i)(.*/)?(\\.env[^/]*|[^/]*\\.(env|conf|cnf|cfg|ini|properties|tf|tfvars|jsonnet|libsonnet)(\\.\\w+)?"
              + "|Caddyfile|appsettings[^/]*\\.json|Procfile|(gunicorn[^/]*\\.py)|puma\\.rb|(application[^/]*|database|sidekiq)\\.ya?ml)");

  /** Files that count only through what is rendered from them. */
  private static final Pattern RENDERED =
      Pattern.compile(
          "(?i).*(values[^/]*\\.ya?ml(\\.gotmpl)?|values/.*\\.ya?ml|templates/.*\\.(ya?ml|tpl))");

  /** Further files that may hold a limit. */
  private static final Pattern OTHER =
      Pattern.compile(
          "(?i).*(\\.(ya?ml|toml|hcl|bicep)(\\.\\w+)?|Dockerfile[^/]*|(entrypoint|start)[^/]*\\.sh|(config|settings|task.?def)[^/]*\\.json)");

  /** An instruction of a Dockerfile that cannot set a limit of the running container. */
  private static final Pattern BUILD_STEP =
      Pattern.compile(
          "(?ms)^(?!ENV|CMD|ENTRYPOINT|STOPSIGNAL|HEALTHCHECK|ARG \\w++=[0-9])[A-Z]++ .*?(?=^[A-Z]++ |\\z)");

  /** Sentences that bind a variable; each searches all services. */
  private static final int MAX_BINDINGS = 20;

  /** Names in one sentence, limits first; the comment cuts a text at 1,000 characters. */
  private static final int MAX_NAMES = 10;

  /** One side: its files, and the scenario that was imported from them. */
  static final class Side {
    final Path root;
    final FileView view;
    final List<String> outside;
    final Repository.Contents contents;
    final Map<Owner, Map<String, Field>> fields;
    final Planned planned;

    /** The files that are compared field by field, and those that a tool has rendered. */
    final Set<Path> parsed = new TreeSet<>();

    final Set<Path> rendered = new TreeSet<>();

    /** The values behind the settings in which the other side differs, by their files. */
    final Map<Path, List<Origin.Value>> consumed = new LinkedHashMap<>();

    Side(Sources sources, Planned planned, List<Origin.Value> values) throws IOException {
      this.planned = planned;
      view = sources.view();
      root = sources.path();
      outside = sources.outside();
      contents = sources.contents();
      List<Input> inputs = new ArrayList<>(contents.manifests());
      for (Input input : inputs) {
        if (input instanceof Rendered made) {
          Stream.concat(made.files().stream(), Stream.ofNullable(made.template()))
              .map(Overlay::real)
              .forEach(rendered::add);
        } else {
          parsed.add(absolute(input.name()));
        }
      }
      for (Path file : planned.opened) {
        if (String.valueOf(file.getFileName()).matches(".*compose.*\\.ya?ml") && parsed.add(file)) {
          inputs.add(new FileInput(file, view));
        }
      }
      fields = ManifestFields.of(inputs);
      values.forEach(
          value ->
              consumed
                  .computeIfAbsent(absolute(value.file()), any -> new ArrayList<>())
                  .add(value));
    }

    private static Path absolute(String file) {
      return Overlay.real(Path.of(file));
    }

    /** Whether a consumed value refers to a variable. That of a workload is its own. */
    boolean passesOn(Field variable, @Nullable Owner owner) {
      Stream<Map<String, Field>> objects =
          fields.entrySet().stream()
              .filter(
                  one ->
                      owner == null
                          || owner.equals(one.getKey())
                          || owner.kind().equals("ConfigMap")
                          || one.getKey().kind().equals("ConfigMap"))
              .map(Map.Entry::getValue);
      Stream<Map<String, Field>> files =
          consumed.keySet().stream()
              .filter(file -> !parsed.contains(file))
              .map(file -> Field.linesOf(file.toString(), text(file)));
      return !consumed.isEmpty()
          && variable.name().matches("[A-Z]\\w+")
          && Stream.concat(objects, files)
              .anyMatch(
                  all -> {
                    Set<String> users = new TreeSet<>(all.keySet());
                    users.removeIf(
                        path -> !Objects.requireNonNull(all.get(path)).uses(variable.name()));
                    return !users.isEmpty() && !consumed(all, users).isEmpty();
                  });
    }

    /** The changed paths whose values it consumed. A text with several changes proves none. */
    List<String> consumed(Map<String, Field> all, Set<String> changed) {
      List<String> paths = new ArrayList<>();
      for (String file : all.values().stream().map(Field::file).distinct().toList()) {
        for (Origin.Value value : consumed.getOrDefault(absolute(file), List.of())) {
          Map<String, Field> there = new LinkedHashMap<>();
          all.forEach(
              (path, field) -> {
                if (field.file().equals(file) && field.isAt(value)) {
                  there.put(path, field);
                }
              });
          boolean isNamed = there.values().stream().anyMatch(one -> one.isNamed(value.name()));
          there.values().removeIf(one -> isNamed && !one.isNamed(value.name()));
          there.keySet().retainAll(changed);
          if (isNamed
              || there.values().stream().filter(Field::isPart).map(Field::name).distinct().count()
                  <= 1) {
            paths.addAll(there.keySet());
          }
        }
      }
      return paths;
    }

    Path file(String name) {
      return (view.isFolder(root) ? root.resolve(name) : root.resolveSibling(name)).normalize();
    }

    /** The names of the files that import has read as settings, with slashes. */
    List<String> opened() {
      return planned.opened.stream()
          .filter(file -> !parsed.contains(file))
          .map(file -> Overlay.real(file("")).relativize(file).toString().replace('\\', '/'))
          .toList();
    }

    /** Empty if there is no such file. */
    String text(Path file) {
      try (InputStream bytes =
          view.isFile(file) ? view.open(file) : InputStream.nullInputStream()) {
        return new String(bytes.readNBytes(ScenarioSource.MAX_BYTES), StandardCharsets.ISO_8859_1);
      } catch (IOException unreadable) {
        return "";
      }
    }

    /** The fields of a manifest of another deployment; the lines of any other file. */
    Map<String, Field> values(String name) {
      Path file = file(name);
      Map<String, Field> all = new LinkedHashMap<>();
      if (contents.leftOut().contains(file)) {
        try {
          ManifestFields.of(List.of(new FileInput(file, view)))
              .forEach((owner, own) -> own.forEach((path, field) -> all.put(owner + path, field)));
          return all;
        } catch (ImportException template) {
          // compared by its lines
        }
      }
      String text = text(file);
      return Field.linesOf(
          file.toString(),
          name.contains("Dockerfile")
              ? BUILD_STEP.matcher(text).replaceAll(step -> step.group().replaceAll(".+", ""))
              : text);
    }

    List<String> texts() {
      return contents.manifests().stream()
          .flatMap(one -> Documents.text(one).lines())
          .filter(Field.IDLE.asMatchPredicate().negate())
          .toList();
    }
  }

  private final Side old;
  private final Side now;
  private final Set<String> bound = new TreeSet<>();

  /**
   * By the names of unread fields: the objects that have just these, and the facts that bind them.
   */
  private final Map<String, List<String>> owners = new LinkedHashMap<>();

  private final Map<String, String> bindings = new TreeMap<>();

  /** One for each file, and for the objects with the same changes. */
  final List<String> sentences = new ArrayList<>();

  /** The names of the files with a changed object that a later one replaces. */
  final Set<String> replaced = new TreeSet<>();

  UnreadChanges(Side old, Side now) throws IOException {
    this.old = old;
    this.now = now;
    compareOutside();
    both(now.fields.keySet(), old.fields.keySet()).forEach(this::compare);
    owners.forEach(
        (names, all) ->
            sentences.add(
                "%s of %s: not emulated.%s"
                    .formatted(names, Phrases.list(all), bindings.getOrDefault(names, ""))));
    compareFiles();
  }

  /** Whether a file's name suggests that it describes or configures a deployment. */
  static boolean mayHaveSettings(String name) {
    return SETTINGS.matcher(name).matches()
        || name.matches("(?i).*(\\.(ya?ml|tpl|tgz)|Dockerfile)");
  }

  /** A file that only one side leaves out may be the whole cause of a difference. */
  private void compareOutside() {
    for (String name : both(new TreeSet<>(now.outside), new TreeSet<>(old.outside))) {
      if (now.outside.contains(name) != old.outside.contains(name)) {
        String sentence =
            "%s: only the %s side leaves it out, as it leads outside the repository or the named folder. Maybe copy it in?"
                .formatted(name, now.outside.contains(name) ? "new" : "old");
        if (!old.planned.origins.hasValuesOf(now.planned.origins)) {
          throw new BaselineException(sentence);
        }
        sentences.add(sentence);
      }
    }
  }

  private static <T> Set<T> both(Set<T> these, Set<T> those) {
    Set<T> all = new LinkedHashSet<>(these);
    all.addAll(those);
    return all;
  }

  private void compare(Owner owner) {
    Map<String, Field> before = old.fields.getOrDefault(owner, Map.of());
    Map<String, Field> after = now.fields.getOrDefault(owner, Map.of());
    String name = (owner.kind() + " " + owner.name()).strip();

    if (!old.fields.containsKey(owner)
        && old.fields.keySet().stream()
            .anyMatch(
                one ->
                    !now.fields.containsKey(one)
                        && one.equals(
                            new Owner(
                                owner.kind(), one.namespace(), owner.name(), owner.replaced())))) {
      owners.computeIfAbsent("another namespace", any -> new ArrayList<>()).add(name);
    }
    Listed listed =
        owner.kind().matches("Job|Secret") ? Listed.LIMITS : Harmless.BUNDLED.listedIn(name, true);
    List<Field> unread = unread(before, after, listed, owner);
    if (unread.isEmpty() || (owner.replaced() > 0 && after.isEmpty())) {
      return;
    }
    if (owner.replaced() > 0) {
      String file =
          after
              .values()
              .iterator()
              .next()
              .file()
              .replaceFirst("^" + Pattern.quote(now.root.normalize() + File.separator), "");
      replaced.add(file);
      sentences.add(
          "%s in %s: a later object of the same name replaces it. Maybe audit that file alone?"
              .formatted(name, file));
    } else if ((old.fields.containsKey(owner) && now.fields.containsKey(owner))
        || owner.kind().equals("ConfigMap")) {
      owners.computeIfAbsent(names(unread), any -> new ArrayList<>()).add(name);
      bindings.merge(names(unread), binding(unread, null), String::concat);
    } else if (!owner.isPartOrHarmless()
        && old.consumed(before, before.keySet()).isEmpty()
        && now.consumed(after, after.keySet()).isEmpty()) {
      sentences.add("%s is %s.".formatted(name, old.fields.containsKey(owner) ? "removed" : "new"));
    }
  }

  private static String names(List<Field> fields) {
    List<String> names =
        fields.stream()
            .sorted(Comparator.comparing(one -> !Harmless.BUNDLED.matters(one, Listed.LIMITS)))
            .map(one -> one.shown().isEmpty() ? "some changed lines" : one.shown())
            .distinct()
            .toList();
    return String.join(", ", names.stream().limit(MAX_NAMES).toList())
        + (names.size() > MAX_NAMES ? " and %d more".formatted(names.size() - MAX_NAMES) : "");
  }

  private String binding(List<Field> fields, @Nullable Clue file) {
    return fields.stream()
        .filter(
            one ->
                Harmless.BUNDLED.matters(one, Listed.LIMITS)
                    && bound.size() < MAX_BINDINGS
                    && bound.add(one.name()))
        .flatMap(
            one -> now.planned.binding(one, file).or(() -> old.planned.binding(one, null)).stream())
        .distinct()
        .limit(3)
        .map(" "::concat)
        .collect(Collectors.joining());
  }

  /** The changed values that matter, less those that either side consumed. */
  private List<Field> unread(
      Map<String, Field> before, Map<String, Field> after, Listed listed, @Nullable Owner owner) {
    Map<String, Field> changed = new LinkedHashMap<>(after);
    before.forEach(
        (path, field) ->
            changed.merge(
                path,
                field,
                (later, earlier) -> later.value().equals(earlier.value()) ? null : later));
    if (!changed.isEmpty()) {
      Stream.of(old.consumed(before, changed.keySet()), now.consumed(after, changed.keySet()))
          .flatMap(List::stream)
          // A scenario has no ports, so a setting explains only that one comes or goes.
          .filter(
              path ->
                  !(path.endsWith("\nport\n")
                      && before.containsKey(path)
                      && after.containsKey(path)))
          .forEach(changed::remove);
    }
    // A number that both sides have may be a limit under any name. A Secret's key counts as the
    // Secret does.
    Set<String> numbers = amounts(before);
    numbers.retainAll(amounts(after));
    changed
        .entrySet()
        .removeIf(
            one ->
                Stream.of(one.getValue(), before.getOrDefault(one.getKey(), one.getValue()))
                    .noneMatch(
                        field ->
                            Harmless.BUNDLED.matters(
                                field,
                                field.isAmount() && numbers.contains(field.name())
                                    ? Listed.ALL
                                    : one.getKey().contains("\nsecretKeyRef\n")
                                        ? Listed.LIMITS
                                        : listed)));
    return changed.values().stream()
        .filter(one -> !old.passesOn(one, owner) && !now.passesOn(one, owner))
        .toList();
  }

  private static Set<String> amounts(Map<String, Field> fields) {
    return fields.values().stream()
        .filter(Field::isAmount)
        .map(Field::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void compareFiles() throws IOException {
    Set<String> opened = new TreeSet<>(old.opened());
    opened.addAll(now.opened());
    Set<String> names = new TreeSet<>(opened);
    if (old.view.isFolder(old.root) && now.view.isFolder(now.root)) {
      names.addAll(Repository.filesIn(old.view, old.root));
      names.addAll(Repository.filesIn(now.view, now.root));
    }
    for (String name : names) {
      boolean isLeftOut =
          Stream.of(old, now).anyMatch(side -> side.contents.leftOut().contains(side.file(name)));
      boolean isOutside = !opened.contains(name) && (isLeftOut || RENDERED.matcher(name).matches());
      boolean isSettings =
          isOutside
              || SETTINGS.matcher(name).matches()
              || (opened.contains(name) && !name.endsWith(".sh"));
      if ((isSettings || opened.contains(name) || OTHER.matcher(name).matches())
          && !has(name, side -> side.parsed)) {
        boolean isDeployed = opened.contains(name) || isRendered(name);
        Listed listed = Harmless.BUNDLED.listedIn(name, isDeployed);
        boolean isAside = !isSettings || listed == Listed.LIMITS;
        // A new file beside the deployment changes none of its limits.
        if (listed != Listed.NONE
            && (isDeployed || !isAside || old.view.isFile(old.file(name)))
            && !old.text(old.file(name)).equals(now.text(now.file(name)))) {
          compareFile(name, isAside ? Listed.LIMITS : Listed.ALL, isOutside);
        }
      }
    }
  }

  private boolean has(String name, Function<Side, Set<Path>> files) {
    return Stream.of(old, now)
        .anyMatch(side -> files.apply(side).contains(Overlay.real(side.file(name))));
  }

  /** Helm's partials count with the templates beside them. */
  private boolean isRendered(String name) {
    Path folder = Overlay.real(now.file(name)).resolveSibling("");
    return has(name, side -> side.rendered)
        || (name.matches("(.*/)?templates/_[^/]*")
            && now.rendered.stream().anyMatch(file -> file.startsWith(folder)));
  }

  private void compareFile(String name, Listed listed, boolean isOutside) {
    List<Field> unread = new ArrayList<>(unread(old.values(name), now.values(name), listed, null));
    if (isRendered(name) && !old.texts().equals(now.texts())) {
      // Its changes count through the manifests, except for a limit that shows in none of them.
      Map<String, Integer> lines = new TreeMap<>();
      old.texts().forEach(line -> lines.merge(line, -1, Integer::sum));
      now.texts().forEach(line -> lines.merge(line, 1, Integer::sum));
      lines.values().removeIf(count -> count == 0);
      unread.removeIf(
          one -> {
            String value = String.join("", one.value());
            return !Harmless.BUNDLED.matters(one, Listed.LIMITS)
                || !one.isAmount()
                || lines.keySet().stream()
                    .anyMatch(Pattern.compile("(?<![\\w.])" + value + "(?![0-9.])").asPredicate());
          });
    }
    if (!unread.isEmpty()) {
      Clue file = new Clue(name, now.text(now.file(name)), now.file(name).toString(), 0);
      sentences.add(
          name
              + (isOutside && !isRendered(name)
                  ? ": not part of the imported deployment. Maybe choose another with --deployment?"
                  : ": import takes nothing from %s.%s"
                      .formatted(names(unread), binding(unread, file))));
    }
  }
}
