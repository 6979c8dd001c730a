package dev.cascade.scenario;

import com.fasterxml.jackson.databind.JavaType;
import dev.cascade.node.Presets;
import dev.cascade.node.WorkloadConfig;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.config.Preset;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.RecordShape;
import dev.cascade.scenario.config.RecordShape.RecordKey;
import dev.cascade.scenario.config.Stack;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.scenario.config.Variants;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.scenario.config.YamlWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the guessed defaults that a scenario uses: keys of its models that are marked as guesses
 * and that no file, mitigation or override sets. An explicit value is not a guess, unless it refers
 * to a configuration whose name says so. If a whole record is marked as a guess, setting any part
 * of it makes all of it explicit. A preset's value is a guess if its stack has alternatives to it,
 * since a program's code may override it.
 */
final class Guesses {
  private static final Pattern REFERENCE = Pattern.compile("\\$\\(([^()\\s]+)\\)");

  /** Limit on chained references; cycles were reported when the file was read. */
  private static final int MAX_DEPTH = 50;

  private final Scenario scenario;
  private final Mapping spec;
  private final Map<String, GuessedValue> found = new LinkedHashMap<>();
  private final PresetLookup presets;

  /** The first path of each preset's key, by program, stack and target: one client has them all. */
  private final Map<List<String>, String> firstPaths = new LinkedHashMap<>();

  /** The path of the settings of the program that is being searched. */
  private String program = "";

  /** Whether the current entry has a preset, which decides the defaults of its nullable keys. */
  private boolean hasPreset;

  private Guesses(Scenario scenario, Mapping spec) {
    this.scenario = scenario;
    this.spec = spec;
    this.presets =
        new PresetLookup(spec.get(Section.CONFIGURATION.key), spec.get(Section.STACKS.key));
  }

  /**
   * The guesses in file order; empty for a scenario built in Java, whose values are all explicit.
   */
  static List<GuessedValue> of(Scenario scenario) {
    Tree tree =
        YamlParser.parse(new ScenarioSource("the scenario", scenario.merged()), new Problems());
    if (!(tree instanceof Mapping document && document.get("spec") instanceof Mapping spec)) {
      return List.of();
    }
    Guesses guesses = new Guesses(scenario, spec);
    guesses.topology();
    guesses.method();
    guesses.record(spec.get(Section.NETWORK.key), Section.NETWORK.key, NetworkSpec.class);
    return List.copyOf(guesses.found.values());
  }

  private void topology() {
    Map<String, TopologyEntry<?>> enabled = Neighbours.byName(scenario.topology());
    for (Section section : List.of(Section.TOPOLOGY, Section.LOAD)) {
      if (spec.get(section.key) instanceof Sequence entries) {
        for (Tree item : entries.items()) {
          String name = item instanceof Mapping mapping ? mapping.text("name") : null;
          TopologyEntry<?> entry = name == null ? null : enabled.get(name);
          if (entry != null && item instanceof Mapping mapping) {
            Tree config = section == Section.LOAD ? mapping : mapping.get("config");
            program = section.key + "." + name;
            hasPreset = config instanceof Mapping keys && keys.get("preset") != null;
            if (isDeclaredGuess(mapping.get("replicas"))) {
              declared(
                  mapping.get("replicas"),
                  section.key + "." + name + ".replicas",
                  GuessedValue.COUNT);
            }
            record(config, section.key + "." + name, entry.model().configType());
          }
        }
      }
    }
  }

  /** Adds the operator's reaction time for each conditional step that does not set it. */
  private void method() {
    for (Section section : List.of(Section.METHOD, Section.ROLLBACKS)) {
      if (spec.get(section.key) instanceof Sequence steps) {
        for (Tree item : steps.items()) {
          if (item instanceof Mapping step && step.get("when") != null && isEnabled(step)) {
            for (RecordKey key : RecordShape.of(Forms.Step.class).keys()) {
              if (key.guess() != null && step.get(key.name()) == null) {
                String path = section.key + "." + step.text("name") + "." + key.name();
                add(path, DurationText.format(MethodStep.HUMAN_DELAY), key);
              }
            }
          }
        }
      }
    }
  }

