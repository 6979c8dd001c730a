package dev.cascade.scenario;

import dev.cascade.node.EventInfo;
import dev.cascade.node.MetricInfo;
import dev.cascade.node.Model;
import dev.cascade.node.ResourceMetrics;
import dev.cascade.property.Result;
import dev.cascade.property.Vocabulary;
import dev.cascade.scenario.config.ModelNames;
import dev.cascade.text.Masking;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The models that scenarios can name. */
public final class ModelCatalog {
  private final SortedMap<String, Model<?>> models;
  private final List<MetricInfo> metrics;
  private final List<EventInfo> events;

  private ModelCatalog(
      SortedMap<String, Model<?>> models, List<MetricInfo> metrics, List<EventInfo> events) {
    this.models = Collections.unmodifiableSortedMap(models);
    this.metrics = List.copyOf(metrics);
    this.events = List.copyOf(events);
  }

  /** All models on the class path. */
  public static ModelCatalog load() {
    return of(ModelNames.load().models());
  }

  /**
   * A catalog of the given models.
   *
   * @throws IllegalArgumentException if two have one name
   */
  public static ModelCatalog of(Collection<? extends Model<?>> models) {
    SortedMap<String, Model<?>> byName = new TreeMap<>();
    for (Model<?> model : models) {
      Model<?> other = byName.put(model.name(), model);
      if (other != null) {
        throw new IllegalArgumentException(
            "Two models have the name ("
                + model.name()
                + "): "
                + other.getClass().getName()
                + " and "
                + model.getClass().getName()
                + ". Maybe the same jar twice?");
      }
    }
    return new ModelCatalog(byName, List.of(), List.of());
  }

  /** The models of a scenario, and under other names those of this catalog and the class path. */
  ModelCatalog including(Scenario scenario) {
    SortedMap<String, Model<?>> all = new TreeMap<>(load().models);
    all.putAll(models);
    scenario.switchedOff().models().forEach(model -> all.put(model.name(), model));
    scenario.topology().forEach(entry -> entry.models().forEach(one -> all.put(one.name(), one)));
    return new ModelCatalog(all, metrics, events);
  }

  /** Returns a copy that has this model under its name. */
  ModelCatalog with(Model<?> model) {
    SortedMap<String, Model<?>> all = new TreeMap<>(models);
    all.put(model.name(), model);
    return new ModelCatalog(all, metrics, events);
  }

  /** Whether the model that this catalog has under a model's name behaves as that one does. */
  boolean standsFor(Model<?> model) {
    Model<?> known = models.get(model.name());
    return model.equals(known)
        || (known != null
            && known.getClass() == model.getClass()
            && Stream.of(model.getClass().getDeclaredFields())
                .allMatch(field -> Modifier.isStatic(field.getModifiers())));
  }

  /** Finds a model by name. */
  public Optional<Model<?>> find(String name) {
    return Optional.ofNullable(models.get(name));
  }

  /** The names of all models. */
  public Collection<String> names() {
    return models.keySet();
  }

  /** The names of the models that can run in pods. */
  public List<String> workloads() {
    return modelNames().workloads();
  }

  /** A hint for an unknown model name: the model that emulates that product, or a similar name. */
  String maybe(String name) {
    return modelNames().maybe(name);
  }

  ModelNames modelNames() {
    return new ModelNames(models.values());
  }

  /** All models by their names, in order. */
  public Map<String, Model<?>> models() {
    return models;
  }

  /** The metrics of the engine and of all models, by name. */
  public List<MetricInfo> allMetrics() {
    TreeMap<String, MetricInfo> byName = new TreeMap<>();
    metrics.forEach(info -> byName.put(info.name(), info));
    for (Model<?> model : models.values()) {
      model.metrics().forEach(info -> byName.putIfAbsent(info.name(), info));
    }
    return List.copyOf(byName.values());
  }

  /** Returns a copy with the engine's built-in metrics and events. */
  public ModelCatalog withBuiltIns(List<MetricInfo> newMetrics, List<EventInfo> newEvents) {
    return new ModelCatalog(models, newMetrics, newEvents);
  }

  /**
   * The names that a scenario's expressions may use: metrics and events of the engine and its
   * models, and one event per step.
   *
   * @throws IllegalArgumentException if two of its models declare a metric differently
   */
  public Vocabulary vocabulary(Scenario scenario) {
    List<Model<?>> used = new ArrayList<>();
    scenario.topology().forEach(entry -> used.addAll(entry.models()));
    used.addAll(scenario.switchedOff().models());
    List<String> steps = new ArrayList<>(scenario.switchedOff().steps());
    scenario.method().forEach(step -> steps.add(step.name()));
    scenario.rollbacks().forEach(step -> steps.add(step.name()));
    return vocabulary(used, steps);
  }

  /** Extends a vocabulary with the metrics and events of all models. */
  Vocabulary widened(Vocabulary words) {
    Vocabulary wider = words;
    for (Model<?> model : models.values()) {
      wider = wider.or(model.metrics(), model.events());
    }
    return wider;
  }

  /** The metrics and events of these models and the engine, plus one event per step. */
  Vocabulary vocabulary(Collection<? extends Model<?>> used, Collection<String> steps) {
    List<MetricInfo> allMetrics = new ArrayList<>(metrics);
    List<EventInfo> allEvents = new ArrayList<>(events);
    for (Model<?> model : new LinkedHashSet<>(used)) {
      allMetrics.addAll(model.metrics());
      allEvents.addAll(model.events());
    }
    for (String step : steps) {
      allEvents.add(new EventInfo(step, List.of(), "The step was done."));
    }
    Masking.exempt(Stream.of(Result.values()).map(Result::word).toList());
    Masking.exempt(allMetrics.stream().map(MetricInfo::name).toList());
    Masking.exempt(allEvents.stream().map(EventInfo::name).toList());
    return new Vocabulary(allMetrics, allEvents).or(List.of(), ResourceMetrics.EVENTS);
  }
}
