package dev.cascade.scenario.edit;

import dev.cascade.random.DurationText;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.Location;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.TopologyEntry;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.scenario.patch.ScenarioPatch;
import dev.cascade.schedule.Schedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A self-contained scenario file from which parts can be removed, to search for a smaller one with
 * the same result. The remainder may be invalid; the scenario reader checks that.
 */
public final class ReducibleScenario {
  private static final Location HERE = Location.of("the reduced scenario");

  /** Sections whose items are removed if they refer to a removed entry, at any depth. */
  private static final List<Section> ABOUT_ENTRIES =
      List.of(Section.LOAD, Section.LINKS, Section.METHOD, Section.ROLLBACKS);

  private final ScenarioDocument document;

  private ReducibleScenario(ScenarioDocument document) {
    this.document = document;
  }

  /**
   * Reads a file.
   *
   * @throws ScenarioException if it is not valid YAML
   */
  public static ReducibleScenario of(String text) {
    return new ReducibleScenario(ScenarioDocument.parse(HERE.source(), text));
  }

  /** The file as YAML. */
  public String text() {
    return document.text();
  }

  // ---- contents

  /** Entries of the topology, and loads. */
  public List<String> entries() {
    List<String> names = new ArrayList<>(names(Section.TOPOLOGY));
    names.addAll(names(Section.LOAD));
    return names;
  }

  /** Steps of the method. */
  public List<String> steps() {
    return names(Section.METHOD);
  }

  /** The indexes of the link rules. */
  public List<String> links() {
    return IntStream.range(0, document.items(Section.LINKS).size())
        .mapToObj(Integer::toString)
        .toList();
  }

  private List<String> names(Section section) {
    return document.names(section);
  }

  // ---- removing parts

  /**
   * Returns a copy that checks only this property (all thresholds, if it is a threshold). It has no
   * mitigations, measurements, timeline, steady-state check or rollbacks.
   */
  public ReducibleScenario judgedBy(String property) {
    ScenarioDocument left =
        document.without(
            Section.MITIGATIONS,
            Section.MEASUREMENTS,
            Section.TIMELINE,
            Section.STEADY_STATE,
            Section.ROLLBACKS,
            names(Section.PROPERTIES).contains(property) ? Section.THRESHOLDS : Section.PROPERTIES);
    left = without(left, Section.PROPERTIES, item -> !isCalled(item, List.of(property)));
    Tree expected =
        document.expected(Scenario.BASE) instanceof Mapping base
            ? base.get(property) == null ? base.get("*") : base.get(property)
            : null;
    return new ReducibleScenario(
        left.expecting(
            expected == null ? null : Tree.emptyMapping(HERE).with(property, HERE, expected)));
  }

  private static ScenarioDocument without(
      ScenarioDocument from, Section section, Predicate<Tree> unwanted) {
    return from.withItems(section, from.items(section).stream().filter(unwanted.negate()).toList());
  }

  private static boolean isCalled(Tree item, Collection<String> names) {
    return item instanceof Mapping mapping && names.contains(String.valueOf(mapping.text("name")));
  }

  /** Without some steps of the method. */
  public ReducibleScenario withoutSteps(Collection<String> names) {
    return new ReducibleScenario(without(document, Section.METHOD, step -> isCalled(step, names)));
  }

  /** The names of the configuration. */
  public List<String> configuration() {
    return document.get(Section.CONFIGURATION) instanceof Mapping mapping
        ? List.copyOf(mapping.entries().keySet())
        : List.of();
  }

  /** Without some of the configuration. */
  public ReducibleScenario withoutConfiguration(Collection<String> names) {
    return removed(Section.CONFIGURATION, configuration(), names);
  }

  /** Without some rules for links. */
  public ReducibleScenario withoutLinks(Collection<String> places) {
    return removed(Section.LINKS, links(), places);
  }

  private ReducibleScenario removed(Section section, List<String> all, Collection<String> some) {
    ScenarioPatch patch = ScenarioPatch.EMPTY;
    for (int i = all.size() - 1; i >= 0; i--) { // from the end, so that indexes stay valid
      patch = some.contains(all.get(i)) ? patch.remove(section.key + "." + all.get(i)) : patch;
    }
    return new ReducibleScenario(document.patched(patch));
  }

