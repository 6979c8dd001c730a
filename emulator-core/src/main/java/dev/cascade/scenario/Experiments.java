package dev.cascade.scenario;

import dev.cascade.node.Suggestion;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.RecordWriter;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Kind;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.scenario.patch.PatchFormat;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Turns each experiment of a file into a scenario file of its own, so that all that can be done to
 * a scenario can be done to an experiment.
 */
final class Experiments {
  private final ScenarioDocument document;
  private final Problems notices = new Problems();
  private final Map<String, Mapping> items = new LinkedHashMap<>();
  private final Map<String, Forms.Experiment> forms = new LinkedHashMap<>();

  /** Reads the section of a file. */
  Experiments(ScenarioDocument document, ModelCatalog catalog, Problems problems) {
    this.document = document;
    read(new SpecReader(document.spec(), catalog, problems), problems);
  }

  private void read(SpecReader reader, Problems problems) {
    Tree section = document.get(Section.EXPERIMENTS);
    boolean isEmpty =
        section instanceof Sequence sequence
            ? sequence.items().isEmpty()
            : section != null && isNull(section);
    if (isEmpty) {
      problems.error(
          document.spec().keyLocation(Section.EXPERIMENTS.key),
          "The section (experiments) is empty. Maybe add - name: slow-database, or remove it?");
    }
    for (Mapping item : reader.items(Section.EXPERIMENTS)) {
      reader
          .binder()
          .bind(item, Forms.Experiment.class)
          .ifPresent(experiment -> add(experiment, item, problems));
    }
    if (!items.isEmpty() && !document.items(Section.TIMELINE).isEmpty()) {
      notices.warn(
          document.spec().keyLocation(Section.TIMELINE.key),
          "The timeline is not checked in experiments. Maybe state it as properties, or move it to a file without experiments?");
      problems.addAll(notices);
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

  /** Warnings about the parts of the file that experiments leave out. */
  List<ScenarioProblem> notices() {
    return notices.warnings();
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
          document.root().location(),
          forms.isEmpty()
              ? "The experiment (%s) does not exist: the scenario has none.".formatted(name)
              : "The experiment (%s) does not exist.%s"
                  .formatted(name, Suggestion.maybe(name, forms.keySet())));
    }
  }

  /** The file without experiments: an ordinary run of the system. */
  ScenarioDocument without() {
    return document.get(Section.EXPERIMENTS) == null
        ? document
        : withSteps(null).without(Section.EXPERIMENTS);
  }

  /**
   * An experiment as a scenario file, with its changes applied and its expectations as the base's.
   */
  ScenarioDocument file(String name, Problems problems) {
    Mapping item = Objects.requireNonNull(items.get(name));
    return withSteps(name)
        .without(Section.EXPERIMENTS, Section.TIMELINE)
        .expecting(item.get("expect") instanceof Mapping expected ? expected : null)
        .patched(titled(item, name), new Problems()) // the reader reports invalid metadata
        .patched(PatchFormat.settings(item.get("set")), problems);
  }

  private ScenarioPatch titled(Mapping item, String name) {
    Location at = item.keyLocation("name");
    Scalar label = Scalar.of(at, name, Kind.TEXT);
    Mapping labels =
        document.root().get("metadata") instanceof Mapping metadata
                && metadata.get("labels") instanceof Mapping given
            ? given
            : Tree.emptyMapping(at);
    ScenarioPatch titled =
        ScenarioPatch.EMPTY
            .set("metadata.labels", labels.with(Experiment.LABEL, at, label))
            .set("metadata.title", item.get("title") instanceof Scalar title ? title : label);
    Tree description = item.get("description");
    return description == null ? titled : titled.set("metadata.description", description);
  }

  /**
   * The file with one experiment's steps in its method. The other experiments' steps are included
   * but disabled, so that properties can still refer to them.
   */
  private ScenarioDocument withSteps(@Nullable String active) {
    List<Tree> steps = new ArrayList<>(steps(active));
    TreeSet<String> names = new TreeSet<>(document.names(Section.METHOD));
    names.addAll(RecordWriter.list(steps).names());
    for (String other : items.keySet()) {
      for (Tree step : other.equals(active) ? List.<Tree>of() : steps(other)) {
        if (step instanceof Mapping mapping && names.add(String.valueOf(mapping.text("name")))) {
          Location at = mapping.location();
          steps.add(mapping.with("enabled", at, Scalar.of(at, "false", Kind.BOOLEAN)));
        }
      }
    }
    ScenarioPatch patch = ScenarioPatch.EMPTY;
    for (Tree step : steps) {
      patch = patch.add(Section.METHOD.key, step);
    }
    return document.patched(patch, new Problems()); // the reader reports a method that is no list
  }

  private List<Tree> steps(@Nullable String name) {
    Mapping item = name == null ? null : items.get(name);
    return item != null && item.get("method") instanceof Sequence own ? own.items() : List.of();
  }

  private static boolean isNull(Tree tree) {
    return tree instanceof Scalar scalar && scalar.isNull();
  }
}
