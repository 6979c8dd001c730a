package dev.cascade.importer;

import dev.cascade.importer.draft.Draft;
import dev.cascade.importer.draft.Keys;
import dev.cascade.importer.draft.Origin;
import dev.cascade.importer.draft.Service;
import dev.cascade.importer.stack.Found;
import dev.cascade.importer.stack.StackTable;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.scenario.patch.PatchFormat;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The file for the user's corrections. Import writes it once, and never changes it. */
final class ValuesFile {
  static final String NAME = "values.yaml";

  /** The copy of the repository's file, since a scenario reads only files beside it. */
  static final String COPY = "committed-" + NAME;

  /** The text of the repository's file; null if it has none. */
  final @Nullable String committed;

  /** The committed values, then those beside the scenario. */
  final ScenarioPatch patch;

  /** The values by their whole paths. A list is one value. */
  private final Map<String, Tree> paths = new LinkedHashMap<>();

  /** The files that correct entries of the configuration, by their names. */
  final Map<String, String> textsWithGuesses = new LinkedHashMap<>();

  /** Reads the file of an earlier import. A broken one is reported with the scenario. */
  ValuesFile(Path folder, @Nullable String committed) {
    this.committed = committed;
    this.patch = read(COPY, committed).then(read(NAME, text(folder.resolve(NAME))));
  }

  /** The values with which an earlier import left a folder. */
  static ValuesFile in(Path folder) {
    return new ValuesFile(folder, text(folder.resolve(COPY)));
  }

  /** The text of a file that an earlier import left; null if it is absent or unreadable. */
  static @Nullable String text(Path file) {
    try {
      return Files.isRegularFile(file) ? ScenarioSource.file(file).text() : null;
    } catch (ScenarioException unreadable) {
      return null;
    }
  }

  private ScenarioPatch read(String name, @Nullable String text) {
    if (text != null
        && YamlParser.parse(new ScenarioSource(name, text), new Problems())
            instanceof Mapping values) {
      add("", values);
      if (values.entries().keySet().stream()
              .anyMatch(key -> key.matches("(spec\\.)?configuration(\\..*)?"))
          || values.at("spec.configuration") != null) {
        textsWithGuesses.put(name, text);
      }
      return PatchFormat.values(values);
    }
    return ScenarioPatch.EMPTY;
  }

  /** The files, as a scenario names them. */
  String names() {
    return committed == null ? NAME : List.of(COPY, NAME).toString();
  }

  /** A scenario with the values that fit it. */
  ScenarioDocument appliedTo(String scenario) {
    return ScenarioDocument.parse(Importer.SCENARIO, scenario).patched(patch, new Problems());
  }

  private void add(String prefix, Mapping values) {
    values
        .entries()
        .forEach(
            (key, entry) -> {
              paths.put((prefix + key).replaceFirst("^spec\\.", ""), entry.value());
              if (entry.value() instanceof Mapping inner) {
                add(prefix + key + ".", inner);
              }
            });
  }

  /** The entries of the configuration that it corrects, by their names. */
  Map<String, Tree> configuration() {
    Map<String, Tree> entries = new LinkedHashMap<>();
    paths.forEach(
        (path, value) -> {
          String[] keys = path.split("\\.", -1);
          if (keys.length > 1 && keys[0].equals(Section.CONFIGURATION.key)) {
            entries.putIfAbsent(keys[1], value);
          }
        });
    return entries;
  }

  /** The paths of its values, without those inside a list that it supplies itself. */
  Stream<String> importedPaths() {
    List<String> lists =
        paths.keySet().stream().filter(path -> paths.get(path) instanceof Tree.Sequence).toList();
    return paths.keySet().stream()
        .filter(path -> lists.stream().noneMatch(list -> path.startsWith(list + ".")));
  }

  /** The value that it gives a key of a server; null if none. */
  Tree.@Nullable Scalar of(Service service, String key) {
    return find(service, "(config\\.|server\\.)?" + key) instanceof Tree.Scalar value
        ? value
        : null;
  }

  /** Whether it changes the pool of one call. */
  boolean correctsPool(Service service, String call) {
    return find(service, ".*\\b(calls|then)\\." + Pattern.quote(call) + "\\.connectionPool.*")
        != null;
  }

  private @Nullable Tree find(Service service, String rest) {
    Pattern path =
        Pattern.compile("topology\\.(.*\\.deployments\\.)?" + service.name + "\\." + rest);
    return paths.entrySet().stream()
        .filter(entry -> path.matcher(entry.getKey()).matches())
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(null);
  }

  /** The file and line of a value. */
  static String place(Tree value) {
    return value.location().source() + ":" + value.location().line();
  }

  /** Its first text: comments, with examples for one of the system's servers. */
  static String template(Draft draft, Placement placement, List<Load> loads, StackTable table) {
    StringBuilder text =
        new StringBuilder(
            """
        # Your corrections to scenario.yaml. Each run merges them into it, and importing
        # again keeps them. A line is a path and a value; list items go by their names.
            # To add or remove a service, path, call or load, use .cascade/system.yaml.
        #
        """);
    text.append("# load.%s.rate: 50/s\n".formatted(loads.get(0).name()));
    draft.services.values().stream()
        .filter(service -> Model.of(service) == Model.SERVICE)
        .max(Comparator.comparing(service -> service.name.equals(loads.get(0).target())))
        .ifPresent(
            service -> {
              String path = placement.settingsPath(service);
              Map<String, String> endpoints = Names.ofPaths(service);
              String endpoint =
                  path
                      + ".endpoints."
                      + endpoints.getOrDefault(
                          loads.get(0).path(), endpoints.values().iterator().next());
              Keys.Setting preset = service.config.get("preset");
              String key =
                  Stream.ofNullable(preset)
                      .flatMap(setting -> table.find(setting.value().toString()).stream())
                      .map(stack -> new Found(stack, Origin.STRUCTURE, new Keys()).slotsKey())
                      .findFirst()
                      .orElse("threads");
              text.append(
                  "# %s.%s: %d\n".formatted(path, key, key.equals("maxInFlight") ? 200 : 32));
              text.append("# %s.cpu: {p50: 4ms, p99: 20ms}\n".formatted(endpoint));
            });
    return text.toString();
  }
}
