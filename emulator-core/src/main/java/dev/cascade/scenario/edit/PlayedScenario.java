package dev.cascade.scenario.edit;

import dev.cascade.scenario.Location;
import dev.cascade.scenario.Remedy;
import dev.cascade.scenario.ScenarioException;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.RecordWriter;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Scalar;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A scenario file that grows during a live run: each interactive action is added as a method step,
 * so that running the file reproduces the session. Validation is left to the scenario reader.
 */
public final class PlayedScenario {
  private static final Location HERE = Location.of("the live scenario");
  private static final List<Section> STEPS = List.of(Section.METHOD, Section.ROLLBACKS);

  private final ScenarioDocument document;

  private PlayedScenario(ScenarioDocument document) {
    this.document = document;
  }

  /**
   * Reads a file.
   *
   * @throws ScenarioException if it is not valid YAML
   */
  public static PlayedScenario of(String text) {
    return new PlayedScenario(ScenarioDocument.parse(HERE.source(), text));
  }

  /** The file as YAML. */
  public String text() {
    return document.text();
  }

  /** The names of all steps, including rollbacks. */
  public List<String> steps() {
    return STEPS.stream().flatMap(section -> document.names(section).stream()).toList();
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
    ScenarioPatch patch = ScenarioPatch.EMPTY.add(Section.METHOD.key, added);
    return new PlayedScenario(document.without(Section.STEADY_STATE).patched(patch));
  }

  /** Returns a copy with the steps of a remedy and, as after any step, no steady-state check. */
  public PlayedScenario withRemedy(Remedy remedy, Duration at) {
    ScenarioPatch patch = remedy.at(at, document.names(Section.METHOD));
    return new PlayedScenario(document.without(Section.STEADY_STATE).patched(patch));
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
    return switchedOff(step -> step.get("when") != null);
  }

  /** The same with a step switched off. */
  public PlayedScenario withoutStep(String name) {
    return switchedOff(step -> name.equals(step.text("name")));
  }

  private PlayedScenario switchedOff(Predicate<Mapping> which) {
    ScenarioPatch patch = ScenarioPatch.EMPTY;
    for (Section section : STEPS) {
      for (Tree item : document.items(section)) {
        if (item instanceof Mapping step && which.test(step)) {
          patch = patch.set("%s.%s.enabled".formatted(section.key, step.text("name")), false);
        }
      }
    }
    return new PlayedScenario(document.patched(patch));
  }

  /**
   * Returns a copy that expects the observed results. It drops the other variants' expectations and
   * the post-mortem timeline, which describe the unedited scenario.
   *
   * @param results the result of each property
   */
  public PlayedScenario expecting(Map<String, String> results) {
    Tree base = results.isEmpty() ? null : RecordWriter.mapping(results);
    return new PlayedScenario(document.without(Section.TIMELINE).expecting(base));
  }
}