  private static boolean isEnabled(Mapping step) {
    return !"false".equals(step.text("enabled"));
  }

  private void add(String path, String value, RecordKey key) {
    found.putIfAbsent(
        path,
        new GuessedValue(
            path,
            value,
            GuessedValue.unitOf(key.type().getRawClass()),
            String.valueOf(key.guess())));
  }

  private static boolean isDeclaredGuess(@Nullable Tree value) {
    return value instanceof Scalar scalar
        && scalar.text().startsWith("$(" + GuessedValue.PREFIX)
        && REFERENCE.matcher(scalar.text()).matches();
  }

  /** Adds a guess of the configuration under the path that uses it, so that it varies alone. */
  private void declared(@Nullable Tree reference, String path, String unit) {
    Place place = place(reference, path);
    if (place.tree() != null) {
      String value = YamlWriter.line(place.tree());
      String name = place.path().substring(Section.CONFIGURATION.key.length() + 1);
      List<String> others =
          spec.get(Section.ALTERNATIVES.key) instanceof Mapping all
                  && all.get(name) instanceof Sequence list
              ? list.items().stream()
                  .map(YamlWriter::line)
                  .filter(other -> !other.equals(value))
                  .toList()
              : List.of();
      found.putIfAbsent(
          path, new GuessedValue(path, value, unit, place.path(), others, List.of(), true));
    }
  }

  /** Adds the values that a mapping has from its preset, where the stack has alternatives. */
  private void defaults(Preset preset, Mapping mapping, String path, Class<?> type) {
    Stack stack = preset.stack();
    stack
        .alternatives()
        .forEach(
            (key, others) -> {
              Place place = new Place(mapping, path);
              Class<?> valueType = type;
              for (String segment : key.split("\\.", -1)) {
                Place outer = place(place.tree(), place.path());
                Tree inner =
                    outer.tree() instanceof Mapping keys ? keys.get(segment) : outer.tree();
                place = new Place(inner, outer.path() + "." + segment);
                valueType = typeOf(valueType, segment);
              }
              Tree value = preset.values().at(key);
              if (place.tree() == null && value != null) {
                String note =
                    stack
                        .guesses()
                        .getOrDefault(key, "default of " + stack.name() + " " + stack.version());
                String target = String.valueOf(mapping.text("target"));
                shared(
                    List.of(program, stack.name(), target, key),
                    new GuessedValue(
                        place.path(),
                        YamlWriter.line(value),
                        GuessedValue.unitOf(valueType),
                        note,
                        others,
                        List.of()));
              }
            });
  }

  private static Class<?> typeOf(Class<?> record, String name) {
    return !RecordShape.isMapping(record)
        ? Object.class
        : RecordShape.of(record).keys().stream()
            .filter(key -> key.name().equals(name))
            .<Class<?>>map(key -> key.type().getRawClass())
            .findFirst()
            .orElse(Object.class);
  }

  private void shared(List<String> client, GuessedValue guess) {
    found.merge(
        firstPaths.computeIfAbsent(client, any -> guess.path()),
        guess,
        (first, next) ->
            first.paths().contains(next.path())
                ? first
                : new GuessedValue(
                    first.path(),
                    first.value(),
                    first.unit(),
                    first.note(),
                    first.others(),
                    Stream.concat(first.samePaths().stream(), Stream.of(next.path())).toList()));
  }

  /** A value and the path of its definition, after following references. */
  private record Place(@Nullable Tree tree, String path) {}

  private Place place(@Nullable Tree tree, String path) {
    Place place = new Place(tree, path);
    for (int depth = 0; depth < MAX_DEPTH && place.tree() instanceof Scalar scalar; depth++) {
      Matcher reference = REFERENCE.matcher(scalar.text());
      if (!reference.matches()) {
        return place;
      }
      String name = reference.group(1);
      Tree value =
          spec.get(Section.CONFIGURATION.key) instanceof Mapping values ? values.get(name) : null;
      place = new Place(value, Section.CONFIGURATION.key + "." + name);
    }
    return place;
  }