  /**
   * Returns a copy without these entries and loads, and without the steps, links, loads and list
   * items that refer to them.
   */
  public ReducibleScenario withoutEntries(Collection<String> names) {
    ScenarioDocument left = document;
    for (Section section : List.of(Section.TOPOLOGY, Section.LOAD)) {
      left = without(left, section, item -> isCalled(item, names));
    }
    for (Section section : ABOUT_ENTRIES) {
      left = without(left, section, item -> speaksOf(item, names));
    }
    if (left.get(Section.TOPOLOGY) instanceof Sequence topology) {
      left = left.withItems(Section.TOPOLOGY, pruned(topology, names).items());
    }
    Tree configuration = left.get(Section.CONFIGURATION);
    if (configuration != null) { // entries may take their lists from the configuration
      left = left.with(Section.CONFIGURATION.key, pruned(configuration, names));
    }
    return new ReducibleScenario(left);
  }

  private static boolean speaksOf(Tree tree, Collection<String> names) {
    if (tree instanceof Scalar scalar) {
      return isPlace(scalar.text(), names);
    }
    return tree instanceof Sequence sequence
        ? sequence.items().stream().anyMatch(item -> speaksOf(item, names))
        : ((Mapping) tree)
            .entries().entrySet().stream()
                .filter(entry -> !entry.getKey().equals("name"))
                .anyMatch(entry -> speaksOf(entry.getValue().value(), names));
  }

  private static boolean isPlace(String text, Collection<String> names) {
    return names.stream().anyMatch(name -> TopologyEntry.owns(name, text));
  }

  /** Drops list items that refer to removed entries. */
  private static Sequence pruned(Sequence sequence, Collection<String> names) {
    List<Tree> left = new ArrayList<>();
    for (Tree item : sequence.items()) {
      if (!names(item, names)) {
        left.add(pruned(item, names));
      }
    }
    return new Sequence(HERE, left);
  }

  private static Tree pruned(Tree tree, Collection<String> names) {
    if (tree instanceof Sequence sequence) {
      return pruned(sequence, names);
    }
    if (tree instanceof Mapping mapping) {
      Map<String, Mapping.Entry> entries = new LinkedHashMap<>();
      mapping
          .entries()
          .forEach(
              (key, entry) ->
                  entries.put(key, new Mapping.Entry(HERE, pruned(entry.value(), names))));
      return new Mapping(HERE, entries);
    }
    return tree;
  }

  /** Whether a list item is one of these entries or hosts, or has one as a direct value. */
  private static boolean names(Tree item, Collection<String> names) {
    if (item instanceof Scalar scalar) {
      return isPlace(scalar.text(), names);
    }
    return item instanceof Mapping mapping
        && mapping.entries().entrySet().stream()
            .filter(entry -> !entry.getKey().equals("name"))
            .map(entry -> entry.getValue().value())
            .anyMatch(value -> value instanceof Scalar scalar && isPlace(scalar.text(), names));
  }

  // ---- reducing values

  /**
   * A value that can be reduced.
   *
   * @param path as {@code --set} takes it
   * @param value as the file has it
   * @param kind the kind of value
   */
  public record Knob(String path, String value, Kind kind) {
    /** Kinds of reducible values. */
    public enum Kind {
      /** An integer, which can be lowered as far as 1. */
      COUNT,
      /** A quantity with a unit, which can be halved. */
      AMOUNT,
      /** A host name, which can be replaced by a lower-numbered host of the same entry. */
      HOST
    }

    private static final Pattern HOST = Pattern.compile("(.+-)([0-9]{1,9})");

    /** Smaller values to try, smallest first. */
    public List<String> less() {
      List<String> less = new ArrayList<>();
      Matcher host = HOST.matcher(value);
      boolean isHost = kind == Kind.HOST && host.matches();
      if (kind == Kind.COUNT || isHost) {
        String entry = isHost ? host.group(1) : "";
        long count = Long.parseLong(isHost ? host.group(2) : value);
        for (long smaller : new long[] {1, count / 2, count - 1}) {
          if (smaller >= 1 && smaller < count && !less.contains(entry + smaller)) {
            less.add(entry + smaller);
          }
        }
        return less;
      }
      GuessedValue own = GuessedValue.own(path, value);
      String half = own == null ? null : own.alternatives().get("half");
      return half == null ? less : List.of(half);
    }
  }

  /**
   * The reducible values: replicas and other integers of entries, the loads' demand, and the
   * strength, duration and time of method steps.
   */
  public List<Knob> knobs() {
    List<Knob> knobs = new ArrayList<>();
    for (Section section : List.of(Section.TOPOLOGY, Section.LOAD, Section.CONFIGURATION)) {
      collect(section.key, document.get(section), false, knobs);
    }
    for (Section section : List.of(Section.LOAD, Section.METHOD)) {
      collect(section.key, document.get(section), true, knobs);
    }
    return knobs;
  }

