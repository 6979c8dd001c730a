package dev.cascade.scenario.graph;

import dev.cascade.node.Meaning;
import dev.cascade.node.PathPattern;
import dev.cascade.node.Quantity;
import dev.cascade.node.Scales;
import dev.cascade.node.Scaling;
import dev.cascade.node.Suggestion;
import dev.cascade.random.DurationDistribution;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.GuessedValue;
import dev.cascade.scenario.PresetLookup;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.config.Preset;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.RecordBinder;
import dev.cascade.scenario.config.RecordShape;
import dev.cascade.scenario.config.RecordShape.RecordKey;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.scenario.patch.ScenarioDocument;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A place in a scenario's settings, given or not. The record behind it says which keys it accepts,
 * and what they mean (docs/adr/0026).
 */
public final class Setting {
  private static final Pattern REFERENCE = Pattern.compile("\\$\\(([^()\\s]+)\\)");

  private static final Pattern NUMBER = Pattern.compile("[0-9]+(\\.[0-9]+)?");
  private static final Pattern DURATION = Pattern.compile(DurationText.PATTERN);

  /** The keys of each record by their names; none for other types. */
  private static final ClassValue<Map<String, RecordKey>> KEYS =
      new ClassValue<>() {
        @Override
        protected Map<String, RecordKey> computeValue(Class<?> type) {
          Map<String, RecordKey> keys = new LinkedHashMap<>();
          if (type.isRecord() && RecordShape.isMapping(type)) {
            RecordShape.of(type).keys().forEach(key -> keys.put(key.name(), key));
          }
          return keys;
        }
      };

  /** The path that sets it as a whole. */
  public final String path;

  /** The mapping or list around it; null for an entry, and for its model's settings. */
  private final @Nullable Setting parent;

  private final @Nullable RecordKey key;
  private final Mapping configuration;
  private final PresetLookup presets;
  private final @Nullable Class<?> type;
  private final @Nullable Class<?> itemType;
  private final @Nullable Tree value;
  private final boolean isGiven;
  private final boolean isGuess;

  /** The values that a preset gives its keys: its own preset, or that of a mapping around it. */
  private final @Nullable Tree usual;

  /** The path before its keys: that of the configuration, if it refers to a shared value there. */
  private final String inside;

  private Setting(
      @Nullable Setting parent,
      Mapping configuration,
      PresetLookup presets,
      String path,
      @Nullable Tree given,
      @Nullable Tree ofPreset,
      @Nullable Class<?> type,
      @Nullable RecordKey key) {
    this.parent = parent;
    this.key = key;
    this.configuration = configuration;
    this.presets = presets;
    this.path = path;
    this.type = type;
    this.itemType =
        key != null && key.type().isCollectionLikeType()
            ? key.type().getContentType().getRawClass()
            : isRaw() ? type : null;
    Tree tree = given;
    String place = path;
    boolean isDeclaredGuess = false;
    while (tree instanceof Scalar scalar
        && scalar.text().startsWith("$")
        && REFERENCE.matcher(scalar.text()).matches()) {
      String name = scalar.text().substring(2, scalar.text().length() - 1);
      isDeclaredGuess |= name.startsWith(GuessedValue.PREFIX);
      place = name.startsWith(GuessedValue.PREFIX) ? place : Section.CONFIGURATION.key + "." + name;
      tree = configuration.get(name);
    }
    this.inside = place;
    Preset preset =
        type != null && !isRaw() && tree instanceof Mapping keys ? presets.of(keys, type) : null;
    this.usual = preset == null ? ofPreset : preset.values();
    isDeclaredGuess |= tree == null && ofPreset != null; // code may override a stack's default
    tree = tree == null ? ofPreset : tree;
    this.isGiven = tree != null && !(tree instanceof Scalar scalar && scalar.isNull());
    this.isGuess = isDeclaredGuess || (!isGiven && key != null && key.guess() != null);
    this.value =
        isGiven ? tree : key != null && key.defaultText() != null ? key.defaultTree() : null;
  }

