package dev.cascade.scenario;

import dev.cascade.scenario.config.Preset;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.RecordShape;
import dev.cascade.scenario.config.Stacks;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.config.Tree.Mapping;
import org.jspecify.annotations.Nullable;

/** Finds the presets in the text of a valid scenario, whose references are not yet resolved. */
public final class PresetLookup {
  private final Mapping configuration;
  private final Stacks stacks;

  /** A lookup for a scenario with these two sections; null for one that it lacks. */
  public PresetLookup(@Nullable Tree configuration, @Nullable Tree stacks) {
    this.configuration =
        configuration instanceof Mapping values
            ? values
            : Tree.emptyMapping(Location.of("the scenario"));
    this.stacks = Stacks.with(stacks == null ? null : resolved(stacks), new Problems());
  }

  /** The preset of a mapping that describes a record; null if it has none from the table. */
  public @Nullable Preset of(@Nullable Mapping written, Class<?> type) {
    if (written == null || written.get(Preset.KEY) == null || !RecordShape.isMapping(type)) {
      return null;
    }
    return Preset.of((Mapping) resolved(written), type, stacks, new Problems()).orElse(null);
  }

  private Tree resolved(Tree tree) {
    return new Substitution(configuration, new Problems()).in(tree);
  }
}