  private static void collect(String path, @Nullable Tree tree, boolean scaled, List<Knob> knobs) {
    if (tree instanceof Mapping mapping) {
      mapping
          .entries()
          .forEach((key, entry) -> collect(path + "." + key, entry.value(), scaled, knobs));
    } else if (tree instanceof Sequence sequence) {
      for (int i = 0; i < sequence.items().size(); i++) {
        Tree item = sequence.items().get(i);
        String name = item instanceof Mapping mapping ? mapping.text("name") : null;
        collect(path + "." + (name == null ? Integer.toString(i) : name), item, scaled, knobs);
      }
    } else if (tree instanceof Scalar scalar) {
      boolean isCount =
          scalar.scalarKind() == Tree.Kind.INTEGER && scalar.text().matches("[1-9][0-9]{0,8}");
      boolean hasUnit = scalar.text().matches("[0-9.]+[a-zA-Z%/][a-zA-Z%/0-9.]*");
      boolean isHost =
          path.startsWith(Section.METHOD.key)
              && !path.endsWith(".name")
              && scalar.text().matches(".+-[1-9][0-9]{0,8}");
      if (isCount && !scaled) {
        knobs.add(new Knob(path, scalar.text(), Knob.Kind.COUNT));
      } else if (hasUnit && scaled) {
        knobs.add(new Knob(path, scalar.text(), Knob.Kind.AMOUNT));
      } else if (isHost && scaled) {
        knobs.add(new Knob(path, scalar.text(), Knob.Kind.HOST));
      }
    }
  }

  /** Returns a copy with another value at a path; unchanged if the path is invalid. */
  public ReducibleScenario with(String path, String value) {
    Tree tree = YamlParser.parse(new ScenarioSource(HERE.source(), value), new Problems());
    return tree == null
        ? this
        : new ReducibleScenario(
            document.patched(ScenarioPatch.EMPTY.set(path, tree), new Problems()));
  }

  /** The emulated duration; null if it is missing or unreadable. */
  public @Nullable Duration duration() {
    return time("duration");
  }

  private @Nullable Duration time(String key) {
    String text = document.spec().text(key);
    try {
      return text == null ? null : DurationText.parse(text);
    } catch (IllegalArgumentException unreadable) {
      return null;
    }
  }

  /** Returns a copy with this emulated duration; a warm-up that no longer fits is set to zero. */
  public ReducibleScenario lasting(Duration duration) {
    ReducibleScenario shorter = with("duration", DurationText.format(duration));
    Duration warmup = time("warmup");
    return warmup != null && warmup.compareTo(duration) >= 0
        ? shorter.with("warmup", "0s")
        : shorter;
  }

  /** Returns a copy with this seed and message schedule. */
  public ReducibleScenario chosen(long seed, @Nullable Schedule schedule) {
    return new ReducibleScenario(document.with("seed", seed).scheduled(schedule));
  }

  // ---- describing the reduction

  /** Describes the removals and reductions relative to an earlier version. */
  public List<String> lessThan(ReducibleScenario before) {
    List<String> words = new ArrayList<>();
    gone("entries", before.entries(), entries(), words);
    gone("steps", before.steps(), steps(), words);
    gone("configuration", before.configuration(), configuration(), words);
    int links = before.links().size() - links().size();
    if (links > 0) {
      words.add("links: %d of %d".formatted(links, before.links().size()));
    }
    gone("properties", before.names(Section.PROPERTIES), names(Section.PROPERTIES), words);
    gone("mitigations", before.names(Section.MITIGATIONS), names(Section.MITIGATIONS), words);
    for (Section section :
        List.of(
            Section.STEADY_STATE, Section.MEASUREMENTS, Section.THRESHOLDS, Section.ROLLBACKS)) {
      if (before.document.get(section) != null && document.get(section) == null) {
        words.add(section.key);
      }
    }
    Map<String, String> values = new LinkedHashMap<>();
    before.knobs().forEach(knob -> values.put(knob.path(), knob.value()));
    for (String key : List.of("duration", "warmup")) {
      String value = before.document.spec().text(key);
      String now = document.spec().text(key);
      if (value != null && now != null && !value.equals(now)) {
        words.add("%s: %s → %s".formatted(key, value, now));
      }
    }
    for (Knob knob : knobs()) {
      String value = values.get(knob.path());
      if (value != null && !value.equals(knob.value())) {
        words.add("%s: %s → %s".formatted(knob.path(), value, knob.value()));
      }
    }
    return words;
  }

  private static void gone(String what, List<String> before, List<String> now, List<String> words) {
    List<String> gone = new ArrayList<>(before);
    gone.removeAll(now);
    if (!gone.isEmpty()) {
      words.add("%s: %s".formatted(what, String.join(", ", gone)));
    }
  }
}