  /** An item of a section, whose keys are those of a record. */
  public static Setting of(
      ScenarioDocument document, String path, @Nullable Tree item, Class<?> type) {
    Mapping configuration =
        document.get(Section.CONFIGURATION) instanceof Mapping values
            ? values
            : Tree.emptyMapping(document.root().location());
    PresetLookup presets = new PresetLookup(configuration, document.get(Section.STACKS));
    return new Setting(null, configuration, presets, path, item, null, type, null);
  }

  /**
   * A scenario's {@code spec} as its file has it: with any key, and without defaults or presets.
   */
  public static Setting specOf(Scenario scenario) {
    ScenarioDocument document = ScenarioDocument.parse("the scenario", scenario.merged());
    return of(document, "", document.spec(), Tree.class);
  }

  private boolean isRaw() {
    return type == Tree.class;
  }

  /** An entry's settings as its file has them. Their paths leave out the key {@code config}. */
  public Setting config() {
    return get(Key.CONFIG, path, Tree.class);
  }

  /** The setting under a key; one that is not accepted if its record has no such key. */
  public Setting get(Key key) {
    return child(key.text);
  }

  /** The path of an endpoint, after its method if it has one. */
  public String route() {
    Setting method = get(Key.METHOD);
    return PathPattern.withMethod(method.isGiven() ? method.text() : null, get(Key.PATH).text());
  }

  /** The setting under a name that was read from a record or a file, and not written in code. */
  public Setting named(String name) {
    return child(name);
  }

  /**
   * The setting under a key that a model declares, such as {@code queue.capacity}.
   *
   * @throws IllegalArgumentException if its record has no such key
   */
  public Setting declared(String key) {
    Setting found = this;
    for (String name : key.split("\\.", -1)) {
      List<String> names = found.keyNames();
      if (!names.contains(name)) {
        throw new IllegalArgumentException(
            "The key (%s) does not exist in %s.%s"
                .formatted(name, found.path, Suggestion.maybe(name, names)));
      }
      found = found.child(name);
    }
    return found;
  }

  private Setting child(String name) {
    if (isRaw()) {
      String below = inside.isEmpty() ? name : inside + "." + name;
      return new Setting(this, configuration, presets, below, raw(name), null, type, null);
    }
    RecordKey key = type == null ? null : KEYS.get(type).get(name);
    return new Setting(
        this,
        configuration,
        presets,
        inside + "." + name,
        key == null ? null : raw(name),
        key != null && isGiven && usual instanceof Mapping values ? values.get(name) : null,
        key == null ? null : key.type().getRawClass(),
        key);
  }

  /** The setting under a key whose record depends on a model. */
  public Setting get(Key key, String itsPath, Class<?> itsType) {
    return new Setting(null, configuration, presets, itsPath, raw(key.text), null, itsType, null);
  }

  private @Nullable Tree raw(String name) {
    return value instanceof Mapping mapping ? mapping.get(name) : null;
  }

  public List<Setting> items() {
    if (!(value instanceof Sequence list)) {
      return List.of();
    }
    List<Setting> items = new ArrayList<>();
    List<@Nullable String> labels = list.labels();
    for (int i = 0; i < labels.size(); i++) {
      String label = labels.get(i);
      boolean isUnique =
          label != null
              && !label.contains("$")
              && !(isRaw() && label.matches(".*[.=].*"))
              && labels.indexOf(label) == labels.lastIndexOf(label);
      items.add(
          new Setting(
              this,
              configuration,
              presets,
              inside + "." + (isUnique ? label : String.valueOf(i)),
              list.items().get(i),
              null,
              itemType,
              null));
    }
    return items;
  }

  /** Its declared meaning; an item of a list has the list's. */
  public Meaning meaning() {
    return key != null
        ? key.meaning()
        : parent != null && isAccepted() ? parent.meaning() : Meaning.OTHER;
  }

