package dev.cascade.scenario;

import dev.cascade.node.Suggestion;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Kind;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Turns each experiment of a file into a scenario file of its own, so that all that can be done to
 * a scenario can be done to an experiment.
 */
final class Experiments {
  private final Mapping document;
  private final Mapping spec;
  private final Map<String, Mapping> items = new LinkedHashMap<>();
  private final Map<String, Forms.Experiment> forms = new LinkedHashMap<>();

  private Experiments(Mapping document) {
    this.document = document;
    this.spec =
        document.get("spec") instanceof Mapping mapping
            ? mapping
            : Tree.emptyMapping(document.location());
  }

  /** Reads the section of a file. */
  static Experiments of(Mapping document, ModelCatalog catalog, Problems problems) {
    Experiments experiments = new Experiments(document);
    experiments.read(new SpecReader(experiments.spec, catalog, problems), problems);
    return experiments;
  }

  private void read(SpecReader reader, Problems problems) {
    Tree section = spec.get(Section.EXPERIMENTS.key);
    boolean isEmpty =
        section instanceof Sequence sequence
            ? sequence.items().isEmpty()
            : section != null && isNull(section);
    if (isEmpty) {
      problems.error(
          spec.keyLocation(Section.EXPERIMENTS.key),
          "The section (experiments) is empty. Maybe add - name: slow-database, or remove it?");
    }
    for (Mapping item : reader.items(Section.EXPERIMENTS)) {
      reader
          .binder()
          .bind(item, Forms.Experiment.class)
          .ifPresent(experiment -> add(experiment, item, problems));
    }
  }

  private void add(Forms.Experiment experiment, Mapping item, Problems problems) {
    String problem = NameCheck.problemOf(experiment.name());
    if (problem != null) {
      problems.error(item.valueLocation("name"), problem);
    } else if (forms.putIfAbsent(experiment.name(), experiment) != null) {
      problems.error(
          item.valueLocation("name"),
          "The name (%s) is taken by another experiment. Maybe number them?"
              .formatted(experiment.name()));
    } else {
      items.put(experiment.name(), item);
    }
  }

  /** The experiments, in the order of the file. */
  List<Experiment> all() {
    return forms.values().stream()
        .map(form -> new Experiment(form.name(), form.title(), form.description()))
        .toList();
  }

  /** Reports an error if no experiment has this name. */
  void check(String name, Problems problems) {
    if (!forms.containsKey(name)) {
      problems.error(
          document.location(),
          forms.isEmpty()
              ? "The experiment (%s) does not exist: the scenario has none.".formatted(name)
              : "The experiment (%s) does not exist.%s"
                  .formatted(name, Suggestion.maybe(name, forms.keySet())));
    }
  }

  /** The file without experiments: an ordinary run of the system. */
  Mapping without() {
    return spec.get(Section.EXPERIMENTS.key) == null
        ? document
        : document.with(
            "spec",
            document.keyLocation("spec"),
            withSteps(null).without(List.of(Section.EXPERIMENTS.key)));
  }

  /**
   * An experiment as a scenario file, with its changes applied and its expectations as the base's.
   */
  Mapping file(String name, Problems problems) {
    Mapping item = items.getOrDefault(name, Tree.emptyMapping(document.location()));
    Mapping own =
        withSteps(name)
            .without(List.of(Section.EXPERIMENTS.key, Section.EXPECT.key, Section.TIMELINE.key));
    if (item.get("expect") instanceof Mapping expected) {
      Location at = item.keyLocation("expect");
      own =
          own.with(Section.EXPECT.key, at, Tree.emptyMapping(at).with(Scenario.BASE, at, expected));
    }
    Mapping file = titled(item, name).with("spec", document.keyLocation("spec"), own);
    if (item.get("set") instanceof Mapping settings) {
      for (Map.Entry<String, Mapping.Entry> setting : settings.entries().entrySet()) {
        Mapping.Entry value = setting.getValue();
        file = new Overlay(problems).set(file, setting.getKey(), value.value(), value.key());
      }
    }
    return file;
  }

  private Mapping titled(Mapping item, String name) {
    if (!(document.get("metadata") instanceof Mapping metadata)) {
      return document;
    }
    Location at = item.keyLocation("name");
    Mapping labels =
        metadata.get("labels") instanceof Mapping given ? given : Tree.emptyMapping(at);
    Scalar label = Scalar.of(at, name, Kind.TEXT);
    Mapping titled = metadata.with("labels", at, labels.with(Experiment.LABEL, at, label));
    titled = titled.with("title", at, item.get("title") instanceof Scalar title ? title : label);
    Tree description = item.get("description");
    return document.with(
        "metadata",
        document.keyLocation("metadata"),
        description == null ? titled : titled.with("description", at, description));
  }

  /**
   * The spec with one experiment's steps in its method. The other experiments' steps are included
   * but disabled, so that properties can still refer to them.
   */
  private Mapping withSteps(@Nullable String active) {
    Tree method = spec.get(Section.METHOD.key);
    if (method != null && !(method instanceof Sequence) && !isNull(method)) {
      return spec; // reported by the reader
    }
    List<Tree> steps = new ArrayList<>();
    if (method instanceof Sequence given) {
      steps.addAll(given.items());
    }
    steps.addAll(steps(active));
    TreeSet<String> names =
        new TreeSet<>(new Sequence(document.location(), List.copyOf(steps)).names());
    for (String other : items.keySet()) {
      for (Tree step : other.equals(active) ? List.<Tree>of() : steps(other)) {
        if (step instanceof Mapping mapping && names.add(String.valueOf(mapping.text("name")))) {
          Location at = mapping.location();
          steps.add(mapping.with("enabled", at, Scalar.of(at, "false", Kind.BOOLEAN)));
        }
      }
    }
    return steps.isEmpty()
        ? spec
        : spec.with(
            Section.METHOD.key,
            spec.keyLocation(Section.METHOD.key),
            new Sequence(spec.valueLocation(Section.METHOD.key), steps));
  }

  private List<Tree> steps(@Nullable String name) {
    Mapping item = name == null ? null : items.get(name);
    return item != null && item.get("method") instanceof Sequence own ? own.items() : List.of();
  }

  private static boolean isNull(Tree tree) {
    return tree instanceof Scalar scalar && scalar.isNull();
  }
}
