package dev.cascade.scenario;

import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.RecordShape;
import dev.cascade.scenario.config.RecordWriter;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import dev.cascade.scenario.config.Tree.Sequence;
import dev.cascade.scenario.config.TreeHash;
import dev.cascade.scenario.patch.ScenarioDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Patches a scenario's document to agree with records that were changed in Java. Mitigations are
 * dropped: they may set a configuration to which the rewritten parts no longer refer.
 */
final class Rewriting {
  private Rewriting() {}

  /** The document of a scenario with the entries and steps of another, and its duration. */
  static ScenarioDocument staged(Scenario before, Scenario after) {
    List<Mapping> unchanged = new ArrayList<>();
    before
        .topology()
        .forEach(entry -> unchanged.addAll(List.of(Rendering.entry(entry), load(entry))));
    // A configure step names only what differs from its entry, which may have changed.
    Stream.concat(before.method().stream(), before.rollbacks().stream())
        .filter(step -> !(step.deed() instanceof MethodStep.Configure))
        .forEach(step -> unchanged.add(Rendering.step(step)));
    return withEntriesAndSteps(before.document(), after, unchanged::contains)
        .with("duration", after.timing().duration());
  }

  /** A document with all values of a scenario; thresholds and disabled parts stay as written. */
  static ScenarioDocument whole(ScenarioDocument old, Scenario scenario) {
    Mapping spec = (Mapping) Substitution.escaped(Rendering.spec(scenario));
    ScenarioDocument changed = old.with("metadata", scenario.metadata());
    for (String key : RecordShape.of(Timing.class).names()) {
      changed = changed.with(key, spec.get(key));
    }
    for (Section section :
        List.of(
            Section.NETWORK,
            Section.LINKS,
            Section.SURVIVES,
            Section.STEADY_STATE,
            Section.TIMELINE,
            Section.MEASUREMENTS)) {
      changed = changed.with(section.key, spec.get(section.key));
    }
    List<Tree> properties =
        scenario.properties().stream()
            .filter(property -> !scenario.thresholds().containsKey(property.name()))
            .map(property -> Substitution.escaped(RecordWriter.record(property)))
            .toList();
    changed = changed.withItems(Section.PROPERTIES, properties);
    changed = scenario.thresholds().isEmpty() ? changed.without(Section.THRESHOLDS) : changed;
    return withEntriesAndSteps(changed, scenario, item -> false)
        .expecting(RecordWriter.write(scenario.expected()));
  }

  /** Whether two scenarios have the same metadata, run, verdicts and expectations. */
  static boolean isSame(Scenario one, Scenario other) {
    return hash(one).equals(hash(other));
  }

  private static String hash(Scenario scenario) {
    return TreeHash.of(
        RecordWriter.list(
            List.of(
                RecordWriter.record(scenario.metadata()),
                RecordWriter.write(scenario.expected()),
                Rendering.spec(scenario).without(List.of(Section.EXPECT.key)))));
  }

  private static ScenarioDocument withEntriesAndSteps(
      ScenarioDocument old, Scenario scenario, Predicate<Mapping> isUnchanged) {
    // Loads are read last, so only entries at the end of the list can stay in that section.
    List<TopologyEntry<?>> all = scenario.topology();
    int loads = all.size();
    while (loads > 0
        && all.get(loads - 1).model().name().equals(TopologyReader.LOAD_MODEL)
        && old.names(Section.LOAD).contains(all.get(loads - 1).name())) {
      loads--;
    }
    ScenarioDocument changed =
        old.without(Section.MITIGATIONS).expecting(old.expected(Scenario.BASE));
    for (Section section :
        List.of(Section.TOPOLOGY, Section.LOAD, Section.METHOD, Section.ROLLBACKS)) {
      Stream<Mapping> items =
          switch (section) {
            case TOPOLOGY -> all.stream().limit(loads).map(Rendering::entry);
            case LOAD -> all.stream().skip(loads).map(Rewriting::load);
            case METHOD -> scenario.method().stream().map(Rendering::step);
            default -> scenario.rollbacks().stream().map(Rendering::step);
          };
      changed = changed.withItems(section, items(old, section, items.toList(), isUnchanged));
    }
    return changed;
  }

  /** The wanted items of a section, as written if they are unchanged, then its disabled ones. */
  private static List<Tree> items(
      ScenarioDocument old, Section section, List<Mapping> wanted, Predicate<Mapping> isUnchanged) {
    Sequence written = RecordWriter.list(old.items(section));
    List<Tree> items = new ArrayList<>();
    for (Mapping item : wanted) {
      int place = written.indexOf(String.valueOf(item.text("name")));
      boolean isKept = place >= 0 && isUnchanged.test(item);
      items.add(isKept ? written.items().get(place) : Substitution.escaped(item));
    }
    List<String> enabled = RecordWriter.list(wanted).names();
    for (Tree item : written.items()) {
      if (resolved(item, old.get(Section.CONFIGURATION)) instanceof Mapping mapping
          && "false".equalsIgnoreCase(mapping.text("enabled"))
          && !enabled.contains(String.valueOf(mapping.text("name")))) {
        items.add(item);
      }
    }
    return items;
  }

  private static Tree resolved(Tree item, @Nullable Tree configuration) {
    return configuration instanceof Mapping values
        ? new Substitution(values, new Problems()).in(item)
        : item;
  }

  /** An entry as the section {@code load} has it: without model, its settings beside its name. */
  private static Mapping load(TopologyEntry<?> entry) {
    Mapping whole = Rendering.entry(entry);
    Mapping flat = whole.without(List.of("model", "config"));
    if (whole.get("config") instanceof Mapping config) {
      for (String key : config.entries().keySet()) {
        flat = flat.with(key, config.location(), Objects.requireNonNull(config.get(key)));
      }
    }
    return flat;
  }
}
