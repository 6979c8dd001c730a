package dev.cascade.scenario.patch;

import dev.cascade.scenario.Scenario;
import dev.cascade.scenario.ScenarioSource;
import dev.cascade.scenario.Section;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.scenario.config.YamlParser;
import dev.cascade.scenario.config.YamlWriter;
import dev.cascade.schedule.Schedule;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The tree of a scenario file, to which patches are applied. A scenario's text and its records are
 * both made from it. It need not be a valid scenario: the reader checks that.
 */
public record ScenarioDocument(Mapping root) {
  /**
   * Parses a file.
   *
   * @throws dev.cascade.scenario.ScenarioException if it is not a mapping in YAML
   */
  public static ScenarioDocument parse(String name, String text) {
    Problems problems = new Problems();
    Tree tree = YamlParser.parse(new ScenarioSource(name, text), problems);
    if (tree != null && !(tree instanceof Mapping)) {
      problems.error(tree.location(), "This is " + tree.kind() + ", but a scenario is a mapping.");
    }
    problems.throwIfAny();
    return new ScenarioDocument((Mapping) Objects.requireNonNull(tree));
  }

  /** The file as YAML. */
  public String text() {
    return YamlWriter.write(root);
  }

  /** The spec; empty if there is none. */
  public Mapping spec() {
    return root.get("spec") instanceof Mapping spec ? spec : Tree.emptyMapping(root.location());
  }

  /** A section; null if it is absent. */
  public @Nullable Tree get(Section section) {
    return spec().get(section.key);
  }

  /** The items of a section that is a list. */
  public List<Tree> items(Section section) {
    return get(section) instanceof Sequence list ? list.items() : List.of();
  }

  /** The names of the items of a section that is a list. */
  public List<String> names(Section section) {
    return get(section) instanceof Sequence list ? list.names() : List.of();
  }

  /** Applies a patch. A change with an invalid path is reported and skipped. */
  public ScenarioDocument patched(ScenarioPatch patch, Problems problems) {
    Mapping changed = root;
    for (Change change : patch.changes()) {
      changed = change.applyTo(changed, problems);
    }
    return new ScenarioDocument(changed);
  }

  /**
   * Applies a patch.
   *
   * @throws dev.cascade.scenario.ScenarioException if a path is invalid
   */
  public ScenarioDocument patched(ScenarioPatch patch) {
    Problems problems = new Problems();
    ScenarioDocument changed = patched(patch, problems);
    problems.throwIfAny();
    return changed;
  }

  /** Sets a key of the spec; null removes it if it is there. */
  public ScenarioDocument with(String key, @Nullable Object value) {
    if (value != null) {
      return patched(ScenarioPatch.EMPTY.set(key, value));
    }
    return spec().get(key) == null ? this : patched(ScenarioPatch.EMPTY.remove(key));
  }

  /** Replaces the items of a section; without items it is left out. */
  public ScenarioDocument withItems(Section section, List<? extends Tree> items) {
    Sequence list = new Sequence(spec().valueLocation(section.key), List.copyOf(items));
    return with(section.key, items.isEmpty() ? null : list);
  }

  /** Removes those of these sections that are there. */
  public ScenarioDocument without(Section... sections) {
    ScenarioDocument left = this;
    for (Section section : sections) {
      left = left.with(section.key, null);
    }
    return left;
  }

  /** Sets the message schedule; null removes it. */
  public ScenarioDocument scheduled(@Nullable Schedule schedule) {
    return with("schedule", schedule == null ? null : schedule.toString());
  }

  /** Replaces the expectations of all variants with these for the base; null leaves none. */
  public ScenarioDocument expecting(@Nullable Tree base) {
    ScenarioDocument left = without(Section.EXPECT);
    return base == null
        ? left
        : left.with(
            Section.EXPECT.key,
            Tree.emptyMapping(base.location()).with(Scenario.BASE, base.location(), base));
  }

  /** The expectations of a variant; null if there are none. */
  public @Nullable Tree expected(String variant) {
    return get(Section.EXPECT) instanceof Mapping table ? table.get(variant) : null;
  }
}
