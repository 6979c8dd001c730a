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
 * A scenario file that grows while it is run: what somebody does by hand is added to it as a step
 * of its method, so that a run of the file repeats it. Whether the result is a scenario is for its
 * reader to say.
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
   * @throws ScenarioException if it is no YAML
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

  /** The file. */
  public String text() {
    return YamlWriter.write(document);
  }

  /** The names of all steps, those that put things right again included. */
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
   * The same with one more step. A test of the steady state is left out: a run that is not steady
   * would end at its first step, and people act when they like.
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

  /** A text, a number, or a list or mapping in the short form that has brackets. */
  private static Tree typed(String value) {
    if (!value.startsWith("[") && !value.startsWith("{")) {
      return Scalar.of(HERE, value, YamlParser.kindOf(value));
    }
    Problems problems = new Problems();
    Tree tree = YamlParser.parse(new ScenarioSource(HERE.source(), value), problems);
    problems.throwIfAny();
    return tree == null ? Tree.emptyMapping(HERE) : tree;
  }

  /** The same without the people who act when something has become visible. */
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
   * The same, expected to do what it was seen to do. What was expected of other variants, and when
   * a post-mortem's clock showed what, is left out: both are about the history before the changes.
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
