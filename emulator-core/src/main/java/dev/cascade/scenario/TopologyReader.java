package dev.cascade.scenario;

import dev.cascade.node.Model;
import dev.cascade.scenario.config.RecordShape;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.patch.PatchFormat;
import dev.cascade.scenario.patch.ScenarioDocument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the topology and the loads, which are entries of the model {@code load}. */
public final class TopologyReader {
  public static final String LOAD_MODEL = "load";

  private final SpecReader spec;
  private final ModelCatalog catalog;
  private final List<TopologyEntry<?>> entries = new ArrayList<>();
  private final Unread unread = new Unread();
  private final Map<String, Model<?>> models = new TreeMap<>();
  private final List<Model<?>> used = new ArrayList<>();
  private final List<Model<?>> switchedOff = new ArrayList<>();
  private boolean unknownModel;

  TopologyReader(SpecReader spec, ModelCatalog catalog) {
    this.spec = spec;
    this.catalog = catalog;
    spec.items(Section.TOPOLOGY).forEach(this::entry);
    spec.items(Section.LOAD).forEach(this::load);
  }

  /** The models of all entries. */
  Collection<Model<?>> models() {
    return used;
  }

  /** The models of entries that are not enabled. */
  List<Model<?>> switchedOff() {
    return switchedOff;
  }

  /** Whether there is an entry of this name that is not enabled. */
  boolean isSwitchedOff(String name) {
    return models.containsKey(name)
        && !unread.names().contains(name)
        && entries.stream().noneMatch(entry -> entry.name().equals(name));
  }

  /** Whether an entry names a model that is not there. */
  boolean hasUnknownModel() {
    return unknownModel;
  }

  /** The entries that could be read and are enabled. */
  List<TopologyEntry<?>> entries() {
    return entries;
  }

  /** Partial information about the entries that could not be read. */
  Unread unread() {
    return unread;
  }

  /** The model of an entry, also of one that could not be read, by its name or that of a host. */
  Optional<Model<?>> modelOfPlace(String place) {
    return entryOfPlace(place).map(models::get);
  }

  /** Resolves an entry or host name to its entry. */
  Optional<String> entryOfPlace(String place) {
    // The names are sorted, so the longest matching prefix wins.
    return models.keySet().stream()
        .filter(entry -> TopologyEntry.owns(entry, place))
        .reduce((shorter, longer) -> longer);
  }

  /**
   * An entry or load with other values in its configuration.
   *
   * @param settings by path in the configuration
   * @param at source location of the change, for errors
   * @return empty if the entry is not there, or there were problems
   */
  @SuppressWarnings("ReferenceEquality")
  Optional<TopologyEntry<?>> configured(String name, Map<String, Tree> settings, Location at) {
    Mapping alone = spec.only(name);
    String place =
        alone.get(Section.LOAD.key) == null
            ? Section.TOPOLOGY.key + "." + name + ".config."
            : Section.LOAD.key + "." + name + ".";
    Mapping paths = Tree.emptyMapping(at);
    for (Map.Entry<String, Tree> setting : settings.entrySet()) {
      Tree value = setting.getValue();
      paths = paths.with(place + setting.getKey(), value.location(), value);
    }
    Mapping changed =
        new ScenarioDocument(Tree.emptyMapping(at).with("spec", at, alone))
            .patched(PatchFormat.settings(paths), spec.problems())
            .spec();
    TopologyReader reader = new TopologyReader(spec.of(changed), catalog);
    TopologyEntry<?> before =
        entries.stream().filter(entry -> entry.name().equals(name)).findFirst().orElse(null);
    if (before == null || reader.entries().isEmpty()) {
      return Optional.empty();
    }
    TopologyEntry<?> after = reader.entries().get(0);
    boolean isSameFleet =
        before.model() == after.model()
            && before.replicas() == after.replicas()
            && before.zones().equals(after.zones())
            && PlacementSketch.hasSameHosts(before, after);
    if (!isSameFleet) {
      spec.problems()
          .error(
              at,
              "The step changes the number or place of hosts of (%s), but configure can only change their settings."
                  .formatted(name));
    }
    return Optional.of(after);
  }

  private void entry(Mapping item) {
    Optional<Forms.Entry> form = spec.binder().bind(item, Forms.Entry.class);
    String modelName = item.text("model");
    Optional<Model<?>> model =
        modelName == null ? Optional.empty() : model(modelName, item.valueLocation("model"));
    Tree config = item.get("config");
    Tree given = config == null ? Tree.emptyMapping(item.location()) : config;
    if (given instanceof Mapping program
        && "dev.cascade.models.jvm.SqlProgram".equals(program.text("main"))) {
      spec.problems()
          .error(
              item.location(),
              "This entry is a SqlServer, which 0.8 has removed. In the test, write Postgres.named(\"%s\") in its place; see docs/upgrading.md."
                  .formatted(item.text("name")));
      model = Optional.empty();
    }
    add(item, form, model, given, List.of());
  }

  private void load(Mapping item) {
    List<String> own = RecordShape.of(Forms.Load.class).names();
    Optional<Forms.Entry> form =
        spec.binder()
            .bind(item.only(own), Forms.Load.class)
            .map(
                load ->
                    new Forms.Entry(
                        load.name(),
                        LOAD_MODEL,
                        load.replicas(),
                        load.zones(),
                        load.labels(),
                        load.enabled(),
                        null));
    add(item, form, model(LOAD_MODEL, item.location()), item.without(own), own);
  }

  private Optional<Model<?>> model(String name, Location at) {
    Optional<Model<?>> model = catalog.find(name);
    if (model.isEmpty()) {
      unknownModel = true;
      spec.problems()
          .error(at, "The model (%s) is unknown.%s".formatted(name, catalog.maybe(name)));
    }
    return model;
  }

  private void add(
      Mapping item,
      Optional<Forms.Entry> form,
      Optional<? extends Model<?>> model,
      Tree config,
      List<String> taken) {
    String name = item.text("name");
    Optional<TopologyEntry<?>> entry =
        model.isPresent() ? typed(item, form, model.get(), config, taken) : Optional.empty();
    List<Model<?>> own = new ArrayList<>();
    entry.ifPresentOrElse(read -> own.addAll(read.models()), () -> model.ifPresent(own::add));
    used.addAll(own);
    if (name != null && model.isPresent()) {
      models.put(name, model.get());
    }
    boolean enabled = form.map(Forms.Entry::enabled).orElse(true);
    if (!enabled) {
      switchedOff.addAll(own);
    } else if (entry.isPresent()) {
      entries.add(entry.get());
    } else if (name != null) {
      unread.add(name, item);
    }
  }

  private <C> Optional<TopologyEntry<?>> typed(
      Mapping item, Optional<Forms.Entry> form, Model<C> model, Tree config, List<String> taken) {
    Optional<C> typed =
        config instanceof Mapping mapping
            ? spec.binder().bindRest(mapping, model.configType(), taken)
            : spec.binder().bind(config, model.configType());
    if (form.isEmpty() || typed.isEmpty()) {
      return Optional.empty();
    }
    Forms.Entry own = form.get();
    return spec.binder()
        .make(
            item,
            () ->
                new TopologyEntry<>(
                    own.name(), model, typed.get(), own.replicas(), own.zones(), own.labels()));
  }
}