  /** Its rule for a smaller load; null if it has none. */
  public @Nullable Scaling scaling() {
    return key == null ? null : key.scaling();
  }

  /** Whether it is a model's configuration with a rule for each of its numbers. */
  public boolean isScalable() {
    return type != null && type.isAnnotationPresent(Scales.Complete.class);
  }

  /** The settings around it in its program or workload, from the inside out. */
  public List<Setting> groups() {
    return Stream.iterate(
            parent,
            one -> one != null && one.parent != null && one.meaning() != Meaning.PROGRAM,
            one -> one.parent)
        .toList();
  }

  /** Whether it or a setting around it has a meaning. */
  public boolean isIn(Meaning meaning) {
    return meaning() == meaning || groups().stream().anyMatch(one -> one.meaning() == meaning);
  }

  /** Its items, or those of its keys that have a value. */
  public List<Setting> children() {
    return value instanceof Sequence
        ? items()
        : (isRaw() ? writtenKeys() : keyNames())
            .stream().map(this::child).filter(Setting::hasValue).toList();
  }

  /** It, and all below it that has a value. */
  public Stream<Setting> descendants() {
    return Stream.concat(Stream.of(this), children().stream().flatMap(Setting::descendants));
  }

  /** The given mappings under its keys of a meaning, whether in lists or alone. */
  public List<Setting> all(Meaning meaning) {
    return (type == null ? Stream.<RecordKey>empty() : KEYS.get(type).values().stream())
        .filter(one -> one.meaning() == meaning)
        .map(one -> child(one.name()))
        .flatMap(one -> one.value instanceof Sequence ? one.items().stream() : Stream.of(one))
        .filter(one -> one.isGiven && one.value instanceof Mapping)
        .toList();
  }

  /** The keys that its record accepts. */
  public List<String> keyNames() {
    return type == null ? List.of() : List.copyOf(KEYS.get(type).keySet());
  }

  /** The keys that its value has. */
  public List<String> writtenKeys() {
    return value instanceof Mapping mapping ? List.copyOf(mapping.entries().keySet()) : List.of();
  }

  /** The value or its default in the syntax of a file, without references; empty if it has none. */
  public String written() {
    return value == null
        ? ""
        : YamlWriter.line(
            Substitution.escaped(new Substitution(configuration, new Problems()).in(value)));
  }

  /** Whether it is given, or has a default. */
  public boolean hasValue() {
    return value != null;
  }

  public boolean isAccepted() {
    return type != null;
  }

  /** Whether the file or a preset gives it. */
  public boolean isGiven() {
    return isGiven;
  }

  public boolean isGuess() {
    return isGuess;
  }

  /** The value or its default; empty if it has neither, or is no scalar. */
  public String text() {
    if (value instanceof Scalar plain && !plain.text().contains("$")) {
      return plain.text();
    }
    return value instanceof Scalar
            && new Substitution(configuration, new Problems()).in(value) instanceof Scalar scalar
        ? scalar.text()
        : "";
  }

  /** The number that the value begins with. */
  public double number(double otherwise) {
    Matcher number = NUMBER.matcher(text());
    return number.lookingAt() ? Double.parseDouble(number.group()) : otherwise;
  }

  /** The value as a duration; infinite for {@code none}. */
  public double seconds(double otherwise) {
    String text = text();
    if (text.equals("none")) {
      return Double.POSITIVE_INFINITY;
    }
    return DURATION.matcher(text).matches() ? DurationText.parse(text).toNanos() / 1e9 : otherwise;
  }

  /** The value as a number of cores; 0 if it has none. */
  public double cores() {
    return text().isEmpty() ? 0 : Quantity.parse(text()).cores();
  }

  /** The mean of a distribution of times; 0 if it has none. */
  public double meanSeconds() {
    return value == null
        ? 0
        : new RecordBinder(new Problems())
            .bind(
                new Substitution(configuration, new Problems()).in(value),
                DurationDistribution.class)
            .map(times -> times.mean().toNanos() / 1e9)
            .orElse(0.0);
  }
}
