package dev.cascade.scenario.edit;

import dev.cascade.scenario.Location;
import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.scenario.config.YamlWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A scenario file that grows during a live run: each interactive action is added as a method step,
 * so that running the file reproduces the session. Validation is left to the scenario reader.
 */
public final class PlayedScenario {
  private static final Location HERE = Location.of("the live scenario");

  private final Mapping document;

  private PlayedScenario(Mapping document) {
    this.document = document;
  }

  /**
   * Reads a file.
   *
   * @throws ScenarioException if it is not valid YAML
   */
  public static PlayedScenario of(String text) {
    Problems problems = new Problems();
    Tree tree = YamlParser.parse(new ScenarioSource(HERE.source(), text), problems);
    problems.throwIfAny();
    if (tree instanceof Mapping document) {
      return new PlayedScenario(document);
    }
    throw new IllegalArgumentException("A scenario is a mapping.");
  }

  /** The file as YAML. */
  public String text() {
    return YamlWriter.write(document);
  }

  /** The names of all steps, including rollbacks. */
  public List<String> steps() {
    List<String> names = new ArrayList<>();
    for (Section section : List.of(Section.METHOD, Section.ROLLBACKS)) {
      if (spec().get(section.key) instanceof Sequence steps) {
        names.addAll(steps.names());
      }
    }
    return names;
  }

  /**
   * Returns a copy with one more step and no steady-state check: users may act at any time, and a
   * failed check would end the run at its first step.
   *
   * @param step the step's keys and their values as a person types them in a file: {@code 30s}
   */
  public PlayedScenario withStep(Map<String, String> step) {
    Mapping added = Tree.emptyMapping(HERE);
    for (Map.Entry<String, String> entry : step.entrySet()) {
      added = added.with(entry.getKey(), HERE, typed(entry.getValue()));
    }
    List<Tree> steps = new ArrayList<>();
    if (spec().get(Section.METHOD.key) instanceof Sequence present) {
      steps.addAll(present.items());
    }
    steps.add(added);
    return with(
        spec()
            .without(List.of(Section.STEADY_STATE.key))
            .with(Section.METHOD.key, HERE, new Sequence(HERE, steps)));
  }

  /** Parses a string, a number, or a flow-style list or mapping. */
  private static Tree typed(String value) {
    if (!value.startsWith("[") && !value.startsWith("{")) {
      return Scalar.of(HERE, value, YamlParser.kindOf(value));
    }
    Problems problems = new Problems();
    Tree tree = YamlParser.parse(new ScenarioSource(HERE.source(), value), problems);
    problems.throwIfAny();
    return tree == null ? Tree.emptyMapping(HERE) : tree;
  }

  /** Returns a copy with all conditional ({@code when}) steps disabled. */
  public PlayedScenario withoutReactions() {
    PlayedScenario changed = this;
    for (Section section : List.of(Section.METHOD, Section.ROLLBACKS)) {
      if (spec().get(section.key) instanceof Sequence steps) {
        for (Tree step : steps.items()) {
          if (step instanceof Mapping mapping && mapping.get("when") != null) {
            changed = changed.withoutStep(String.valueOf(mapping.text("name")));
          }
        }
      }
    }
    return changed;
  }

  /** The same with a step switched off. */
  public PlayedScenario withoutStep(String name) {
    Mapping changed = spec();
    for (Section section : List.of(Section.METHOD, Section.ROLLBACKS)) {
      if (changed.get(section.key) instanceof Sequence steps && steps.indexOf(name) >= 0) {
        int place = steps.indexOf(name);
        Mapping step = (Mapping) steps.items().get(place);
        Scalar off = Scalar.of(HERE, "false", Tree.Kind.BOOLEAN);
        changed =
            changed.with(section.key, HERE, steps.with(place, step.with("enabled", HERE, off)));
      }
    }
    return with(changed);
  }

  /**
   * Returns a copy that expects the observed results. It drops the other variants' expectations and
   * the post-mortem timeline, which describe the unedited scenario.
   *
   * @param results the result of each property
   */
  public PlayedScenario expecting(Map<String, String> results) {
    Mapping base = Tree.emptyMapping(HERE);
    for (Map.Entry<String, String> result : results.entrySet()) {
      base = base.with(result.getKey(), HERE, Scalar.of(HERE, result.getValue(), Tree.Kind.TEXT));
    }
    Mapping left = spec().without(List.of(Section.EXPECT.key, Section.TIMELINE.key));
    return with(
        results.isEmpty()
            ? left
            : left.with(
                Section.EXPECT.key, HERE, Tree.emptyMapping(HERE).with(Scenario.BASE, HERE, base)));
  }

  private Mapping spec() {
    return document.get("spec") instanceof Mapping spec ? spec : Tree.emptyMapping(HERE);
  }

  private PlayedScenario with(Mapping spec) {
    return new PlayedScenario(document.with("spec", HERE, spec));
  }
}