  private void record(@Nullable Tree given, String givenPath, Class<?> type) {
    record(given, givenPath, type, List.of());
  }

  private void record(@Nullable Tree given, String givenPath, Class<?> type, List<String> unused) {
    Place place = place(given, givenPath);
    if (place.tree() != null && !(place.tree() instanceof Mapping)) {
      return; // the short form sets the whole record
    }
    Mapping mapping = (Mapping) place.tree();
    Presets.Role role = RecordShape.of(type).role();
    if (role != null && role != Presets.Role.CLIENT) {
      program = place.path();
    }
    Preset preset = presets.of(mapping, type);
    if (mapping != null && preset != null) {
      defaults(preset, mapping, place.path(), type);
    }
    for (RecordKey key : RecordShape.of(type).keys()) {
      Tree value = mapping == null ? null : mapping.get(key.name());
      boolean absent = value == null || (value instanceof Scalar scalar && scalar.isNull());
      String path = place.path() + "." + key.name();
      boolean isPreset =
          (hasPreset && key.nullable())
              || (preset != null && preset.values().get(key.name()) != null);
      if (unused.contains(key.name()) || (absent && isPreset)) {
        continue;
      }
      if (absent && key.guess() != null && key.defaultText() != null) {
        add(path, key.defaultText(), key);
      } else if (isDeclaredGuess(value)) {
        declared(value, path, GuessedValue.unitOf(key.type().getRawClass()));
      } else if (key.type().hasRawClass(WorkloadConfig.class)) {
        Tree model = mapping == null ? null : mapping.get(WorkloadConfig.MODEL_KEY);
        workload(place(model, "").tree(), absent ? null : value, path);
      } else if (!absent) {
        inside(value, path, key.type());
      } else if ("{}".equals(key.defaultText())) {
        inside(null, path, key.type());
      }
    }
  }

  /** Adds the guesses of a workload in pods, where the settings of a host have no part. */
  private void workload(@Nullable Tree name, @Nullable Tree config, String path) {
    scenario.topology().stream()
        .flatMap(entry -> entry.deployed().stream())
        .map(inside -> inside.workload().model())
        .filter(model -> name instanceof Scalar scalar && scalar.text().equals(model.name()))
        .findFirst()
        .ifPresent(model -> record(config, path, model.configType(), model.hostKeys()));
  }

  private void inside(@Nullable Tree given, String givenPath, JavaType type) {
    Place place = place(given, givenPath);
    Class<?> raw = type.getRawClass();
    if (type.isCollectionLikeType() && place.tree() instanceof Sequence sequence) {
      List<@Nullable String> labels = sequence.labels();
      for (int i = 0; i < sequence.items().size(); i++) {
        Tree item = sequence.items().get(i);
        String label = labels.get(i);
        boolean isUnique = label != null && labels.indexOf(label) == labels.lastIndexOf(label);
        inside(
            item,
            place.path() + "." + (isUnique ? label : String.valueOf(i)),
            type.getContentType());
      }
    } else if (type.isMapLikeType() && place.tree() instanceof Mapping values) {
      values
          .entries()
          .forEach(
              (key, entry) ->
                  inside(entry.value(), place.path() + "." + key, type.getContentType()));
    } else if (Variants.of(raw).isPresent()) {
      variant(place, Variants.of(raw).get());
    } else if (raw.isRecord() && RecordShape.isMapping(raw)) {
      record(place.tree(), place.path(), raw);
    }
  }

  private void variant(Place place, Variants variants) {
    if (place.tree() instanceof Mapping mapping) {
      Class<?> chosen = variants.types().get(String.valueOf(mapping.text(variants.key())));
      if (chosen != null) {
        record(mapping, place.path(), chosen);
      }
    }
  }
}
