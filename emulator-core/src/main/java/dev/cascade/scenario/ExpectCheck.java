package dev.cascade.scenario;

import dev.cascade.node.Suggestion;
import dev.cascade.property.Expectation;
import dev.cascade.property.Expectations;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.TimelineEntry;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.SourceLocations;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Validates the section {@code expect}: its names exist, and a run can deviate from it. */
final class ExpectCheck {
  private static final String SECTION = Section.EXPECT.key;

  private final Scenario scenario;
  private final SourceLocations where;
  private final Problems problems;

  ExpectCheck(Scenario scenario, SourceLocations where, Problems problems) {
    this.scenario = scenario;
    this.where = where;
    this.problems = problems;
  }

  void check() {
    scenario.expect().forEach(this::checkNames);
    scenario.expect().forEach(this::checkCanFail);
  }

  private void checkNames(String variant, Expectations table) {
    TreeSet<String> variants = new TreeSet<>(List.of(Scenario.BASE));
    scenario.mitigations().forEach(mitigation -> variants.add(mitigation.name()));
    if (!variants.contains(variant)) {
      problems.error(
          where.keyOf(variant, SECTION),
          "The mitigation (%s) does not exist.%s"
              .formatted(variant, Suggestion.maybe(variant, variants)));
    }
    TreeSet<String> properties = new TreeSet<>(where.names(Section.PROPERTIES.key));
    properties.addAll(where.keys(Section.THRESHOLDS.key));
    scenario.properties().forEach(property -> properties.add(property.name()));
    Set<String> entries = new TreeSet<>(where.names(Section.TIMELINE.key));
    scenario.timeline().entries().forEach(entry -> entries.add(entry.name()));
    for (String property : table.properties()) {
      boolean isEntry = variant.equals(Scenario.BASE) && entries.contains(property);
      if (!properties.contains(property) && !isEntry) {
        problems.error(
            where.keyOf(property, SECTION, variant),
            "The property (%s) does not exist.%s"
                .formatted(property, Suggestion.maybe(property, properties)));
      }
    }
  }

  private void checkCanFail(String variant, Expectations table) {
    List<String> entries =
        scenario.timeline().entries().stream()
            .filter(entry -> entry.isEmergent() && variant.equals(Scenario.BASE))
            .map(TimelineEntry::name)
            .toList();
    List<Expectation> all =
        Stream.concat(scenario.properties().stream().map(PropertySpec::name), entries.stream())
            .map(table::of)
            .toList();
    if (!all.isEmpty() && all.stream().allMatch(Expectation::isAlwaysMet)) {
      problems.warn(
          where.keyOf(variant, SECTION),
          ("The variant (%s) passes whatever happens, as it accepts any result. Maybe expect"
                  + " holds, violated or a rate of one property?")
              .formatted(variant));
      return;
    }
    table
        .written()
        .forEach(
            (name, expected) -> {
              if (expected.isRate() && expected.isAlwaysMet()) {
                problems.warn(
                    where.keyOf(name, SECTION, variant),
                    "Every rate lies between 0 and 1. Maybe narrow the range?");
              }
            });
    List<String> unscored =
        entries.stream()
            .filter(name -> !table.properties().contains(name) && table.of(name).isAlwaysMet())
            .toList();
    if (!unscored.isEmpty()) {
      problems.warn(
          where.keyOf(variant, SECTION),
          "\"*\" also covers the timeline, so %d of its entries cannot fail. Maybe add %s: holds?"
              .formatted(unscored.size(), unscored.get(0)));
    }
  }
}
