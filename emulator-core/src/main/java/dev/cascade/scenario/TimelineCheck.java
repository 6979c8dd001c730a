package dev.cascade.scenario;

import dev.cascade.node.Suggestion;
import dev.cascade.property.ClockTime;
import dev.cascade.property.PropertySpec;
import dev.cascade.property.TimelineEntry;
import dev.cascade.random.DurationText;
import dev.cascade.scenario.config.Problems;
import dev.cascade.scenario.config.SourceLocations;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Validates a timeline's entries against each other and the scenario. */
final class TimelineCheck {
  private static final String SECTION = Section.TIMELINE.key;

  private final Scenario scenario;
  private final SourceLocations where;
  private final Problems problems;
  private final List<TimelineEntry> entries;

  TimelineCheck(Scenario scenario, SourceLocations where, Problems problems) {
    this.scenario = scenario;
    this.where = where;
    this.problems = problems;
    this.entries = scenario.timeline().entries();
  }

  /** Reports duplicate names, unresolved references and inconsistent entries. */
  void check() {
    if (entries.isEmpty() || entries.size() < where.size(SECTION)) {
      return; // no timeline, or unreadable entries could cause false errors
    }
    checkNames();
    checkFirst();
    checkTimes();
    long emergent = scenario.timeline().emergent();
    if (2 * emergent < entries.size()) {
      problems.warn(
          where.of(SECTION),
          "Only %d of the timeline's %d entries are emergent: most of it is set by the method. Maybe look for what follows from it?"
              .formatted(emergent, entries.size()));
    }
  }

  private void checkNames() {
    Set<String> properties = new TreeSet<>();
    scenario.properties().stream().map(PropertySpec::name).forEach(properties::add);
    Set<String> earlier = new TreeSet<>();
    for (TimelineEntry entry : entries) {
      String leader = entry.follows();
      if (leader != null && !earlier.contains(leader)) {
        problems.error(
            where.of(SECTION, entry.name(), "follows"),
            "No entry before this one is called (%s).%s"
                .formatted(leader, Suggestion.maybe(leader, earlier)));
      }
      if (!earlier.add(entry.name())) {
        problems.error(
            where.ofSecond(entry.name(), SECTION),
            "The name (%s) is already used. Maybe remove one?".formatted(entry.name()));
      }
      if (properties.contains(entry.name())) {
        problems.error(
            where.of(SECTION, entry.name(), "name"),
            "The name (%s) is taken by a property, and expect could mean either. Maybe rename one?"
                .formatted(entry.name()));
      }
    }
  }

  private void checkFirst() {
    TimelineEntry first = entries.get(0);
    if (first.isEmergent()) {
      problems.error(
          where.of(SECTION, first.name(), first.key()),
          ("The first entry (%s) aligns the timeline with the run, so it must be given, not"
                  + " emergent. Maybe begin with the trigger?")
              .formatted(first.name()));
    }
    if (first.clock().isBound()) {
      problems.error(
          where.of(SECTION, first.name(), "clock"),
          "The first clock (%s) aligns the timeline with the run. Maybe give one time, without by or between?"
              .formatted(first.clock()));
    }
    boolean anyTimeOfDay = entries.stream().anyMatch(entry -> entry.clock().isTimeOfDay());
    if (anyTimeOfDay && !first.clock().isTimeOfDay()) {
      problems.error(
          where.of(SECTION, first.name(), "clock"),
          "The first clock (%s) must be a time of day, as others are.".formatted(first.clock()));
    }
  }

  private void checkTimes() {
    Duration duration = scenario.timing().duration();
    List<Duration> sinceFirst = scenario.timeline().sinceFirst();
    for (int i = 0; i < entries.size(); i++) {
      ClockTime clock = entries.get(i).clock();
      if (i > 0 && clock.earliest(sinceFirst.get(i)).isNegative()) {
        problems.error(
            where.of(SECTION, entries.get(i).name(), "clock"),
            "The clock (%s) begins before the first entry. Maybe put the earlier time first, or use by?"
                .formatted(clock));
      } else if (sinceFirst.get(i).compareTo(duration) > 0) {
        problems.warn(
            where.of(SECTION, entries.get(i).name(), "clock"),
            "The clock (%s) is %s after the first entry, and the run lasts %s."
                .formatted(
                    entries.get(i).clock(),
                    DurationText.format(sinceFirst.get(i)),
                    DurationText.format(duration)));
      } else {
        checkTolerance(entries.get(i), sinceFirst.get(i), duration.minus(start()));
      }
    }
  }

  private void checkTolerance(TimelineEntry entry, Duration sinceFirst, Duration rest) {
    Duration tolerance = entry.tolerance();
    if (tolerance != null
        && tolerance.compareTo(sinceFirst) >= 0
        && tolerance.compareTo(rest.minus(sinceFirst)) >= 0) {
      problems.warn(
          where.of(SECTION, entry.name(), "tolerance"),
          ("The entry (%s) is in time from the first entry to the end of the run (%s ± %s)."
                  + " Maybe lower the tolerance, or use a property with sometimes?")
              .formatted(
                  entry.name(), DurationText.format(sinceFirst), DurationText.format(tolerance)));
    }
  }

  /** When the first entry occurs, if it is a step with a fixed time; otherwise zero. */
  private Duration start() {
    for (MethodStep step : scenario.method()) {
      if (step.trigger() instanceof MethodStep.At at
          && entries.get(0).expression().equals("event('" + step.name() + "')")) {
        return at.time();
      }
    }
    return Duration.ZERO;
  }
}
