package dev.cascade.scenario;

import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.Substitution;
import dev.cascade.scenario.config.Tree;
import dev.cascade.scenario.patch.PatchFormat;
import dev.cascade.scenario.patch.ScenarioDocument;
import dev.cascade.scenario.patch.ScenarioPatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Follows the values of {@code --set} through later changes, and finds those that no longer reach
 * the scenario. Comparing paths would not do: a setting has several, and may refer to the
 * configuration.
 */
final class OverriddenValues {

  private final List<Tree> values = new ArrayList<>();
  private final Map<Tree, String> reasons = new LinkedHashMap<>();
  private final Map<Location, Location> shownPlaces = new TreeMap<>();
  private List<Tree> effective = List.of();
  private ScenarioDocument document;

  /** Applies settings to a document, which may have them already. */
  OverriddenValues(ScenarioDocument start, List<String> settings, Predicate<String> isSecret) {
    document = start;
    for (String setting : settings) {
      ScenarioPatch patch = PatchFormat.option(setting, new Problems());
      List<Tree> own =
          PatchFormat.valuesOf(patch).stream().flatMap(OverriddenValues::leaves).toList();
      values.addAll(own);
      String shown = isSecret.test(setting) ? PatchFormat.masked(setting) : setting;
      shownPlaces.put(PatchFormat.locationOf(setting), PatchFormat.locationOf(shown));
      then("later value (%s)".formatted(shown), old -> old.patched(patch, new Problems()));
      List<Tree> used = usedLeaves(Section.CONFIGURATION);
      own.stream()
          .filter(value -> !used.contains(value))
          .forEach(
              value ->
                  reasons.put(
                      value,
                      "No setting uses this value, so it is never run. Maybe another value has replaced the reference to it?"));
    }
  }

  /** Applies a later change, with its name for messages. */
  void then(String name, UnaryOperator<ScenarioDocument> change) {
    document = change.apply(document);
    List<Tree> used = usedLeaves(Section.CONFIGURATION, Section.MITIGATIONS, Section.EXPERIMENTS);
    String reason =
        "The %s overrides this value, so it is never run. Maybe leave out one of the two?"
            .formatted(name);
    effective.forEach(value -> reasons.put(value, reason));
    effective = values.stream().filter(used::contains).toList();
    effective.forEach(reasons::remove);
  }

  /** One warning for each setting that has lost a value. */
  List<ScenarioProblem> warnings() {
    return reasons.entrySet().stream()
        .map(
            lost ->
                new ScenarioProblem(
                    ScenarioProblem.Severity.WARNING,
                    Objects.requireNonNull(shownPlaces.get(lost.getKey().location())),
                    lost.getValue()))
        .distinct()
        .toList();
  }

  /** A leaf has the location of its setting, so that it equals no other. */
  private List<Tree> usedLeaves(Section... ignored) {
    Tree spec = document.without(ignored).root();
    List<Tree> used = new ArrayList<>(List.of(spec));
    if (document.get(Section.CONFIGURATION) instanceof Tree.Mapping configuration) {
      Substitution substitution = new Substitution(configuration, new Problems());
      substitution.in(spec);
      used.addAll(substitution.usedValues());
    }
    return used.stream().flatMap(OverriddenValues::leaves).toList();
  }

  private static Stream<Tree> leaves(Tree tree) {
    if (tree instanceof Tree.Mapping mapping) {
      return mapping.entries().values().stream().flatMap(entry -> leaves(entry.value()));
    }
    return tree instanceof Tree.Sequence list
        ? list.items().stream().flatMap(OverriddenValues::leaves)
        : Stream.of(tree);
  }
}
